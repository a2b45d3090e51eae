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
