/** A browser that stores nothing, for want of room, for a while or on purpose: the page says so in time, and nothing is lost. */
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

/** In sight, however far one has scrolled. */
async function isInSight(tab: Tab, words: string): Promise<boolean> {
  const notice = tab.page.getByRole('alert').filter({ hasText: words })
  const box = (await notice.count()) === 0 ? null : await notice.first().boundingBox()
  return box !== null && box.y >= 0 && box.y + box.height <= tab.page.viewportSize()!.height
}

test('without room the page says so where one writes, the others have every edit, and with room again so has this browser', () =>
  environment.play(async (scenario) => {
    const [ana, ben] = (await scenario.cluster(['A', 'B'], 'Camping')) as [Tab, Tab]
    await ana.add('Tent')
    await scenario.agree()
    const session = await ana.context.newCDPSession(ana.page)
    const { origin } = new URL(ana.link)
    const { usage } = await session.send('Storage.getUsageAndQuota', { origin })
    await session.send('Storage.overrideQuotaForOrigin', { origin, quotaSize: usage + 100_000 })
    let count = 1
    // Chromium goes on for up to half a minute by the quota that it knew.
    const isSaid = async (): Promise<boolean> => {
      if (await isInSight(ana, 'This browser has no room left')) return true
      await ana.add(`${LONG}${count++}`)
      return false
    }
    await scenario.until('the page says that there is no room', isSaid, 60_000)
    await ana.add('Milk')
    await scenario.until('the other has it', async () => (await ben.items()).at(-1)?.text === 'Milk')

    await ana.reload()
    await ana.page.getByText('This copy came from the others').waitFor()
    await scenario.until('it is whole', async () => (await ana.shown()).length === count + 1)
    await ana.add('Eggs')
    await scenario.until('the other has that, too', async () => (await ben.items()).at(-1)?.text === 'Eggs')

    await session.send('Storage.overrideQuotaForOrigin', { origin })
    await ana.reload()
    await scenario.until(
      'all of it is stored here',
      async () => (await ana.items()).length === count + 2 && (await ana.pendingCount()) === 0,
    )
    expect(await ana.page.getByRole('alert').filter({ hasText: 'no room' }).count()).toBe(0)
  }))

test('a database that cannot be reached for a while is told of, and takes what waited once it is back', () =>
  environment.play(async (scenario) => {
    const tab = await scenario.found('C', 'C', 'Camping')
    await tab.page.evaluate(() => {
      // As Safari does in the background.
      const lose = (prototype: object, method: string): (() => void) => {
        const own = Object.getOwnPropertyDescriptor(prototype, method)!
        const lost = (): never => {
          throw new DOMException('Connection to Indexed Database server lost. Refresh the page to try again', 'UnknownError')
        }
        Object.defineProperty(prototype, method, { ...own, value: lost })
        return () => void Object.defineProperty(prototype, method, own)
      }
      const back = [lose(IDBDatabase.prototype, 'transaction'), lose(IDBFactory.prototype, 'open')]
      addEventListener('back', () => back.forEach((restore) => restore()))
    })
    await tab.add('Tent')
    await scenario.until('the page says so', () => isInSight(tab, 'This browser stores nothing right now'))
    expect((await tab.shown()).map(({ standing }) => standing)).toEqual(['pending'])
    await tab.page.evaluate(() => dispatchEvent(new Event('back')))
    await scenario.agree()
    await scenario.until('and no more', async () => !(await isInSight(tab, 'This browser stores nothing right now')))
    await tab.reload()
    await scenario.until('it was stored', async () => (await tab.items())[0]?.text === 'Tent')
  }))

test.skipIf(findFirefox() === null)('a private window of Firefox says that it forgets the list', async () => {
  const { url } = await environment.site()
  firefox = await startFirefox({ 'browser.privatebrowsing.autostart': true })
  const page: Page = await firefox.newPage()
  await page.goto(url)
  const field = await page.waitForSelector('[aria-label="Name a new list"]')
  await field!.type('Camping')
  await page.keyboard.press('Enter')
  await page.waitForFunction(() => document.body.innerText.includes('This window forgets the list when you close it'))
})
