/** `npm run readme-pictures`: retakes every screenshot in the README and in docs/. */
import { join } from 'node:path'
import type { Browser, Page } from 'playwright-core'
import { launchChromium } from '../support/browser.ts'
import { serveSite } from '../support/site.ts'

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
  await second.getByRole('button', { name: 'List menu' }).click()
  await second.getByRole('menuitem', { name: 'Settings' }).click()
  await second.getByRole('menuitem', { name: 'You are' }).click()
  await enter(second, 'Your name', 'Ben')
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

async function enter(page: Page, label: string, text: string): Promise<void> {
  const field = page.getByLabel(label, { exact: true }).and(page.locator('input, textarea'))
  await field.fill(text)
  await field.press('Enter')
}

/** The seats example: two users in two browsers want the same seat. */
async function takeSeats(browser: Browser, url: string): Promise<void> {
  const open = async (link: string, name: string) => {
    const page = await (await browser.newContext({ viewport: { width: 1080, height: 720 } })).newPage()
    // Otherwise the QR code would contain this computer's address.
    await page.route('**/addresses', (route) => route.fulfill({ json: { addresses: ['https://laptop.local:3443/'] } }))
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

const site = await serveSite()
const browser = await launchChromium()
await takePractice(browser, site.url)
await takeList(browser, site.url)
await takeSeats(browser, site.url)
await browser.close()
await site.close()
