/** Starts and stops the front page's `FrontSync`, whose code is loaded on demand, and holds what it has found. */
import type { Browser } from '../tab/browser.ts'
import type { ListCopy, ListSummary } from '../view.ts'
import type { StoredSummary } from './front-page.ts'
import type { SyncFindings } from './front-sync.ts'

/** How long saving a copy waits for lists that are being updated. */
const COPY_WAIT_MS = 5_000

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

  /** Replaces any earlier run. `read` draws the stored lists, and resolves to those that are to be updated. */
  async start(read: () => Promise<readonly StoredSummary[]>, isThorough: boolean): Promise<void> {
    const left = this.stop()
    const { signal } = (this.#controller = new AbortController())
    this.#findings.clear()
    await left
    const due = (await read()).filter(({ summary, mayBeKept }) => mayBeKept || summary.open === null)
    if (due.length > 0 && !signal.aborted) await (this.#running = this.#run(due, signal, isThorough))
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
      const list: ListSummary = { ...summary, sync: mayBeKept ? 'checking' : undefined, ...findings.get(summary.id) }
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
    await Promise.race([this.#running, new Promise((resolve) => setTimeout(resolve, COPY_WAIT_MS))])
    return readMarked()
  }

  async #run(lists: readonly StoredSummary[], signal: AbortSignal, isThorough: boolean): Promise<void> {
    // The first frame must not wait for that code.
    await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)))
    const code = await import('./front-sync.ts').catch(() => null)
    const report = (room: string, findings: SyncFindings): void => this.#report(room, findings)
    const handleVisit = (left: Promise<unknown>): void => void (this.#left = left.catch(() => {}))
    if (code === null) for (const { record } of lists) report(record.room, { sync: 'unconfirmed' })
    else await new code.FrontSync(this.#browser, { signal, isThorough, report, handleVisit }).run(lists)
  }

  /** A redraw reads the records of all lists, so the reports that arrive meanwhile share the next one. */
  #report(room: string, findings: SyncFindings): void {
    this.#findings.set(room, { ...this.#findings.get(room), ...findings })
    if (this.#isRedrawDue) return
    this.#isRedrawDue = true
    this.#drawn = this.#drawn.then(() => {
      this.#isRedrawDue = false
      return this.#redraw().catch(reportError)
    })
  }
}
