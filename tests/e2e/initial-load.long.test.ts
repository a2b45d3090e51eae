/** Initial page load and bundle sizes. The front page needs neither the cluster chunk nor the list chunk. */
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { startChromium, type Machine } from '../support/browser.ts'
import { frontSize, keeperSize, meshSize, pageSize } from '../bench/size.ts'
import { enableKeeper } from '../support/enable-keeper.ts'
import { builtPage, serveKeeper, type Site } from '../support/site.ts'

let site: Site
let machine: Machine
let page: Page

beforeAll(async () => {
  site = await serveKeeper()
  machine = await startChromium()
  page = await machine.context.newPage()
})

afterAll(async () => {
  await machine?.discard()
  await site?.close()
})

test('the logo is painted while scripts and stylesheets load, and removed once the page renders', async () => {
  const opening = await machine.context.newPage()
  let arrive = (): void => {}
  const arrived = new Promise<void>((resolve) => (arrive = resolve))
  await opening.route('**/assets/*', async (route) => {
    await arrived
    await route.continue()
  })
  await opening.goto(site.url, { waitUntil: 'commit' })
  await expect.poll(() => opening.evaluate(() => performance.getEntriesByName('first-contentful-paint').length)).toBe(1)
  expect(await opening.locator('#opening').isVisible()).toBe(true)
  arrive()
  await opening.getByRole('textbox', { name: 'Name a new list' }).waitFor()
  await expect.poll(() => opening.locator('#opening').count()).toBe(0)
  await opening.unrouteAll({ behavior: 'wait' })
  await opening.close()
})

test('the front page opens when the cluster and list chunks fail to load, and creating a list shows an error', async () => {
  const missing: string[] = []
  await page.route(/\/assets\/(?:cluster|list)-[^/]*\.js$/, (route) => {
    missing.push(route.request().url())
    return route.abort()
  })
  await page.goto(site.url)
  const name = page.getByRole('textbox', { name: 'Name a new list' })
  await name.fill('Island weekend')
  await expect.poll(() => missing).toHaveLength(2)
  await name.press('Enter')
  await page.getByRole('alert').getByText('This part of the page could not be loaded').waitFor()
})

test('the front page loads less than 90 KiB, a list page less than 300 KiB, and its mesh less than 40 KiB', async () => {
  const dist = await builtPage()
  expect(frontSize(dist)).toBeLessThan(90)
  expect(pageSize(dist) - meshSize(dist)).toBeLessThan(300)
  expect(meshSize(dist)).toBeLessThan(40)
})

test("the encrypted keeper's chunks have less than 13 KiB", async () => {
  expect(keeperSize(await builtPage())).toBeLessThan(13)
})

test("a page loads the encrypted keeper's chunk only for a list that is kept encrypted", async () => {
  const tab = await machine.context.newPage()
  let requests = 0
  tab.on('request', (request) => (requests += Number(request.url().includes('/tab-keeper-'))))
  const prefetched = tab.waitForResponse(/\/ListSheets-.*\.js$/)
  await createConnectedList(tab)
  await prefetched
  expect(requests).toBe(0)
  await enableKeeper({ page: tab }, 'readable')
  expect(requests).toBe(0)
  await createConnectedList(tab)
  await enableKeeper({ page: tab }, 'encrypted')
  await expect.poll(() => requests).toBe(1)
  await tab.close()
})

test("a list connects when the mesh's chunk loads only under another URL, as in older Firefox after a failure", async () => {
  const tab = await machine.context.newPage()
  await tab.route(/\/open-mesh-[^/?]*\.js$/, (route) => route.abort())
  await createConnectedList(tab)
  await tab.close()
})

async function createConnectedList(tab: Page): Promise<void> {
  await tab.goto(site.url)
  const name = tab.getByRole('textbox', { name: 'Name a new list' })
  await name.fill('Island weekend')
  await name.press('Enter')
  await expect.poll(() => tab.evaluate(() => window.flotilla.status()?.signaling)).toBe('up')
}
