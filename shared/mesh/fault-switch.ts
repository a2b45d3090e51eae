/** Injected network faults. After `cut` or `part`, frames to and from the given tabs are dropped until `heal`. */
import type { Millis, TabId } from '../host/ports.ts'

/** After healing, links come up within this time. */
const HEALED_WITHIN: Millis = 5_000

export class MeshFaults {
  #cutTabs: ReadonlySet<TabId> = new Set()
  #partedTabs: ReadonlySet<TabId> = new Set()
  #healedAt: Millis = -Infinity

  isCut(tab: TabId): boolean {
    return this.#cutTabs.has(tab)
  }

  /** True if only the direct link to the tab is cut. Other peers may still relay its frames. */
  isParted(tab: TabId): boolean {
    return this.#partedTabs.has(tab)
  }

  cut(tabs: readonly TabId[]): void {
    this.#cutTabs = new Set([...this.#cutTabs, ...tabs])
  }

  part(tabs: readonly TabId[]): void {
    this.#partedTabs = new Set([...this.#partedTabs, ...tabs])
  }

  /** Clears all faults, and returns the tabs that were affected. */
  heal(now: Millis): ReadonlySet<TabId> {
    const healedTabs = new Set([...this.#cutTabs, ...this.#partedTabs])
    this.#cutTabs = this.#partedTabs = new Set()
    this.#healedAt = now
    return healedTabs
  }

  isHealing(now: Millis): boolean {
    return now - this.#healedAt < HEALED_WITHIN
  }
}
