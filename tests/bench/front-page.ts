/** The front page of a browser with twelve encrypted lists, which another browser changes. */
import type { BrowserContext } from 'playwright-core'
import { p50, round, type Figures } from './figures.ts'
import { keptList, SETTLE_MS } from './latency-lists.ts'
import { Testbed } from './latency-testbed.ts'
import type { Options } from './options.ts'
import { pause } from './tabs.ts'
import { countNextTab } from './timeline.ts'

const LISTS = 12
const FEW = 3

interface Visit {
  readonly shown: number
  /** Absent for a build whose front page does not read the server. */
  readonly current?: number
  /** Absent for a build whose front page does not synchronize. */
  readonly synced?: number
  /** In KiB. */
  readonly down: number
}

export function frontPage(options: Options): Promise<Figures> {
  return Testbed.run(options, async (testbed) => {
    const [owner, other] = testbed.browsers
    const links: string[] = []
    for (let k = 0; k < LISTS; k++) {
      // One address may keep ten new lists an hour, and the server counts them in memory.
      if (k === LISTS / 2) await testbed.restartServer()
      const page = await keptList(testbed, 'encrypted')
      links.push(page.url())
      await page.close()
    }
    const samples = await testbed.sample(async (nth) => {
      await testbed.withRoundTrip(0, () => addToEach(other, links))
      const changed = await visit(owner, testbed.homeOrigin, nth + 1)
      return { changed, unchanged: await visit(owner, testbed.homeOrigin, nth + 1) }
    })
    const few = await testbed.sample(async () => {
      await testbed.withRoundTrip(0, () => addToEach(other, links.slice(0, FEW)))
      return (await visit(owner, testbed.homeOrigin, null)).synced
    })
    const median = (figure: (sample: (typeof samples)[number]) => number): number => round(p50(samples.map(figure)), 1)
    return {
      front_shown_ms: median(({ changed }) => changed.shown),
      ...(few[0] !== undefined && { front_synced_ms: round(p50(few.map(Number)), 1) }),
      ...(samples[0]!.changed.current !== undefined && {
        front_current_ms: median(({ changed }) => changed.current!),
        front_changed_down_kb: median(({ changed }) => changed.down),
        front_unchanged_down_kb: median(({ unchanged }) => unchanged.down),
      }),
    }
  })
}

async function addToEach(browser: BrowserContext, links: readonly string[]): Promise<void> {
  for (const link of links) {
    const page = await browser.newPage()
    await page.goto(link)
    await page.locator('[data-add]').waitFor()
    await page.evaluate(() => window.flotilla.add('more'))
    await page.close()
  }
}

async function visit(browser: BrowserContext, url: string, unseen: number | null): Promise<Visit> {
  const bytes = countNextTab(browser)
  const page = await browser.newPage()
  await page.addInitScript(recordRows, [LISTS, `${unseen} new`] as const)
  await pause(SETTLE_MS)
  await page.goto(url)
  await page.waitForFunction(() => 'shown' in window.steps, null, { polling: 100 })
  if (unseen !== null && (await page.getByText(/\d open/).count()) > 0) {
    await page.waitForFunction(() => 'current' in window.steps, null, { polling: 100 })
  }
  await page.locator('[data-syncing=true]').waitFor({ state: 'detached', timeout: 120_000 })
  await pause(2 * SETTLE_MS)
  const steps = await page.evaluate(() => window.steps)
  await page.close()
  return { ...steps, shown: steps['shown']!, down: bytes.down / 1_024 }
}

/** Runs in the page. Records the end of the first frame with all rows, and of the first in which all have `news`. */
function recordRows([count, news]: readonly [number, string]): void {
  const steps: Record<string, number> = (window.steps = {})
  new MutationObserver(() => {
    const rows = [...document.querySelectorAll('main li')]
    if (rows.length < count) return
    const isCurrent = rows.every((row) => row.textContent.includes(news))
    const isSynced = document.querySelector('[data-syncing=false]') !== null
    const { port1, port2 } = new MessageChannel()
    port1.addEventListener('message', () => {
      steps['shown'] ??= performance.now()
      if (isSynced) steps['synced'] ??= performance.now()
      if (isCurrent) steps['current'] ??= performance.now()
    })
    port1.start()
    requestAnimationFrame(() => port2.postMessage(null))
  }).observe(document, { subtree: true, childList: true, characterData: true, attributeFilter: ['data-syncing'] })
}
