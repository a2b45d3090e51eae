/** Starts, retries and stops the front page's `FrontSync`, whose code is loaded on demand, and holds what it has found. */
import type { Browser } from '../tab/browser.ts'
import type { ListCopy, ListSummary } from '../view.ts'
import type { StoredSummary } from './front-page.ts'
import type { SyncFindings } from './front-sync.ts'

/** How long saving a copy waits for lists that are being updated. */
const COPY_WAIT_MS = 5_000
/** How long a row shows its stored counts unmarked. A request on a dead connection takes much longer to fail. */
const STALE_AFTER_MS = 3_000
/** No `online` event comes when a weak signal improves, or the server returns. */
const RETRY_MS = { first: 2_000, max: 15_000 } as const

/** Draws the stored lists, and resolves to those that are to be updated. */
type ReadLists = () => Promise<readonly StoredSummary[]>

interface RunOptions {
  readonly signal: AbortSignal
  readonly isThorough: boolean
}

export class FrontUpdates {
  readonly #browser: Browser
  readonly #redraw: () => Promise<void>
  readonly #findings = new Map<string, SyncFindings>()
  #controller = new AbortController()
  #running: Promise<unknown> = Promise.resolve()
  #left: Promise<unknown> = Promise.resolve()
  #drawn: Promise<void> = Promise.resolve()
  #isRedrawDue = false

  constructor(browser: Browser, redraw: () => Promise<void>) {
    this.#browser = browser
    this.#redraw = redraw
    document.addEventListener('visibilitychange', () => document.hidden && void this.stop())
  }

  /** Replaces any earlier run, and resolves after the first attempt. */
  async start(read: ReadLists, isThorough: boolean): Promise<void> {
    const left = this.stop()
    const { signal } = (this.#controller = new AbortController())
    this.#findings.clear()
    await left
    const due = (await read()).filter(({ summary, mayBeKept }) => mayBeKept || summary.open === null)
    if (due.length === 0 || signal.aborted) return
    addEventListener('offline', () => this.#requestRedraw(), { signal })
    await (this.#running = this.#run(due, { signal, isThorough }))
    this.#retry(read, { signal, isThorough }).catch(reportError)
  }

  /** Resolves once no visit runs. */
  stop(): Promise<unknown> {
    this.#controller.abort()
    return this.#left
  }

  /** Call before the stored lists are read: a finding must not be shown beside older data. */
  snapshot(): (list: StoredSummary) => ListSummary {
    const findings = new Map(this.#findings)
    return ({ summary, mayBeKept }) => {
      const found = findings.get(summary.id)
      const isStale = found?.isStale === true && navigator.onLine
      const list: ListSummary = { ...summary, sync: mayBeKept ? 'checking' : undefined, ...found, isStale }
      if (list.sync !== 'missing') return list
      return list.serverCopy === 'present' ? { ...list, serverCopy: 'former' } : { ...list, sync: undefined }
    }
  }

  /** Reads a copy, after the list's visit if that ends soon. */
  async copyOf(room: string, read: () => Promise<ListCopy | null>): Promise<ListCopy | null> {
    const readMarked = async (): Promise<ListCopy | null> => {
      const sync = this.#findings.get(room)?.sync
      const copy = await read()
      return copy && (sync === 'updating' || sync === 'behind') ? { ...copy, isBehind: true } : copy
    }
    const copy = await readMarked()
    if (copy !== null && copy.isBehind !== true) return copy
    await Promise.race([this.#running, sleep(COPY_WAIT_MS)])
    return readMarked()
  }

  /** Asks again for the stale lists (K15d). A page that becomes visible or goes online starts anew. */
  async #retry(read: ReadLists, options: RunOptions): Promise<void> {
    const mayAsk = (): boolean => !options.signal.aborted && !document.hidden && navigator.onLine
    let delay: number = RETRY_MS.first
    while (mayAsk() && [...this.#findings.values()].some(({ isStale }) => isStale)) {
      await sleep(delay)
      delay = Math.min(2 * delay, RETRY_MS.max)
      // Another tab may have changed or forgotten a list meanwhile.
      const lists = mayAsk() ? await read() : []
      const due = lists.filter((list) => isExpected(list) && this.#findings.get(list.record.room)?.isStale)
      if (due.length === 0 || !mayAsk()) return
      await (this.#running = this.#run(due, options))
    }
  }

  async #run(lists: readonly StoredSummary[], { signal, isThorough }: RunOptions): Promise<void> {
    const report = (room: string, findings: SyncFindings): void => {
      if (signal.aborted) return
      this.#findings.set(room, { ...this.#findings.get(room), ...findings })
      this.#requestRedraw()
    }
    // Marks whatever has no answer, so that a hanging request, missing code and an exception all count.
    const markStale = (): void => {
      for (const { record } of lists.filter(isExpected)) {
        if (this.#findings.get(record.room)?.isStale === undefined) report(record.room, { isStale: true })
      }
    }
    // The first frame must not wait for that code.
    await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)))
    const timer = setTimeout(markStale, STALE_AFTER_MS)
    const code = await import('./front-sync.ts').catch(() => null)
    const handleVisit = (left: Promise<unknown>): void => void (this.#left = left.catch(() => {}))
    if (code === null) for (const { record } of lists) report(record.room, { sync: 'unconfirmed' })
    else await new code.FrontSync(this.#browser, { signal, isThorough, report, handleVisit }).run(lists)
    clearTimeout(timer)
    markStale()
  }

  /** A redraw reads the records of all lists, so the reports that arrive meanwhile share the next one. */
  #requestRedraw(): void {
    if (this.#isRedrawDue) return
    this.#isRedrawDue = true
    this.#drawn = this.#drawn.then(() => {
      this.#isRedrawDue = false
      return this.#redraw().catch(reportError)
    })
  }
}

/** True if the server should have the list, as far as this browser knows. */
function isExpected({ summary, mayBeKept }: StoredSummary): boolean {
  return mayBeKept && (summary.serverCopy === 'present' || summary.isOnlyLink === true || summary.isUploadDue === true)
}

const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms))
