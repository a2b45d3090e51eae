/**
 * Compares two diverged states of one list, and finds the changes in the old one that the new one never saw. Logs
 * cannot show this, because they are compacted. States can: every value names the command that set it, and the session
 * table says which commands a state has seen.
 */
import { COMMANDS, sessionOf, type Command, type CommandId, type ItemId, type CommandResult } from '../list/commands.ts'
import type { Conflict } from '../list/conflicts.ts'
import type { List } from '../list/list.ts'
import { changedBy, type Setters, type Slot } from '../list/order.ts'
import { headingOf } from '../list/sections.ts'
import type { UnionOrder } from '../list/union-order.ts'
import type { IdentifiedCommand } from '../list/union.ts'
import {
  CONTENT_PROPERTIES,
  contentDiffers,
  initialSetters,
  isSettableAt,
  ITEM_PROPERTIES,
  type ContentProperty,
  type NoFields,
} from '../list/item-fields.ts'
import { LIMITS } from '../limits.ts'
import { diffOrders, needsMergedOrder, type Diverged } from './order-diff.ts'

export type { Conflict } from '../list/conflicts.ts'

export interface ListDiff {
  /**
   * To be applied together and in this order. All except `add` and `clear` have a guard (`Back`): they change only
   * values that are still as compared, and attribute them to the commands of the old state.
   */
  readonly commands: readonly IdentifiedCommand[]
  /**
   * The merged order of a list that has headings or was sorted. Null if it does not change, or if the commands
   * establish it.
   */
  readonly order: UnionOrder | null
  /** Each id names the commands that set the old value. */
  readonly conflicts: readonly Conflict[]
  /** For each conflict, the commands of the old state that lost. */
  readonly causes: ReadonlyMap<Conflict, readonly CommandId[]>
}

/**
 * The changes in `old` that `now` lacks. `shared` is the log time of the last entry known to be committed when the two
 * diverged. It matters only for expired sessions, and 0 is always safe.
 */
export function diffLists(old: State, now: State, shared: number): ListDiff {
  return new Comparison(old, now, Math.min(shared, old.time, now.time)).result()
}

/** Which state's value wins, or whether they conflict. */
type Winner = 'old' | 'new' | 'conflict'

type ItemCommand = Extract<Command, { readonly id: ItemId }>

class Comparison {
  readonly #old: State
  readonly #now: State
  /** Everything that was applied before this log time is in both states. */
  readonly #shared: number
  /** The content properties that an item has at the new state's level. */
  readonly #contents: readonly ContentProperty[]
  /** Restores come first, while the new state still has its tombstones. */
  readonly #restored: IdentifiedCommand[] = []
  readonly #commands: IdentifiedCommand[] = []
  /** Deletes come last. Each may evict the oldest tombstone, which another command may use as its anchor. */
  readonly #deleted: IdentifiedCommand[] = []
  /** How many more items fit into the list. */
  #freeSlots: number
  readonly #causes = new Map<Conflict, readonly CommandId[]>()
  /** The ids of the items that the commands add to the new state. */
  readonly #added = new Set<ItemId>()
  readonly #diverged: Diverged
  /** True if the union carries the merged order. Its moves then only update the setters. */
  readonly #mergesOrder: boolean
  readonly #everDeleted: Readonly<Record<'old' | 'now', readonly Slot[]>>

  constructor(old: State, now: State, shared: number) {
    this.#old = old
    this.#now = now
    this.#shared = shared
    this.#contents = CONTENT_PROPERTIES.filter((what) => isSettableAt(now.level, what))
    this.#freeSlots = LIMITS.items - now.agreed.size
    this.#diverged = {
      old: old.agreed,
      now: now.agreed,
      oldLevel: old.level,
      isOnlyIn: (side, id) => (side === 'old' ? this.#hasSeen(now, id, old) : this.#hasSeen(old, id, now)) === 'no',
      isWithheld: (id) => old.isWithheld?.(id) === true,
      isOldNewer: (there, here) => this.#pickWinner(there, here) === 'old',
    }
    this.#mergesOrder = needsMergedOrder(this.#diverged)
    this.#everDeleted = { old: everDeleted(old.agreed), now: everDeleted(now.agreed) }
  }

