/** Tests of frozen tabs would pass without testing anything if `freezeMachine` missed the renderer process. */
import type { Page } from 'playwright-core'
import { expect, onTestFinished, test } from 'vitest'
import { findChromium, startChromium, type Machine } from '../support/browser.ts'
import { freezeMachine, thawMachine } from '../support/kill.ts'
import { isPosix } from '../support/platform.ts'

/** Starts a browser with a page that records the time of each tick of an interval. */
async function startTicking(): Promise<{ readonly machine: Machine; readonly page: Page }> {
  const machine = await startChromium()
  onTestFinished(() => machine.discard())
  const page = await machine.context.newPage()
  await page.evaluate('window.ticks = []; setInterval(() => ticks.push(Date.now()), 20)')
  await untilTicked(page, 1)
  return { machine, page }
}

const ticksOf = (page: Page): Promise<number[]> => page.evaluate<number[]>('ticks')

/** Waits for `count` more ticks, and returns the time of the last one. */
async function untilTicked(page: Page, count: number): Promise<number> {
  const { length } = await ticksOf(page)
  await expect.poll(async () => (await ticksOf(page)).length).toBeGreaterThanOrEqual(length + count)
  return (await ticksOf(page)).at(-1)!
}

test.runIf(isPosix && findChromium() !== null)(
  "freezeMachine stops a page's timers until thawMachine, while another browser keeps running",
  async () => {
    const [frozen, running] = [await startTicking(), await startTicking()]
    let from: number, to: number
    freezeMachine(frozen.machine)
    try {
      // Signals are asynchronous, so the observed interval begins a few ticks later.
      from = await untilTicked(running.page, 10)
      to = await untilTicked(running.page, 30)
    } finally {
      thawMachine(frozen.machine)
    }
    expect(await untilTicked(frozen.page, 1)).toBeGreaterThan(to)
    expect((await ticksOf(frozen.page)).filter((at) => at > from && at < to)).toEqual([])
  },
)
