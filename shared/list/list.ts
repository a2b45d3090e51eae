/** The state of one list. Applies commands in log order and returns typed results, deterministically. */
import { LIMITS, PAST_LEVEL, UNION_LEVEL } from '../limits.ts'
import { assert, unreachable } from '../assert.ts'
import { COMMANDS } from './commands.ts'
import type { Command, CommandId, CommandResult, ItemId, Refusal } from './commands.ts'
import { conditionsHold } from './conditions.ts'
import { hasChanged, isUntouched, mark } from './last-writer.ts'
import type { ApplyContext } from './last-writer.ts'
import { edited } from './text-merge.ts'
import { Order } from './order.ts'
import type { Item, NewSlot, OrderReader, Slot } from './order.ts'
import { anchorOf, headingOf, movementOf, startsSection } from './sections.ts'
import { applySort, type Sort } from './sort.ts'
import { ListHistory } from './history.ts'
import { addedSlot, buildItem } from './item-fields.ts'

export type { Item } from './order.ts'

export interface ListView {
  readonly name: string
  readonly items: readonly Item[]
}

/** The list that a clone was copied from, and the versions of both orders at that time. */
interface Origin {
  readonly list: List
  readonly version: number
  readonly cloneVersion: number
  /** The sum for both lists. */
  readonly tombstoneChanges: number
}

/** Only the owner of a list applies commands to it. Others get views and clones. */
export class List {
  #name = ''
  #namedBy: CommandId | null = null
  #nameWentBackBy: CommandId | null = null
  #sortedBy: CommandId | null = null
  #sortWentBackBy: CommandId | null = null
  #clearedBy: CommandId | null = null
  #order = new Order()
  /** The ids of deleted items, the earliest deleted first. */
  #tombstones = new Set<ItemId>()
  #tombstoneChanges = 0
  #size = 0
  /** The number of headings that are not deleted. */
  #headings = 0
  #history: ListHistory | null = new ListHistory()
  #view: ListView | null = null
  #origin: Origin | null = null

