/** A list that the server keeps, while phones vanish and the server is killed, and with a page of the released build. */
import { afterAll, expect, test } from 'vitest'
import { pockets, serverKilled } from '../support/available.ts'
import { untilAgreed } from '../support/force-new-cluster.ts'
import { keepIt, untilServerLeads } from '../support/keep-it.ts'
import { killMachine } from '../support/kill.ts'
import { releasedPage } from '../support/released-page.ts'
import { serveKeeper, type SiteApart } from '../support/site.ts'
import { TestEnvironment } from '../support/environment.ts'

let site: SiteApart
const environment = new TestEnvironment(async () => (site = await serveKeeper()))
afterAll(() => environment.close())

for (const { title, play } of [pockets, serverKilled]) test(title, () => environment.play((scenario) => play(scenario, site)))

test('A17: two of three browsers are killed one after the other, and the third writes at once', () =>
  environment.play(async (scenario) => {
    const tabs = await scenario.cluster(['A', 'B', 'C'], 'Sleepers')
    await keepIt(tabs[0]!)
    await untilServerLeads(scenario, tabs[2]!)
    for (const name of ['A', 'B']) {
      await killMachine(await environment.machine(name))
      await tabs[2]!.add(`after ${name}`)
      await untilAgreed(scenario, tabs[2]!, `after ${name}`)
    }
    expect((await tabs[2]!.shown()).map(({ text }) => text)).toEqual(['after A', 'after B'])
  }))

test('a page of the released build shares a list that the server keeps', () =>
  environment.play(async (scenario) => {
    scenario.expectTrouble(/LOCAL_NETWORK_ACCESS_CHECKS/)
    const { context } = await environment.machine('older')
    await releasedPage(context, 'c2ae9ae')
    const newer = await scenario.found('newer', 'Newer', 'Both ages')
    await newer.add('Tent')
    await keepIt(newer)
    await untilServerLeads(scenario, newer)
    await newer.close()
    const older = await scenario.open('older', 'Older', newer.link)
    await older.row('Tent').waitFor()
    await older.add('Stove')
    await untilAgreed(scenario, older, 'Tent', 'Stove')
  }))
