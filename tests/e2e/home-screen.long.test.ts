/** A home screen icon must open a page that can store the list. On an iPhone, each icon has separate storage. */
import { afterAll, beforeAll, expect, test } from 'vitest'
import { startChromium, type Machine } from '../support/browser.ts'
import { serveSite, type Site } from '../support/site.ts'

let site: Site
let machine: Machine
beforeAll(async () => void ([site, machine] = await Promise.all([serveSite(), startChromium()])))
afterAll(() => Promise.all([machine.discard(), site.close()]))

test.each([
  ['an iPhone gets no manifest, so a home screen icon opens the page it was made from', true],
  ['other devices get the manifest, so a home screen icon opens the front page', false],
])('%s', async (_, isApple) => {
  const page = await machine.context.newPage()
  if (isApple) {
    await page.addInitScript(() => Object.defineProperty(Navigator.prototype, 'standalone', { value: false }))
  }
  await page.goto(site.url)
  await page.getByRole('heading').first().waitFor()
  expect(await page.locator('link[rel=manifest]').count()).toBe(isApple ? 0 : 1)
  expect(await page.locator('meta[name=apple-mobile-web-app-capable]').count()).toBe(isApple ? 1 : 0)
})
