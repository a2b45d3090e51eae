/**
 * When the lock of a tab becomes free, the tab is closed. Other tabs of its machine learn that at once (K6). A lock that is held proves
 * nothing.
 */
import type { Millis, TabId } from '../host/ports.ts'
import { tabLock } from './held-locks.ts'
import type { Locks } from './ports.ts'

export class ClosedTabWatcher {
  readonly #locks: Locks | null
  readonly #died: (tab: TabId) => void
  /** For each tab, a function that stops waiting for its lock. */
  readonly #watched = new Map<TabId, () => void>()
  #count = 0
  #leftAt: Millis = -Infinity

  /** `locks` is null for a guest, who then learns nothing. */
  constructor(locks: Locks | null, died: (tab: TabId) => void) {
    this.#locks = locks
    this.#died = died
  }

  /** When there were last fewer tabs than at the check before. The missing one may be reloading. */
  get leftAt(): Millis {
    return this.#leftAt
  }

  /** Watches these tabs from now on, and no others. */
  watch(tabs: readonly TabId[], now: Millis): void {
    if (tabs.length < this.#count) this.#leftAt = now
    this.#count = tabs.length
    this.#keep(tabs)
  }

  end(): void {
    this.#keep([])
  }

  #keep(tabs: readonly TabId[]): void {
    for (const tab of this.#watched.keys()) if (!tabs.includes(tab)) this.#forget(tab)
    for (const tab of tabs) {
      if (this.#locks === null || this.#watched.has(tab)) continue
      this.#watched.set(
        tab,
        this.#locks.whenFree(tabLock(tab), () => this.#died(tab)),
      )
    }
  }

  #forget(tab: TabId): void {
    this.#watched.get(tab)?.()
    this.#watched.delete(tab)
  }
}
