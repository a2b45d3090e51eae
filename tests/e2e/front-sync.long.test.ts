/** The front page synchronizes kept lists: a shopping trip without a signal, and a move to a new phone. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { blockSignaling } from '../support/block-signaling.ts'
import { dropOrPaste } from '../support/drop-or-paste.ts'
import { enableKeeper } from '../support/enable-keeper.ts'
import { TestEnvironment, type Scenario } from '../support/environment.ts'
import { replaceLink } from '../support/replace-link.ts'
import { serveSiteProcess, type SiteProcess } from '../support/site.ts'
import type { Tab } from '../support/tab.ts'

const folder = mkdtempSync(join(tmpdir(), 'keeper-'))
let site: SiteProcess
const environment = new TestEnvironment(async () => (site = await serveSiteProcess({ KEEP: join(folder, 'lists') })))
afterAll(() => environment.close().finally(() => rmSync(folder, { recursive: true })))

const entry = ({ page }: Tab, name: string) => page.getByRole('link', { name })
const sheet = ({ page }: Tab) => page.getByRole('dialog')
const synced = ({ page }: Tab) => page.locator('main.front ul:not([data-syncing=true])').waitFor()

async function toFront(tab: Tab): Promise<void> {
  await entry(tab, 'All lists').click()
  await synced(tab)
}

async function reload(tab: Tab): Promise<void> {
  await tab.reload()
  await synced(tab)
}

async function openOffline(scenario: Scenario, machine: string, link: string): Promise<Tab> {
  scenario.allowErrors(/502|WebSocket/)
  const tab = await scenario.open(machine, 'offline', 'about:blank')
  await blockSignaling(tab.page)
  await tab.page.goto(link)
  return tab
}

async function openMoveSheet({ page }: Tab): Promise<void> {
  await page.getByRole('button', { name: 'Settings' }).click()
  await page.getByRole('menuitem', { name: 'Move to another device…' }).click()
}

async function save(tab: Tab, name: string): Promise<string> {
  const download = tab.page.waitForEvent('download')
  await sheet(tab).getByRole('button', { name, exact: true }).click()
  return readFileSync(await (await download).path(), 'utf8')
}

async function joinsAndWrites({ url }: Scenario): Promise<readonly string[]> {
  const metrics = await (await fetch(`${url}metrics`)).text()
  return ['joined', 'store-grants', 'store-bytes'].map((what) => new RegExp(`"${what}"} \\d+`).exec(metrics)![0])
}

test('K19: the front page fetches items for the shop, sends the ticks made there, and then stops writing', () =>
  environment.play(async (scenario) => {
    const ann = await scenario.createList('A', 'Ann', 'Groceries')
    const { link } = ann
    await ann.add('Milk')
    await enableKeeper(ann, 'encrypted')
    await toFront(ann)
    const ben = await scenario.open('B', 'Ben', link)
    for (const text of ['Eggs', 'Jam']) await ben.add(text)
    await scenario.agree([ben])
    await reload(ann)
    await entry(ann, '3 open 2 new').waitFor()
    await ann.page.getByRole('button', { name: 'Save a copy of everything' }).click()
    expect.soft(await save(ann, 'Save')).toContain('Jam')

    const shop = await openOffline(scenario, 'A', link)
    for (const text of ['Milk', 'Eggs']) await shop.check(text)
    await shop.page.getByRole('button', { name: 'Delete 2 done' }).click()
    await toFront(shop)
    await shop.close()
    await ben.edit('Eggs', 'Eggs, large')
    await ben.add('Tea')
    await scenario.agree([ben])
    await toFront(ben)
    await reload(ann)
    await reload(ben)
    for (const tab of [ann, ben]) expect(await entry(tab, 'Groceries').innerText()).toMatch(/2 open(?!,)/)

    await reload(ann)
    const before = await joinsAndWrites(scenario)
    for (const tab of [ben, ann]) await reload(tab)
    expect(await joinsAndWrites(scenario)).toEqual(before)
    // Changes are marked only after an absence of a minute.
    await ann.page.evaluate(() => {
      const key = Object.keys(localStorage).find((one) => one.startsWith('flotilla-seen:'))!
      localStorage.setItem(key, String(Date.now() - 120_000))
    })
    await entry(ann, 'Groceries').click()
    await ann.page
      .getByText(/Eggs, large\W* stays, because/)
      .first()
      .waitFor()
    await ann.row('Tea').getByText('added').waitFor({ state: 'attached' })
  }))

test('K16: both phones name the lists that need the old one, also after the server has lost its folder', () =>
  environment.play(async (scenario) => {
    const old = await scenario.createList('C', 'old', 'Chores')
    const { link } = old
    await enableKeeper(old, 'readable')
    await toFront(old)
    const offline = await openOffline(scenario, 'C', link)
    await offline.add('Sweep')
    await toFront(offline)
    await openMoveSheet(offline)
    await sheet(offline)
      .getByText(/Only this device has some of the edits in \W*Chores/)
      .waitFor()
    await offline.close()
    await openMoveSheet(old)
    await sheet(old).getByText('The server has all your lists and edits').waitFor()
    await old.page.keyboard.press('Escape')
    await old.createList('Notes')
    await old.add('Call Eva')
    await toFront(old)
    await openMoveSheet(old)
    await sheet(old).getByText('Close each on this device first').waitFor()

    const phone = await scenario.open('B', 'new')
    await phone.page.getByRole('link', { name: /See how tabs agree/ }).waitFor()
    await dropOrPaste(phone.page, 'paste', await save(old, 'Save as a file'))
    await phone.notice(/1 list from these links is here now\.\s+Still only a link: \W*Notes/).waitFor()
    await entry(phone, 'Chores 1 open').waitFor()

    await old.page.keyboard.press('Escape')
    await entry(old, 'Notes').click()
    await enableKeeper(old, 'encrypted')
    await toFront(old)
    await site.kill()
    rmSync(join(folder, 'lists'), { recursive: true })
    await site.restart()
    for (let times = 0; times < 2; times++) {
      await reload(old)
      expect(await entry(old, 'Notes').innerText()).toContain('missing on the server')
      await entry(old, 'Chores').getByText('missing on the server').waitFor()
    }
    await openMoveSheet(old)
    await sheet(old)
      .getByText(/Not kept on the server: \W*Notes.*Chores/)
      .waitFor()
  }))

test('K15b: the front page notices that another person has had a list kept, and then that its link was replaced', () =>
  environment.play(async (scenario) => {
    const [ann, ben] = (await scenario.cluster(['A', 'B'], 'Camping')) as [Tab, Tab]
    await scenario.settled([ann, ben])
    await toFront(ann)
    await enableKeeper(ben, 'encrypted')
    await ben.add('Tent')
    await scenario.agree([ben])
    await reload(ann)
    expect.soft(await entry(ann, 'Camping').innerText()).toMatch(/1 open\s+1 new/)
    await replaceLink(ben)
    await reload(ann)
    expect(await entry(ann, 'Camping').innerText()).toContain('link replaced')
  }))

test('K15d: while a proxy refuses, a row says that it may be old, and then catches up without a reload', () =>
  environment.play(async (scenario) => {
    scenario.allowErrors(/502|WebSocket/)
    const ann = await scenario.createList('A', 'Ann', 'Pharmacy')
    const { link } = ann
    await ann.add('Plasters')
    await ann.check('Plasters')
    await enableKeeper(ann, 'encrypted')
    await toFront(ann)
    const ben = await scenario.open('B', 'Ben', link)
    await ben.add('Soap')
    await scenario.agree([ben])
    const unblock = await blockSignaling(ann.page)
    await reload(ann)
    await entry(ann, 'Pharmacy All done may be out of date').waitFor()
    await unblock()
    await entry(ann, 'Pharmacy 1 open 1 new').filter({ hasNotText: 'may be out of date' }).waitFor()
  }))

test('K19b: a list that is opened during its visit has the edits of both people, once each', () =>
  environment.play(async (scenario) => {
    const ann = await scenario.createList('A', 'Ann', 'Market')
    const { link } = ann
    await enableKeeper(ann, 'encrypted')
    await toFront(ann)
    const offline = await openOffline(scenario, 'A', link)
    await offline.add('Figs')
    await toFront(offline)
    await offline.close()
    const ben = await scenario.open('B', 'Ben', link)
    await ben.add('Leeks')
    await scenario.agree([ben])
    await ben.close()
    await ann.page.addInitScript((hash) => {
      globalThis.WebSocket = class extends WebSocket {
        override send(data: string): void {
          super.send(data)
          if (typeof data === 'string' && data.includes('"store"')) location.hash = hash
        }
      }
    }, new URL(link).hash)
    await ann.reload()
    await ann.add('Plums')
    expect((await scenario.agree([ann])).toSorted()).toEqual(['Figs', 'Leeks', 'Plums'])
  }))

test('V7b: items that were agreed just before Back are there offline, although the disk is slow', () =>
  environment.play(async (scenario) => {
    const tab = await scenario.createList('C', 'phone', 'Hardware')
    const { link } = tab
    await enableKeeper(tab, 'encrypted')
    // Otherwise the front page would fetch the items.
    await tab.page.evaluate(() => Object.defineProperty(document, 'hidden', { value: true }))
    await tab.page.evaluate(async () => {
      // Saves seem to be in flight until the page has handled Back.
      const left = new Promise((resolve) => addEventListener('hashchange', () => setTimeout(resolve)))
      IDBTransaction.prototype.addEventListener = function (
        type: string,
        listener: EventListenerOrEventListenerObject,
      ) {
        const delayed = (event: Event): void => void left.then(() => (listener as EventListener)(event))
        EventTarget.prototype.addEventListener.call(
          this,
          type,
          this.objectStoreNames.contains('records') ? delayed : listener,
        )
      }
      for (const text of ['Nails', 'Glue']) await window.flotilla.add(text)
      history.back()
    })
    await synced(tab)
    const { page } = await openOffline(scenario, 'C', link)
    await page.getByLabel('Add an item', { exact: true }).waitFor()
    expect(await page.evaluate(() => window.flotilla.items().map(({ text }) => text))).toEqual(['Nails', 'Glue'])
  }))
