/** Every member learns that a server has had the link, and no page promises more. */
import { afterAll, expect, test } from 'vitest'
import { en } from '../../client/i18n/en.ts'
import { enableKeeper, untilServerLeads } from '../support/enable-keeper.ts'
import { TestEnvironment, type Scenario } from '../support/environment.ts'
import { untilAgreed } from '../support/force-new-cluster.ts'
import { serveKeeper } from '../support/site.ts'
import type { Tab } from '../support/tab.ts'
import { keysOf } from '../../shared/wire/keys.ts'

const environment = new TestEnvironment(() => serveKeeper())
afterAll(() => environment.close())

const PROMISE = /cannot read it|never gets/

async function keptEncrypted(scenario: Scenario, ann: Tab): Promise<void> {
  await ann.add('Tent')
  await enableKeeper(ann, 'encrypted')
  await untilServerLeads(scenario, ann)
  await scenario.settled([ann], { voters: 1 })
}

test('K50: a newcomer who meets only the encrypted keeper learns that another server has had the link', () =>
  environment.play(async (scenario) => {
    const first = await scenario.createList('ann', 'Ann', 'Camping')
    const { link } = first
    // What a readable Keep leaves in the browser. This server has no record of one.
    await first.page.evaluate(
      (key) => localStorage.setItem(key, '{"wasLinkSent":true,"isLinkKnown":true}'),
      `flotilla:keeper:${keysOf(new URL(link).hash.slice(1)).room}`,
    )
    await keptEncrypted(scenario, first)
    await first.close()

    const ben = await scenario.open('ben', 'Ben', link)
    await untilAgreed(scenario, ben, 'Tent')
    await ben.page.getByRole('button', { name: en.general.share }).click()
    const sheet = ben.page.getByRole('dialog')
    await sheet.getByText(en.server.linkKnown).waitFor()
    expect(await sheet.innerText()).not.toMatch(PROMISE)
  }))

test('K50: the waiting page promises nothing, and a member is told once that its encrypted list has become readable', () =>
  environment.play(async (scenario) => {
    const ann = await scenario.createList('ann', 'Ann', 'Camping')
    const { link } = ann
    await keptEncrypted(scenario, ann)
    await ann.page.getByRole('button', { name: en.general.share }).click()
    await ann.page.getByText(en.server.cannotRead).waitFor()
    await ann.page.getByRole('button', { name: en.server.stop }).click()
    await ann.page.getByRole('button', { name: en.server.keep }).waitFor()
    await scenario.leader([ann])
    await ann.close()

    const ben = await scenario.open('ben', 'Ben', link)
    const choice = ben.page.getByRole('checkbox')
    await choice.check()
    await ben.page.getByText(en.server.storedEncrypted).waitFor()
    expect(await ben.page.getByRole('main').innerText()).not.toMatch(PROMISE)
    await choice.uncheck()
    await ben.page.getByRole('button', { name: en.server.keep }).click()
    await ben.page.getByText(en.server.keeps).waitFor()

    const back = await scenario.open('ann', 'Ann again', link)
    const notice = back.notice(new RegExp(en.server.nowReadable))
    await notice.getByRole('button', { name: en.general.gotIt }).press('Enter')
    await notice.waitFor({ state: 'detached' })
    await back.page.reload()
    await untilServerLeads(scenario, back)
    await scenario.agree()
    expect(await notice.count()).toBe(0)
  }))
