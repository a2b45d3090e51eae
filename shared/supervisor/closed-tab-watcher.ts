/**
 * Detects at once that another tab of this machine has closed, because its tab lock becomes free (K6). A held lock does
 * not prove that the tab is running.
 */
import type { Millis, TabId } from '../host/ports.ts'
import { tabLock } from './held-locks.ts'
import type { Locks } from './ports.ts'

export class ClosedTabWatcher {
  readonly #locks: Locks | null
  readonly #onClosed: (tab: TabId) => void
  /** For each tab, a function that stops waiting for its lock. */
  readonly #watched = new Map<TabId, () => void>()
  #tabCount = 0
  #leftAt: Millis = -Infinity

  /** `locks` is null for a guest, which then detects nothing. */
  constructor(locks: Locks | null, onClosed: (tab: TabId) => void) {
    this.#locks = locks
    this.#onClosed = onClosed
  }

  /** When the number of watched tabs last dropped. The missing tab may be reloading. */
  get leftAt(): Millis {
    return this.#leftAt
  }

  /** Watches these tabs from now on, and no others. */
  watch(tabs: readonly TabId[], now: Millis): void {
    if (tabs.length < this.#tabCount) this.#leftAt = now
    this.#tabCount = tabs.length
    this.#setWatched(tabs)
  }

  end(): void {
    this.#setWatched([])
  }

  #setWatched(tabs: readonly TabId[]): void {
    for (const tab of this.#watched.keys()) if (!tabs.includes(tab)) this.#forget(tab)
    for (const tab of tabs) {
      if (this.#locks === null || this.#watched.has(tab)) continue
      this.#watched.set(
        tab,
        this.#locks.whenFree(tabLock(tab), () => this.#onClosed(tab)),
      )
    }
  }

  #forget(tab: TabId): void {
    this.#watched.get(tab)?.()
    this.#watched.delete(tab)
  }
}