  /**
   * A list from its parts: all `items` in order, including deleted ones, and the ids of the deleted ones, the earliest
   * deleted first.
   */
  static of(parts: {
    readonly name: string
    readonly namedBy: CommandId | null
    readonly nameWentBackBy?: CommandId | null
    readonly sortedBy?: CommandId | null
    readonly sortWentBackBy?: CommandId | null
    readonly clearedBy?: CommandId | null
    readonly items: readonly NewSlot[]
    readonly tombstones: readonly ItemId[]
    readonly past: ListHistory
  }): List {
    const list = new List()
    list.#name = parts.name
    list.#namedBy = parts.namedBy
    list.#nameWentBackBy = parts.nameWentBackBy ?? null
    list.#sortedBy = parts.sortedBy ?? null
    list.#sortWentBackBy = parts.sortWentBackBy ?? null
    list.#clearedBy = parts.clearedBy ?? null
    for (const slot of parts.items) if (startsSection(list.#order.insert(slot, list.#order.last))) list.#headings += 1
    list.#tombstones = new Set(parts.tombstones)
    list.#size = parts.items.length - parts.tombstones.length
    list.#history = parts.past
    return list
  }

  /** The number of items and headings that are not deleted. */
  get size(): number {
    return this.#size
  }

  get hasHeadings(): boolean {
    return this.#headings > 0
  }

  get name(): string {
    return this.#name
  }

  /** The command that set the name. Null before the first. */
  get namedBy(): CommandId | null {
    return this.#namedBy
  }

  /** The undo or redo that set the name, if it was one. */
  get nameWentBackBy(): CommandId | null {
    return this.#nameWentBackBy
  }

  /** The command that sorted the list last. A sort changes no setter of an item. */
  get sortedBy(): CommandId | null {
    return this.#sortedBy
  }

  /** The undo or redo that sorted the list last, if it was one. */
  get sortWentBackBy(): CommandId | null {
    return this.#sortWentBackBy
  }

  /** The command that cleared the suggestions last. */
  get clearedBy(): CommandId | null {
    return this.#clearedBy
  }

  get tombstones(): ReadonlySet<ItemId> {
    return this.#tombstones
  }

  get order(): OrderReader {
    return this.#order
  }

  /** The items' history, from level 4 on. Null for a clone. */
  get past(): ListHistory | null {
    return this.#history
  }

  /** `id` is the command's own id and must be new. A refused command changes nothing. */
  apply(level: number, command: Command, { id }: { readonly id: CommandId }): CommandResult {
    assert(level >= COMMANDS[command.type].since, 'a command is applied at a level that has it')
    if (!conditionsHold(this.#order, command)) return refused('changed')
    const slot = 'id' in command ? this.#order.find(command.id) : null
    const before = slot === null ? null : { item: slot.item, deleted: slot.deleted }
    const result = this.#execute(command, { id, level })
    if (slot !== null) this.#order.logChange(slot.item.id)
    if (this.#history === null || level < PAST_LEVEL || !result.ok || command.type === 'convert') return result
    if (command.type === 'add') this.#history.add(id, command.at ?? null)
    else if (slot !== null && before !== null) this.#history.change(before, slot, id, command.at ?? null)
    return result
  }

  #execute(command: Command, context: ApplyContext): CommandResult {
    switch (command.type) {
      case 'add':
        return this.#add(command, context.id)
      case 'rename':
        return this.#rename(command, context)
      case 'sort':
        return this.#sort(command, context.id)
      case 'clear':
        return this.#clear(context.id)
      case 'restore':
      case 'delete':
        return this.#setPresence(command, context)
      case 'edit':
      case 'check':
      case 'move':
      case 'take':
      case 'convert':
        return this.#change(command, context)
      case 'skip':
        return refused('skipped')
      default:
        return unreachable(command)
    }
  }

  /**
   * Sets the merged order of a union. Returns false, and changes nothing, unless `ids` names every slot exactly once.
   */
  rearrange(ids: readonly ItemId[], sortedBy: CommandId | null, sortWentBackBy: CommandId | null): boolean {
    if (!this.#order.rearrange(ids)) return false
    this.#sortedBy = sortedBy
    this.#sortWentBackBy = sortWentBackBy
    this.#view = null
    return true
  }

  /** Returns the same object until something visible changes. */
  view(): ListView {
    this.#view ??= { name: this.#name, items: this.#visibleItems() }
    return this.#view
  }

  /**
   * An independent copy for trying out commands. It shares the immutable items, and has no history. `reusable` is an
   * earlier clone that the caller no longer needs. If possible it is reset and returned, which takes time only for the
   * items that changed in either list.
   */
  clone(reusable: List | null = null): List {
    const clone = reusable !== null && reusable.#resetItems(this) ? reusable : this.#cloneItems()
    const tombstoneChanges = this.#tombstoneChanges + clone.#tombstoneChanges
    clone.#origin = { list: this, version: this.#order.version, cloneVersion: clone.#order.version, tombstoneChanges }
    clone.#name = this.#name
    clone.#namedBy = this.#namedBy
    clone.#nameWentBackBy = this.#nameWentBackBy
    clone.#sortedBy = this.#sortedBy
    clone.#sortWentBackBy = this.#sortWentBackBy
    clone.#clearedBy = this.#clearedBy
    clone.#headings = this.#headings
    clone.#size = this.#size
    clone.#history = null
    clone.#view = this.#view
    return clone
  }

  #cloneItems(): List {
    const clone = new List()
    clone.#order = this.#order.clone()
    clone.#tombstones = new Set(this.#tombstones)
    return clone
  }

  /**
   * Gives this clone the current items of `source`. Returns false, and changes nothing, if their differences are
   * unknown.
   */
  #resetItems(source: List): boolean {
    if (this.#origin?.list !== source) return false
    const sourceChanges = source.#order.changedSince(this.#origin.version)
    const cloneChanges = this.#order.changedSince(this.#origin.cloneVersion)
    if (sourceChanges === null || cloneChanges === null) return false
    this.#order.copyFrom(source.#order, new Set([...sourceChanges, ...cloneChanges]))
    // The order of the tombstones matters, so they are copied as a whole.
    if (this.#origin.tombstoneChanges !== source.#tombstoneChanges + this.#tombstoneChanges) {
      this.#tombstones = new Set(source.#tombstones)
    }
    return true
  }

  #add(command: Command & { type: 'add' }, id: CommandId): CommandResult {
    if (command.text.length > LIMITS.itemText) return refused('too-long')
    const anchor = anchorOf(this.#order, command)
    if (anchor === 'gone') return refused('gone')
    if (this.#size >= LIMITS.items) return refused('full')
    const { item, setBy } = addedSlot(id, command)
    this.#order.insert({ item, setBy, deleted: false, cleared: command.cleared }, anchor)
    if (command.heading) this.#headings += 1
    this.#size += 1
    this.#view = null
    return accepted(item)
  }

  #rename({ name, back }: Command & { type: 'rename' }, { id, level }: ApplyContext): CommandResult {
    if (name.length > LIMITS.listName) return refused('too-long')
    if (back !== undefined && back.from !== this.#namedBy) return refused('changed')
    if (name !== this.#name || back !== undefined) {
      this.#name = name
      this.#namedBy = back?.to ?? id
      this.#nameWentBackBy = level >= UNION_LEVEL && this.#namedBy !== id ? id : null
      this.#view = null
    }
    return ACCEPTED
  }

  #sort(command: Sort, id: CommandId): CommandResult {
    const { back } = command
    if (back !== undefined && back.from !== this.#sortedBy) return refused('changed')
    if (applySort(this.#order, command)) this.#view = null
    // Of two equal concurrent sorts, the second changes nothing, and its undo must not revert the first.
    else if (back === undefined) return ACCEPTED
    this.#sortedBy = back?.to ?? id
    this.#sortWentBackBy = this.#sortedBy === id ? null : id
    return ACCEPTED
  }

  #clear(id: CommandId): CommandResult {
    for (let slot = this.#order.first; slot !== null; slot = slot.next) {
      slot.cleared = true
      this.#order.logChange(slot.item.id)
    }
    this.#clearedBy = id
    return ACCEPTED
  }

  #setPresence(command: Command & { type: 'delete' | 'restore' }, context: ApplyContext): CommandResult {
    const slot = this.#order.find(command.id)
    if (slot === null) return refused('gone')
    if (hasChanged(slot, command)) return refused('changed')
    if (command.type === 'delete' && command.untouched === true && !isUntouched(slot)) return refused('changed')
    const deleted = command.type === 'delete'
    const isChange = deleted !== slot.deleted
    if (isChange && !deleted && this.#size >= LIMITS.items) return refused('full')
    if (isChange) this.#setDeleted(slot, deleted)
    if (isChange && deleted && command.section !== undefined) slot.lastSection = command.section
    mark(slot, command, isChange, context)
    return accepted(slot.item)
  }

  #change(
    command: Command & { type: 'edit' | 'check' | 'move' | 'take' | 'convert' },
    context: ApplyContext,
  ): CommandResult {
    const slot = this.#order.find(command.id)
    if (slot === null) return refused('gone')
    if (slot.deleted) return refused('deleted')
    switch (command.type) {
      case 'edit':
        return this.#edit(slot, command, context)
      case 'check':
        return this.#check(slot, command, context)
      case 'move':
        return this.#move(slot, command, context)
      case 'take':
        return this.#take(slot, command, context)
      case 'convert':
        return this.#convert(slot, command, context)
      default:
        return unreachable(command)
    }
  }

  #edit(slot: Slot, command: Command & { type: 'edit' }, context: ApplyContext): CommandResult {
    const { was, back } = command
    if (command.text.length > LIMITS.itemText) return refused('too-long')
    const { item } = slot
    const { text, isConflict } = edited(item, command)
    // With `was`, an undo reverts the user's own words unless another edit has changed those same words.
    if (back !== undefined && (was === undefined ? hasChanged(slot, command) : isConflict)) return refused('changed')
    if (text.length > LIMITS.itemText) return refused('too-long')
    const isChange = text !== item.text
    if (isChange) this.#replace(slot, { ...item, text, revision: item.revision + 1 })
    mark(slot, hasChanged(slot, command) ? { type: 'edit' } : command, isChange, context)
    return accepted(slot.item, isChange && back === undefined && isConflict)
  }

  #check(slot: Slot, command: Command & { type: 'check' }, context: ApplyContext): CommandResult {
    const { done } = command
    if (hasChanged(slot, command) || (done && slot.item.heading)) return refused('changed')
    const isChange = done !== slot.item.done
    if (isChange) this.#replace(slot, { ...slot.item, done })
    // Unticking puts an item on the list again. Undos and unions do not count, because their untick may be older than
    // the clear.
    if (isChange && !done && command.back === undefined) slot.cleared = false
    mark(slot, command, isChange, context)
    return accepted(slot.item)
  }

  #move(slot: Slot, command: Command & { type: 'move' }, context: ApplyContext): CommandResult {
    const movement = movementOf(this.#order, slot, command)
    if (movement === 'gone') return refused('gone')
    if (hasChanged(slot, command)) return refused('changed')
    if (movement !== null) {
      this.#order.moveRange(slot, movement.last, movement.previous)
      this.#view = null
    }
    mark(slot, command, movement !== null, context)
    return accepted(slot.item)
  }

  #convert(slot: Slot, command: Command & { type: 'convert' }, context: ApplyContext): CommandResult {
    if (hasChanged(slot, command)) return refused('changed')
    const { heading, wasDone = false, wasTaken = false } = command
    const { id, text, revision } = slot.item
    const isChange = heading !== startsSection(slot)
    if (isChange) {
      const done = !heading && wasDone
      const holder = !heading && wasTaken && slot.setBy.holder !== id ? slot.setBy.holder : undefined
      this.#replace(slot, buildItem({ id, text, revision, done, holder, heading: heading || undefined }))
      this.#headings += heading ? 1 : -1
    } else if (!heading && command.back !== undefined && wasDone !== slot.item.done) {
      this.#replace(slot, { ...slot.item, done: wasDone })
    }
    mark(slot, command, isChange, context)
    return accepted(slot.item)
  }

  #take(slot: Slot, command: Command & { type: 'take' }, context: ApplyContext): CommandResult {
    const { taken, from, back } = command
    const { holder = null, ...item } = slot.item
    if (taken && item.heading) return refused('changed')
    const isSeen = holder === from
    if (back === undefined ? taken && holder !== null && !isSeen : hasChanged(slot, command)) return refused('changed')
    const isChange = back !== undefined || taken || (holder !== null && isSeen)
    mark(slot, command, isChange, context)
    if (isChange) this.#replace(slot, taken ? { ...item, holder: slot.setBy.holder } : item)
    return accepted(slot.item)
  }

  #replace(slot: Slot, item: Item): void {
    slot.item = item
    this.#view = null
  }

