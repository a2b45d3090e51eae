/** A reloaded tab resumes as the same Raft node. */
import { afterAll, describe, expect, test } from 'vitest'
import { TestEnvironment } from '../support/environment.ts'

const environment = new TestEnvironment()
afterAll(() => environment.close())

describe('reloading a tab', () => {
  test('a reloaded follower or leader keeps its node id and log, and the cluster agrees edits afterwards', () =>
    environment.play(async (scenario) => {
      const tabs = await scenario.cluster(['A', 'A', 'A'], 'Repairs')
      await tabs[0]!.addAll(['Hinge', 'Gutter'])
      await scenario.agree()
      for (const who of ['a follower', 'the leader'] as const) {
        await scenario.settled(tabs)
        const leader = await scenario.leader(tabs)
        const tab = who === 'the leader' ? leader : tabs.find((other) => other !== leader)!
        const before = (await tab.status())!
        await tab.reload()
        await scenario.until(`${who} is there again`, async () => (await tab.status())?.id === before.id)
        await scenario.untilJoined(tabs)
        expect((await tab.status())!.hosted).toEqual([before.id])
        await Promise.all(tabs.map((other) => other.addAll([`${other.name} after ${who}`])))
        expect((await scenario.agree()).filter((text) => text.endsWith(who))).toHaveLength(tabs.length)
      }
    }))
})
