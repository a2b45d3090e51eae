/**
 * Tracks who is editing which item in other tabs. A row re-renders only when one of its typists arrives, leaves or
 * moves the caret.
 */
import { SvelteMap } from 'svelte/reactivity'
import type { ItemId, Typist } from '../../view.ts'

type ItemTypists = readonly [Typist, ...Typist[]]

export class Typists {
  readonly #byItem = new SvelteMap<ItemId, ItemTypists>()

  /** Undefined if no other tab is editing the item. */
  at(item: ItemId): ItemTypists | undefined {
    return this.#byItem.get(item)
  }

  receive(all: readonly Typist[]): void {
    if (all.length + this.#byItem.size === 0) return
    const next = new Map<ItemId, ItemTypists>()
    for (const typist of all) next.set(typist.item, withOne(next.get(typist.item), typist))
    for (const item of this.#byItem.keys()) if (!next.has(item)) this.#byItem.delete(item)
    for (const [item, typists] of next) if (!isSame(typists, this.#byItem.get(item))) this.#byItem.set(item, typists)
  }
}

const withOne = (typists: ItemTypists | undefined, one: Typist): ItemTypists =>
  typists === undefined ? [one] : [...typists, one]

const isSame = (typists: ItemTypists, others: ItemTypists | undefined): boolean =>
  JSON.stringify(typists) === JSON.stringify(others)
