/** The page behind a proxy whose sign-in expires, and at the old address of a site that has moved. */
import type { RequestListener } from 'node:http'
import { afterAll, expect, onTestFinished, test } from 'vitest'
import { en } from '../../client/i18n/en.ts'
import { startChromium } from '../support/browser.ts'
import { TestEnvironment, type Scenario } from '../support/environment.ts'
import { enableKeeper, KEEPER_KINDS } from '../support/enable-keeper.ts'
import { untilAgreed } from '../support/force-new-cluster.ts'
import { listen, proxyOf } from '../support/proxy.ts'
import { serveKeeper } from '../support/site.ts'
import type { Tab } from '../support/tab.ts'

const environment = new TestEnvironment(serveKeeper, () => startChromium({ storesPage: true }))
afterAll(() => environment.close())

interface Gate {
  readonly url: string
  /** Answers in place of the server. Null forwards the requests. */
  answer: RequestListener | null
}

/** A proxy without WebSockets, so that a changed answer also ends the signaling connection. */
async function gateOf(scenario: Scenario): Promise<Gate> {
  scenario.allowErrors(
    /Failed to load resource|WebSocket|Content Security Policy|fetching the script|behind a redirect/,
  )
  const forward = proxyOf(Number(new URL(scenario.url).port))
  const proxy = await listen((request, response) => (gate.answer ?? forward)(request, response))
  onTestFinished(proxy.close)
  const gate: Gate = { url: `http://old.localhost:${proxy.port}/`, answer: null }
  return gate
}

async function createList(scenario: Scenario, url: string, name: string): Promise<Tab> {
  const tab = await scenario.open('ann', name, url)
  // The page would register the worker itself, but only after some seconds.
  await tab.page.evaluate(
    () => void navigator.serviceWorker.register('./service-worker.js', { updateViaCache: 'none' }),
  )
  await tab.page.waitForFunction(() => navigator.serviceWorker.controller !== null)
  await tab.createList(name)
  await tab.add('Tent')
  await untilAgreed(scenario, tab, 'Tent')
  return tab
}

/** Presses the button that copies the lists, confirms the import at the new address, and opens the list there. */
async function copyAndOpen(scenario: Scenario, { page }: Tab, to: string, list: string): Promise<Tab> {
  scenario.allowHost(to)
  const offer = page.getByRole('region', { name: new URL(to).host })
  const [opened] = await Promise.all([page.waitForEvent('popup'), offer.getByRole('button').press('Enter')])
  await opened.getByRole('button', { name: en.everything.create(1) }).click()
  await opened.getByRole('link', { name: list }).click()
  expect(new URL(opened.url()).origin).toBe(new URL(to).origin)
  return scenario.adopt(opened, 'new address')
}

test.each(KEEPER_KINDS)(
  'after a redirect, Sign in reaches the sign-in page without the secret, and returns to the pending edit (%s keeper)',
  (kind) =>
    environment.play(async (scenario) => {
      const gate = await gateOf(scenario)
      const tab = await createList(scenario, gate.url, 'Camping')
      const { page, link } = tab
      await enableKeeper(tab, kind)
      gate.answer = (request, response) => {
        if (request.url !== '/login') response.writeHead(302, { location: '/login' }).end()
        else response.writeHead(200, { 'content-type': 'text/html' }).end('<a href="/">Log in</a>')
      }
      await tab.add('Lamp')
      await tab.notice(en.signIn.title).waitFor()
      await page.getByRole('button', { name: 'Share' }).click()
      await page.getByText(en.server.away).waitFor()
      await expect.poll(() => page.getByRole('button', { name: en.server.keep }).count()).toBe(0)
      await page.keyboard.press('Escape')

      await page.getByRole('button', { name: en.signIn.button }).press('Enter')
      await page.getByRole('link', { name: 'Log in' }).waitFor()
      expect(await page.evaluate(() => location.hash)).toBe('')
      gate.answer = null
      await page.getByRole('link', { name: 'Log in' }).click()
      await untilAgreed(scenario, tab, 'Tent', 'Lamp')
      expect(page.url()).toBe(link)
    }),
)

test.each(KEEPER_KINDS)(
  'when the old address redirects, its cached page copies the lists to the new one, links to kept lists, and deletes nothing (%s keeper)',
  (kind) =>
    environment.play(async (scenario) => {
      const gate = await gateOf(scenario)
      const kept = await createList(scenario, gate.url, 'Kept')
      await enableKeeper(kept, kind)
      await kept.page.getByRole('link', { name: en.general.allLists }).click()
      await kept.page.getByText(en.serverCopy.isKept).waitFor()
      await kept.close()
      const tab = await createList(scenario, gate.url, 'Own')
      const { page, link } = tab
      gate.answer = (request, response) =>
        void response.writeHead(301, { location: scenario.url + request.url!.slice(1) }).end()
      scenario.allowHost(scenario.url)
      await page.reload()
      await page.getByRole('button', { name: en.moved.moveLists }).click()

      await (await copyAndOpen(scenario, tab, scenario.url, 'Own')).row('Tent').waitFor()
      const [opened] = await Promise.all([
        page.context().waitForEvent('page'),
        page.getByRole('region').getByRole('link', { name: 'Kept' }).click(),
      ])
      await scenario.adopt(opened, 'kept').row('Tent').waitFor()
      expect(new URL(opened.url()).origin).toBe(new URL(scenario.url).origin)
      await page.goto(link)
      await tab.row('Tent').waitFor()
    }),
)

test('with MOVED_TO, the page at the old address offers to copy its lists to the new one', () =>
  environment.play(async (scenario) => {
    const old = await serveKeeper({ MOVED_TO: scenario.url })
    onTestFinished(() => old.close())
    const tab = await createList(scenario, old.url, 'Announced')
    await tab.page.getByRole('button', { name: en.moved.moveLists }).click()
    await (await copyAndOpen(scenario, tab, scenario.url, 'Announced')).row('Tent').waitFor()
  }))
