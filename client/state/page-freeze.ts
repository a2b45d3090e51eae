/**
 * Leaves the open list when the browser freezes this page, and reopens it when the page resumes (K5b). A frozen page
 * keeps its locks, which would hide the list from the browser's other tabs.
 */

/** Leaves synchronously, and returns the function that reopens. Null if the list must stay open. */
type Leave = () => (() => Promise<void>) | null

export class PageFreeze {
  /** Set from the freeze until the list is open again. It never rejects. */
  reopening: Promise<void> | null = null
  #pendingCalls = 0
  #isClosing = false

  constructor(leave: Leave) {
    // A page that enters the back-forward cache freezes too, but it has left already, and reloads when it returns.
    addEventListener('pagehide', () => (this.#isClosing = true))
    addEventListener('pageshow', () => (this.#isClosing = false))
    document.addEventListener('freeze', () => {
      const reopen = this.#isClosing || this.#pendingCalls > 0 || this.reopening !== null ? null : leave()
      if (reopen === null) return
      this.reopening = new Promise((resolve) => document.addEventListener('resume', resolve, { once: true }))
        .then(reopen)
        .catch(reportError)
        .finally(() => (this.reopening = null))
    })
  }

  /** Runs a script's call on the open list. The list stays open until it has settled, because it never would otherwise. */
  readonly whileOpen = async <T>(call: () => Promise<T>): Promise<T> => {
    this.#pendingCalls++
    try {
      if (this.reopening !== null) await this.reopening
      return await call()
    } finally {
      this.#pendingCalls--
    }
  }
}