  result(): ListDiff {
    this.#compareNames()
    this.#compareClears()
    const [old, now] = [this.#old.agreed.order, this.#now.agreed.order]
    for (let slot = old.first; slot !== null; slot = slot.next) {
      const there = now.find(slot.item.id)
      if (there !== null) this.#compareItems(slot, there)
      else this.#compareWithNone(slot)
    }
    // An evicted deletion has no author, so it is withheld if anything is.
    for (let slot = this.#old.isWithheld ? null : now.first; slot !== null; slot = slot.next) {
      if (!slot.deleted && old.find(slot.item.id) === null) this.#compareWithForgotten(slot)
    }
    const commands = [...this.#restored, ...this.#commands, ...this.#deleted]
    return {
      commands,
      order: this.#mergesOrder ? diffOrders(this.#diverged, commands) : null,
      conflicts: [...this.#causes.keys()],
      causes: this.#causes,
    }
  }

  #compareNames(): void {
    const { name, namedBy, nameWentBackBy } = this.#old.agreed
    const { agreed } = this.#now
    const id = nameWentBackBy ?? namedBy
    const here = agreed.nameWentBackBy ?? agreed.namedBy
    if (id === null) return
    const winner = this.#pickWinner(id, here)
    if (winner === 'conflict' && name !== agreed.name) this.#conflict('name', [id], { type: 'rename', name })
    const back = agreed.namedBy === null ? {} : { back: { from: agreed.namedBy, to: namedBy } }
    if (winner === 'old') this.#commands.push({ id, command: { type: 'rename', name, ...back } })
  }

  /** The clear precedes the additions, so that items that the old state got after it are still suggested. */
  #compareClears(): void {
    const id = this.#old.agreed.clearedBy
    if (id !== null && this.#diverged.isOnlyIn('old', id)) this.#commands.push({ id, command: { type: 'clear' } })
  }

  #compareItems(old: Slot, now: Slot): void {
    const presence = this.#pickSlotWinner('presence', old, now)
    if (old.deleted !== now.deleted && !this.#adoptsPresence(presence, old, now)) return
    // The contents of deleted items cannot be changed, so restore it first.
    if (presence === 'old' && !old.deleted) this.#restored.push(this.#named('presence', old, now))
    const first = this.#commands.length
    if (old.deleted && now.deleted) this.#compareDeleted(old, now)
    else this.#compareContents(old, now)
    if (!old.deleted) this.#compare('place', old, now, this.#isElsewhere(old, now))
    if (presence === 'old' && old.deleted) this.#delete(old, now, first)
  }

  #compareContents(old: Slot, now: Slot): void {
    for (const what of this.#contents) {
      if (what === 'holder') this.#compareHolders(old, now)
      else this.#compare(what, old, now, contentDiffers(what, old.item, now.item))
    }
  }

  #isElsewhere(old: Slot, now: Slot): boolean {
    if (old.item.heading) return headingOf(old.previous)?.item.id !== headingOf(now.previous)?.item.id
    return this.#above(old) !== aboveIn(now, this.#old.agreed)
  }

  /**
   * Updates an item that is deleted in both states, so that a later restore yields its newest contents. A deleted item
   * cannot be changed, so it is restored and deleted again.
   */
  #compareDeleted(old: Slot, now: Slot): void {
    const contents = this.#contents.filter((what) => what !== 'holder' || !this.#becomesHeading(old, now))
    const newer = contents.filter(
      (what) => contentDiffers(what, old.item, now.item) && this.#pickSlotWinner(what, old, now) === 'old',
    )
    if (newer.length === 0) return
    if (this.#freeSlots-- <= 0) return this.#conflict('presence', changersOf(old), ...restoreCommands(old, now))
    const id = changedBy(old, newer[0]!) // Not empty.
    const back = { from: now.setBy.presence, to: now.setBy.presence }
    this.#restored.push({ id, command: { type: 'restore', id: old.item.id, back } })
    for (const what of newer) this.#set(what, old, now)
    this.#deleted.push({ id, command: { ...this.#deletionOf(old), back } })
  }

