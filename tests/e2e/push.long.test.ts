/** Chromium notifies a Firefox that has no page open, through a push service on loopback. */
import type { Browser, Page } from 'puppeteer-core'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { PUSH_CHECK_MS } from '../../client/ui/list/push-fallback.ts'
import { blockSignaling } from '../support/block-signaling.ts'
import { findFirefox, startFirefox } from '../support/browser.ts'
import { enableKeeper } from '../support/enable-keeper.ts'
import { TestEnvironment, type Scenario } from '../support/environment.ts'
import { button, reads } from '../support/example-page.ts'
import { FirefoxTab } from '../support/firefox-tab.ts'
import { PushService } from '../support/push-service.ts'
import { replaceLink } from '../support/replace-link.ts'
import { serveKeeper, type SiteProcess } from '../support/site.ts'
import type { Tab } from '../support/tab.ts'

const SETTING = 'Notify me when this page is closed'

let service: PushService
const environment = new TestEnvironment(() => serveKeeper(service.serverSettings))
beforeAll(async () => void (service = await PushService.start()))
afterAll(() => environment.close().finally(() => service.close()))

async function openFirefox(): Promise<Browser> {
  const firefox = await startFirefox(service.firefoxPreferences)
  service.subscriptions.clear()
  service.received.length = 0
  onTestFinished(() => firefox.close())
  return firefox
}

async function openIn(firefox: Browser, scenario: Scenario, link: string): Promise<readonly [FirefoxTab, Page]> {
  const page = await firefox.newPage()
  const tab = scenario.track(new FirefoxTab('Ann', page))
  await tab.open(link)
  return [tab, page]
}

const press = (page: Page, text: string) => page.locator(`button::-p-text(${text})`).click()

async function openMenu(page: Page, submenu: string): Promise<void> {
  await page.locator('[aria-label="List menu"]').click()
  await press(page, submenu)
}

/** Reads the notifications from a file of the origin that runs no code. */
async function notifications(firefox: Browser, url: string): Promise<string[]> {
  const page = await firefox.newPage()
  await page.goto(`${url}licenses.txt`)
  const shown = await page.evaluate(async () => {
    const registrations = await navigator.serviceWorker.getRegistrations()
    const all = await Promise.all(registrations.map((one) => one.getNotifications()))
    return all.flat().map(({ title, body }) => `${title} | ${body}`)
  })
  await page.close()
  return shown
}

/** Waits until Firefox has acknowledged this many messages, which it does once its worker has shown them. */
const untilShown = (count: number) => expect.poll(() => service.acknowledged).toBeGreaterThanOrEqual(count)

/** Ben has a kept list in Chromium. Ann has subscribed to it in Firefox, and still shows it. */
async function subscribedList(scenario: Scenario) {
  const [ben, firefox] = await Promise.all([scenario.createList('A', 'Ben', 'Groceries'), openFirefox()])
  await enableKeeper(ben, 'encrypted')
  await ben.add('Rye')
  const [ann, page] = await openIn(firefox, scenario, ben.link)
  await scenario.agree()
  expect(ben.requests.filter((url) => url.includes('push'))).toEqual([])
  await openMenu(page, 'Settings')
  await page.waitForSelector('::-p-text(push service delivers it)')
  await press(page, SETTING)
  await scenario.until('Ben has her address', async () => ben.requests.some((url) => url.includes('list-push')))
  return { ben, ann, page, firefox }
}

const untilAlone = (scenario: Scenario, tab: Tab) =>
  scenario.until('Ann has left', async () =>
    (await tab.status())!.peers.every(({ tab: id }) => id.startsWith('00000000')),
  )

/** Leaving the list sends the item at once, even if the page is collecting. */
async function addAndLeave(scenario: Scenario, tab: Tab, text: string): Promise<void> {
  await tab.add(text)
  await scenario.agree([tab])
  await tab.page.getByRole('link', { name: 'All lists' }).click()
}

