/** A list that the server keeps, in real browsers: it is there when nobody has it open. */
import { afterAll, test } from 'vitest'
import { nobodyThere } from '../support/available.ts'
import { serveKeeper, type SiteApart } from '../support/site.ts'
import { Stage } from '../support/environment.ts'

let site: SiteApart
const stage = new Stage(async () => (site = await serveKeeper()))
afterAll(() => stage.close())

test(nobodyThere.title, () => stage.play((scene) => nobodyThere.play(scene, site)))
