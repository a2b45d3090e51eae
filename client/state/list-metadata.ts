/** What this browser remembers about the open list, for the front page and the next start. */
import type { ListRecord } from '../../shared/supervisor/ports.ts'
import type { Browser } from '../tab/browser.ts'

const EVERY_MS = 1_000

/** Without the time of the visit, which is now. */
type Remembered = Omit<ListRecord, 'visitedAt'>

export class ListMemory {
  readonly #browser: Browser
  readonly #record: () => Remembered | null
  #written = ''
  #writtenAt = -Infinity
  #timer: ReturnType<typeof setTimeout> | null = null

  constructor(browser: Browser, record: () => Remembered | null) {
    this.#browser = browser
    this.#record = record
  }

  /** May be called often. Writes at most once a second, and always writes the last change. */
  soon(): void {
    if (this.#timer !== null) return
    const rest = this.#writtenAt + EVERY_MS - this.#browser.clock.now()
    this.#timer = setTimeout(() => void this.write(), Math.max(rest, 0))
  }

  /** The list was deleted from this browser. */
  end(): void {
    if (this.#timer !== null) clearTimeout(this.#timer)
  }

  /** Writes at once. Called when the page closes, so that the transaction begins before the page is gone. */
  async write(): Promise<void> {
    if (this.#timer !== null) clearTimeout(this.#timer)
    this.#timer = null
    const record = this.#record()
    const text = JSON.stringify(record)
    if (record === null || text === this.#written) return
    this.#written = text
    this.#writtenAt = this.#browser.clock.now()
    // Only the front page shows this, so a failure does no harm.
    await this.#browser.registry.putList({ ...record, visitedAt: this.#browser.clock.wall() }).catch(() => {})
  }
}