  /**
   * For an item that is deleted in only one state: true if the new state should adopt the old one's presence. Records a
   * conflict where needed.
   */
  #adoptsPresence(presence: Winner, old: Slot, now: Slot): boolean {
    if (!old.deleted) {
      const isRestored = presence === 'old' && this.#freeSlots-- > 0
      if (!isRestored && !(presence === 'new' && this.#isAllSeen(old))) {
        this.#conflict('presence', changersOf(old), ...restoreCommands(old, now))
      }
      return isRestored
    }
    // A deletion counts only if its author had seen all changes of the item in the new state.
    const isKnown = this.#isKnown(now, this.#now, this.#old)
    if (presence === 'conflict' || (presence === 'old' && !isKnown)) {
      this.#conflict('presence', changersOf(old), { type: 'delete', id: old.item.id })
    }
    return presence === 'old' && isKnown
  }

  /** Even an equal value adopts the old state's setter id, because a third copy may have another value. */
  #compare(what: Exclude<keyof Setters, 'presence'>, old: Slot, now: Slot, isDifferent: boolean): void {
    const winner = this.#pickSlotWinner(what, old, now)
    if (winner === 'old') this.#set(what, old, now)
    // One command may have different results in two clusters: an edit is merged with the current text, and a heading is
    // added as an item by an earlier release.
    const mayDiffer = what === 'text' || (what === 'done' && old.item.heading === true)
    const isMerged = mayDiffer && changedBy(old, what) === changedBy(now, what)
    if ((winner !== 'conflict' && !isMerged) || !isDifferent) return
    const use: Command =
      what === 'place' ? { type: 'move', id: old.item.id, ...this.#placeOf(old) } : this.#commandFor(what, old)
    this.#conflict(what, [changedBy(old, what)], use)
  }

