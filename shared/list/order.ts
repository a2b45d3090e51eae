/**
 * The order of all items that the list remembers, including deleted ones: a linked list with an index by id. It logs
 * which slots changed, so that a clone or a rendered array can be updated without a pass over all items.
 */
import { assert } from '../assert.ts'
import type { CommandId, ItemId, Settable } from './commands.ts'

/**
 * Immutable. Replaced by a new object when one of these changes, and only then. See item-fields.ts before adding a
 * field.
 */
export interface Item {
  readonly id: ItemId
  readonly text: string
  /** How many texts the item has had. */
  readonly revision: number
  readonly done: boolean
  /** The id of the take command that holds the item. Absent if the item is free. */
  readonly holder?: CommandId
  /** A heading is never done or taken. See sections.ts. */
  readonly heading?: true
}

/** For each property, the command that set it last. At first that is the add. */
export type Setters = { readonly [what in Exclude<Settable, 'name' | 'order'>]: CommandId }

export type WentBack = { readonly [what in keyof Setters]?: CommandId | undefined }

/** An item and its place. Deleted items keep both. */
export interface Slot {
  item: Item
  deleted: boolean
  setBy: Setters
  /** The undo or redo that made the last change, if it was one. `setBy` does not name it. Known from level 3 on. */
  wentBackBy: WentBack
  /** The heading that a deleted item was under when it was deleted. Null if there was none, and for all other items. */
  lastSection: ItemId | null
  /** The item was in the list when its suggestions were cleared, and has not been unticked since. */
  cleared: boolean
  previous: Slot | null
  next: Slot | null
}

/** The contents of a new slot. */
export type NewSlot = Pick<Slot, 'item' | 'setBy' | 'deleted'> & {
  readonly [field in 'wentBackBy' | 'lastSection' | 'cleared']?: Slot[field] | undefined
}

export type OrderReader = Pick<Order, 'find' | 'first' | 'last' | 'version' | 'changedSince'>

const NO_UNDOS: WentBack = {}

/** The command that changed this last, including undos. */
export function changedBy(
  { setBy, wentBackBy }: Pick<Slot, 'setBy' | 'wentBackBy'>,
  property: keyof Setters,
): CommandId {
  return wentBackBy[property] ?? setBy[property]
}

/**
 * The change log retains at least this many entries. A reader that is further behind starts over, which is then faster
 * too.
 */
const CHANGES_RETAINED = 256

export class Order {
  readonly #slots = new Map<ItemId, Slot>()
  /** The ids of the slots that changed last, oldest first. The last entry led to `#version`. */
  readonly #changes: ItemId[] = []
  #version = 0
  #first: Slot | null = null
  #last: Slot | null = null

  get first(): Slot | null {
    return this.#first
  }

  get last(): Slot | null {
    return this.#last
  }

  /** Grows with every change of a slot. */
  get version(): number {
    return this.#version
  }

  find(id: ItemId): Slot | null {
    return this.#slots.get(id) ?? null
  }

  /**
   * The ids of all slots that were added, changed, relinked or forgotten since `version`. Null if the log does not
   * reach back that far.
   */
  changedSince(version: number): readonly ItemId[] | null {
    const from = this.#changes.length - (this.#version - version)
    return from < 0 ? null : this.#changes.slice(from)
  }

  /** Call for a slot whose fields are changed from outside. */
  logChange(id: ItemId): void {
    this.#version += 1
    if (this.#changes.push(id) > 2 * CHANGES_RETAINED) this.#changes.splice(0, CHANGES_RETAINED)
  }

  /** Places a new item directly after `previous`, or at the start. */
  insert(
    { item, setBy, deleted, wentBackBy = NO_UNDOS, lastSection = null, cleared = false }: NewSlot,
    previous: Slot | null,
  ): Slot {
    assert(this.find(item.id) === null, 'an id is given once')
    const slot: Slot = { item, deleted, setBy, wentBackBy, lastSection, cleared, previous: null, next: null }
    this.#slots.set(item.id, slot)
    this.#link(slot, previous)
    return slot
  }

  move(slot: Slot, previous: Slot | null): void {
    assert(slot !== previous, 'nothing stands after itself')
    this.#unlink(slot)
    this.#link(slot, previous)
  }

  /** Moves the slots from `first` to `last`. `previous` must not be one of them. */
  moveRange(first: Slot, last: Slot, previous: Slot | null): void {
    for (let slot: Slot | null = first, above = previous; slot !== null && above !== last;) {
      const next: Slot | null = slot.next
      this.move(slot, above)
      above = slot
      slot = next
    }
  }

  /** Puts the slots in this order. Returns false, and changes nothing, unless `ids` names every slot exactly once. */
  rearrange(ids: readonly ItemId[]): boolean {
    const slots = new Set(ids.flatMap((id) => this.find(id) ?? []))
    if (slots.size !== ids.length || slots.size !== this.#slots.size) return false
    let previous: Slot | null = null
    for (const slot of slots) {
      if (slot.previous !== previous) this.move(slot, previous)
      previous = slot
    }
    return true
  }

  forget(slot: Slot): void {
    this.#unlink(slot)
    this.#slots.delete(slot.item.id)
  }

  clone(): Order {
    const order = new Order()
    for (let slot = this.#first; slot !== null; slot = slot.next) order.insert(slot, order.#last)
    return order
  }

  /**
   * Makes this order equal to `source`. `ids` must include every slot that changed in either since they were last
   * equal.
   */
  copyFrom(source: Order, ids: ReadonlySet<ItemId>): void {
    for (const id of ids) {
      const slot = source.find(id)
      // An existing slot is updated in place, because unchanged neighbours link to it.
      if (slot === null) this.#slots.delete(id)
      else this.#slots.set(id, Object.assign(this.find(id) ?? { ...slot }, slot))
      this.logChange(id)
    }
    const ownSlot = (slot: Slot | null): Slot | null => (slot === null ? null : this.find(slot.item.id))
    for (const id of ids) {
      const slot = this.find(id)
      if (slot === null) continue
      slot.previous = ownSlot(slot.previous)
      slot.next = ownSlot(slot.next)
    }
    this.#first = ownSlot(source.#first)
    this.#last = ownSlot(source.#last)
  }

  #link(slot: Slot, previous: Slot | null): void {
    const next = previous === null ? this.#first : previous.next
    slot.previous = previous
    slot.next = next
    if (previous === null) this.#first = slot
    else previous.next = slot
    if (next === null) this.#last = slot
    else next.previous = slot
    this.#logLinks(slot)
  }

  #unlink(slot: Slot): void {
    if (slot.previous === null) this.#first = slot.next
    else slot.previous.next = slot.next
    if (slot.next === null) this.#last = slot.previous
    else slot.next.previous = slot.previous
    this.#logLinks(slot)
  }

  #logLinks({ item, previous, next }: Slot): void {
    this.logChange(item.id)
    if (previous !== null) this.logChange(previous.item.id)
    if (next !== null) this.logChange(next.item.id)
  }
}