  #setDeleted(slot: Slot, deleted: boolean): void {
    slot.deleted = deleted
    if (slot.item.heading) this.#headings += deleted ? -1 : 1
    slot.lastSection = deleted && !slot.item.heading && this.hasHeadings ? (headingOf(slot)?.item.id ?? null) : null
    this.#size += deleted ? -1 : 1
    this.#view = null
    this.#tombstoneChanges += 1
    if (!deleted) this.#tombstones.delete(slot.item.id)
    else this.#tombstones.add(slot.item.id)
    if (this.#tombstones.size > LIMITS.tombstones) this.#evictOldestTombstone()
  }

  #evictOldestTombstone(): void {
    const [oldest] = this.#tombstones
    const slot = oldest === undefined ? null : this.#order.find(oldest)
    assert(slot !== null, 'every tombstone has a place')
    this.#tombstones.delete(slot.item.id)
    this.#order.forget(slot)
    this.#history?.forget(slot.item.id)
  }

  #visibleItems(): readonly Item[] {
    const items: Item[] = []
    for (let slot = this.#order.first; slot !== null; slot = slot.next) if (!slot.deleted) items.push(slot.item)
    return items
  }
}

const ACCEPTED: CommandResult = { ok: true, id: null, revision: null, overwrote: false }

function accepted(item: Item, overwrote = false): CommandResult {
  return { ok: true, id: item.id, revision: item.revision, overwrote }
}

function refused(reason: Refusal): CommandResult {
  return { ok: false, reason }
}
