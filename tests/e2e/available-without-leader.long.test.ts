/**
 * Availability without a leader: any connected tab can hand the list to a newcomer, which keeps it offline too. Edits
 * stay pending and are agreed later.
 */
import { afterAll, expect, test } from 'vitest'
import { newcomerWithoutLeader } from '../support/availability-scenarios.ts'
import { killMachine } from '../support/kill.ts'
import { isPosix } from '../support/platform.ts'
import { serveSiteProcess, type SiteProcess } from '../support/site.ts'
import { TestEnvironment } from '../support/environment.ts'

let site: SiteProcess
const environment = new TestEnvironment(async () => (site = await serveSiteProcess()))
afterAll(() => environment.close())

test.skipIf(!isPosix)(newcomerWithoutLeader.title, () =>
  environment.play((scenario) => newcomerWithoutLeader.play(scenario, site)),
)

test.skipIf(!isPosix)(
  "without a leader, a second tab takes over the node and the pending edits of its browser's closed first tab",
  () =>
    environment.play(async (scenario) => {
      const both = await scenario.cluster(['c', 'e'], 'Two tabs')
      await both[0]!.add('Tent')
      await scenario.agree()
      await scenario.until('the tab that edited last leads', async () => (await scenario.leader(both)) === both[0])
      await scenario.settled(both)
      const leading = await scenario.leader(both)
      const left = both.find((tab) => tab !== leading)!
      const [gone, here] = leading === both[0] ? ['c', 'e'] : ['e', 'c']
      await killMachine(await environment.machine(gone))
      await left.add('Rope')
      const second = await scenario.open(here, 'Second', left.link)
      await second.row('Tent').waitFor()
      await left.close()
      await scenario.until('the waiting edit is there', async () => (await second.shown()).length === 2)
      expect((await second.shown()).map(({ text, status }) => [text, status])).toEqual([
        ['Tent', 'agreed'],
        ['Rope', 'pending'],
      ])
      await scenario.until('the second tab hosts the node of the closed tab', async () => {
        const { voters, hosted } = (await second.status())!
        return voters.filter((voter) => !hosted.includes(voter)).length === 1
      })
    }),
)