  /** A take in the old state is no conflict if the item is free in the new one. */
  #compareHolders(old: Slot, now: Slot): void {
    const [had, has] = [old.item.holder, now.item.holder]
    const isNew = this.#hasSeen(this.#now, changedBy(old, 'holder'), this.#old) === 'no'
    if (had !== undefined && this.#becomesHeading(old, now)) {
      // A heading cannot be taken.
      if (isNew) this.#conflict('holder', [changedBy(old, 'holder')], conversionTo(old))
      return
    }
    // An undo in the new state may have reinstated the same take that the old state has since released.
    const isGivenBack = had === undefined && has !== undefined && this.#hasSeen(this.#old, has, this.#now) === 'yes'
    if (isNew && isGivenBack) return this.#set('holder', old, now)
    if (isNew && had !== undefined && has === undefined) this.#set('holder', old, now)
    else this.#compare('holder', old, now, had !== undefined && had !== has)
  }

  /** True if the item is a heading after the union. */
  #becomesHeading(old: Slot, now: Slot): boolean {
    return (this.#pickSlotWinner('done', old, now) === 'old' ? old : now).item.heading === true
  }

  /** For an item that the new state lacks: it never saw it, refused it, or has evicted its tombstone. */
  #compareWithNone(old: Slot): void {
    // A conflict offers the item as a new one, which is open and free.
    const { id, text, heading, revision: _revision, done: _done, holder: _holder, ...unoffered } = old.item
    unoffered satisfies NoFields
    // Deleted items are added too, because a copy from before the deletion may be merged later.
    const isNew = this.#hasSeen(this.#now, id, this.#old) === 'no'
    if (isNew && this.#freeSlots-- > 0) return this.#add(old)
    if (old.deleted) return
    const isForgotten = !isNew && this.#mayHaveEvicted('now') && this.#isAllSeen(old)
    if (!isForgotten) {
      this.#conflict('presence', changersOf(old), {
        type: 'add',
        ...this.#placeOf(old),
        text,
        ...(heading && { heading }),
      })
    }
  }

  /**
   * For an item that the old state lacks. If that state had seen all the item's changes, it deleted the item and
   * evicted the tombstone. If it only may have seen the item, or missed a later change, the result is a conflict.
   */
  #compareWithForgotten(now: Slot): void {
    const { id } = now.item
    if (!this.#mayHaveEvicted('old') || this.#hasSeen(this.#old, id, this.#now) === 'no') return
    const by = this.#isKnown(now, this.#now, this.#old) ? this.#oldestUnseenDeletion() : null
    if (by === null) {
      return void this.#causes.set(
        { id: `presence by none of ${id}`, what: 'presence', use: [{ type: 'delete', id }] },
        [],
      )
    }
    for (const what of this.#contents) this.#guard(what, now, by)
    this.#deleted.push({ id: by, command: { type: 'delete', id, back: { from: now.setBy.presence, to: by } } })
  }

  /** Restored items count too, because a restore lowers the number of tombstones after the oldest were evicted. */
  #mayHaveEvicted(side: 'old' | 'now'): boolean {
    return this.#everDeleted[side].length >= LIMITS.tombstones
  }

  /**
   * A union applies only commands that the list has not seen, and an evicted deletion no longer has an id. So it
   * borrows the id of the oldest unseen deletion or restore. Null if the list has seen them all, which means that the
   * item survived an earlier union.
   */
  #oldestUnseenDeletion(): CommandId | null {
    for (const slot of this.#everDeleted.old) {
      const by = changedBy(slot, 'presence')
      if (this.#hasSeen(this.#now, by, this.#old) === 'no') return by
    }
    return null
  }

  /** Records a conflict. `by` are the commands that set the value in the old state. */
  #conflict(what: Conflict['what'], by: readonly CommandId[], ...use: readonly Command[]): void {
    const unseenIds = by.filter((id) => this.#hasSeen(this.#now, id, this.#old) !== 'yes')
    // A text also contains words from earlier edits.
    const earlier = use.flatMap((command) =>
      command.type === 'edit' ? unseenEdits(this.#old, command.id, this.#now) : [],
    )
    const causes = [...new Set([...unseenIds, ...earlier])]
    this.#causes.set({ id: `${what} by ${[...new Set(by)].join(', ')}`, what, use }, causes.length > 0 ? causes : by)
  }

  #add(old: Slot): void {
    const { id, heading } = old.item
    // Add with the first text, so that the following edit puts it into the item's history.
    // After an eviction, the oldest known text may be a withheld one.
    const { past } = this.#old.agreed
    const mayBeWithheld = this.#old.isWithheld !== undefined && past?.hasAllTexts(old.item) !== true
    const text = (mayBeWithheld ? null : past?.firstText(id)) ?? old.item.text
    const { clearedBy } = this.#now.agreed
    // A clear in the new state also covers the items that the old state deleted without having seen it.
    const cleared = old.cleared || (old.deleted && clearedBy !== null && this.#diverged.isOnlyIn('now', clearedBy))
    const flags = { ...(heading && { heading }), ...(cleared && { cleared }) }
    this.#commands.push({ id, command: { type: 'add', after: this.#above(old), text, ...flags } })
    this.#added.add(id)
    for (const what of ITEM_PROPERTIES) {
      if (changedBy(old, what) !== id && isSettableAt(this.#now.level, what)) {
        this.#set(what, old, { setBy: initialSetters(id) })
      }
    }
  }

  /**
   * Deletes an item whose deleter had seen all its changes. Guards make the union fail, and the comparison repeat, if
   * the item is edited, ticked or taken first. The commands from index `first` on change this item, and have guards
   * already.
   */
  #delete(old: Slot, now: Slot, first: number): void {
    // The guards go first, because the guard of a take would be refused after a conversion.
    const changes = this.#commands.splice(first)
    for (const what of this.#contents) {
      const isGuarded = now.deleted || changes.some(({ command }) => COMMANDS[command.type].sets === what)
      if (!isGuarded) this.#guard(what, now, changedBy(old, 'presence'))
    }
    this.#commands.push(...changes)
    this.#set('presence', old, now)
  }

  /** Sets a value to itself, so that the union is refused if another command changes it first. */
  #guard(what: ContentProperty, now: Slot, id: CommandId): void {
    const by = now.setBy[what]
    this.#commands.push({ id, command: { ...this.#commandFor(what, now), back: { from: by, to: by } } })
  }

  #set(what: keyof Setters, old: Slot, now: Pick<Slot, 'setBy'>): void {
    if (this.#diverged.isWithheld(changedBy(old, what))) return
    if (what === 'done' && !old.item.heading && this.#setWithHolder(old)) return
    const isLast = what === 'presence' && old.deleted
    ;(isLast ? this.#deleted : this.#commands).push(this.#named(what, old, now))
  }

  /**
   * Conversions drop and reinstate a take without changing its setter. If they made the holders differ, this converts
   * the item to a heading and back, with the old state's tick and holder, and returns true.
   */
  #setWithHolder(old: Slot): boolean {
    const now = this.#now.agreed.order.find(old.item.id)
    if (
      now === null ||
      changedBy(old, 'holder') !== changedBy(now, 'holder') ||
      !contentDiffers('holder', old.item, now.item)
    ) {
      return false
    }
    const [id, from] = [changedBy(old, 'done'), now.setBy.done]
    const taken = old.item.holder !== undefined && { wasTaken: true as const }
    this.#commands.push(
      { id, command: { type: 'convert', id: old.item.id, heading: true, back: { from, to: from } } },
      { id, command: { ...conversionTo(old), ...taken, back: { from, to: old.setBy.done } } },
    )
    return true
  }

  #named(what: keyof Setters, old: Slot, { setBy }: Pick<Slot, 'setBy'>): IdentifiedCommand {
    const back = { from: setBy[what], to: old.setBy[what] }
    return { id: changedBy(old, what), command: { ...this.#commandFor(what, old), back } }
  }

  #commandFor(what: keyof Setters, old: Slot): ItemCommand {
    // tickOrConversion() reads the two unused fields.
    const { id, text, revision, holder, done: _done, heading: _heading, ...unmerged } = old.item
    unmerged satisfies NoFields
    const now = this.#now.agreed.order.find(id)
    if (what === 'text') return { type: 'edit', id, revision, text }
    if (what === 'done') return tickOrConversion(old, now)
    if (what === 'place') return { type: 'move', id, after: this.#mergesOrder ? id : this.#above(old) }
    if (what === 'holder') return { type: 'take', id, taken: holder !== undefined, from: now?.item.holder ?? null }
    what satisfies 'presence'
    return old.deleted ? this.#deletionOf(old) : { type: 'restore', id }
  }

  #deletionOf({ item: { id }, lastSection }: Slot): Command & { type: 'delete' } {
    return { type: 'delete', id, ...(this.#mergesOrder && { section: lastSection }) }
  }

  /** Where the old state has the item. With its section, that place is found even if the anchor has moved. */
  #placeOf(old: Slot): { readonly after: ItemId | null; readonly section?: ItemId | null } {
    const hasSection = this.#old.agreed.hasHeadings && !old.item.heading
    return { after: this.#above(old), ...(hasSection && { section: headingOf(old)?.item.id ?? null }) }
  }

  /** The nearest item above that the new state also has. Deleted items are not used as anchors. */
  #above(old: Slot): ItemId | null {
    const isThere = ({ item, deleted }: Slot): boolean =>
      !deleted && (this.#added.has(item.id) || this.#now.agreed.order.find(item.id) !== null)
    let slot = old.previous
    while (slot !== null && !isThere(slot)) slot = slot.previous
    return slot?.item.id ?? null
  }

  #pickSlotWinner(what: keyof Setters, old: Slot, now: Slot): Winner {
    const winner = this.#pickWinner(changedBy(old, what), changedBy(now, what))
    const dropsTake = what === 'done' && winner === 'old' && old.item.heading && now.item.holder !== undefined
    if (dropsTake && this.#hasSeen(this.#old, changedBy(now, 'holder'), this.#now) !== 'yes') return 'conflict'
    const [from, to] = winner === 'old' ? [this.#now, this.#old] : [this.#old, this.#now]
    return what === 'text' && hasUnseenWords(from, old.item.id, to) ? 'conflict' : winner
  }

  /** Compares the command that last changed a value in the old state (`there`) with that in the new one (`here`). */
  #pickWinner(there: CommandId, here: CommandId | null): Winner {
    if (there === here) return 'new'
    if (this.#diverged.isWithheld(there)) return 'new'
    const isSeenHere = this.#hasSeen(this.#now, there, this.#old)
    const isSeenThere = here === null ? 'yes' : this.#hasSeen(this.#old, here, this.#now)
    if (isSeenHere === 'no' && isSeenThere === 'yes') return 'old'
    return isSeenHere === 'yes' && isSeenThere === 'no' ? 'new' : 'conflict'
  }

  #isAllSeen(old: Slot): boolean {
    return this.#isKnown(old, this.#old, this.#now)
  }

  /** True if the state `by` has seen every change of this item of the state `of`. */
  #isKnown(slot: Slot, of: State, by: State): boolean {
    return changersOf(slot).every((id) => this.#hasSeen(by, id, of) === 'yes') && !hasUnseenWords(of, slot.item.id, by)
  }

  /** `of` is the state that refers to the command. */
  #hasSeen(by: State, id: CommandId, of: State): HasSeen {
    return hasSeen(by, id, of, this.#shared)
  }
}

/** The tombstones, oldest first, and then the items that were deleted and restored. */
function everDeleted({ tombstones, order }: List): readonly Slot[] {
  const slots = [...tombstones].flatMap((id) => order.find(id) ?? [])
  for (let slot = order.first; slot !== null; slot = slot.next) {
    if (!slot.deleted && changedBy(slot, 'presence') !== slot.item.id) slots.push(slot)
  }
  return slots
}

/** The nearest item above that the other list has and has not deleted. */
export function aboveIn(slot: Slot, other: List): ItemId | null {
  let above = slot.previous
  while (above !== null && other.order.find(above.item.id)?.deleted !== false) above = above.previous
  return above?.item.id ?? null
}

function changersOf(slot: Slot): readonly CommandId[] {
  return ITEM_PROPERTIES.map((what) => changedBy(slot, what))
}

/** The commands that restore the contents of an item that the new state deleted. */
function restoreCommands(old: Slot, now: Slot): readonly Command[] {
  // tickOrConversion() reads `done` and `heading`. A take is not restored.
  const { id, text, revision, done: _done, heading: _heading, holder: _holder, ...unrestored } = old.item
  unrestored satisfies NoFields
  return [{ type: 'restore', id }, { type: 'edit', id, revision, text }, tickOrConversion(old, now)]
}

/** The command that makes `now` open, done or a heading, as `old` is. */
function tickOrConversion(old: Slot, now: Slot | null): ItemCommand {
  return old.item.heading || now?.item.heading
    ? conversionTo(old)
    : { type: 'check', id: old.item.id, done: old.item.done }
}

function conversionTo({ item: { id, heading, done } }: Slot): Command & { type: 'convert' } {
  return { type: 'convert', id, heading: heading === true, ...(done && { wasDone: true }) }
}

// Which commands of one state another state has seen.

/** A list with its sessions. */
export interface State {
  readonly agreed: List
  readonly level: number
  /** Log time of the last applied entry. */
  readonly time: number
  /** The newest applied seq of a session. 0 if the session is unknown or has expired. */
  lastSeq(session: string): number
  /** True if the session may have been seen and has expired. */
  isExpired(session: string): boolean
  /** The result of an applied command. Null if its client has confirmed it. */
  resultOf(session: string, seq: number): CommandResult | null
  /** The log time by which the last command of this session was applied. */
  usedAt(session: string): number
  /** Present in a state of which only some commands may be merged. The others count as seen, and never win. */
  readonly isWithheld?: (id: CommandId) => boolean
  /** The commands about which the session table misleads. See orphaned-edits.ts. */
  readonly corrections?: ReadonlyMap<CommandId, HasSeen>
}

/** Whether a state has seen a command. */
export type HasSeen = 'yes' | 'no' | 'unsure'

/**
 * Whether `by` has seen the command `id` that the state `of` refers to. Everything applied before log time `shared` is
 * in both states.
 */
function hasSeen(by: State, id: CommandId, of: State, shared: number): HasSeen {
  if (of.isWithheld?.(id) === true) return 'yes'
  const corrected = by.corrections?.get(id)
  if (corrected !== undefined) return corrected
  const [session, seq] = sessionOf(id) ?? [id, 0]
  // If it was refused, the two states have different values from the same command.
  if (by.lastSeq(session) >= seq) return by.resultOf(session, seq)?.ok === false ? 'unsure' : 'yes'
  if (!by.isExpired(session)) return 'no'
  return of.usedAt(session) < shared ? 'yes' : 'unsure'
}

/**
 * An edit is merged with the current text. So a text can contain words of earlier edits that `by` never saw, although
 * it has seen the last edit: that one was in flight when the clusters diverged, and both committed it.
 */
function hasUnseenWords(of: State, item: ItemId, by: State): boolean {
  return unseenEdits(of, item, by).length > 0
}

/** The edits of an item's text that `of` remembers and `by` never saw. */
function unseenEdits(of: State, item: ItemId, by: State): readonly CommandId[] {
  const edits = of.agreed.past?.of(item) ?? []
  return edits.flatMap((edit) => (edit.was !== null && hasSeen(by, edit.by, of, 0) === 'no' ? edit.by : []))
}
