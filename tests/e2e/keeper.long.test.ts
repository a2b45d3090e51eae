/** In real browsers, a list with a keeper stays available while no tab has it open. */
import { afterAll, test } from 'vitest'
import { keeperAlone } from '../support/availability-scenarios.ts'
import { enableKeeper, KEEPER_KINDS, untilServerLeads } from '../support/enable-keeper.ts'
import { untilAgreed } from '../support/force-new-cluster.ts'
import { isPosix } from '../support/platform.ts'
import { releasedPage } from '../support/released-page.ts'
import { IS_RELEASE_RUN } from '../support/release-cases.ts'
import { serveKeeper, type SiteProcess } from '../support/site.ts'
import { TestEnvironment } from '../support/environment.ts'

let site: SiteProcess
const environment = new TestEnvironment(async () => (site = await serveKeeper()))
afterAll(() => environment.close())

// The scenario stops the server with SIGTERM.
for (const { title, play } of KEEPER_KINDS.map(keeperAlone)) {
  test.skipIf(!isPosix)(title, () => environment.play((scenario) => play(scenario, site)))
}

if (IS_RELEASE_RUN) {
  test('a page of 0.2.0 opens and edits a list that only the keeper has online', () =>
    environment.play(async (scenario) => {
      scenario.allowErrors(/LOCAL_NETWORK_ACCESS_CHECKS/)
      const { context } = await environment.machine('older')
      await releasedPage(context, '0.2.0')
      const newer = await scenario.createList('a', 'Newer', 'Both ages')
      await newer.add('Tent')
      await enableKeeper(newer)
      await untilServerLeads(scenario, newer)
      await newer.close()
      const older = await scenario.open('older', 'Older', newer.link)
      await older.row('Tent').waitFor()
      await older.add('Stove')
      await untilAgreed(scenario, older, 'Tent', 'Stove')
    }))
}
