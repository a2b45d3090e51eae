/** A Firefox that blocks cookies. It has every storage API, but some throw and others reject. */
import type { Page } from 'puppeteer-core'
import { afterAll, describe, expect, onTestFinished, test } from 'vitest'
import { findFirefox, startFirefox } from '../support/browser.ts'
import { serveDashboard } from '../support/dashboard.ts'
import { TestEnvironment } from '../support/environment.ts'
import { FirefoxTab } from '../support/firefox-tab.ts'
import { RoomEnvironment } from '../support/room-tab.ts'

/** Values of the preference `network.cookie.cookieBehavior`. */
const BLOCKS = { crossSite: 1, all: 2 }

const environment = new TestEnvironment()
afterAll(() => environment.close())

async function pageOfFirefox(blocks: keyof typeof BLOCKS): Promise<Page> {
  const firefox = await startFirefox({ 'network.cookie.cookieBehavior': BLOCKS[blocks] })
  onTestFinished(() => firefox.close())
  return firefox.newPage()
}

describe.skipIf(findFirefox() === null)('Firefox that blocks cookies', () => {
  test('with all cookies blocked, a share link opens as a guest that exchanges edits, and the front page explains that nothing can be stored', () =>
    environment.play(async (scenario) => {
      const [ann, page] = await Promise.all([scenario.createList('A', 'Ann', 'Groceries'), pageOfFirefox('all')])
      const fox = scenario.track(new FirefoxTab('Fox', page))
      // Firefox logs this refusal itself, although the page handles it.
      scenario.allowErrors(/Failed to register\/update a ServiceWorker/)
      await ann.add('Milk')
      await fox.open(ann.link)
      await fox.add('Eggs')
      expect((await scenario.agree()).toSorted()).toEqual(['Eggs', 'Milk'])
      await ann.add('Tea')
      expect(await scenario.agree()).toContain('Tea')
      expect((await fox.status())!.voters).toEqual([(await ann.status())!.id])
      expect(await page.evaluate(() => document.body.innerText)).not.toContain('This window forgets the list')

      await fox.open(scenario.url)
      await page.locator('[aria-label="Name a new list"]').fill('Trip')
      await page.keyboard.press('Enter')
      await page.waitForSelector('::-p-text(This browser does not let the page store anything)')
    }))

  test('with cross-site cookies blocked, a room in a frame of another site opens as a guest that exchanges commands', async () => {
    const [rooms, dashboard] = [new RoomEnvironment(), await serveDashboard()]
    onTestFinished(() => rooms.close().finally(() => dashboard.close()))
    const [ada, page] = await Promise.all([rooms.open('A', 'Ada'), pageOfFirefox('crossSite')])
    await page.goto(dashboard.framing(ada.page.url().replace('name=Ada', 'name=Fox')))
    const frame = page.mainFrame().childFrames()[0]!
    expect(await frame.evaluate('opened.then(() => "open", String)')).toBe('open')
    expect(await frame.evaluate('navigator.locks.request("any", () => "granted").catch(() => "refused")')).toBe(
      'refused',
    )

    expect(await frame.evaluate('room.do.count()')).toBe(1)
    expect(await ada.do('count')).toBe(2)
    await frame.waitForFunction('room.state.count === 2')
  })
})
