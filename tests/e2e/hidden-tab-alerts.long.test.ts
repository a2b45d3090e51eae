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
  badge: number
  notifications: string[]
}
declare const observed: Observed

/** Records the page's calls. The wake lock and the notifications are the browser's own. */
function observe(): void {
  const calls: Observed = { locks: [], badge: 0, notifications: [] }
  const request = navigator.wakeLock.request.bind(navigator.wakeLock)
  navigator.wakeLock.request = (type) => request(type).then((lock) => (calls.locks.push(lock), lock))
  navigator.setAppBadge = async (count = 0) => void (calls.badge = count)
  navigator.clearAppBadge = async () => void (calls.badge = 0)
  class Recorded extends Notification {
    constructor(title: string, options: NotificationOptions) {
      super(title, options)
      calls.notifications.push(`${title}: ${options.body}`)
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
    const shown = () => ada.page.evaluate(() => [document.title, observed.badge, observed.notifications.at(-1) ?? null])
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
