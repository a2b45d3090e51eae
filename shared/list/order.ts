/**
 * The order of all items that the list remembers, including deleted ones: a linked list with an index by id.
 *
 * The page clones the list for every frame that it draws. Copying an index of 5,000 ids would take most of that time (1.5 of 1.6 ms), so
 * clones share it. The index only grows, and only the owner adds to it. A clone has fewer slots and therefore does not see later ones.
 * Items that are added to a clone go into an index of its own.
 */
import { assert } from '../assert.ts'
import type { CommandId, ItemId, Settable } from './commands.ts'

/** Immutable. Replaced by a new object when one of these changes, and only then. */
export interface Item {
  readonly id: ItemId
  readonly text: string
  /** How many texts the item has had. */
  readonly revision: number
  readonly done: boolean
  /** The id of the take command that holds the item. Absent if the item is free. */
  readonly holder?: CommandId
}

/** For each property, the command that set it last. At first that is the add. */
export type Setters = { readonly [what in Exclude<Settable, 'name'>]: CommandId }

export type WentBack = { readonly [what in keyof Setters]?: CommandId | undefined }

/** An item and its place. Deleted items keep both. */
export interface Slot {
  item: Item
  deleted: boolean
  setBy: Setters
  /** The undo or redo that made the last change, if it was one. `setBy` does not name it. Known from level 3 on. */
  wentBackBy: WentBack
  /** The index of this slot in its order. */
  at: number
  previous: Slot | null
  next: Slot | null
}

const NOTHING: WentBack = {}

/** The command that changed this last, including undos. */
export function changedBy({ setBy, wentBackBy }: Pick<Slot, 'setBy' | 'wentBackBy'>, what: keyof Setters): CommandId {
  return wentBackBy[what] ?? setBy[what]
}

/** How many slots of evicted items may accumulate before the index is rebuilt. */
const SPARE_MAX = 4_096

export class Order {
  #index = new Map<ItemId, number>()
  /** The index of the items added to this clone. Null for the owner of the shared index. */
  #own: Map<ItemId, number> | null = null
  /** Positions in the shared index from here on belong to later items, which this clone does not have. */
  #ownFrom = Number.POSITIVE_INFINITY
  /** Null where an item was evicted. */
  #slots: (Slot | null)[] = []
  #size = 0
  #first: Slot | null = null
  #last: Slot | null = null

  get first(): Slot | null {
    return this.#first
  }

  get last(): Slot | null {
    return this.#last
  }

  find(id: ItemId): Slot | null {
    const shared = this.#index.get(id)
    const at = shared !== undefined && shared < this.#ownFrom ? shared : this.#own?.get(id)
    return at === undefined ? null : (this.#slots[at] ?? null)
  }

  /** Places a new item directly after `previous`, or at the start. */
  insert(item: Item, setBy: Setters, deleted: boolean, previous: Slot | null, wentBackBy: WentBack = NOTHING): Slot {
    assert(this.find(item.id) === null, 'an id is given once')
    const slot: Slot = { item, deleted, setBy, wentBackBy, at: this.#slots.length, previous: null, next: null }
    const index = this.#own ?? this.#index
    index.set(item.id, slot.at)
    this.#slots.push(slot)
    this.#size += 1
    this.#link(slot, previous)
    return slot
  }

  move(slot: Slot, previous: Slot | null): void {
    assert(slot !== previous, 'nothing stands after itself')
    this.#unlink(slot)
    this.#link(slot, previous)
  }

  forget(slot: Slot): void {
    this.#unlink(slot)
    this.#slots[slot.at] = null
    this.#size -= 1
    if (this.#slots.length > 2 * this.#size + SPARE_MAX) this.#reindex()
  }

  clone(): Order {
    const order = new Order()
    order.#index = this.#index
    order.#own = new Map(this.#own)
    order.#ownFrom = Math.min(this.#ownFrom, this.#slots.length)
    order.#slots = Array.from(this.#slots, () => null)
    order.#size = this.#size
    for (let slot = this.#first; slot !== null; slot = slot.next) {
      const copy: Slot = { ...slot, previous: null, next: null }
      order.#slots[copy.at] = copy
      order.#link(copy, order.#last)
    }
    return order
  }

  /** Builds a new index. Existing clones keep the old one. */
  #reindex(): void {
    this.#index = new Map()
    this.#own = null
    this.#ownFrom = Number.POSITIVE_INFINITY
    this.#slots = []
    for (let slot = this.#first; slot !== null; slot = slot.next) {
      slot.at = this.#slots.length
      this.#index.set(slot.item.id, slot.at)
      this.#slots.push(slot)
    }
  }

  #link(slot: Slot, previous: Slot | null): void {
    const next = previous === null ? this.#first : previous.next
    slot.previous = previous
    slot.next = next
    if (previous === null) this.#first = slot
    else previous.next = slot
    if (next === null) this.#last = slot
    else next.previous = slot
  }

  #unlink(slot: Slot): void {
    if (slot.previous === null) this.#first = slot.next
    else slot.previous.next = slot.next
    if (slot.next === null) this.#last = slot.previous
    else slot.next.previous = slot.previous
  }
}
