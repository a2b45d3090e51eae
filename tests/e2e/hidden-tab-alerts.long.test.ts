/** The wake lock, the title, the badge and notifications, in a Chromium whose background tabs are really hidden. */
import { afterAll, expect, test } from 'vitest'
import { startChromium } from '../support/browser.ts'
import { TestEnvironment } from '../support/environment.ts'
import { startPlainChromium } from '../support/plain-chromium.ts'
import { serveSite } from '../support/site.ts'
import type { Tab } from '../support/tab.ts'

// Only the tab in P is ever hidden.
const environment = new TestEnvironment(serveSite, (name) => (name === 'P' ? startPlainChromium() : startChromium()))
afterAll(() => environment.close())

interface Observed {
  locks: WakeLockSentinel[]
  /** The notifications that this tab has shown and not closed. */
  notifications: string[]
}
declare const observed: Observed

/** Records the page's calls. The wake lock and the notifications are the browser's own. */
function observe(): void {
  const calls: Observed = { locks: [], notifications: [] }
  const request = navigator.wakeLock.request.bind(navigator.wakeLock)
  navigator.wakeLock.request = (type) => request(type).then((lock) => (calls.locks.push(lock), lock))
  // All tabs share the badge.
  navigator.setAppBadge = async (count = 0) => localStorage.setItem('badge', String(count))
  navigator.clearAppBadge = () => navigator.setAppBadge(0)
  class Recorded extends Notification {
    constructor(title: string, options: NotificationOptions) {
      super(title, options)
      calls.notifications.push(`${title}: ${options.body}`)
    }
    override close(): void {
      super.close()
      calls.notifications = calls.notifications.filter((text) => text !== `${this.title}: ${this.body}`)
    }
  }
  Object.assign(window, { observed: calls, Notification: Recorded })
}

async function toggle({ page }: Tab, setting: string): Promise<void> {
  await page.getByRole('button', { name: 'List menu' }).click()
  await page.getByRole('menuitem', { name: 'Settings…' }).click()
  await page.getByRole('menuitemcheckbox', { name: setting }).click()
}

async function hide(tab: Tab): Promise<void> {
  await (await tab.context.newPage()).bringToFront()
  await expect.poll(() => tab.page.evaluate(() => document.hidden)).toBe(true)
}

test('"Keep the screen on" holds one wake lock whenever the list is visible, until it is switched off', () =>
  environment.play(async (scenario) => {
    const tab = await scenario.createList('P', 'P1', 'Shop')
    await tab.context.grantPermissions(['screen-wake-lock'])
    await tab.page.evaluate(observe)
    const held = () => tab.page.evaluate(() => observed.locks.filter(({ released }) => !released).length)
    await toggle(tab, 'Keep the screen on')
    await expect.poll(held).toBe(1)
    await hide(tab)
    await expect.poll(held).toBe(0)
    await tab.page.bringToFront()
    await expect.poll(held).toBe(1)
    await toggle(tab, 'Keep the screen on')
    await expect.poll(held).toBe(0)
  }))

test("a hidden tab counts another user's additions in its title and badge, and notifies only after the user has asked for it", () =>
  environment.play(async (scenario) => {
    const [ada, ben] = (await scenario.cluster(['P', 'Q'], 'Shop')) as [Tab, Tab]
    await ada.context.grantPermissions(['notifications'])
    await ada.page.evaluate(observe)
    const shown = () =>
      ada.page.evaluate(() => [
        document.title,
        Number(localStorage.getItem('badge')),
        observed.notifications.at(-1) ?? null,
      ])
    await hide(ada)
    await ada.addAll(['Own'])
    await ben.addAll(['Milk', 'Tea'])
    await expect.poll(shown).toEqual(['(2) Shop · Flotilla', 2, null])
    await ada.page.bringToFront()
    await expect.poll(shown).toEqual(['Shop · Flotilla', 0, null])

    await toggle(ada, 'Notify me of new items')
    await expect.poll(() => ada.page.evaluate(() => localStorage.getItem('flotilla-notifications'))).toBe('on')
    await hide(ada)
    await ben.add('<b>Jam</b>')
    await expect.poll(shown).toEqual(['(1) Shop · Flotilla', 1, 'Shop: 1 new item\n<b>Jam</b>'])
  }))

const badgeIn = ({ page }: Tab) => expect.poll(() => page.evaluate(() => Number(localStorage.getItem('badge'))))
const titlesOf = (...tabs: Tab[]) => expect.poll(() => Promise.all(tabs.map(({ page }) => page.title())))
const notificationsOf = (...tabs: Tab[]) =>
  expect.poll(async () =>
    (await Promise.all(tabs.map(({ page }) => page.evaluate(() => observed.notifications)))).flat(),
  )

async function enableNotifications(tab: Tab): Promise<void> {
  await tab.context.grantPermissions(['notifications'])
  await tab.page.bringToFront()
  const isOn = () => tab.page.evaluate(() => localStorage.getItem('flotilla-notifications') === 'on')
  if (!(await isOn())) await toggle(tab, 'Notify me of new items')
  await expect.poll(isOn).toBe(true)
}

