/** A link is replaced while the other browsers have the list closed, on a server without a folder. */
import { afterAll, expect, test } from 'vitest'
import { en } from '../../client/i18n/en.ts'
import { startChromium } from '../support/browser.ts'
import { TestEnvironment } from '../support/environment.ts'
import { forceNewCluster, untilAgreed } from '../support/force-new-cluster.ts'
import { SERVER_DOWN_ERRORS } from '../support/offline-environment.ts'
import { replaceLink } from '../support/replace-link.ts'
import { serveSiteProcess, type SiteProcess } from '../support/site.ts'
import type { Tab } from '../support/tab.ts'

/** A name under which the server is no secure context, so that its tabs are guests. */
const INSECURE_HOST = 'flotilla.test'
let site: SiteProcess
const environment = new TestEnvironment(
  async () => (site = await serveSiteProcess()),
  () => startChromium({ args: [`--host-resolver-rules=MAP ${INSECURE_HOST} localhost`] }),
)
afterAll(() => environment.close())

const TEXTS = en.replaceLink

test('G26: after a restart of the server, the old link ends for every page as soon as a device has the new list open', () =>
  environment.play(async (scenario) => {
    scenario.allowErrors(SERVER_DOWN_ERRORS)
    const [first, ...others] = (await scenario.cluster(['ann', 'ben', 'eve'], 'Groceries')) as [Tab, Tab, Tab]
    const oldLink = first.page.url()
    for (const [at, tab] of others.entries()) {
      await scenario.settled([first, ...others.slice(at)])
      await tab.close()
      await scenario.until('the closed tab has no vote', async () => (await first.status())?.voters.length === 2 - at)
    }
    const newLink = await replaceLink(first)

    await site.restart()
    const guest = await scenario.open('eve', 'guest', oldLink.replace('localhost', INSECURE_HOST))
    await guest.page.getByRole('heading', { name: TEXTS.replaced }).waitFor()
    for (const tab of [guest, first]) await tab.close()

    // Nobody has the new list open, so the old link works again.
    await site.restart()
    const eve = await scenario.open('eve', 'Eve', oldLink)
    await forceNewCluster(eve)
    await eve.page.keyboard.press('Escape')
    await eve.add('From Eve')
    const ben = await scenario.open('ben', 'Ben', oldLink)
    await untilAgreed(scenario, ben, 'From Eve')
    await ben.add('From Ben')
    await untilAgreed(scenario, ben, 'From Ben')

    const ann = await scenario.open('ann', 'Ann', newLink)
    for (const tab of [ben, eve]) await tab.notice(TEXTS.replaced).waitFor()
    await ben.close()
    const back = await scenario.open('ben', 'Ben again', newLink)
    await untilAgreed(scenario, ann, 'From Ben')
    await back.notice(en.oldChanges.title).waitFor()
    expect(await scenario.agree([ann, back])).toEqual(['From Ben'])
  }))
