/**
 * Compares two states of one list that developed separately, and finds what the old one has and the new one never saw. Logs cannot show
 * this, because they are compacted. States can: every value names the command that set it, and the session table says which commands a
 * state has seen.
 */
import { COMMANDS, sessionOf, type Command, type CommandId, type ItemId, type CommandResult } from '../list/commands.ts'
import type { Conflict } from '../list/conflicts.ts'
import type { List } from '../list/list.ts'
import { changedBy, type Setters, type Slot } from '../list/order.ts'
import type { Named } from '../list/union.ts'
import { LIMITS, TAKE_LEVEL } from '../limits.ts'

export type { Conflict } from '../list/conflicts.ts'

export interface ListDiff {
  /**
   * To be applied together and in this order. All except the additions have a guard (`Back`): they change only values that are still as
   * they were compared, and leave the marks of the old state.
   */
  readonly commands: readonly Named[]
  /** Each id names the commands that set the old value. */
  readonly conflicts: readonly Conflict[]
  /** For each conflict, the commands of the old state that lost. */
  readonly causes: ReadonlyMap<Conflict, readonly CommandId[]>
}

/**
 * `shared`: the log time of the last entry that was known to be committed when the two separated. It matters only for forgotten sessions.
 * 0 is always safe.
 */
export function unseen(old: State, now: State, shared: number): ListDiff {
  return new Comparison(old, now, Math.min(shared, old.time, now.time)).result()
}

/** Which of two values is kept, or whether they conflict. */
type Verdict = 'old' | 'new' | 'conflict'

type Content = 'text' | 'done' | 'holder'

class Comparison {
  readonly #old: State
  readonly #now: State
  /** Everything that was applied before this log time is in both states. */
  readonly #shared: number
  /** What an item has at the level of the new state. */
  readonly #contents: readonly Content[]
  /** These come first, while the new state still remembers its deleted items. */
  readonly #restored: Named[] = []
  readonly #commands: Named[] = []
  /** These come last. Each may push out the oldest tombstone, which another command may name as its place. */
  readonly #deleted: Named[] = []
  /** How many more items fit into the list. */
  #room: number
  readonly #causes = new Map<Conflict, readonly CommandId[]>()
  /** Items that the new state will have. */
  readonly #added = new Set<ItemId>()

  constructor(old: State, now: State, shared: number) {
    this.#old = old
    this.#now = now
    this.#shared = shared
    this.#contents = now.level < TAKE_LEVEL ? ['text', 'done'] : ['text', 'done', 'holder']
    this.#room = LIMITS.items - now.agreed.size
  }

