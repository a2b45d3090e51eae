/**
 * Storage failures: a full quota, a temporarily unreachable database and a private window. The page warns in time and
 * loses no edits.
 */
import type { Browser, Page } from 'puppeteer-core'
import { afterAll, expect, test } from 'vitest'
import { findFirefox, startFirefox } from '../support/browser.ts'
import { TestEnvironment } from '../support/environment.ts'
import type { Tab } from '../support/tab.ts'

const environment = new TestEnvironment()
let firefox: Browser | null = null
afterAll(async () => {
  await firefox?.close()
  await environment.close()
})

const LONG = 'Sunscreen, '.repeat(150)

/** Whether an alert with this text is within the viewport. */
async function isAlertVisible(tab: Tab, text: string): Promise<boolean> {
  const notice = tab.page.getByRole('alert').filter({ hasText: text })
  const box = (await notice.count()) === 0 ? null : await notice.first().boundingBox()
  return box !== null && box.y >= 0 && box.y + box.height <= tab.page.viewportSize()!.height
}

/**
 * Chromium closes the connections, answers, and only then deletes the buckets. A page that reconnects meanwhile creates
 * its bucket again, so the page is paused until they are gone.
 */
async function clearSiteData({ context, page, link }: Tab): Promise<void> {
  const { origin } = new URL(link)
  const observer = await context.newPage()
  await observer.goto(`${origin}/healthz`)
  await page.bringToFront()
  const session = await context.newCDPSession(page)
  await session.send('Debugger.enable')
  const paused = new Promise((resolve) => session.once('Debugger.paused', resolve))
  await session.send('Debugger.pause')
  await paused
  await session.send('Storage.clearDataForOrigin', { origin, storageTypes: 'all' })
  await expect.poll(() => observer.evaluate('navigator.storageBuckets.keys()')).toEqual([])
  await observer.close()
  await session.send('Debugger.disable')
}

test('with a full quota the page shows a warning, edits still reach the other browser, and all are stored once there is space', () =>
  environment.play(async (scenario) => {
    const [ana, ben] = (await scenario.cluster(['A', 'B'], 'Camping')) as [Tab, Tab]
    await ana.add('Tent')
    await scenario.agree()
    const session = await ana.context.newCDPSession(ana.page)
    const { origin } = new URL(ana.link)
    const { usage } = await session.send('Storage.getUsageAndQuota', { origin })
    await session.send('Storage.overrideQuotaForOrigin', { origin, quotaSize: usage + 100_000 })
    let count = 1
    // Chromium keeps using its cached quota for up to half a minute.
    const addUntilWarned = async (): Promise<boolean> => {
      if (await isAlertVisible(ana, 'This browser is out of storage space')) return true
      await ana.add(`${LONG}${count++}`)
      return false
    }
    await scenario.until('the quota warning is shown', addUntilWarned, 60_000)
    await ana.add('Milk')
    await scenario.until('Ben has Milk', async () => (await ben.items()).at(-1)?.text === 'Milk')

    await ana.reload()
    await ana.page.getByText('This copy came from the others').waitFor()
    await scenario.until('the reloaded tab shows all items', async () => (await ana.shown()).length === count + 1)
    await ana.add('Eggs')
    await scenario.until('Ben has Eggs', async () => (await ben.items()).at(-1)?.text === 'Eggs')

    await session.send('Storage.overrideQuotaForOrigin', { origin })
    await ana.reload()
    await scenario.until(
      'all of it is stored here',
      async () => (await ana.items()).length === count + 2 && (await ana.pendingCount()) === 0,
    )
    expect(await ana.page.getByRole('alert').filter({ hasText: 'storage space' }).count()).toBe(0)
  }))

