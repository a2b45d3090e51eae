/** Who types in which item in other tabs. A row is drawn anew only if somebody comes, goes or moves in it. */
import { SvelteMap } from 'svelte/reactivity'
import type { ItemId, Typist } from '../../view.ts'

type Some = readonly [Typist, ...Typist[]]

export class Typists {
  readonly #byItem = new SvelteMap<ItemId, Some>()

  /** Undefined if nobody types there. */
  at(item: ItemId): Some | undefined {
    return this.#byItem.get(item)
  }

  receive(all: readonly Typist[]): void {
    if (all.length + this.#byItem.size === 0) return
    const next = new Map<ItemId, Some>()
    for (const typist of all) next.set(typist.item, withOne(next.get(typist.item), typist))
    for (const item of this.#byItem.keys()) if (!next.has(item)) this.#byItem.delete(item)
    for (const [item, typists] of next) if (!isSame(typists, this.#byItem.get(item))) this.#byItem.set(item, typists)
  }
}

const withOne = (some: Some | undefined, one: Typist): Some => (some === undefined ? [one] : [...some, one])

const isSame = (some: Some, others: Some | undefined): boolean => JSON.stringify(some) === JSON.stringify(others)
