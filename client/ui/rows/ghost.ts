/** An item that somebody deleted while it is being edited here. It stays visible with the typed text. */
import type { SteadyOrder } from './steady-order.svelte.ts'
import { predecessor } from './order.ts'
import type { Item, ItemId, Person, ItemStatus } from '../../view.ts'

const deleted = (by: Person | null): ItemStatus => ({ is: 'refused', why: 'deleted', by })

export class Ghost {
  item: Item | null = null
  readonly #calm: SteadyOrder

  constructor(calm: SteadyOrder) {
    this.#calm = calm
  }

  is(id: ItemId | null): boolean {
    return id !== null && this.item?.id === id
  }

  /** The item was deleted before the page was reloaded. */
  of({ id, revision, from }: { readonly id: ItemId; readonly revision: number; readonly from: string }): void {
    this.item = { id, revision, text: from, done: false, standing: deleted(null) }
  }

  /** These items and, if it is missing, the edited item in its old place. */
  among(items: readonly Item[], edited: ItemId | null, deletedBy: (item: ItemId) => Person | null): readonly Item[] {
    const { shown } = this.#calm
    const id = edited ?? this.item?.id
    if (id === undefined || items.some((item) => item.id === id)) {
      this.item = null
      return items
    }
    const was = this.item ?? shown.find((item) => item.id === id)
    if (was === undefined) return items
    this.item = { ...was, standing: deleted(deletedBy(id)) }
    const before = predecessor(shown, id)
    const at = before === null ? 0 : items.findIndex((item) => item.id === before) + 1
    return [...items.slice(0, at), this.item, ...items.slice(at)]
  }

  drop(): void {
    const { item } = this
    this.item = null
    this.#calm.expectOwn()
    this.#calm.receive(this.#calm.latest.filter(({ id }) => id !== item?.id))
  }
}
