/** A key press affects one or two rows, so its cost must not grow with the length of the list. */
import type { CDPSession, Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { galleryPages } from './gallery-pages.ts'

const TEST_MS = 120_000
const [FEW, MANY] = [50, 3_000]
/** Visiting every row once, however cheaply, would exceed this ratio. */
const RATIO_MAX = 2.5
const PRESSES = 12

const open = galleryPages({ isAnimated: true })

/**
 * The median CPU time of scripts and style recalculation for a key press and the next frame, in ms. Thread time is
 * unaffected by other processes.
 */
async function costOf(count: number, enter: (page: Page) => Promise<void>, key: string): Promise<number> {
  const page = await open(`many=${count}`)
  await page.locator('[data-item="m.5"]').waitFor()
  await enter(page)
  const cdp = await page.context().newCDPSession(page)
  await cdp.send('Performance.enable', { timeDomain: 'threadTicks' })
  const costs: number[] = []
  for (let press = 0; press < PRESSES; press++) {
    const before = await cpuTime(cdp)
    await page.keyboard.press(key)
    await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))))
    costs.push((await cpuTime(cdp)) - before)
  }
  return costs.toSorted((a, b) => a - b)[PRESSES / 2]!
}

async function cpuTime(cdp: CDPSession): Promise<number> {
  const { metrics } = await cdp.send('Performance.getMetrics')
  const parts = ['ScriptDuration', 'RecalcStyleDuration']
  return metrics.reduce((sum, { name, value }) => sum + (parts.includes(name) ? value * 1_000 : 0), 0)
}

const toItem = (page: Page) => page.locator('[data-item="m.5"] input').focus()

describe('the cost of a key press', { timeout: TEST_MS }, () => {
  test.each([
    ['an arrow key between items', toItem, 'ArrowDown'],
    ['typing a letter in an item', async (page: Page) => toItem(page).then(() => page.keyboard.press('Enter')), 'a'],
    ['typing a letter in the add field', (page: Page) => page.locator('[data-add]').focus(), 'a'],
  ] as const)('%s costs about the same with 3,000 items as with 50', async (_, enter, key) => {
    const [short, long] = [await costOf(FEW, enter, key), await costOf(MANY, enter, key)]
    expect(long / short).toBeLessThan(RATIO_MAX)
  })
})
