/** A burst of edits from every tab must not keep the leader from being heard. */
import { afterAll, expect, test } from 'vitest'
import type { Flotilla } from '../../client/tab/console.ts'
import { TIMES } from '../../shared/limits.ts'
import { TestEnvironment } from '../support/environment.ts'

declare const flotilla: Flotilla
declare global {
  interface Window {
    /** The terms in which this tab campaigned, apart from leadership transfers (L11). */
    campaigns: Set<number>
  }
}

/**
 * A busy computer may suspend the leader's process for longer than an election timeout, and an election is then correct.
 * So the pages' clocks run this many times slower, which has the effect of a faster computer.
 */
const SLOWDOWN = 8
const EDITS_AT_ONCE = 200

const environment = new TestEnvironment()
afterAll(() => environment.close())

/** Runs in the page. `TabClock` reads both clocks, and sets an alarm again if it fires early. */
function slowClocks(factor: number): void {
  for (const clock of [performance, Date]) {
    const now = clock.now.bind(clock)
    const start = now()
    clock.now = () => start + Math.floor((now() - start) / factor)
  }
}

/** Runs in the page. */
function recordCampaigns(): void {
  window.campaigns = new Set()
  flotilla.transitions((transition) => {
    if (transition.type !== 'stepped') return
    for (const { message } of transition.output.send) {
      const isCampaign = message.type === 'RequestVote' && !message.preVote && message.reason !== 'transfer'
      if (isCampaign) window.campaigns.add(message.term)
    }
  })
}

/** Runs in the page. Adds `count` items at once, and ticks or unticks them all for `duration`. Returns the refusals. */
async function editInBurst({
  count,
  duration,
}: {
  readonly count: number
  readonly duration: number
}): Promise<number> {
  const added = await Promise.all(Array.from({ length: count }, (_, at) => flotilla.add(`Item ${at}`)))
  const ids = added.flatMap((result) => (result.ok && result.id !== null ? result.id : []))
  let refused = count - ids.length
  for (let done = true, end = performance.now() + duration; performance.now() < end; done = !done) {
    const results = await Promise.all(ids.map((id) => flotilla.check(id, done)))
    refused += results.filter(({ ok }) => !ok).length
  }
  return refused
}

test('a burst of edits from three voters that outlasts several election timeouts causes no election', () =>
  environment.play(async (scenario) => {
    // Of two voters, the follower could never win a pre-vote.
    const tabs = await scenario.cluster(['A', 'B', 'C'], 'Stocktaking')
    for (const { page } of tabs) await page.evaluate(slowClocks, SLOWDOWN)
    // An agreed edit shows that no election from before the slowdown is under way.
    await tabs[0]!.addAll(['First'])
    await scenario.settled(tabs)
    for (const { page } of tabs) await page.evaluate(recordCampaigns)

    const burst = { count: EDITS_AT_ONCE, duration: 4 * TIMES.electionMax }
    expect(await Promise.all(tabs.map(({ page }) => page.evaluate(editInBurst, burst)))).toEqual([0, 0, 0])
    await scenario.settled(tabs)
    expect(await Promise.all(tabs.map(({ page }) => page.evaluate(() => [...window.campaigns])))).toEqual([[], [], []])
    for (const tab of tabs) expect(await tab.items()).toHaveLength(tabs.length * EDITS_AT_ONCE + 1)
  }))
