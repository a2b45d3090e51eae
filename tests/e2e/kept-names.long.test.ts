/** Names in a kept list whose people never have it open together. */
import { afterAll, expect, test } from 'vitest'
import { newFolder } from '../server/folders.ts'
import { blockSignaling } from '../support/block-signaling.ts'
import { enableKeeper, KEEPER_KINDS, untilServerLeads } from '../support/enable-keeper.ts'
import { TestEnvironment, type Scenario } from '../support/environment.ts'
import { untilAgreed } from '../support/force-new-cluster.ts'
import { releasedPage } from '../support/released-page.ts'
import { replaceLink } from '../support/replace-link.ts'
import { serveKeeper } from '../support/site.ts'
import type { Tab } from '../support/tab.ts'

const environment = new TestEnvironment(() => serveKeeper({ KEEP: newFolder() }))
afterAll(() => environment.close())

const seesHolder = (tab: Tab, item: string, name: string): Promise<void> =>
  tab.row(item).getByText(`${name} is on it`).waitFor()

/** Adds and takes an item. The keeper has the tab's name once it has agreed to a later edit. */
async function bring(scenario: Scenario, tab: Tab, item: string): Promise<void> {
  await tab.add(item)
  await untilAgreed(scenario, tab, item)
  await tab.choose(item, 'I’m on it')
  await tab.row(item).getByText('You’re on it').waitFor()
  await scenario.agree([tab])
}

async function keptList(scenario: Scenario, machine: string, kind: (typeof KEEPER_KINDS)[number]): Promise<Tab> {
  const tab = await scenario.createList(machine, machine, 'Groceries')
  await tab.setUserName('Ana')
  await enableKeeper(tab, kind)
  await untilServerLeads(scenario, tab)
  await bring(scenario, tab, 'Milk')
  return tab
}

test.each(KEEPER_KINDS)(
  "K23: a later visitor sees the holder's name, also offline, on the front page and after Replace link (%s)",
  (kind) =>
    environment.play(async (scenario) => {
      const ana = await keptList(scenario, `Ana ${kind}`, kind)
      const { link } = ana
      await ana.close()
      const ben = await scenario.open(`Ben ${kind}`, 'Ben', link)
      await seesHolder(ben, 'Milk', 'Ana')
      await bring(scenario, ben, 'Eggs')
      await ben.page.getByRole('link', { name: 'All lists' }).click()
      await ben.page.getByRole('listitem').getByText('with Ana').waitFor()
      await ben.close()

      scenario.allowErrors(/502|WebSocket/)
      const offline = await scenario.open(`Ben ${kind}`, 'offline', 'about:blank')
      await blockSignaling(offline.page)
      await offline.page.goto(link)
      await seesHolder(offline, 'Milk', 'Ana')
      await offline.close()

      const replacer = await scenario.open(`Ben ${kind}`, 'Ben again', link)
      await untilServerLeads(scenario, replacer)
      const newLink = await replaceLink(replacer, kind === 'readable' ? kind : undefined)
      await untilServerLeads(scenario, replacer)
      await bring(scenario, replacer, 'Jam')
      await replacer.close()
      await seesHolder(await scenario.open(`Cem ${kind}`, 'Cem', newLink), 'Milk', 'Ana')
    }),
)

test('K23b: a name that is changed in another tab of the browser reaches a later visitor', () =>
  environment.play(async (scenario) => {
    const ana = await keptList(scenario, 'Ana encrypted', 'encrypted')
    const other = await scenario.createList('Ana encrypted', 'other list', 'Trip')
    await other.setUserName('Anastasia')
    await other.close()
    await bring(scenario, ana, 'Eggs')
    await ana.close()
    await seesHolder(await scenario.open('Ben encrypted', 'Ben', ana.link), 'Milk', 'Anastasia')
  }))

test('K23: a page of 1.1.6 and a current one share a list with names, with either as the holder', () =>
  environment.play(async (scenario) => {
    scenario.allowErrors(/LOCAL_NETWORK_ACCESS_CHECKS/)
    await releasedPage((await environment.machine('old')).context, '1.1.6')
    const ana = await keptList(scenario, 'Ana encrypted', 'encrypted')
    const { link } = ana
    // A tab that is alone holds the log, and keeps it when another one joins.
    const older = await scenario.open('old', 'Olaf', link)
    await untilAgreed(scenario, older, 'Milk')
    await older.setUserName('Olaf')
    await bring(scenario, older, 'Eggs')
    await ana.close()

    // The keeper of 1.1.6 passes on no names, and leaves their record in its log.
    await bring(scenario, older, 'Jam')
    const ben = await scenario.open('Ben encrypted', 'Ben', link)
    await seesHolder(ben, 'Jam', 'Olaf')
    await ben.add('Rye')
    await untilAgreed(scenario, older, 'Rye')
    await seesHolder(ben, 'Milk', 'Somebody')
    await ben.close()
    await older.close()

    const cem = await scenario.open('Cem encrypted', 'Cem', link)
    await seesHolder(cem, 'Milk', 'Ana')
    await seesHolder(cem, 'Jam', 'Olaf')
    expect(await scenario.agree([cem])).toEqual(['Milk', 'Eggs', 'Jam', 'Rye'])
  }))
