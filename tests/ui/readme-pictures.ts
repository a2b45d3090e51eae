/** `npm run readme-pictures`: retakes the README's screenshots of practice and of the seats example. */
import { join } from 'node:path'
import type { Browser } from 'playwright-core'
import { launchChromium } from '../support/browser.ts'
import { serveSite } from '../support/site.ts'

const DOCS = join(import.meta.dirname, '../../docs')

/** The partition scenario, with an edit on each side. */
async function takePractice(browser: Browser, url: string): Promise<void> {
  const page = await browser.newPage({ viewport: { width: 1280, height: 800 } })
  await page.goto(`${url}#practice/cut-in-two`)
  const next = page.getByRole('button', { name: 'Next' })
  await next.waitFor()
  while (!(await page.getByRole('region', { name: 'Scenario' }).getByText('4 of 7').isVisible())) {
    await next.click()
    await page.locator('[data-runs=no]').waitFor()
  }
  await page.screenshot({ path: join(DOCS, 'practice.png') })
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
await takeSeats(browser, site.url)
await browser.close()
await site.close()
