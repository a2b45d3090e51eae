/** Tabs that are reloaded are the same nodes. */
import { afterAll, describe, expect, test } from 'vitest'
import { Stage } from '../support/environment.ts'

const stage = new Stage()
afterAll(() => stage.close())

describe('a tab comes again', () => {
  test('a reloaded follower, and a reloaded leader, are the same nodes with their logs, and the others settle', () =>
    stage.play(async (scene) => {
      const tabs = await scene.cluster(['A', 'A', 'A'], 'Repairs')
      await tabs[0]!.addAll(['Hinge', 'Gutter'])
      await scene.agree()
      for (const who of ['a follower', 'the leader'] as const) {
        const leader = await scene.leader(tabs)
        const tab = who === 'the leader' ? leader : tabs.find((other) => other !== leader)!
        const before = (await tab.status())!
        await tab.reload()
        await scene.until(`${who} is there again`, async () => (await tab.status())?.id === before.id)
        await scene.seated(tabs)
        expect((await tab.status())!.hosted).toEqual([before.id])
        for (const other of tabs) await other.add(`${other.name} after ${who}`)
        expect((await scene.agree()).filter((text) => text.endsWith(who))).toHaveLength(tabs.length)
      }
    }))
})
