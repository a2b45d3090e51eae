/** In real browsers, a list with a keeper stays available while no tab has it open. */
import { afterAll, test } from 'vitest'
import { nobodyThere } from '../support/available.ts'
import { serveKeeper, type SiteApart } from '../support/site.ts'
import { TestEnvironment } from '../support/environment.ts'

let site: SiteApart
const environment = new TestEnvironment(async () => (site = await serveKeeper()))
afterAll(() => environment.close())

test(nobodyThere.title, () => environment.play((scenario) => nobodyThere.play(scenario, site)))
