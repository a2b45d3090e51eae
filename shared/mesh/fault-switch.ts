/** Injected network faults. After `cut` or `part`, frames to and from the given tabs are dropped until `heal`. */
import type { Millis, TabId } from '../host/ports.ts'

/** After healing, links come up within this time. */
const HEALED_WITHIN: Millis = 5_000

export class MeshFaults {
  #cut: ReadonlySet<TabId> = new Set()
  #parted: ReadonlySet<TabId> = new Set()
  #healedAt: Millis = -Infinity

  isCut(tab: TabId): boolean {
    return this.#cut.has(tab)
  }

  /** True if only the direct link to the tab is cut. Other peers may still relay its frames. */
  isParted(tab: TabId): boolean {
    return this.#parted.has(tab)
  }

  cut(tabs: readonly TabId[]): void {
    this.#cut = new Set([...this.#cut, ...tabs])
  }

  part(tabs: readonly TabId[]): void {
    this.#parted = new Set([...this.#parted, ...tabs])
  }

  /** Clears all faults, and returns the tabs that were affected. */
  heal(now: Millis): ReadonlySet<TabId> {
    const healed = new Set([...this.#cut, ...this.#parted])
    this.#cut = this.#parted = new Set()
    this.#healedAt = now
    return healed
  }

  isHealing(now: Millis): boolean {
    return now - this.#healedAt < HEALED_WITHIN
  }
}
