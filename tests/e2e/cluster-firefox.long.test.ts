/** One cluster of Chromium and Firefox tabs. */
import type { Browser } from 'puppeteer-core'
import { afterAll, describe, expect, test } from 'vitest'
import { findFirefox, startFirefox } from '../support/browser.ts'
import { FirefoxTab } from '../support/firefox-tab.ts'
import { TestEnvironment } from '../support/environment.ts'

const environment = new TestEnvironment()
let firefox: Browser | null = null
afterAll(async () => {
  await firefox?.close()
  await environment.close()
})

describe.skipIf(findFirefox() === null)('Firefox in a Chromium cluster', () => {
  test("a Firefox tab joins Chromium tabs, exchanges edits with them, and keeps working after the leader's tab closes", () =>
    environment.play(async (scenario) => {
      const chromium = await scenario.cluster(['A', 'A'], 'Two kinds')
      firefox = await startFirefox()
      const fox = scenario.track(new FirefoxTab('F3', await firefox.newPage()))
      await fox.open(chromium[0]!.link)
      const tabs = [...chromium, fox]
      await scenario.untilJoined(tabs)

      await fox.add('From Firefox')
      await chromium[0]!.add('From Chromium')
      expect((await scenario.agree()).toSorted()).toEqual(['From Chromium', 'From Firefox'])
      await Promise.all(tabs.map((tab) => tab.addAll(Array.from({ length: 10 }, (_, i) => `${tab.name} ${i + 1}`))))
      expect(new Set(await scenario.agree()).size).toBe(32)

      await scenario.settled(tabs)
      const leader = await scenario.leader(tabs)
      await leader.close()
      const rest = tabs.filter((tab) => tab !== leader)
      await scenario.until('the others have a leader among them', async () => {
        const all = await scenario.statuses(rest)
        return all.every(({ leader: known }) => known !== null && all.some(({ hosted }) => hosted.includes(known)))
      })
      for (const tab of rest) await tab.add(`${tab.name} afterwards`)
      expect(await scenario.agree()).toHaveLength(34)
    }))
})
