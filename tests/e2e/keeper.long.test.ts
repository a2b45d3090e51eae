/** In real browsers, a list with a keeper stays available while no tab has it open. */
import { afterAll, test } from 'vitest'
import { keeperAlone } from '../support/availability-scenarios.ts'
import { serveKeeper, type SiteProcess } from '../support/site.ts'
import { TestEnvironment } from '../support/environment.ts'

let site: SiteProcess
const environment = new TestEnvironment(async () => (site = await serveKeeper()))
afterAll(() => environment.close())

test(keeperAlone.title, () => environment.play((scenario) => keeperAlone.play(scenario, site)))
