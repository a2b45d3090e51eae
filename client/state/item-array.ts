/**
 * The rendered items of a list as an immutable array, updated from the list's change log. Unchanged items are not
 * visited. They are only moved by the array's native `slice`, `indexOf` and `splice`, which take microseconds for a
 * full list.
 */
import type { Item as ListItem, List } from '../../shared/list/list.ts'
import type { Slot } from '../../shared/list/order.ts'
import type { Item, ItemId } from '../view.ts'

/** With more changed items than this, one pass over the list is faster than searching the array for each. */
const PATCH_MAX = 256

/** Returns `before` if the item renders as it did. */
type Render = (item: ListItem, before: Item | undefined) => Item

export class ItemArray {
  #items: readonly Item[] = []
  #byId = new Map<ItemId, Item>()
  #source: { readonly list: List; readonly version: number } | null = null

  /**
   * `stale`: the items to render again even if the list has not changed them. Returns the same array if no item changed
   * or moved.
   */
  update(list: List, stale: readonly ItemId[] | 'all', render: Render): readonly Item[] {
    const changed = this.#source?.list === list ? list.order.changedSince(this.#source.version) : null
    const ids = changed === null || stale === 'all' ? null : new Set([...changed, ...stale])
    if (ids === null || ids.size > PATCH_MAX) this.#rebuild(list, render)
    else if (ids.size > 0) this.#patch(list, ids, render)
    this.#source = { list, version: list.order.version }
    return this.#items
  }

  #rebuild(list: List, render: Render): void {
    const before = this.#items
    const items = list.view().items.map((item) => render(item, this.#byId.get(item.id)))
    if (items.length === before.length && items.every((item, at) => item === before[at])) return
    this.#items = items
    this.#byId = new Map(items.map((item) => [item.id, item]))
  }

  /**
   * Removes the changed items, and inserts those that are visible at their new places. All other items keep their
   * relative order.
   */
  #patch(list: List, ids: ReadonlySet<ItemId>, render: Render): void {
    const before = this.#items
    const places = [...ids].flatMap((id) => (this.#byId.has(id) ? this.#indexIn(before, id) : []))
    const items = before.slice()
    for (const at of places.toSorted((a, b) => b - a)) items.splice(at, 1)
    const unplaced = new Set(ids)
    for (const id of unplaced) {
      const slot = list.order.find(id)
      if (slot === null || slot.deleted) this.#byId.delete(id)
      else this.#insertRun(items, slot, unplaced, render)
    }
    if (items.length !== before.length || places.some((at) => items[at] !== before[at])) this.#items = items
  }

  /** Inserts the item of `last` and the unplaced items directly above it, after the nearest item that is in place. */
  #insertRun(items: Item[], last: Slot, unplaced: Set<ItemId>, render: Render): void {
    const run: Item[] = []
    let slot: Slot | null = last
    for (; slot !== null && (slot.deleted || unplaced.delete(slot.item.id)); slot = slot.previous) {
      if (!slot.deleted) run.push(render(slot.item, this.#byId.get(slot.item.id)))
    }
    items.splice(slot === null ? 0 : this.#indexIn(items, slot.item.id) + 1, 0, ...run.toReversed())
    for (const item of run) this.#byId.set(item.id, item)
  }

  /** The item must be in `#byId`. */
  #indexIn(items: readonly Item[], id: ItemId): number {
    return items.indexOf(this.#byId.get(id)!)
  }
}
