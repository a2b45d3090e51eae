/**
 * Tracks items that were submitted but are not in the view yet, so that focus and the draft row can move below them
 * when they appear.
 */
import type { SteadyOrder } from '../rows/steady-order.svelte.ts'
import { arrivedAfter } from '../rows/order.ts'
import type { Additions, Item, ItemId, Action } from '../../view.ts'

/** How long to wait for an added item to appear in the view. */
const WAIT_MAX_MS = 1_000

export class PendingAdds {
  #pending: { readonly after: ItemId | null; readonly before: readonly Item[]; readonly at: number } | null = null
  readonly #order: SteadyOrder
  readonly #action: (action: Action) => void

  constructor(order: SteadyOrder, action: (action: Action) => void) {
    this.#order = order
    this.#action = action
  }

  get isPending(): boolean {
    return this.#pending !== null
  }

  /** Waits for an item that another action adds below `after`. Returns false if an add is already pending. */
  expect(after: ItemId): boolean {
    if (this.#isWaiting) return false
    this.#await(after)
    return true
  }

  /** `textBeforePaste`: the field's text before a list was pasted. Null if nothing was pasted. */
  add(after: ItemId | null, additions: Additions, textBeforePaste: string | null = null): void {
    const follows = this.#isWaiting && this.#pending?.after === after
    // Lines with a section appear elsewhere.
    if (!this.#isWaiting && additions.items.some(({ section }) => section === undefined)) this.#await(after)
    else if (additions.items.length > 0 || additions.untick !== undefined) this.#order.expectOwn()
    this.#action({
      do: 'add',
      after,
      ...additions,
      ...(follows && { follows }),
      ...(textBeforePaste !== null && { textBeforePaste }),
    })
  }

  get #isWaiting(): boolean {
    return this.#pending !== null && performance.now() - this.#pending.at < WAIT_MAX_MS
  }

  #await(after: ItemId | null): void {
    this.#order.expectOwn()
    this.#pending = { after, before: this.#order.latest, at: performance.now() }
  }

  /** Once the pending items are in the view, returns the last of them and the item they were added after. */
  arrived(items: readonly Item[]): { readonly after: ItemId | null; readonly last: ItemId } | null {
    if (this.#pending === null) return null
    const { after, before } = this.#pending
    const last = arrivedAfter(before, items, after).at(-1)
    if (last === undefined) return null
    this.#pending = null
    return { after, last }
  }
}
