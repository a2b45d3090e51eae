/**
 * Saves a screenshot of each main state of the real page to artefacts/screens, for manual review. Only
 * `npm run pictures` runs it.
 */
import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { TestEnvironment } from '../support/environment.ts'
import type { Tab } from '../support/tab.ts'

const SCREENS = join(import.meta.dirname, '../../artefacts/screens')
const DESKTOP = { width: 1280, height: 800 }
const PHONE = { width: 390, height: 844 }
const ITEMS = [
  'Tent',
  'Camping stove and two gas cartridges',
  'Coffee',
  'Head torch',
  'Sunscreen',
  'Map of the islands',
  'Rope, 30 m',
]

const environment = new TestEnvironment()
beforeAll(() => mkdirSync(SCREENS, { recursive: true }))
afterAll(() => environment.close())

async function shoot({ page }: Tab, name: string, size = DESKTOP, colours: 'light' | 'dark' = 'light'): Promise<void> {
  await page.setViewportSize(size)
  await page.emulateMedia({ colorScheme: colours, reducedMotion: 'reduce' })
  await page.bringToFront()
  const picture = await page.screenshot({ path: join(SCREENS, `${name}.png`) })
  // A screenshot of a blank page would be far smaller.
  expect(picture.byteLength).toBeGreaterThan(6_000)
  expect(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), `${name} fits its width`).toBe(
    true,
  )
}

/** Takes four screenshots: desktop and phone, each light and dark. */
async function shootAll(tab: Tab, name: string): Promise<void> {
  await shoot(tab, name)
  await shoot(tab, `${name}-dark`, DESKTOP, 'dark')
  await shoot(tab, `${name}-phone-dark`, PHONE, 'dark')
  await shoot(tab, `${name}-phone`, PHONE)
  await tab.page.setViewportSize(DESKTOP)
}

describe.runIf(process.env['npm_lifecycle_event'] === 'pictures')('screenshots', () => {
  test('the front page, the list, the cluster panel and the sheets render and fit the window', () =>
    environment.play(async (scenario) => {
      const tab = await scenario.open('S', 'S1')
      await tab.page.getByRole('textbox', { name: 'Name a new list' }).waitFor()
      await shootAll(tab, 'front-empty')
      await tab.createList('Island weekend')
      await tab.page.getByText('Only you have this list.').waitFor()
      await scenario.until('the tab is leader', async () => (await tab.status())?.role === 'leader')
      await shootAll(tab, 'empty')

      const others = [await scenario.open('S', 'S2', tab.link), await scenario.open('T', 'T3', tab.link)]
      await scenario.untilJoined([tab, ...others])
      for (const text of ITEMS) await tab.add(text)
      await tab.check('Coffee')
      await scenario.until(
        'the tick is agreed',
        async () => (await others[1]!.items()).filter(({ done }) => done).length === 1,
      )
      // The "agreed" mark of the last edit fades by itself.
      await scenario.until(
        'the Got it button is shown',
        async () => (await tab.page.getByRole('button', { name: 'Got it' }).count()) === 1,
      )
      await shoot(tab, 'list-twin')
      await tab.page.getByRole('button', { name: 'Got it' }).click()
      await shootAll(tab, 'list')
      await tab.row('Head torch').getByText('Head torch').click()
      await shoot(tab, 'list-editing')
      await shoot(tab, 'list-editing-phone', PHONE)
      await tab.page.setViewportSize(DESKTOP)
      await tab.page.keyboard.press('Escape')
      await tab.row('Tent').hover()
      await tab.page.getByRole('button', { name: 'Actions for Tent' }).click()
      await tab.page.getByText(/^Agreed\. Stored in (\d) of \1 tabs?\.$/).waitFor()
      await shoot(tab, 'item-menu')
      await tab.page.keyboard.press('Escape')
      await tab.choose('Sunscreen', 'Delete')
      await tab.page.getByText('Deleted “Sunscreen”').first().waitFor()
      await shoot(tab, 'list-deleted')
      await tab.page.getByRole('button', { name: 'Undo' }).click()

      await tab.cluster.click()
      await tab.page.getByRole('complementary', { name: 'Cluster' }).waitFor()
      await shootAll(tab, 'cluster')
      await tab.page.getByRole('button', { name: 'Close cluster' }).click()
      await tab.page.getByRole('button', { name: 'Share', exact: true }).click()
      await tab.page.getByRole('dialog', { name: 'Share "Island weekend"' }).waitFor()
      await shootAll(tab, 'share')
      await tab.page.keyboard.press('Escape')
      await tab.page.getByRole('button', { name: 'List menu' }).click()
      await shoot(tab, 'list-menu')
      await tab.page.getByRole('menuitem', { name: 'Settings' }).click()
      await tab.page.getByRole('menuitem', { name: /^Keyboard/ }).click()
      await tab.page.getByRole('dialog', { name: 'Keyboard' }).waitFor()
      await shoot(tab, 'keyboard')
      await tab.page.keyboard.press('Escape')

      const front = await scenario.open('S', 'S4')
      await front.page.getByRole('link', { name: /Island weekend/ }).waitFor()
      await shootAll(front, 'front')
    }))

  test('the screens for a cut-off tab, searching for members and waiting for members render and fit the window', () =>
    environment.play(async (scenario) => {
      const tabs = await scenario.cluster(['S', 'T', 'V'], 'Garden work')
      for (const text of ITEMS) await tabs[0]!.add(text)
      await scenario.agree()
      await tabs[0]!.cut(tabs.slice(1))
      await scenario.until('the tab has no majority', async () => !(await tabs[0]!.status())!.majority)
      await tabs[0]!.add('Wheelbarrow')
      await tabs[0]!
        .row('Wheelbarrow')
        .getByText(/^waits for /)
        .waitFor()
      await shootAll(tabs[0]!, 'alone')
      for (const tab of tabs) await tab.close()

      const stranger = await scenario.open('U', 'U4', tabs[0]!.link)
      await stranger.page.getByText('Looking for somebody who has this list').waitFor()
      await shoot(stranger, 'looking')
      await stranger.page.getByRole('heading', { name: 'Nobody with this list is here right now' }).waitFor()
      await shootAll(stranger, 'waiting')
    }))
})
