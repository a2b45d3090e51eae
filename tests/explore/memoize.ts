/** Results that depend on one node and one change of it. States have most of their nodes in common, so each result is needed many times. */
import type { Place } from './state.ts'

/** Then all results are forgotten, because they take memory. */
const KNOWN_MAX = 300_000

export class Once {
  #known = new WeakMap<Place, Map<unknown, unknown>>()
  #count = 0

  /** Calls `make` only the first time. `change` names it, and has the same type of result for all nodes. */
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
