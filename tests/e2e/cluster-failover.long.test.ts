/** Tabs close or crash while edits are in flight. No agreed edit is lost, and the remaining tabs keep working. */
import { afterAll, describe, expect, test } from 'vitest'
import { killMachine } from '../support/kill.ts'
import { isPosix } from '../support/platform.ts'
import { expectNothingLost, untilLoadProgresses, startEditLoad } from '../support/edit-load.ts'
import { TestEnvironment } from '../support/environment.ts'

const environment = new TestEnvironment()
afterAll(() => environment.close())

describe("losing the leader's tab", () => {
  test.each(['closed', 'crashed'] as const)(
    "when the leader's tab has %s with edits in flight, the others elect a leader and lose no agreed edit",
    (how) =>
      environment.play(async (scenario) => {
        const tabs = await scenario.cluster(['A', 'A', 'A'], `Leader ${how}`)
        await startEditLoad(scenario, tabs)
        const leader = await scenario.leader(tabs)
        const rest = tabs.filter((tab) => tab !== leader)
        await (how === 'closed' ? leader.close() : leader.crash())
        await scenario.until('the others have a leader among them', async () => {
          const all = await scenario.statuses(rest)
          return all.every(({ leader: known }) => known !== null && all.some(({ id }) => id === known))
        })
        await untilLoadProgresses(scenario, rest)
        for (const tab of rest) await tab.stopLoad()
        expectNothingLost(await scenario.agree(rest), tabs)
        for (const { elections, electionMs, bytes } of await scenario.statuses(rest)) {
          expect(Math.min(elections, electionMs ?? 0, bytes.sent, bytes.received)).toBeGreaterThan(0)
        }
        await scenario.until('the leader reports the progress of its follower', async () =>
          (await scenario.statuses(rest)).some(
            ({ members, lastIndex, entriesPerMessage }) =>
              entriesPerMessage !== null &&
              members.some(({ progress }) => progress?.matchIndex === lastIndex && progress.roundTripMs !== null),
          ),
        )
      }),
  )
})

test.skipIf(!isPosix)(
  'after the whole browser is killed and restarted, the list has every agreed edit and is editable',
  () =>
    environment.play(async (scenario) => {
      const tabs = await scenario.cluster(['K', 'K', 'K'], 'Killed')
      const { link } = tabs[0]!
      await startEditLoad(scenario, tabs)
      await killMachine(await environment.machine('K'))
      await environment.restart('K')
      const again = await scenario.open('K', 'again', link)
      await again.add('by hand')
      await scenario.until('the edit is agreed', async () =>
        (await again.items()).some(({ text }) => text === 'by hand'),
      )
      expectNothingLost(await scenario.agree([again]), tabs)
    }),
)
