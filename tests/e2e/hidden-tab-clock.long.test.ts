/**
 * Clock timers in tabs that are really hidden and throttled. Needs a plain Chromium, because Playwright makes every
 * page count as visible.
 */
import { expect, test } from 'vitest'
import { openContractPage, serveContractPage } from '../support/contract-page.ts'
import { startPlainChromium } from '../support/plain-chromium.ts'

test('the Clock fires on time in a hidden tab whose setTimeout is throttled to once a second', async () => {
  const bare = await serveContractPage()
  const machine = await startPlainChromium()
  try {
    const hidden = await openContractPage(machine.context, bare.url)
    const front = await openContractPage(machine.context, bare.url)
    await front.bringToFront()
    await expect.poll(() => hidden.evaluate(() => document.visibilityState), { timeout: 20_000 }).toBe('hidden')

    const median = (numbers: readonly number[]): number =>
      numbers.toSorted((a, b) => a - b)[Math.floor(numbers.length / 2)]!
    const throttled = await hidden.evaluate(async () => {
      const gaps = []
      for (let i = 0; i < 3; i++) {
        const start = performance.now()
        await new Promise((resolve) => setTimeout(resolve, 50))
        gaps.push(performance.now() - start)
      }
      return gaps
    })
    expect(median(throttled)).toBeGreaterThan(500)
    const late = await hidden.evaluate(() => window.contract.lateness(50, 20))
    expect(Math.min(...late)).toBeGreaterThanOrEqual(0)
    expect(median(late)).toBeLessThan(median(throttled) / 2)
  } finally {
    await machine.discard()
    await bare.close()
  }
})
