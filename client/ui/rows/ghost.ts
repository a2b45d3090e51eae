/**
 * A ghost row: an item that another user deleted while it is being edited here. It stays visible with the typed text.
 */
import type { SteadyOrder } from './steady-order.svelte.ts'
import type { ItemIndex } from '../list/item-index.ts'
import { predecessor } from './order.ts'
import type { Item, ItemId, Person, ItemStatus } from '../../view.ts'

const deleted = (by: Person | null): ItemStatus => ({ is: 'refused', why: 'deleted', by })

export class Ghost {
  item: Item | null = null
  readonly #order: SteadyOrder
  readonly #index: ItemIndex

  /** `index` is for the view's items. */
  constructor(order: SteadyOrder, index: ItemIndex) {
    this.#order = order
    this.#index = index
  }

  is(id: ItemId | null): boolean {
    return id !== null && this.item?.id === id
  }

  /** Creates the ghost of an item that was deleted before the page reloaded. */
  restore({ id, revision, from }: { readonly id: ItemId; readonly revision: number; readonly from: string }): void {
    this.item = { id, revision, text: from, done: false, status: deleted(null) }
  }

  /** Returns `items`, with the edited item reinserted at its old position if it was deleted. */
  mergeInto(
    items: readonly Item[],
    edited: ItemId | null,
    deletedBy: (item: ItemId) => Person | null,
  ): readonly Item[] {
    const { shown } = this.#order
    const id = edited ?? this.item?.id
    if (id === undefined || this.#index.of(items).get(id) !== undefined) {
      this.item = null
      return items
    }
    const was = this.item ?? shown.find((item) => item.id === id)
    if (was === undefined) return items
    this.item = { ...was, status: deleted(deletedBy(id)) }
    const before = predecessor(shown, id)
    const at = before === null ? 0 : items.findIndex((item) => item.id === before) + 1
    return [...items.slice(0, at), this.item, ...items.slice(at)]
  }

  drop(): void {
    const { item } = this
    this.item = null
    this.#order.expectOwn()
    this.#order.receive(this.#order.latest.filter(({ id }) => id !== item?.id))
  }
}