test('while IndexedDB is unreachable the page shows a warning, and pending edits are stored when it returns', () =>
  environment.play(async (scenario) => {
    const tab = await scenario.createList('C', 'C', 'Camping')
    await tab.page.evaluate(() => {
      // Simulates Safari losing its IndexedDB connection in the background.
      const lose = (prototype: object, method: string): (() => void) => {
        const own = Object.getOwnPropertyDescriptor(prototype, method)!
        const lost = (): never => {
          throw new DOMException(
            'Connection to Indexed Database server lost. Refresh the page to try again',
            'UnknownError',
          )
        }
        Object.defineProperty(prototype, method, { ...own, value: lost })
        return () => void Object.defineProperty(prototype, method, own)
      }
      const back = [lose(IDBDatabase.prototype, 'transaction'), lose(IDBFactory.prototype, 'open')]
      addEventListener('back', () => back.forEach((restore) => restore()))
    })
    await tab.add('Tent')
    await scenario.until('the storage warning is shown', () =>
      isAlertVisible(tab, 'This browser cannot save right now'),
    )
    expect((await tab.shown()).map(({ status }) => status)).toEqual(['pending'])
    await tab.page.evaluate(() => dispatchEvent(new Event('back')))
    await scenario.agree()
    await scenario.until(
      'the storage warning is gone',
      async () => !(await isAlertVisible(tab, 'This browser cannot save right now')),
    )
    await tab.reload()
    await scenario.until('the item was stored', async () => (await tab.items())[0]?.text === 'Tent')
  }))

test('after the site data is cleared, a phone offers to save a copy and to reload, and the reload brings the list back', () =>
  environment.play(async (scenario) => {
    scenario.allowErrors(/this tab stopped/)
    const [ana, ben, cleo] = (await scenario.cluster(['D', 'E', 'F'], 'Camping')) as [Tab, Tab, Tab]
    await ana.page.setViewportSize({ width: 360, height: 640 })
    await ana.page.getByLabel('Add an item', { exact: true }).focus()
    await scenario.settled([ana, ben, cleo])
    await clearSiteData(ana)
    await ben.add('Tent')
    expect(await scenario.agree([ben, cleo])).toEqual(['Tent'])
    const notice = ana.page.getByRole('alert').filter({ has: ana.page.getByRole('button') })
    await expect.poll(() => notice.getByRole('button').allInnerTexts()).toEqual(['Save a copy', 'Reload'])
    // The user may still be typing, and the next space must not reload.
    await expect.poll(() => ana.page.locator('button:focus').innerText()).toBe('Save a copy')
    await notice.getByRole('button', { name: 'Reload' }).click()
    await ana.page.getByLabel('Add an item', { exact: true }).waitFor()
    await ana.add('Rope')
    expect(await scenario.agree()).toEqual(['Tent', 'Rope'])
  }))

test('K5: a browser in which IndexedDB does not open joins as a guest, and says why it cannot duplicate the list', () =>
  environment.play(async (scenario) => {
    const ana = await scenario.createList('C', 'Ana', 'Hiking')
    const { context } = await environment.machine('G')
    await context.addInitScript(() => {
      IDBFactory.prototype.open = () => {
        throw new DOMException('The operation is insecure.', 'SecurityError')
      }
    })
    const guest = await scenario.open('G', 'Guest', ana.link)
    await guest.add('Map')
    expect(await scenario.agree()).toEqual(['Map'])
    expect(await isAlertVisible(guest, 'This browser cannot save right now')).toBe(true)
    await guest.page.getByRole('button', { name: 'List menu' }).click()
    await guest.page.getByRole('menuitem', { name: 'Duplicate list' }).click()
    await guest.page.getByText('This browser does not let the page store anything').first().waitFor()
    expect(guest.page.url()).toBe(ana.link)
  }))

test.skipIf(findFirefox() === null)('a private Firefox window warns that it will forget the list', async () => {
  const { url } = await environment.site()
  firefox = await startFirefox({ 'browser.privatebrowsing.autostart': true })
  const page: Page = await firefox.newPage()
  await page.goto(url)
  const field = await page.waitForSelector('[aria-label="Name a new list"]')
  await field!.type('Camping')
  await page.keyboard.press('Enter')
  await page.waitForFunction(() => document.body.innerText.includes('This window forgets the list when you close it'))
})
