/** Writes the open list's registry record and counts, which the front page and the next page load read. */
import type { ListRecord } from '../../shared/supervisor/ports.ts'
import type { Browser } from '../tab/browser.ts'
import { rememberLastShown } from '../tab/installed-app.ts'
import { storeCounts, type ListCounts } from './list-counts.ts'

const MIN_INTERVAL_MS = 1_000

/** The record without `visitedAt`, which is set on writing. */
type RecordFields = Omit<ListRecord, 'visitedAt'>

interface OpenListSummary {
  /** Null until the tab has the list. */
  record(): RecordFields | null
  counts(isShown: boolean): ListCounts
}

export class ListRecordWriter {
  readonly #browser: Browser
  readonly #list: OpenListSummary
  #isShown = !document.hidden
  #written = ''
  #writtenAt = -Infinity
  #timer: ReturnType<typeof setTimeout> | null = null

  constructor(browser: Browser, list: OpenListSummary) {
    this.#browser = browser
    this.#list = list
  }

  /** Schedules a throttled write: at most once a second, and the last change is always written. */
  schedule(): void {
    if (this.#timer !== null) return
    const delay = this.#writtenAt + MIN_INTERVAL_MS - this.#browser.clock.now()
    this.#timer = setTimeout(() => void this.write(), Math.max(delay, 0))
  }

  /** What the list has until the page is hidden counts as seen. */
  handleVisibilityChange(): void {
    if (document.hidden) void this.write()
    this.#isShown = !document.hidden
    if (this.#isShown) this.schedule()
  }

  /** Cancels the scheduled write. Call when the list is deleted from this browser. */
  cancel(): void {
    if (this.#timer !== null) clearTimeout(this.#timer)
  }

  /** Writes at once. Called when the page closes, so that the transaction begins before the page is gone. */
  async write(): Promise<void> {
    if (this.#timer !== null) clearTimeout(this.#timer)
    this.#timer = null
    const record = this.#list.record()
    // A guest must leave nothing of the list behind.
    if (record === null || this.#browser.locks === null) return
    if (this.#isShown) rememberLastShown(record.room)
    const counts = this.#list.counts(this.#isShown)
    const text = JSON.stringify([record, counts])
    if (text === this.#written) return
    this.#written = text
    this.#writtenAt = this.#browser.clock.now()
    const visited = { ...record, visitedAt: this.#browser.clock.wall() }
    storeCounts(visited, counts)
    // Only the front page shows this, so a failure does no harm.
    await this.#browser.registry.putList(visited).catch(() => {})
  }
}
