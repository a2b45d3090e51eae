/** Items that were submitted but are not in the view yet. The focus and an open line follow them once they have a place. */
import type { SteadyOrder } from '../rows/steady-order.svelte.ts'
import { arrivedAfter } from '../rows/order.ts'
import type { Item, ItemId, NewItem, Action } from '../../view.ts'

/** An item that has not appeared in the view after this time is not waited for any longer. */
const WAIT_MAX_MS = 1_000

export class Adding {
  #under: { readonly after: ItemId | null; readonly before: ReadonlySet<ItemId>; readonly at: number } | null = null
  readonly #calm: SteadyOrder
  readonly #action: (action: Action) => void

  constructor(calm: SteadyOrder, action: (action: Action) => void) {
    this.#calm = calm
    this.#action = action
  }

  get isUnderWay(): boolean {
    return this.#under !== null
  }

  /** Waits for an item that another wish adds below this one. Returns false if items are already being added. */
  expect(after: ItemId): boolean {
    if (this.#isWaiting) return false
    this.#await(after)
    return true
  }

  /** `stood`: the text that was in the field before a list was pasted. Null if nothing was pasted. */
  add(after: ItemId | null, items: readonly NewItem[], stood: string | null = null): void {
    if (items.length === 0) return
    const follows = this.#isWaiting && this.#under?.after === after
    if (this.#isWaiting) this.#calm.expectOwn()
    else this.#await(after)
    this.#action({ do: 'add', after, items, ...(follows && { follows }), ...(stood !== null && { stood }) })
  }

  get #isWaiting(): boolean {
    return this.#under !== null && performance.now() - this.#under.at < WAIT_MAX_MS
  }

  #await(after: ItemId | null): void {
    this.#calm.expectOwn()
    this.#under = { after, before: new Set(this.#calm.latest.map((item) => item.id)), at: performance.now() }
  }

  /** If the last added items are now in the view, returns the last of them and the item after which they were added. */
  arrived(items: readonly Item[]): { readonly after: ItemId | null; readonly last: ItemId } | null {
    if (this.#under === null) return null
    const { after, before } = this.#under
    const last = arrivedAfter(before, items, after).at(-1)
    if (last === undefined) return null
    this.#under = null
    return { after, last }
  }
}
