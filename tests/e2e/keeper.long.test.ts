/** In real browsers, a list with a keeper stays available while no tab has it open. */
import { afterAll, test } from 'vitest'
import { keeperAlone } from '../support/availability-scenarios.ts'
import { KEEPER_KINDS } from '../support/enable-keeper.ts'
import { isPosix } from '../support/platform.ts'
import { serveKeeper, type SiteProcess } from '../support/site.ts'
import { TestEnvironment } from '../support/environment.ts'

let site: SiteProcess
const environment = new TestEnvironment(async () => (site = await serveKeeper()))
afterAll(() => environment.close())

// The scenario stops the server with SIGTERM.
for (const { title, play } of KEEPER_KINDS.map(keeperAlone)) {
  test.skipIf(!isPosix)(title, () => environment.play((scenario) => play(scenario, site)))
}
