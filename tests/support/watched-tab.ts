/** A tab with an open list, in any browser: its status, and what is on its screen. */
import type { ConsoleItem, Flotilla } from '../../client/tab/console.ts'
import type { Status } from '../../shared/host/status.ts'

declare const flotilla: Flotilla
declare global {
  interface Window {
    /** Set `isOver` to stop the edit load. */
    poured?: { isOver: boolean }
    /** Reports to the test that an edit of this tab is agreed. */
    agreed?: (text: string) => Promise<void>
  }
}

/** The page methods that Playwright and Puppeteer share. */
export interface DrivenPage {
  evaluate<A, R>(work: (argument: A) => R | Promise<R>, argument: A): Promise<R>
  exposeFunction(name: string, callback: (text: string) => void): Promise<unknown>
  screenshot(options: { readonly path: `${string}.png` }): Promise<unknown>
  url(): string
}

export interface ShownItem {
  readonly text: string
  readonly done: boolean
  readonly status: string
}

/** The number of edits in flight at once during the edit load. */
const LANES = 3

export abstract class WatchedTab {
  readonly name: string
  /** The error messages of the page. */
  readonly problems: string[] = []
  /** The texts of the edit load that this tab knows to be agreed. */
  readonly agreed: string[] = []
  readonly #page: DrivenPage
  #isGone = false
  #isCallbackExposed = false

  constructor(name: string, page: DrivenPage) {
    this.name = name
    this.#page = page
  }

  /** Types an item into the page. Resolves before the item is agreed. */
  abstract add(text: string): Promise<void>

  /** Closes the tab normally, so that pagehide fires. */
  abstract close(): Promise<void>

  /** The same value for all tabs of one browser. */
  abstract get machine(): object

  get isGone(): boolean {
    return this.#isGone
  }

  get link(): string {
    return this.#page.url()
  }

  protected markGone(): void {
    this.#isGone = true
  }

  /** Null on the front page, and while the page is being loaded. */
  status(): Promise<Status | null> {
    return this.#page.evaluate(() => ('flotilla' in window ? flotilla.status() : null), null)
  }

  items(): Promise<readonly ConsoleItem[]> {
    return this.#page.evaluate(() => flotilla.items(), null)
  }

  /** How many of this tab's edits are not agreed yet. */
  pendingCount(): Promise<number> {
    return this.#page.evaluate(() => flotilla.pending().length, null)
  }

  /** The rows of the list `Items`, from the top and without headings. */
  shown(): Promise<readonly ShownItem[]> {
    return this.#page.evaluate(() => {
      const rows = [...document.querySelectorAll<HTMLElement>('[aria-label="Items"] [data-item]:not(.heading)')]
      return rows.map((row) => {
        const box = row.querySelector<HTMLInputElement>('input[type=checkbox]')
        // Pages up to 0.4.0 name the attribute `data-standing`.
        return {
          text: box?.getAttribute('aria-label') ?? '',
          done: box?.checked ?? false,
          status: row.dataset['status'] ?? row.dataset['standing'] ?? '',
        }
      })
    }, null)
  }

  /** Submits all items at once through the console. Resolves when all are agreed. */
  async addAll(texts: readonly string[]): Promise<void> {
    const refused = await this.#page.evaluate(async (texts) => {
      const results = await Promise.all(texts.map((text) => flotilla.add(text)))
      return results.filter(({ ok }) => !ok)
    }, texts)
    if (refused.length > 0) throw new Error(`${this.name}: refused ${JSON.stringify(refused)}`)
  }

  /**
   * Submits edits `prefix 1`, `prefix 2` and so on until `stopLoad`, with several in flight. Agreed ones are collected
   * in `agreed`.
   */
  async startLoad(prefix: string): Promise<void> {
    if (!this.#isCallbackExposed) await this.#page.exposeFunction('agreed', (text) => void this.agreed.push(text))
    this.#isCallbackExposed = true
    await this.#page.evaluate(
      ([prefix, lanes]) => {
        const poured = { isOver: false }
        window.poured = poured
        let count = 0
        const lane = async (): Promise<void> => {
          while (!poured.isOver) {
            const text = `${prefix} ${(count += 1)}`
            if ((await flotilla.add(text)).ok) await window.agreed!(text)
            await new Promise((resolve) => setTimeout(resolve, 20)) // The pause keeps the lists short enough to compare.
          }
        }
        for (let i = 0; i < lanes; i += 1) void lane()
      },
      [prefix, LANES] as const,
    )
  }

  stopLoad(): Promise<void> {
    return this.#page.evaluate(() => {
      if (window.poured !== undefined) window.poured.isOver = true
    }, null)
  }

  /** Cuts only the direct connections to those tabs. Relayed paths remain. */
  async part(others: readonly WatchedTab[]): Promise<void> {
    const ids = await Promise.all(others.map(async (other) => (await other.status())!.tab))
    await this.#page.evaluate((ids) => flotilla.part(ids), ids)
  }

  /** Cuts every path between this tab and those tabs. */
  async cut(others: readonly WatchedTab[]): Promise<void> {
    const ids = await Promise.all(others.map(async (other) => (await other.status())!.tab))
    await this.#page.evaluate((ids) => flotilla.cut(ids), ids)
  }

  heal(): Promise<void> {
    return this.#page.evaluate(() => flotilla.heal(), null)
  }

  /** The status of the tab and a screenshot, for a failing test. */
  async describe(picture: `${string}.png`): Promise<string> {
    if (this.#isGone) return `${this.name}: gone`
    const inspect = async (): Promise<string> => {
      const [status, items] = [await this.status(), await this.items()]
      await this.#page.screenshot({ path: picture })
      return `${JSON.stringify(status)}\n  ${items.length} items, ${await this.pendingCount()} pending; picture: ${picture}`
    }
    const limit = new Promise<string>((resolve) => setTimeout(resolve, 5_000, 'it does not answer'))
    const report = await Promise.race([inspect().catch((error: unknown) => String(error)), limit])
    return [`${this.name}: ${report}`, ...this.problems.map((problem) => `  ${problem}`)].join('\n')
  }
}
