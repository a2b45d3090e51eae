/** The front page of a household: what is new in its lists, a new phone, and the installed app. */
import { readFile } from 'node:fs/promises'
import { afterAll, expect, test } from 'vitest'
import { dropOrPaste } from '../support/drop-or-paste.ts'
import { enableKeeper } from '../support/enable-keeper.ts'
import { TestEnvironment, type Scenario } from '../support/environment.ts'
import { serveKeeper } from '../support/site.ts'
import type { Tab } from '../support/tab.ts'

const environment = new TestEnvironment(() => serveKeeper())
afterAll(() => environment.close())

const entries = async ({ page }: Tab): Promise<string[]> =>
  (await page.getByRole('listitem').allInnerTexts()).map((text) => text.replaceAll(/\s+/g, ' ').trim())

async function toFront({ page }: Tab): Promise<void> {
  await page.getByRole('link', { name: 'All lists' }).click()
  await page.getByRole('heading', { name: 'Lists in this browser' }).waitFor()
}

async function keptList(scenario: Scenario, machine: string, name: string): Promise<Tab> {
  const tab = await scenario.createList(machine, `${machine} ${name}`, name)
  await tab.add('Milk')
  await enableKeeper(tab, 'encrypted')
  await scenario.agree([tab])
  return tab
}

async function metric({ url }: Scenario, what: string): Promise<number> {
  const metrics = await (await fetch(`${url}metrics`)).text()
  return Number(new RegExp(`${what} (\\d+)$`, 'm').exec(metrics)![1])
}

test('K15: the front page counts what others added to an encrypted list, and keeps that offline', () =>
  environment.play(async (scenario) => {
    const ann = await keptList(scenario, 'A', 'Groceries')
    const { link } = ann
    await toFront(ann)
    await expect.poll(() => entries(ann)).toEqual(['Groceries 1 open kept on the server'])
    const ben = await scenario.open('B', 'Ben', link)
    for (const text of ['Eggs', 'Jam', 'Rye']) await ben.add(text)
    await ben.check('Milk')
    await ben.rename('Shopping')
    await scenario.agree([ben])
    await ann.reload()
    await ann.page.locator('[data-syncing=false]').waitFor()
    const counted = [expect.stringMatching(/^Shopping 3 open 3 new (?:with|kept) /)]
    await expect.poll(() => entries(ann)).toEqual(counted)

    const socket = ann.page.waitForEvent('websocket')
    let downloaded = 0
    ann.page.once('websocket', (one) => one.on('framereceived', ({ payload }) => (downloaded += payload.length)))
    await ann.reload()
    const reader = await socket
    await expect.poll(() => reader.isClosed()).toBe(true)
    // Ben's keeper may have appended a commit index since.
    expect(downloaded).toBeLessThan((await metric(scenario, 'flotilla_kept_lists_bytes')) / 2)

    scenario.allowErrors(/ERR_FAILED|WebSocket/)
    const offline = await scenario.open('A', 'offline', 'about:blank')
    await offline.page.routeWebSocket(/socket\.io/, (route) => route.close())
    await offline.page.route('**/socket.io/**', (route) => route.abort())
    await offline.page.goto(scenario.url)
    await expect.poll(() => entries(offline), { timeout: 30_000 }).toEqual(['Shopping 3 open 3 new may be out of date'])
    await offline.close()

    await ann.page.getByRole('link', { name: /Shopping/ }).click()
    await ann.row('Rye').waitFor()
    await toFront(ann)
    await expect.poll(() => entries(ann)).toEqual([expect.stringMatching(/^Shopping 3 open (?:with|kept) /)])
  }))

