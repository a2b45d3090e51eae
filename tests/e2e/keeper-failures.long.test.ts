/** A list with a keeper, when browsers or the server are killed, and with a page of a released build. */
import { afterAll, expect, test } from 'vitest'
import { frozenPhones, serverKilled } from '../support/availability-scenarios.ts'
import { untilAgreed } from '../support/force-new-cluster.ts'
import { enableKeeper, untilServerLeads } from '../support/enable-keeper.ts'
import { killMachine } from '../support/kill.ts'
import { releasedPage } from '../support/released-page.ts'
import { serveKeeper, type SiteProcess } from '../support/site.ts'
import { TestEnvironment } from '../support/environment.ts'

let site: SiteProcess
const environment = new TestEnvironment(async () => (site = await serveKeeper()))
afterAll(() => environment.close())

for (const { title, play } of [frozenPhones, serverKilled]) test(title, () => environment.play((scenario) => play(scenario, site)))

test('A17: with a keeper, the last of three browsers can edit at once after the other two are killed in turn', () =>
  environment.play(async (scenario) => {
    const tabs = await scenario.cluster(['A', 'B', 'C'], 'Sleepers')
    await enableKeeper(tabs[0]!)
    await untilServerLeads(scenario, tabs[2]!)
    for (const name of ['A', 'B']) {
      await killMachine(await environment.machine(name))
      await tabs[2]!.add(`after ${name}`)
      await untilAgreed(scenario, tabs[2]!, `after ${name}`)
    }
    expect((await tabs[2]!.shown()).map(({ text }) => text)).toEqual(['after A', 'after B'])
  }))

test('a page of a released build opens and edits a list that only the keeper has online', () =>
  environment.play(async (scenario) => {
    scenario.allowErrors(/LOCAL_NETWORK_ACCESS_CHECKS/)
    const { context } = await environment.machine('older')
    await releasedPage(context, 'c2ae9ae')
    const newer = await scenario.createList('newer', 'Newer', 'Both ages')
    await newer.add('Tent')
    await enableKeeper(newer)
    await untilServerLeads(scenario, newer)
    await newer.close()
    const older = await scenario.open('older', 'Older', newer.link)
    await older.row('Tent').waitFor()
    await older.add('Stove')
    await untilAgreed(scenario, older, 'Tent', 'Stove')
  }))
