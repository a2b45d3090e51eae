/** Tabs close, with or without a farewell, while edits are under way. No agreed edit is lost, and the other tabs go on. */
import { afterAll, describe, expect, test } from 'vitest'
import { killMachine } from '../support/kill.ts'
import { expectNothingLost, goOn, pouring } from '../support/edit-load.ts'
import { Stage } from '../support/environment.ts'

const stage = new Stage()
afterAll(() => stage.close())

describe("the leader's tab", () => {
  test.each(['closed', 'crashed'] as const)('%s with edits under way: nothing agreed is lost, the others elect and go on', (how) =>
    stage.play(async (scene) => {
      const tabs = await scene.cluster(['A', 'A', 'A'], `Leader ${how}`)
      await pouring(scene, tabs)
      const leader = await scene.leader(tabs)
      const rest = tabs.filter((tab) => tab !== leader)
      await (how === 'closed' ? leader.close() : leader.crash())
      await scene.until('the others have a leader among them', async () => {
        const all = await scene.statuses(rest)
        return all.every(({ leader: known }) => known !== null && all.some(({ id }) => id === known))
      })
      await goOn(scene, rest)
      for (const tab of rest) await tab.stopPouring()
      expectNothingLost(await scene.agree(rest), tabs)
      for (const { elections, electionMs, bytes } of await scene.statuses(rest)) {
        expect(Math.min(elections, electionMs ?? 0, bytes.sent, bytes.received)).toBeGreaterThan(0)
      }
      await scene.until('whoever leads tells how far the other is', async () =>
        (await scene.statuses(rest)).some(
          ({ members, lastIndex, entriesPerMessage }) =>
            entriesPerMessage !== null &&
            members.some(({ progress }) => progress?.matchIndex === lastIndex && progress.roundTripMs !== null),
        ),
      )
    }),
  )
})

test('the whole browser is killed and started again: everything agreed is there, and editable', () =>
  stage.play(async (scene) => {
    const tabs = await scene.cluster(['K', 'K', 'K'], 'Killed')
    const { link } = tabs[0]!
    await pouring(scene, tabs)
    await killMachine(await stage.machine('K'))
    await stage.restart('K')
    const again = await scene.open('K', 'again', link)
    await again.add('by hand')
    await scene.until('the edit is agreed', async () => (await again.items()).some(({ text }) => text === 'by hand'))
    expectNothingLost(await scene.agree([again]), tabs)
  }))