  result(): ListDiff {
    this.#compareNames()
    const [old, now] = [this.#old.agreed.order, this.#now.agreed.order]
    for (let slot = old.first; slot !== null; slot = slot.next) {
      const there = now.find(slot.item.id)
      if (there !== null) this.#compareItems(slot, there)
      else this.#compareWithNone(slot)
    }
    for (let slot = now.first; slot !== null; slot = slot.next) {
      if (!slot.deleted && old.find(slot.item.id) === null) this.#compareWithForgotten(slot)
    }
    return {
      commands: [...this.#restored, ...this.#commands, ...this.#deleted],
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
    const verdict = this.#judge(id, here)
    if (verdict === 'conflict' && name !== agreed.name) this.#conflict('name', [id], { type: 'rename', name })
    const back = agreed.namedBy === null ? {} : { back: { from: agreed.namedBy, to: namedBy } }
    if (verdict === 'old') this.#commands.push({ id, command: { type: 'rename', name, ...back } })
  }

  #compareItems(old: Slot, now: Slot): void {
    const presence = this.#judgeSlots('presence', old, now)
    if (old.deleted !== now.deleted && !this.#isTaken(presence, old, now)) return
    // The contents of deleted items cannot be changed, so restore it first.
    if (presence === 'old' && !old.deleted) this.#restored.push(this.#named('presence', old, now))
    const first = this.#commands.length
    if (old.deleted && now.deleted) this.#compareDeleted(old, now)
    else {
      this.#compare('text', old, now, old.item.text !== now.item.text)
      this.#compare('done', old, now, old.item.done !== now.item.done)
      this.#compareHolders(old, now)
    }
    if (!old.deleted) this.#compare('place', old, now, this.#above(old) !== aboveIn(now, this.#old.agreed))
    if (presence === 'old' && old.deleted) this.#delete(old, now, this.#commands.slice(first))
  }

  /** Whoever restores the item later gets its newest contents. They cannot be changed while it is deleted, so it is restored in between. */
  #compareDeleted(old: Slot, now: Slot): void {
    const newer = this.#contents.filter((what) => old.item[what] !== now.item[what] && this.#judgeSlots(what, old, now) === 'old')
    if (newer.length === 0) return
    if (this.#room-- <= 0) return this.#conflict('presence', changersOf(old), ...asItWas(old))
    const id = changedBy(old, newer[0]!) // Not empty.
    const back = { from: now.setBy.presence, to: now.setBy.presence }
    this.#restored.push({ id, command: { type: 'restore', id: old.item.id, back } })
    for (const what of newer) this.#set(what, old, now)
    this.#deleted.push({ id, command: { type: 'delete', id: old.item.id, back } })
  }

  /** The item exists in only one of the two states. True if the new state should follow the old one. */
  #isTaken(presence: Verdict, old: Slot, now: Slot): boolean {
    if (!old.deleted) {
      const isRestored = presence === 'old' && this.#room-- > 0
      if (!isRestored && !(presence === 'new' && this.#isAllSeen(old))) this.#conflict('presence', changersOf(old), ...asItWas(old))
      return isRestored
    }
    // A deletion counts only if its author had seen all changes of the item in the new state.
    const isKnown = this.#isKnown(now, this.#now, this.#old)
    if (presence === 'conflict' || (presence === 'old' && !isKnown))
      this.#conflict('presence', changersOf(old), { type: 'delete', id: old.item.id })
    return presence === 'old' && isKnown
  }

  /** Equal values take over the mark of the old state too, because a third copy may have another value. */
  #compare(what: Exclude<keyof Setters, 'presence'>, old: Slot, now: Slot, differs: boolean): void {
    const verdict = this.#judgeSlots(what, old, now)
    if (verdict === 'old') this.#set(what, old, now)
    // An edit is merged with the words that it finds, so it may have different results.
    const isMerged = what === 'text' && changedBy(old, what) === changedBy(now, what)
    if ((verdict === 'conflict' || isMerged) && differs) this.#conflict(what, [changedBy(old, what)], this.#commandFor(what, old))
  }

  /** If nobody has the item in the new state, a take of the old one contradicts nobody. Below level 4 there are no takes. */
  #compareHolders(old: Slot, now: Slot): void {
    if (this.#now.level < TAKE_LEVEL) return
    const [had, has] = [old.item.holder, now.item.holder]
    const isNew = this.#hasSeen(this.#now, changedBy(old, 'holder'), this.#old) === 'no'
    // An undo here may have brought back the very take that the old state has given up since.
    const isGivenBack = had === undefined && has !== undefined && this.#hasSeen(this.#old, has, this.#now) === 'yes'
    if (isNew && isGivenBack) return this.#set('holder', old, now)
    if (isNew && had !== undefined && has === undefined) this.#set('holder', old, now)
    else this.#compare('holder', old, now, had !== undefined && had !== has)
  }

  /** The new state does not have this item. It never saw it, refused it, or deleted it so long ago that it is forgotten. */
  #compareWithNone(old: Slot): void {
    const { id, text } = old.item
    // Deleted items are added too, because somebody may come with a copy from before the deletion.
    const isNew = this.#hasSeen(this.#now, id, this.#old) === 'no'
    if (isNew && this.#room-- > 0) return this.#add(old)
    if (old.deleted) return
    const isForgotten = !isNew && this.#now.agreed.tombstones.size >= LIMITS.tombstones && this.#isAllSeen(old)
    if (!isForgotten) this.#conflict('presence', changersOf(old), { type: 'add', after: this.#above(old), text })
  }

  /**
   * The old state does not have this item. If it had seen everything about it, it deleted the item and has forgotten that. If it may have
   * seen the item, or missed a later change, somebody has to decide.
   */
  #compareWithForgotten(now: Slot): void {
    const { id } = now.item
    const { size } = this.#old.agreed.tombstones
    // Restoring items lowers the number again after the oldest were forgotten.
    if (size < LIMITS.tombstones / 2 || this.#hasSeen(this.#old, id, this.#now) === 'no') return
    const by = size >= LIMITS.tombstones && this.#isKnown(now, this.#now, this.#old) ? this.#oldestUnseenDeletion() : null
    if (by === null) return void this.#causes.set({ id: `presence by none of ${id}`, what: 'presence', use: [{ type: 'delete', id }] }, [])
    for (const what of this.#contents) this.#guard(what, now, by)
    this.#deleted.push({ id: by, command: { type: 'delete', id, back: { from: now.setBy.presence, to: by } } })
  }

  /**
   * A union applies only commands that the list has not seen, and a forgotten deletion has no id any more. It takes that of the nearest one.
   * Null if the list has seen them all: then it kept the item in an earlier union.
   */
  #oldestUnseenDeletion(): CommandId | null {
    const { tombstones, order } = this.#old.agreed
    for (const item of tombstones) {
      const by = changedBy(order.find(item)!, 'presence')
      if (this.#hasSeen(this.#now, by, this.#old) === 'no') return by
    }
    return null
  }

  /** `by`: the commands that made it so in the old state. */
  #conflict(what: Conflict['what'], by: readonly CommandId[], ...use: readonly Command[]): void {
    const unseen = by.filter((id) => this.#hasSeen(this.#now, id, this.#old) !== 'yes')
    // A text also has the words of the edits that led to it.
    const earlier = use.flatMap((command) => (command.type === 'edit' ? unseenEdits(this.#old, command.id, this.#now) : []))
    const causes = [...new Set([...unseen, ...earlier])]
    this.#causes.set({ id: `${what} by ${[...new Set(by)].join(', ')}`, what, use }, causes.length > 0 ? causes : by)
  }

  #add(old: Slot): void {
    const { id } = old.item
    // The edit that follows then leaves this text to the item's history.
    const text = this.#old.agreed.past?.firstText(id) ?? old.item.text
    this.#commands.push({ id, command: { type: 'add', after: this.#above(old), text } })
    this.#added.add(id)
    const born = { text: id, done: id, place: id, presence: id, holder: id }
    for (const what of ['text', 'done', 'place', 'presence', 'holder'] as const)
      if (changedBy(old, what) !== id && (what !== 'holder' || this.#now.level >= TAKE_LEVEL)) this.#set(what, old, { setBy: born })
  }

  /**
   * Whoever deleted the item had seen all of it. If somebody edits, ticks or takes it before the union is applied, all is compared again.
   * `changes`: what the union sets in the item, which has guards already.
   */
  #delete(old: Slot, now: Slot, changes: readonly Named[]): void {
    for (const what of this.#contents) {
      const isGuarded = now.deleted || changes.some(({ command }) => COMMANDS[command.type].sets === what)
      if (!isGuarded) this.#guard(what, now, changedBy(old, 'presence'))
    }
    this.#set('presence', old, now)
  }

  /** Sets a value to what it is, so that the union is refused if somebody changes it first. */
  #guard(what: Content, now: Slot, id: CommandId): void {
    const by = now.setBy[what]
    this.#commands.push({ id, command: { ...this.#commandFor(what, now), back: { from: by, to: by } } })
  }

  #set(what: keyof Setters, old: Slot, now: Pick<Slot, 'setBy'>): void {
    const isLast = what === 'presence' && old.deleted
    ;(isLast ? this.#deleted : this.#commands).push(this.#named(what, old, now))
  }

  #named(what: keyof Setters, old: Slot, { setBy }: Pick<Slot, 'setBy'>): Named {
    const back = { from: setBy[what], to: old.setBy[what] }
    return { id: changedBy(old, what), command: { ...this.#commandFor(what, old), back } }
  }

  #commandFor(what: keyof Setters, old: Slot): Exclude<Command, { type: 'add' | 'skip' | 'rename' }> {
    const { id, text, revision, done, holder } = old.item
    if (what === 'text') return { type: 'edit', id, revision, text }
    if (what === 'done') return { type: 'check', id, done }
    if (what === 'place') return { type: 'move', id, after: this.#above(old) }
    if (what === 'holder')
      return { type: 'take', id, taken: holder !== undefined, from: this.#now.agreed.order.find(id)?.item.holder ?? null }
    return { type: old.deleted ? 'delete' : 'restore', id }
  }

  /** The nearest item above that the new state has too. The places of deleted items are not taken over. */
  #above(old: Slot): ItemId | null {
    const isThere = ({ item, deleted }: Slot): boolean =>
      !deleted && (this.#added.has(item.id) || this.#now.agreed.order.find(item.id) !== null)
    let slot = old.previous
    while (slot !== null && !isThere(slot)) slot = slot.previous
    return slot?.item.id ?? null
  }

  #judgeSlots(what: keyof Setters, old: Slot, now: Slot): Verdict {
    const verdict = this.#judge(changedBy(old, what), changedBy(now, what))
    const [from, to] = verdict === 'old' ? [this.#now, this.#old] : [this.#old, this.#now]
    return what === 'text' && hasUnseenWords(from, old.item.id, to) ? 'conflict' : verdict
  }

  /** Compares the command that last changed a value in the old state (`there`) with that in the new one (`here`). */
  #judge(there: CommandId, here: CommandId | null): Verdict {
    if (there === here) return 'new'
    const isSeenHere = this.#hasSeen(this.#now, there, this.#old)
    const isSeenThere = here === null ? 'yes' : this.#hasSeen(this.#old, here, this.#now)
    if (isSeenHere === 'no' && isSeenThere === 'yes') return 'old'
    return isSeenHere === 'yes' && isSeenThere === 'no' ? 'new' : 'conflict'
  }

  #isAllSeen(old: Slot): boolean {
    return this.#isKnown(old, this.#old, this.#now)
  }

  /** True if `by` has seen everything about this item of the state `of`. */
  #isKnown(slot: Slot, of: State, by: State): boolean {
    return changersOf(slot).every((id) => this.#hasSeen(by, id, of) === 'yes') && !hasUnseenWords(of, slot.item.id, by)
  }

  /** `of`: the state that names this command. */
  #hasSeen(by: State, id: CommandId, of: State): HasSeen {
    return hasSeen(by, id, of, this.#shared)
  }
}

/** The nearest item above that the other list has and has not deleted. */
function aboveIn(slot: Slot, other: List): ItemId | null {
  let above = slot.previous
  while (above !== null && other.order.find(above.item.id)?.deleted !== false) above = above.previous
  return above?.item.id ?? null
}

function changersOf(slot: Slot): readonly CommandId[] {
  return (['text', 'done', 'place', 'presence', 'holder'] as const).map((what) => changedBy(slot, what))
}

/** The commands that restore the contents of an item that the new state deleted. */
function asItWas({ item: { id, text, revision, done } }: Slot): readonly Command[] {
  return [
    { type: 'restore', id },
    { type: 'edit', id, revision, text },
    { type: 'check', id, done },
  ]
}

// What one state of a list has seen of another.

/** A list with its sessions. */
export interface State {
  readonly agreed: List
  readonly level: number
  /** Log time of the last applied entry. */
  readonly time: number
  /** The newest applied seq of a session. 0 if the session is unknown or forgotten. */
  lastSeq(session: string): number
  /** True if the session may have been seen and forgotten. */
  isExpired(session: string): boolean
  /** The result of an applied command. Null if its client has confirmed it. */
  resultOf(session: string, seq: number): CommandResult | null
  /** The log time by which the last command of this session was applied. */
  usedAt(session: string): number
}

/** Whether a state has seen a command. */
export type HasSeen = 'yes' | 'no' | 'unsure'

/** `of`: the state that names this command. `shared`: everything that was applied before this log time is in both states. */
function hasSeen(by: State, id: CommandId, of: State, shared: number): HasSeen {
  const [session, seq] = sessionOf(id) ?? [id, 0]
  // If it was refused, the two states have different values from the same command.
  if (by.lastSeq(session) >= seq) return by.resultOf(session, seq)?.ok === false ? 'unsure' : 'yes'
  if (!by.isExpired(session)) return 'no'
  return of.usedAt(session) < shared ? 'yes' : 'unsure'
}

/**
 * An edit is merged with the words that it finds. So a text can have words of earlier edits that `by` never saw, although it has seen the
 * last one: that one was under way when the clusters separated, and both agreed on it.
 */
function hasUnseenWords(of: State, item: ItemId, by: State): boolean {
  return unseenEdits(of, item, by).length > 0
}

/** The edits of an item's text that `of` remembers and `by` never saw. */
function unseenEdits(of: State, item: ItemId, by: State): readonly CommandId[] {
  const edits = of.agreed.past?.of(item) ?? []
  return edits.flatMap((edit) => (edit.was !== null && hasSeen(by, edit.by, of, 0) === 'no' ? edit.by : []))
}