describe.skipIf(findFirefox() === null)('push notifications', () => {
  test('K17a, K18a: Firefox without a page shows the items that Chromium adds, until the list is shown or forgotten', () =>
    environment.play(async (scenario) => {
      const { ben, ann, firefox } = await subscribedList(scenario)
      const { link } = ben
      await ann.close()
      await untilAlone(scenario, ben)
      const before = service.acknowledged
      await ben.add('<b>Marmalade</b>')
      await untilShown(before + 1)
      expect(await notifications(firefox, scenario.url)).toEqual([
        expect.stringMatching(/^Groceries \| \w+: <b>Marmalade<\/b>$/),
      ])

      for (const text of ['Eggs', 'Jam', 'Tea']) await ben.add(text)
      await scenario.agree([ben])
      await ben.page.getByRole('link', { name: 'All lists' }).click()
      await expect
        .poll(() => notifications(firefox, scenario.url))
        .toEqual([expect.stringMatching(/^Groceries \| \w+: <b>Marmalade<\/b>, Eggs, Jam, \+1$/)])
      const seen =
        ((await environment.site()) as SiteProcess).output() + service.received.map(({ body }) => body).join()
      for (const secret of ['Marmalade', 'Groceries', link.split('#')[1]!, ...service.subscriptions.keys()]) {
        expect(seen).not.toContain(secret)
      }

      const [, page] = await openIn(firefox, scenario, link)
      const count =
        'navigator.serviceWorker.getRegistrations().then((all) => Promise.all(all.map((one) => one.getNotifications()))).then((all) => all.flat().length)'
      await expect.poll(() => page.evaluate(count)).toBe(0)
      expect(service.subscriptions.size).toBe(1)
      await page.waitForSelector('::-p-text(Tea)')
      await openMenu(page, 'More')
      await press(page, 'Forget this list')
      await page.locator('dialog button::-p-text(Forget)').click()
      await expect.poll(() => service.subscriptions.size).toBe(0)
    }))

  test('K17d: Firefox is notified again after its service has ended the subscription and its list was opened once', () =>
    environment.play(async (scenario) => {
      const { ben, ann, firefox } = await subscribedList(scenario)
      await ann.close()
      await untilAlone(scenario, ben)
      service.subscriptions.clear()
      await ben.add('Milk')
      await expect.poll(() => service.received.length).toBe(1)

      const [again, page] = await openIn(firefox, scenario, ben.link)
      await expect.poll(() => service.subscriptions.size).toBe(1)
      const [channel] = service.subscriptions.keys()
      await page.waitForFunction(`Object.values(localStorage).some((value) => value.endsWith('${channel}'))`)
      // The render that shows this item submits the address, if no earlier one has.
      await again.add('Oats')
      await page.waitForSelector('::-p-text(Oats)')
      await scenario.agree()
      await again.close()
      await untilAlone(scenario, ben)
      await addAndLeave(scenario, ben, 'Tea')
      await expect.poll(() => notifications(firefox, scenario.url)).toEqual([expect.stringMatching(/: Tea$/)])
    }))

  test('K19d: an item that was added offline notifies when the front page sends it', () =>
    environment.play(async (scenario) => {
      const { ben, ann, firefox } = await subscribedList(scenario)
      await ann.close()
      scenario.allowErrors(/502|WebSocket/)
      await blockSignaling(ben.page)
      await ben.reload()
      await ben.add('Figs')
      await ben.page.getByRole('link', { name: 'All lists' }).click()
      await ben.page.locator('main.front').waitFor()
      await ben.close()
      await scenario.open('A', 'front page')
      await expect.poll(() => notifications(firefox, scenario.url)).toEqual([expect.stringMatching(/: Figs$/)])
    }))

  test('K17b: learning that the link was replaced ends the subscription, and the new link subscribes afresh', () =>
    environment.play(async (scenario) => {
      const { ben, ann, page, firefox } = await subscribedList(scenario)
      const [first] = service.subscriptions.keys()
      const link = await replaceLink(ben)
      await expect.poll(() => service.subscriptions.size).toBe(0)

      const requests = service.received.length
      await ann.open(link)
      await expect.poll(() => service.subscriptions.size).toBe(1)
      expect(service.subscriptions.has(first!)).toBe(false)
      await page.waitForFunction(`Object.entries(localStorage).some(([key, value]) => key.includes(':push:') && value)`)
      await ann.add('Oats')
      await scenario.agree()
      expect(service.received).toHaveLength(requests)
      await ann.close()
      await untilAlone(scenario, ben)
      await ben.add('Tea')
      await expect.poll(() => notifications(firefox, scenario.url)).toEqual([expect.stringMatching(/: Tea$/)])
    }))

  test('K18c: a push service that hangs delays no edit, and switching the setting off ends the subscription', () =>
    environment.play(async (scenario) => {
      const { ben, ann, firefox } = await subscribedList(scenario)
      await ann.close()
      await untilAlone(scenario, ben)
      service.respond = () => {}
      onTestFinished(() => void (service.respond = null))
      await ben.add('Milk')
      await expect.poll(() => service.received.length).toBe(1)
      await ben.add('Eggs')
      expect(await scenario.agree()).toEqual(['Rye', 'Milk', 'Eggs'])

      const [, page] = await openIn(firefox, scenario, ben.link)
      await scenario.agree()
      await openMenu(page, 'Settings')
      await page.locator(`[aria-checked=true]::-p-text(${SETTING})`).click()
      await expect.poll(() => service.subscriptions.size).toBe(0)
    }))

  test('K17c: a hidden page notifies by itself only if no push message comes', () =>
    environment.play(async (scenario) => {
      const { ben, page, firefox } = await subscribedList(scenario)
      await openMenu(page, 'Settings')
      await press(page, 'Notify me of new items')
      await page.evaluate(`{
        window.seen = []
        window.Notification = new Proxy(Notification, { construct: (Own, given) => (seen.push(given[1].body), new Own(...given)) })
        window.checks = []
        const { setTimeout: later } = window
        window.setTimeout = (run, ms, ...rest) => ms > 0 && ms % ${PUSH_CHECK_MS} === 0 ? void checks.push(run) : later(run, ms, ...rest)
      }`)
      await firefox.newPage()
      await page.waitForFunction('document.hidden', { polling: 100 })
      service.respond = (response) => response.writeHead(500).end()
      onTestFinished(() => void (service.respond = null))
      await ben.add('Milk')
      const seenAfterTimeout = async () => {
        await page.waitForFunction('checks.length >= 10', { polling: 100 })
        return page.evaluate(`(async () => {
          for (const check of checks.splice(0)) await check()
          // The page's own notification takes the same steps before it is shown.
          await new Promise((resolve) => setTimeout(resolve))
          await (await navigator.serviceWorker.getRegistration())?.getNotifications()
          return seen
        })()`)
      }
      await seenAfterTimeout()
      await expect.poll(() => page.evaluate('seen')).toEqual(['1 new item\nMilk'])
      await expect.poll(() => service.received.length).toBe(1)
      service.respond = null
      const before = service.acknowledged
      await addAndLeave(scenario, ben, 'Eggs')
      await untilShown(before + 1)
      expect(await seenAfterTimeout()).toEqual(['1 new item\nMilk'])
    }))

  test('O37a: in Four in a row, Firefox without a page is told that it is its turn, and replaces an ended subscription', async () => {
    const [{ url }, { context }, firefox] = await Promise.all([
      environment.site(),
      environment.machine('A'),
      openFirefox(),
    ])
    const [ben, ann] = await Promise.all([context.newPage(), firefox.newPage()])
    onTestFinished(() => ben.close())
    await ben.goto(`${url}examples/four.html`)
    await reads(ben, 'Drop a piece to play red.')
    await button(ben, 'Column 1').click()
    await reads(ben, 'Waiting for yellow')
    await ann.goto(ben.url())
    await ann.waitForSelector('::-p-text(Drop a piece to play yellow.)')
    await ann.locator('#board button').click()
    await ann.waitForSelector('::-p-text(Waiting for red)')
    await ann.locator('#tell-me').click()
    await ann.waitForSelector('#tell-me:checked:not([aria-busy=true])')
    await ann.reload()
    await ann.waitForSelector('#tell-me:checked:not([aria-busy=true])')
    await ann.close()
    await ben.getByText('(away)').waitFor()

    const before = service.acknowledged
    await button(ben, 'Column 2').click()
    await untilShown(before + 1)
    expect(await notifications(firefox, url)).toEqual(['Four in a row | Your turn.'])

    const playAndClose = async (): Promise<void> => {
      const page = await firefox.newPage()
      await page.goto(ben.url())
      await page.waitForSelector('::-p-text(Your turn.)')
      await expect.poll(() => service.subscriptions.size).toBe(1)
      await page.waitForSelector('#tell-me:checked:not([aria-busy=true])')
      await page.locator('#board button[aria-disabled=false]').click()
      await page.waitForSelector('::-p-text(Waiting for red)')
      await page.close()
      await ben.getByText('(away)').waitFor()
    }
    await playAndClose()
    service.subscriptions.clear()
    const requests = service.received.length
    await button(ben, 'Column 5').click()
    // Ben tries her address only while she is away.
    await expect.poll(() => service.received.length).toBe(requests + 1)
    await playAndClose()
    await button(ben, 'Column 6').click()
    await untilShown(before + 2)
    expect(await ben.locator('meta[name=apple-mobile-web-app-capable]').getAttribute('content')).toBe('yes')
  })

  test('O37a: Four in a row replaces an address that is dropped during its renewal, even if the page is waiting for the server by then', async () => {
    const [server, firefox] = await Promise.all([serveKeeper(service.serverSettings), openFirefox()])
    onTestFinished(() => server.close())
    const page = await firefox.newPage()
    await page.goto(`${server.url}examples/four.html`)
    await page.locator('#board button[aria-disabled=false]').click()
    await page.waitForSelector('::-p-text(Waiting for yellow)')
    await page.locator('#tell-me').click()
    await page.waitForSelector('#tell-me:checked:not([aria-busy=true])')

    // The renewal waits for the subscription's lock, which is held until `release()`.
    await page.evaluate(`(async () => {
      const [{ openRoom }, { four }] = await Promise.all([import('/flotilla/room.js'), import('/examples/four.js')])
      const game = await openRoom({ ...four, keeper: 'server' })
      const [{ scope }] = await navigator.serviceWorker.getRegistrations()
      window.lock = scope.slice(scope.indexOf('flotilla-push/'))
      navigator.locks.request(lock, () => new Promise((resolve) => (window.release = resolve)))
      document.dispatchEvent(new Event('visibilitychange'))
      await game.do.dropAddress(game.state.addresses[game.me.id])
    })()`)
    service.subscriptions.clear()
    await server.kill()
    await page.waitForSelector('::-p-text(This board may be out of date.)')
    await page.evaluate('release(), navigator.locks.request(lock, () => {})')
    await server.restart()
    await page.waitForSelector('#tell-me:checked:not([aria-busy=true])')
    expect(service.subscriptions.size).toBe(1)
  })

  test('O37a: a room has one address until it is revoked, and its errors have a code', async () => {
    const [{ url }, firefox] = await Promise.all([environment.site(), openFirefox()])
    const page = await firefox.newPage()
    await page.goto(`${url}examples/index.html`)
    const results = await page.evaluate(`(async () => {
      const { openRoom } = await import('/flotilla/room.js')
      const room = await openRoom({ start: {}, commands: {}, as: 'A/b %', keeper: 'server' })
      const code = (promise) => promise.catch((error) => error.code)
      const address = await room.pushAddress()
      const results = [address === await room.pushAddress(), await room.notify(address, { title: 'Hi' })]
      results.push(await code(room.notify('nonsense', { title: 'Hi' })), await code(room.notify(address, { title: 'x'.repeat(3000) })))
      await room.revokePushAddress()
      for (const worker of ['/missing.js', 'http://127.0.0.1:' + location.port + '/push-worker.js']) results.push(await code(room.pushAddress({ worker })))
      Object.assign(window, { room, address })
      return results
    })()`)
    expect(results).toEqual([true, 'sent', 'address', 'too-long', 'worker', 'worker'])
    await expect.poll(() => service.subscriptions.size).toBe(0)
    expect(await page.evaluate(`room.notify(address, { title: 'Hi' })`)).toBe('gone')
  })
})

test('K17a: the setting says why a list that is not kept cannot notify, and subscribes nobody', () =>
  environment.play(async (scenario) => {
    const { page, requests } = await scenario.createList('A', 'Ben', 'Groceries')
    await page.getByRole('button', { name: 'List menu' }).press('Enter')
    await page.getByRole('menuitem', { name: 'Settings' }).press('Enter')
    await page.getByRole('menu').getByText('only while the server keeps the list').waitFor()
    await page.getByRole('menuitemcheckbox', { name: SETTING, checked: false }).press('Enter')
    await page.getByRole('menu').waitFor({ state: 'detached' })
    await page.getByText('only while the server keeps the list').first().waitFor()
    expect(requests.filter((url) => url.includes('push'))).toEqual([])
  }))
