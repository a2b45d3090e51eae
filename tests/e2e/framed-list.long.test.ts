/** A list in another page's frame, which the setting FRAME_ANCESTORS allows. */
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { startServer, type RunningServer } from '../../server/server.ts'
import { readSettings, type ServerSettings } from '../../server/settings.ts'
import { startChromium, type Machine } from '../support/browser.ts'
import { serveDashboard } from '../support/dashboard.ts'
import { untilPageCached } from '../support/offline-environment.ts'
import { builtPage } from '../support/site.ts'
import { Tab } from '../support/tab.ts'

let machine: Machine
let server: RunningServer | undefined
beforeAll(async () => void (machine = await startChromium({ storesPage: true })))
afterAll(async () => {
  await machine.discard()
  await server?.close()
})

/** Starts the server with this setting, on the port that it had before. */
async function serve(FRAME_ANCESTORS: string): Promise<number> {
  const { dist, frameAncestors } = readSettings({ FRAME_ANCESTORS }, await builtPage()) as ServerSettings
  await server?.close()
  server = await startServer({ port: server?.port ?? 0, stun: 0, dist, frameAncestors })
  return server.port
}

async function newPage(): Promise<Page> {
  const page = await machine.context.newPage()
  onTestFinished(() => page.close())
  return page
}

/** Loads a dashboard, and tells what became of its frame. Chromium puts an error page into a refused one. */
async function load(page: Page, dashboard: string): Promise<'shown' | 'refused'> {
  await page.goto(dashboard)
  return (await page.frames()[1]!.evaluate(() => location.protocol)) === 'chrome-error:' ? 'refused' : 'shown'
}

test('a list in a frame of another site is refused by default, and exchanges edits once FRAME_ANCESTORS names that site', async () => {
  const [dashboard, stranger] = [await serveDashboard(), await serveDashboard()]
  onTestFinished(() => [dashboard, stranger].forEach((site) => site.close()))
  const [ann, kitchen] = [new Tab('Ann', await newPage()), await newPage()]
  const front = `http://localhost:${await serve('')}/`
  expect(await load(kitchen, dashboard.framing(front))).toBe('refused')

  await serve(`self, ${dashboard.origin}/`)
  await ann.page.goto(front)
  await ann.createList('Groceries')
  await ann.add('Milk')
  expect(await load(kitchen, stranger.framing(ann.link))).toBe('refused')
  expect(await load(kitchen, dashboard.framing(ann.link))).toBe('shown')
  const frame = kitchen.frameLocator('iframe')
  await frame.getByRole('checkbox', { name: 'Milk' }).waitFor()
  await frame.getByLabel('Add an item').fill('Eggs')
  await kitchen.keyboard.press('Enter')
  await ann.page.getByRole('checkbox', { name: 'Eggs' }).waitFor()
})

test('a browser that has cached the page follows a change of FRAME_ANCESTORS at once, and keeps it while the server is down', async () => {
  // At plain localhost the cached page is only a fallback. A dashboard of the same site shares the service worker.
  const dashboard = await serveDashboard('lists.localhost')
  onTestFinished(() => dashboard.close())
  const [ann, kitchen] = [new Tab('Ann', await newPage()), await newPage()]
  const front = `http://lists.localhost:${await serve('')}/`
  await ann.page.goto(front)
  await ann.page.evaluate(() => navigator.serviceWorker.register('./service-worker.js').then(() => null))
  await untilPageCached(ann)
  const framed = dashboard.framing(`${front}#AAECAwQFBgcICQoLDA0ODw`)
  const cachedPolicy = () =>
    ann.page.evaluate(async () => (await caches.match('./'))?.headers.get('content-security-policy'))

  for (const [ancestors, outcome] of [
    [dashboard.origin, 'shown'],
    [`'none'`, 'refused'],
  ] as const) {
    await serve(ancestors)
    expect(await load(kitchen, framed)).toBe(outcome)
    await expect.poll(cachedPolicy).toContain(`frame-ancestors ${ancestors}`)
    await server!.close()
    expect(await load(kitchen, framed)).toBe(outcome)
  }
})