test('K16: the links of all lists move to new devices by a message or a file, and stay shared', () =>
  environment.play(async (scenario) => {
    const kept = await keptList(scenario, 'C', 'Groceries')
    const old = await scenario.createList('C', 'old', 'Private notes')
    await toFront(old)
    await old.page.getByRole('button', { name: 'Settings' }).click()
    await old.page.getByRole('menuitem', { name: 'Move to another device…' }).click()
    const sheet = old.page.getByRole('dialog')
    await sheet.getByText(/Not kept on the server: \W*Private notes\W*\. Open/).waitFor()
    const download = old.page.waitForEvent('download')
    await sheet.getByRole('button', { name: 'Save as a file' }).click()
    const text = await readFile(await (await download).path(), 'utf8')
    const moved = (open: number) => [
      expect.stringMatching(`^Groceries ${open} open (?:with|kept) `),
      'Private notes Not opened here yet',
    ]

    const phone = await scenario.open('D', 'phone')
    await phone.page.getByRole('button', { name: 'I have a link' }).click()
    await phone.page.getByRole('dialog').getByRole('textbox').focus()
    await phone.page.keyboard.insertText(`Ann: here they are\n${text}"Chores" ${scenario.url}#aB3dE5`)
    await phone.page.keyboard.press('Enter')
    await expect.poll(async () => (await entries(phone)).toSorted()).toEqual(moved(1))
    expect(await phone.page.getByRole('alert').innerText()).toMatch(/missing or wrong: \W*Chores/)
    await phone.page.getByRole('link', { name: /Groceries/ }).click()
    await phone.add('Eggs')
    expect(await scenario.agree([kept, phone])).toEqual(['Milk', 'Eggs'])

    const tablet = await scenario.open('E', 'tablet')
    await tablet.page.getByRole('link', { name: /See how tabs agree/ }).waitFor()
    for (let times = 0; times < 2; times++) {
      await dropOrPaste(tablet.page, 'drop', text, 'links.txt')
      await tablet.page.getByRole('button', { name: 'Add 2 lists' }).click()
      await expect.poll(async () => (await entries(tablet)).toSorted()).toEqual(moved(2))
    }
    await dropOrPaste(tablet.page, 'drop', `Ideas\n\n[ ] Tidy up ${kept.link}\n`, 'ideas.txt')
    await tablet.page.getByRole('button', { name: 'Create 1 list' }).waitFor()
  }))

test('the installed app starts with the list that was shown last, and both Back and All lists reach the front page', () =>
  environment.play(async (scenario) => {
    const tab = await scenario.createList('F', 'browser', 'Chores')
    await tab.add('Sweep')
    await scenario.agree([tab])
    await toFront(tab)
    for (const leave of [toFront, ({ page }: Tab) => page.goBack()]) {
      const app = await scenario.open('F', 'app', 'about:blank')
      // Chromium cannot emulate this media feature.
      await app.page.addInitScript(() => {
        const match = matchMedia
        window.matchMedia = (query) => match(query === '(display-mode: standalone)' ? 'all' : query)
      })
      await app.page.goto(scenario.url)
      await app.row('Sweep').waitFor()
      await leave(app)
      await app.page.getByRole('link', { name: /Chores/ }).waitFor()
      await app.reload()
      await app.page.getByRole('link', { name: /Chores/ }).waitFor()
      await app.close()
    }
  }))

test('a dark theme on a light device colours the status bar, and the page before its scripts and styles arrive', () =>
  environment.play(async (scenario) => {
    const { page } = await scenario.open('G', 'phone')
    const look = () =>
      page.evaluate(() => {
        const metas = [...document.querySelectorAll<HTMLMetaElement>('meta[name=theme-color]')]
        const text = getComputedStyle(document.documentElement).color
        return { bar: metas.find(({ media }) => matchMedia(media).matches)?.content, text }
      })
    expect((await look()).bar).toBe('#fbfcfc')
    await page.getByRole('button', { name: 'Settings' }).click()
    await page.getByRole('menuitemradio', { name: 'Dark' }).click()
    expect((await look()).bar).toBe('#0d171c')
    scenario.allowErrors(/ERR_FAILED/)
    await page.route('**/assets/*', (route) => route.abort())
    await page.reload()
    expect(await look()).toEqual({ bar: '#0d171c', text: 'rgb(255, 255, 255)' })
  }))
