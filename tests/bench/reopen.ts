/** Opens a tab while no other is open. */
import type { BrowserContext, Page } from 'playwright-core'
import { p50 } from './figures.ts'
import { LATEST_MS, createList } from './tabs.ts'

const REOPENINGS = 10
const LOG = 50_000
const LONG_LISTS = 5
/** Longer than any pause between two batches of rows. */
const ROWS_SETTLED_MS = 1_000

/** Repeatedly measures the time from a tab's navigation until its first edit is agreed. */
export async function reopenings(context: BrowserContext, url: string): Promise<readonly number[]> {
  const times: number[] = []
  for (let k = 0; k < REOPENINGS; k++) {
    const page = await context.newPage()
    await page.goto(url)
    await page.waitForFunction(() => (window.flotilla?.status() ?? null) !== null, null, { polling: 10 })
    const took = await page.evaluate(async () => {
      await window.flotilla.add('again')
      return performance.now()
    })
    times.push(took)
    await page.close()
  }
  return times
}

/** The median of several lists. Each is reloaded once, because later reloads are faster than the first. */
export async function openLong(context: BrowserContext, base: string): Promise<number> {
  const times: number[] = []
  for (let k = 0; k < LONG_LISTS; k++) times.push(await reloadLong(context, base))
  return p50(times)
}

/**
 * A list with a long log, reloaded by its only tab: from navigation until everything is applied and the list is drawn.
 */
async function reloadLong(context: BrowserContext, base: string): Promise<number> {
  const page = await createList(context, base)
  const lastIndex = await lengthenLog(page, LOG)
  await page.reload({ waitUntil: 'commit' })
  const took = await untilShown(page, lastIndex)
  await page.close()
  return took
}

/** Edits one item this many times. Returns the log index of the last edit. */
function lengthenLog(page: Page, count: number): Promise<number> {
  return page.evaluate(async (count) => {
    const first = await window.flotilla.add('an item')
    if (!first.ok) throw new Error(first.reason)
    for (let done = 0; done < count; done += 1_000) {
      const size = Math.min(1_000, count - done)
      await Promise.all(Array.from({ length: size }, (_, k) => window.flotilla.edit(first.id!, `text ${done + k}`)))
    }
    return window.flotilla.status()!.lastApplied
  }, count)
}

/** From the tab's navigation until it has applied the log up to `lastIndex` and drawn the visible part of the list. */
export async function untilShown(page: Page, lastIndex: number): Promise<number> {
  const shown = await page.waitForFunction(
    (index) => {
      const isDrawn =
        document.querySelector('[data-item]') !== null && (window.flotilla?.status()?.lastApplied ?? 0) >= index
      return isDrawn ? performance.now() : false
    },
    lastIndex,
    { polling: 10, timeout: LATEST_MS },
  )
  return (await shown.jsonValue()) as number
}

/** From the tab's navigation until it has rendered the last row that it renders without scrolling. */
export function untilRowsSettled(page: Page): Promise<number> {
  return page.evaluate(async (settledMs) => {
    const pollMs = 50
    let last = { rows: 0, at: 0 }
    // Polls are counted instead of time, so that one long task cannot end the wait.
    for (let unchanged = 0; unchanged < settledMs / pollMs; unchanged++) {
      const rows = document.querySelectorAll('[data-item]').length
      if (rows !== last.rows) [last, unchanged] = [{ rows, at: performance.now() }, 0]
      await new Promise((resolve) => setTimeout(resolve, pollMs))
    }
    return last.at
  }, ROWS_SETTLED_MS)
}
