/** Clusters with tabs that are hidden and throttled, or held in the back-forward cache. */
import { afterAll, describe, expect, test } from 'vitest'
import { startPlainChromium, throttling } from '../support/plain-chromium.ts'
import { serveSite } from '../support/site.ts'
import { TestEnvironment, type Scenario } from '../support/environment.ts'
import type { Tab } from '../support/tab.ts'

const environment = new TestEnvironment(serveSite, () => startPlainChromium())
afterAll(() => environment.close())

describe('hidden tabs', () => {
  test('a hidden, throttled leader commits its own edits and those of the foreground tab', () =>
    environment.play(async (scenario) => {
      const tabs = await scenario.cluster(['P', 'P'], 'Hidden')
      const leader = await scenario.leader(tabs)
      const front = tabs.find((tab) => tab !== leader)!
      await front.page.bringToFront()
      await scenario.until('the leader is hidden', async () => (await throttling(leader.page)).state === 'hidden')
      await scenario.until('its timers are throttled', async () => (await throttling(leader.page)).gap > 500)
      expect((await throttling(front.page)).state).toBe('visible')

      await front.add('By hand, in front')
      await front.addAll(Array.from({ length: 20 }, (_, i) => `In front ${i + 1}`))
      await leader.addAll(Array.from({ length: 20 }, (_, i) => `Behind ${i + 1}`))
      expect(await throttling(leader.page)).toMatchObject({ state: 'hidden' })
      await scenario.until('all have all items', async () =>
        (await Promise.all(tabs.map((tab) => tab.items()))).every((items) => items.length === 41),
      )
      for (const tab of tabs) await tab.page.bringToFront()
      expect(new Set(await scenario.agree()).size).toBe(41)
    }))
})

/** The browser decides whether it keeps a page in its cache, and a busy one sometimes does not. */
const TRIPS_MAX = 5

/**
 * Navigates away from the list and back, and asserts that the tab is the same node. Returns whether the page came from
 * the back-forward cache.
 */
async function navigateAwayAndBack(scenario: Scenario, tab: Tab, tabs: readonly Tab[]): Promise<boolean> {
  const { id } = (await tab.status())!
  await tab.page.bringToFront()
  const openedAt = await tab.page.evaluate(() => {
    sessionStorage.removeItem('persisted')
    addEventListener('pageshow', ({ persisted }) => sessionStorage.setItem('persisted', String(persisted)))
    return performance.timeOrigin
  })
  await tab.page.goto(`${scenario.url}healthz`)
  const others = tabs.filter((other) => other !== tab)
  await scenario.until('the other tabs have a leader', async () =>
    (await scenario.statuses(others)).every(({ leader }) => leader !== null && leader !== id),
  )
  const texts = [...(await others[0]!.items()).map(({ text }) => text), `While ${tab.name} was away at ${openedAt}`]
  await others[0]!.addAll(texts.slice(-1))
  await tab.page.goBack({ waitUntil: 'commit' })
  // A page restored from the cache shows its old state until it handles an event, so wait for a new time origin.
  await scenario.until('the page has reloaded', () =>
    tab.page.evaluate((old) => 'flotilla' in window && performance.timeOrigin !== old, openedAt),
  )
  await scenario.until('the tab has its old node id', async () => (await tab.status())?.id === id)
  const { isCached, types } = await tab.page.evaluate(() => ({
    isCached: sessionStorage.getItem('persisted') === 'true',
    types: performance.getEntriesByType('navigation').map((entry) => (entry as PerformanceNavigationTiming).type),
  }))
  expect(types).toEqual([isCached ? 'reload' : 'back_forward'])
  await scenario.untilJoined(tabs)
  const hosted = (await scenario.statuses(tabs)).flatMap((status) => status.hosted)
  expect(new Set(hosted).size).toBe(hosted.length)
  await scenario.until('all have all items', async () =>
    (await Promise.all(tabs.map((one) => one.items()))).every((items) => items.length === texts.length),
  )
  return isCached
}

describe('the back-forward cache', () => {
  test(
    'a page restored from the back-forward cache reloads as the same node, and no node runs twice',
    { timeout: 300_000 },
    () =>
      environment.play(async (scenario) => {
        scenario.allowErrors(/404/) // The browser requests a favicon for /healthz, which gives a 404.
        const tabs = await scenario.cluster(['P', 'P', 'P'], 'There and back')
        await tabs[0]!.addAll(['Before'])
        await scenario.until('all have the item', async () =>
          (await Promise.all(tabs.map((tab) => tab.items()))).every(({ length }) => length === 1),
        )
        for (const leads of [true, false]) {
          let isCached = false
          for (let trips = 0; trips < TRIPS_MAX && !isCached; trips++) {
            const leader = await scenario.leader(tabs)
            isCached = await navigateAwayAndBack(
              scenario,
              tabs.find((tab) => (tab === leader) === leads)!,
              tabs,
            )
          }
          expect(isCached, `the page of a ${leads ? 'leader' : 'follower'} was never cached`).toBe(true)
        }
      }),
  )
})