test('two tabs of a list show one notification, none while either is visible, and the other takes over when one closes', () =>
  environment.play(async (scenario) => {
    const [first, second, ben] = (await scenario.cluster(['P', 'P', 'Q'], 'Shop')) as [Tab, Tab, Tab]
    for (const { page } of [first, second]) await page.evaluate(observe)
    await enableNotifications(second)
    await ben.add('Seen')
    await first.row('Seen').waitFor()
    await notificationsOf(first, second).toEqual([])

    await hide(second)
    await ben.add('Milk')
    await notificationsOf(first, second).toEqual(['Shop: 1 new item\nMilk'])
    await ben.add('Tea')
    await titlesOf(first, second).toEqual(['(2) Shop · Flotilla', '(2) Shop · Flotilla'])
    await notificationsOf(first, second).toEqual(['Shop: 2 new items\nMilk\nTea'])
    await badgeIn(first).toBe(2)

    await first.page.bringToFront()
    await titlesOf(first, second).toEqual(['Shop · Flotilla', 'Shop · Flotilla'])
    await notificationsOf(first, second).toEqual([])
    await badgeIn(first).toBe(0)

    await hide(first)
    await scenario.settled([first, second, ben])
    await first.close()
    await ben.add('Jam')
    await notificationsOf(second).toEqual(['Shop: 1 new item\nJam'])
    await badgeIn(second).toBe(1)
  }))

test('K5b: a hidden tab notifies in place of the one that was visible last, once that is frozen', () =>
  environment.play(async (scenario) => {
    // Chromium closes a frozen page's socket with this message.
    scenario.allowErrors(/Page entered Back-Forward Cache/)
    const [first, second, ben] = (await scenario.cluster(['P', 'P', 'Q'], 'Shop')) as [Tab, Tab, Tab]
    await first.page.evaluate(observe)
    await enableNotifications(second)
    await hide(second)
    await scenario.settled([first, second, ben])
    const session = await second.context.newCDPSession(second.page)
    await session.send('Page.setWebLifecycleState', { state: 'frozen' })
    await ben.add('Milk')
    await notificationsOf(first).toEqual(['Shop: 1 new item\nMilk'])
    await badgeIn(first).toBe(1)
  }))

test('the badge is the sum over all open lists, and the next start clears what a closed tab left', () =>
  environment.play(async (scenario) => {
    const [shop, bensShop] = (await scenario.cluster(['P', 'Q'], 'Shop')) as [Tab, Tab]
    const [trip, bensTrip] = (await scenario.cluster(['P', 'Q'], 'Trip')) as [Tab, Tab]
    for (const { page } of [shop, trip]) await page.evaluate(observe)
    const front = await scenario.open('P', 'front')
    await bensShop.addAll(['Milk', 'Tea'])
    await bensTrip.add('Tent')
    await badgeIn(front).toBe(3)
    await trip.page.bringToFront()
    await badgeIn(front).toBe(2)
    await trip.close()
    await front.page.bringToFront()
    await shop.close()
    await front.page.addInitScript(observe)
    await front.reload()
    await badgeIn(front).toBe(0)
  }))

/**
 * Runs in the service worker. Only a real tap may focus or open a window, so this returns which of the two the worker
 * attempts.
 */
const tapOn = (options: string): string => `new Promise((resolve) => {
  WindowClient.prototype.focus = async function () { this.postMessage('focus'); resolve('focus') }
  clients.openWindow = async (url) => resolve(url)
  dispatchEvent(Object.assign(new Event('notificationclick'), { notification: { ...${options}, close() {} }, waitUntil() {} }))
})`

test("a tap on a phone's notification focuses the tab of its list, or opens the list if that tab is gone", () =>
  environment.play(async (scenario) => {
    const [ada, ben] = (await scenario.cluster(['P', 'Q'], 'Shop')) as [Tab, Tab]
    const { context, link, page } = ada
    await enableNotifications(ada)
    await page.evaluate(async () => {
      window.Notification = new Proxy(Notification, {
        construct() {
          throw new TypeError('Illegal constructor')
        },
      })
      navigator.serviceWorker.addEventListener('message', () => (window.name = 'focused'))
      await navigator.serviceWorker.register('./service-worker.js', { updateViaCache: 'none' })
      const registration = await navigator.serviceWorker.ready
      // Recorded here, because polling `getNotifications` races with the display of a notification.
      const show = registration.showNotification.bind(registration)
      registration.showNotification = (title, options) =>
        show(title, options).then(() => sessionStorage.setItem('shown', JSON.stringify(options)))
    })
    await scenario.createList('P', 'other', 'Shop')
    await expect.poll(() => page.evaluate(() => document.hidden)).toBe(true)
    await ben.add('Milk')
    const worker = context.serviceWorkers()[0]!
    const shown = () => page.evaluate(() => sessionStorage.getItem('shown') ?? '')
    await expect.poll(shown).toContain('Milk')
    const tap = tapOn(await shown())
    await expect.poll(() => worker.evaluate(tap)).toBe('focus')
    await expect.poll(() => page.evaluate(() => window.name)).toBe('focused')
    await ada.close()
    await expect.poll(() => worker.evaluate(tap)).toBe(link)
  }))
