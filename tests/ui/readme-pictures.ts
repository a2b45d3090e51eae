/** `npm run readme-pictures`: retakes every screenshot in the README and in docs/. */
import { join } from 'node:path'
import type { Browser, Page } from 'playwright-core'
import { launchChromium } from '../support/browser.ts'
import { serveKeeper } from '../support/site.ts'

const DOCS = join(import.meta.dirname, '../../docs')

/** The partition scenario, with an edit on each side. */
async function takePractice(browser: Browser, url: string): Promise<void> {
  const page = await browser.newPage({ viewport: { width: 1280, height: 812 } })
  await page.goto(`${url}#practice/cut-in-two`)
  const next = page.getByRole('button', { name: 'Next' })
  await next.waitFor()
  while (!(await page.getByRole('region', { name: 'Scenario' }).getByText('4 of 7').isVisible())) {
    await next.click()
    await page.locator('[data-runs=no]').waitFor()
  }
  await page.screenshot({ path: join(DOCS, 'practice.png') })
}

/** A list in three browsers, with two sections, a done item and an item that another user has taken. */
async function takeList(browser: Browser, url: string): Promise<void> {
  const open = async (link: string): Promise<Page> => {
    const page = await browser.newPage({ viewport: { width: 1080, height: 660 } })
    await page.goto(link)
    return page
  }
  const first = await open(url)
  await enter(first, 'Name a new list', 'Island weekend')
  for (const line of ['Gear:', 'Tent', 'Camping stove', 'Head torch', 'Food:', 'Coffee', 'Oat biscuits']) {
    await enter(first, 'Add an item', line)
  }
  const second = await open(first.url())
  await setName(second, 'Ben')
  await second.getByRole('checkbox', { name: 'Coffee' }).click()
  await second.getByRole('checkbox', { name: 'Tent' }).press('t')
  await first.getByText('Ben is on it', { exact: true }).waitFor()
  const third = await open(first.url())
  await third.getByText('Ben is on it', { exact: true }).waitFor()
  await third.getByRole('button', { name: '3 tabs, all connected' }).waitFor()
  await third.getByRole('button', { name: 'OK', exact: true }).click()
  await third.getByRole('button', { name: 'Set my name' }).waitFor({ state: 'hidden' })
  await third.screenshot({ path: join(DOCS, 'flotilla.png'), animations: 'disabled' })
}

/** The cluster panel beside a list in three tabs of one browser, after an item has replicated. */
async function takeCluster(browser: Browser, url: string): Promise<void> {
  const context = await browser.newContext({ viewport: { width: 1280, height: 800 } })
  const page = await context.newPage()
  await page.goto(url)
  await enter(page, 'Name a new list', 'Island weekend')
  await setName(page, 'Ana')
  for (const other of [await context.newPage(), await context.newPage()]) await other.goto(page.url())
  await page.bringToFront()
  await page.getByRole('button', { name: '3 tabs, all connected' }).click()
  await page.getByRole('button', { name: 'Got it' }).click()
  await page.waitForFunction(() => window.flotilla.status()!.voters.length === 3)
  for (const line of ['Tent', 'Stove', 'Map']) await enter(page, 'Add an item', line)
  await page.locator('.strip i:not(.open)', { hasText: 'Map' }).nth(2).waitFor()
  await page.screenshot({ path: join(DOCS, 'cluster.png'), animations: 'disabled' })
  await context.close()
}

/** The Share sheet of a list that is not kept yet. */
async function takeKeep(browser: Browser, url: string): Promise<void> {
  const page = await browser.newPage({ viewport: { width: 390, height: 860 } })
  await hideAddresses(page)
  await page.goto(url)
  await enter(page, 'Name a new list', 'Island weekend')
  await page.getByRole('button', { name: 'Share' }).click()
  await page.getByRole('button', { name: 'Keep it on this server, too' }).waitFor()
  await page.getByText('laptop.local').first().waitFor()
  await page.getByRole('dialog').screenshot({ path: join(DOCS, 'keep.png'), animations: 'disabled' })
}

/** The leader of two devices has crashed, and the other one has a pending edit. */
async function takeWaiting(browser: Browser, url: string): Promise<void> {
  const ana = await browser.newPage()
  await ana.goto(url)
  await enter(ana, 'Name a new list', 'Island weekend')
  await setName(ana, 'Ana')
  for (const line of ['tent', 'stove']) await enter(ana, 'Add an item', line)
  const ben = await browser.newPage({ viewport: { width: 1080, height: 820 } })
  await ben.goto(ana.url())
  await setName(ben, 'Ben')
  await enter(ana, 'Add an item', 'map')
  await ben.waitForFunction(() => window.flotilla.status()!.voters.length === 2)
  // The device that was used last leads.
  while ((await ana.evaluate(() => window.flotilla.status()!.role)) !== 'leader') await ana.keyboard.press('Shift')
  const session = await ana.context().newCDPSession(ana)
  const crashed = ana.waitForEvent('crash')
  session.send('Page.crash').catch(() => {}) // A crashed page sends no reply.
  await crashed
  await enter(ben, 'Add an item', 'sun cream')
  await ben.getByRole('button', { name: /^Cluster:/ }).click()
  await ben.getByRole('button', { name: /^Go on without/ }).scrollIntoViewIfNeeded()
  await ben.screenshot({ path: join(DOCS, 'waiting.png'), animations: 'disabled' })
}

async function setName(page: Page, name: string): Promise<void> {
  await page.getByRole('button', { name: 'List menu' }).click()
  await page.getByRole('menuitem', { name: 'Settings' }).click()
  await page.getByRole('menuitem', { name: 'You are' }).click()
  await enter(page, 'Your name', name)
}

/** Otherwise a QR code would contain this computer's address. */
async function hideAddresses(page: Page): Promise<void> {
  await page.route('**/addresses', (route) => route.fulfill({ json: { addresses: ['https://laptop.local:3443/'] } }))
}

async function enter(page: Page, label: string, text: string): Promise<void> {
  const field = page.getByLabel(label, { exact: true }).and(page.locator('input, textarea'))
  await field.fill(text)
  await field.press('Enter')
}

/** The seats example: two users in two browsers want the same seat. */
async function takeSeats(browser: Browser, url: string): Promise<void> {
  const open = async (link: string, name: string) => {
    const page = await (await browser.newContext({ viewport: { width: 1080, height: 720 } })).newPage()
    await hideAddresses(page)
    await page.goto(link)
    await page.getByLabel('Your name').fill(name)
    return page
  }
  const first = await open(`${url}examples/seats.html`, 'Ada')
  await first.waitForURL(/#/)
  const second = await open(first.url(), 'Ben')
  await first.getByRole('listitem').getByText('Ben').waitFor()
  for (const seat of ['9', '10']) await first.getByRole('button', { name: `Seat ${seat},` }).click()
  await second.getByRole('button', { name: 'Seat 15,' }).click()
  await second.getByRole('button', { name: ', Ada' }).first().click()
  await second.getByText('Ada was first.').waitFor()
  await second.screenshot({ path: join(DOCS, 'seats.png') })
}

const site = await serveKeeper()
const browser = await launchChromium()
await takePractice(browser, site.url)
await takeList(browser, site.url)
await takeCluster(browser, site.url)
await takeKeep(browser, site.url)
await takeWaiting(browser, site.url)
await takeSeats(browser, site.url)
await browser.close()
await site.close()
