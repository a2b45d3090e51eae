/** The encrypted keeper in real browsers: the list stays available, and the server learns nothing about it. */
import { afterAll, expect, test } from 'vitest'
import { en } from '../../client/i18n/en.ts'
import { enableKeeper, untilServerLeads, type KeeperKind } from '../support/enable-keeper.ts'
import { TestEnvironment, type Scenario } from '../support/environment.ts'
import { untilAgreed } from '../support/force-new-cluster.ts'
import { SERVER_DOWN_ERRORS } from '../support/offline-environment.ts'
import { replaceLink } from '../support/replace-link.ts'
import { secretsOf, serveSearchableSite, type SearchableSite } from '../support/searchable-site.ts'
import type { Tab } from '../support/tab.ts'

let site: SearchableSite
const environment = new TestEnvironment(async () => (site = await serveSearchableSite()))
afterAll(() => environment.close())

/** Part of every item, list name and user name that the server must not see. */
const PRIVATE = 'Confidential'
const item = (number: number): string => `${PRIVATE} ${number}`

async function keptList(scenario: Scenario, kind: KeeperKind, word = PRIVATE): Promise<Tab> {
  const tab = await scenario.createList('ann', 'Ann', `${word} list`)
  await tab.setUserName(`${word} Ann`)
  await tab.add(`${word} 1`)
  await scenario.agree()
  await tab.press(`${word} 1`, 't')
  await tab.row(`${word} 1`).getByText('You’re on it').waitFor()
  await enableKeeper(tab, kind)
  await untilKeeperVotesAlone(scenario, tab)
  return tab
}

async function untilKeeperVotesAlone(scenario: Scenario, tab: Tab): Promise<void> {
  await untilServerLeads(scenario, tab)
  await scenario.settled([tab], { voters: 1 })
}

/** Waits for the items in `expected`, and then until the new one is agreed. */
async function addItem(scenario: Scenario, tab: Tab, number: number, expected: readonly number[] = []): Promise<void> {
  await untilAgreed(scenario, tab, ...expected.map(item))
  await tab.add(item(number))
  await untilAgreed(scenario, tab, item(number))
}

async function expectNothingRevealed(...links: readonly string[]): Promise<void> {
  await site.run('backup')
  expect({ secrets: await site.search(...links.flatMap(secretsOf)), texts: await site.search(PRIVATE) }).toEqual({
    secrets: [],
    texts: [],
  })
}

test('K40 K44: two browsers that are never open together share an encrypted list through a server crash and a restore', () =>
  environment.play(async (scenario) => {
    scenario.allowErrors(SERVER_DOWN_ERRORS)
    let tab = await keptList(scenario, 'encrypted')
    const { link } = tab
    const switchTo = async (user: string): Promise<Tab> => {
      await tab.close()
      return (tab = await scenario.open(user, user, link))
    }
    await addItem(scenario, await switchTo('ben'), 2, [1])
    await site.kill()
    await tab.add(item(3))
    await site.restart()
    await untilAgreed(scenario, tab, item(3))
    await expectNothingRevealed(link)

    // The backup lacks item 4, so after the restore only Ann's browser has it.
    await addItem(scenario, await switchTo('ann'), 4, [2, 3])
    await tab.close()
    await site.kill()
    await site.run('restore')
    await site.restart()
    await addItem(scenario, await switchTo('ben'), 5)
    expect(await scenario.agree()).toEqual([1, 2, 3, 5].map(item))
    await untilAgreed(scenario, await switchTo('ann'), item(4), item(5))
    const merged = await scenario.agree()
    expect(merged.toSorted()).toEqual([1, 2, 3, 4, 5].map(item))
    await untilAgreed(scenario, await switchTo('ben'), item(4))
    expect(await scenario.agree()).toEqual(merged)
    await expectNothingRevealed(link)
  }))

test('K49: the server has the link, name and items of a readable list, but nothing of its encrypted successor', () =>
  environment.play(async (scenario) => {
    const ann = await keptList(scenario, 'readable', 'Unprotected')
    await site.run('backup')
    // This also proves that the search works in each place.
    expect(await site.search(...secretsOf(ann.link))).toEqual(['files', 'records', 'backup', 'received'])
    for (const text of ['Unprotected list', 'Unprotected 1']) {
      expect(await site.search(text), text).toEqual(['files', 'records', 'backup'])
    }
    expect(await site.search('Flotilla is at')).toEqual(['log'])

    const link = await replaceLink(ann, 'encrypted')
    await untilKeeperVotesAlone(scenario, ann)
    await addItem(scenario, ann, 2)
    await ann.close()
    await addItem(scenario, await scenario.open('ben', 'Ben', link), 3, [2])
    await expectNothingRevealed(link)
    await scenario.until('the readable list is erased', async () => {
      await site.run('backup')
      return (await site.search('Unprotected')).length === 0
    })
  }))

test('K48 K49: Replace link and Stop reveal nothing of an encrypted list to the server', () =>
  environment.play(async (scenario) => {
    const ann = await keptList(scenario, 'encrypted')
    const [oldLink, link] = [ann.link, await replaceLink(ann)]
    await untilKeeperVotesAlone(scenario, ann)
    await ann.close()
    const ben = await scenario.open('ben', 'Ben', link)
    await addItem(scenario, ben, 2, [1])
    await expectNothingRevealed(oldLink, link)

    await ben.page.getByRole('button', { name: en.general.share }).click()
    await ben.page.getByRole('button', { name: en.server.stop }).click()
    await ben.page.getByRole('button', { name: en.server.keep }).waitFor()
    await ben.page.keyboard.press('Escape')
    await scenario.leader([ben])
    await addItem(scenario, ben, 3)
    await expectNothingRevealed(oldLink, link)
  }))

test('K41 K42 K43: another browser takes over from a frozen holder, which then reads nothing stale and loses a take', () =>
  environment.play(async (scenario) => {
    // Ann's tab holds the log, because it was alone at first.
    const ann = await keptList(scenario, 'encrypted')
    const ben = await scenario.open('ben', 'Ben', ann.link)
    await addItem(scenario, ben, 2, [1])
    await scenario.settled([ann, ben], { voters: 1 })
    const { id } = (await ann.items())[1]!
    const { term } = (await ben.status())!

    // A breakpoint freezes the page within a task, so it reads and takes before it can learn of the takeover.
    const debugging = await ann.context.newCDPSession(ann.page)
    await debugging.send('Debugger.enable')
    const paused = new Promise((resolve) => debugging.once('Debugger.paused', resolve))
    const afterThaw = ann.page.evaluate(
      ([id, text]) => {
        const added = window.flotilla.add(text)
        // oxlint-disable-next-line no-debugger
        debugger
        return Promise.all([window.flotilla.read(), window.flotilla.take(id), added])
      },
      [id, item(3)] as const,
    )
    await paused
    await addItem(scenario, ben, 4)
    expect(await ben.page.evaluate((id) => window.flotilla.take(id), id)).toMatchObject({ ok: true })
    expect((await ben.status())!.term, 'the keeper has restarted').toBeGreaterThan(term)
    await debugging.send('Debugger.resume')

    const [read, take] = await afterThaw
    expect(read.ok && read.items.map(({ text }) => text)).toContain(item(4))
    expect(take).toMatchObject({ ok: false, reason: 'changed' })
    expect((await scenario.agree()).toSorted()).toEqual([1, 2, 3, 4].map(item))
  }))
