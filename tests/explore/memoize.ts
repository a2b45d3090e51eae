/**
 * Memoizes the result of applying one change to one node. States share most of their nodes, so each result is needed
 * many times.
 */
import type { Place } from './state.ts'

/** The cache is cleared at this many results, to bound memory. */
const KNOWN_MAX = 300_000

export class PlaceMemo {
  #known = new WeakMap<Place, Map<unknown, unknown>>()
  #count = 0

  /**
   * Calls `make` only the first time for this `place` and `change`. A given `change` must have the same result type for
   * all nodes.
   */
  of<T>(place: Place, change: unknown, make: () => T): T {
    let known = this.#known.get(place)
    const found = known?.get(change)
    if (found !== undefined) return found as T
    const made = make()
    if (++this.#count > KNOWN_MAX) {
      this.#known = new WeakMap()
      this.#count = 0
      known = undefined
    }
    if (known === undefined) this.#known.set(place, (known = new Map()))
    known.set(change, made)
    return made
  }
}
