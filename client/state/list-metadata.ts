/** Writes the open list's registry record, which the front page and the next page load read. */
import type { ListRecord } from '../../shared/supervisor/ports.ts'
import type { Browser } from '../tab/browser.ts'

const MIN_INTERVAL_MS = 1_000

/** The record without `visitedAt`, which is set on writing. */
type RecordFields = Omit<ListRecord, 'visitedAt'>

export class ListRecordWriter {
  readonly #browser: Browser
  readonly #record: () => RecordFields | null
  #written = ''
  #writtenAt = -Infinity
  #timer: ReturnType<typeof setTimeout> | null = null

  constructor(browser: Browser, record: () => RecordFields | null) {
    this.#browser = browser
    this.#record = record
  }

  /** Schedules a throttled write: at most once a second, and the last change is always written. */
  schedule(): void {
    if (this.#timer !== null) return
    const delay = this.#writtenAt + MIN_INTERVAL_MS - this.#browser.clock.now()
    this.#timer = setTimeout(() => void this.write(), Math.max(delay, 0))
  }

  /** Cancels the scheduled write. Call when the list is deleted from this browser. */
  cancel(): void {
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
