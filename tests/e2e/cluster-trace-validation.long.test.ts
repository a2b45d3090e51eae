/**
 * Trace validation: records every node transition in real tabs during edits, and checks the trace against the
 * specification.
 */
import type { BrowserContext, Page } from 'playwright-core'
import { afterAll, describe, expect, test } from 'vitest'
import type { TimedTransition } from '../../client/tab/browser.ts'
import type { Flotilla } from '../../client/tab/console.ts'
import { Check } from '../spec/check.ts'
import { merge } from '../spec/merge.ts'
import type { TimedObservation } from '../spec/merge.ts'
import { observe } from '../spec/observe.ts'
import { print } from '../spec/print.ts'
import { TestEnvironment } from '../support/environment.ts'
import type { Tab } from '../support/tab.ts'

declare global {
  interface Window {
    recorded?: TimedTransition[]
  }
}

const environment = new TestEnvironment()
afterAll(() => environment.close())

const STORAGE_PREFIX = 'recorded:'

/**
 * Records transitions from the start of every page, in `window.recorded`. A closing page saves its transitions to
 * localStorage.
 */
function recordAll(context: BrowserContext): Promise<unknown> {
  return context.addInitScript((left) => {
    const recorded: TimedTransition[] = []
    window.recorded = recorded
    const key = left + String(Math.random())
    const listen = (flotilla: Flotilla): void => {
      flotilla.transitions((transition) => {
        recorded.push(transition)
        if (transition.type === 'left' || transition.type === 'stopped') {
          localStorage.setItem(key, JSON.stringify(recorded))
        }
      })
    }
    Object.defineProperty(window, 'flotilla', {
      configurable: true,
      set(flotilla: Flotilla) {
        Object.defineProperty(window, 'flotilla', { value: flotilla })
        listen(flotilla)
      },
    })
  }, STORAGE_PREFIX)
}

/** Removes and returns the transitions that a page has recorded so far. */
async function drainRecorded(page: Page): Promise<readonly TimedObservation[]> {
  return parseTransitions(await page.evaluate(() => JSON.stringify(window.recorded!.splice(0))))
}

/** Reads the transitions that this browser's only closed page saved to localStorage. */
async function readFromClosedPage(page: Page): Promise<readonly TimedObservation[]> {
  const texts = await page.evaluate(
    (left) => Object.entries(localStorage).flatMap(([key, text]) => (key.startsWith(left) ? [String(text)] : [])),
    STORAGE_PREFIX,
  )
  expect(texts).toHaveLength(1)
  return parseTransitions(texts[0]!)
}

function parseTransitions(text: string): readonly TimedObservation[] {
  return (JSON.parse(text) as readonly TimedTransition[]).map((transition) => ({
    at: transition.at,
    observation: observe(transition),
  }))
}

describe('three tabs of one machine and one of another', () => {
  test('the trace of four tabs that form a cluster, edit and lose their leader conforms to the specification', () =>
    environment.play(async (scenario) => {
      for (const name of ['A', 'B']) await recordAll((await environment.machine(name)).context)
      const tabs = await scenario.cluster(['A', 'A', 'A', 'B'], 'Regatta')
      for (const tab of tabs) await tab.addAll([1, 2, 3, 4, 5].map((n) => `${tab.name} ${n}`))
      await scenario.agree()
      const leader = await scenario.leader(tabs)
      const others = tabs.filter((tab) => tab !== leader)
      const streams = new Map<Tab, readonly TimedObservation[]>([[leader, await drainRecorded(leader.page)]])
      // A second page of the leader's browser reads the transitions that the leader saves when it closes.
      const reader = await leader.context.newPage()
      await leader.close()
      // Not `scenario.leader`: a sibling tab may adopt the closed leader's node, which can then lead beside that tab's
      // main node (A9).
      for (const tab of others) await tab.addAll([1, 2, 3].map((n) => `${tab.name} after ${n}`))
      expect(await scenario.agree()).toHaveLength(29)
      for (const tab of others) streams.set(tab, await drainRecorded(tab.page))
      await reader.goto(scenario.url)
      const last = await readFromClosedPage(reader)
      await reader.close()
      streams.set(leader, [...streams.get(leader)!, ...last])

      const check = new Check()
      for (const observation of merge([...streams.values()])) check.see(observation)
      expect(print(check.deviation)).toBe('a behaviour of the specification')
      expect(check.steps).toBeGreaterThan(200)
      for (const action of [
        'Found',
        'CreateFromLog',
        'BecomeLeader',
        'ChangeConfiguration',
        'ClientRequest',
        'AdvanceCommitIndex',
        'AcceptEntries',
        'SaveDone',
        'Farewell',
      ]) {
        expect([...check.done.keys()]).toContain(action)
      }
      expect(check.cluster.leaders.size).toBeGreaterThan(1)
    }))
})
