/** Behaviour on a phone, in the gallery: menus, long presses and the name prompt. */
import type { Page } from 'playwright-core'
import { expect, test } from 'vitest'
import { animate, galleryPages } from './gallery-pages.ts'
import { frame } from './long-gallery.ts'

const openPage = galleryPages()
const TEST_MS = 60_000

/**
 * The menu's distances from the window's edges, whether all entries are tall enough to tap, and the number of visible
 * key hints.
 */
const menuOf = (page: Page) =>
  page.getByRole('menu').evaluate(async (menu) => {
    await Promise.all(menu.getAnimations().map(({ finished }) => finished))
    const { left, right, bottom } = menu.getBoundingClientRect()
    const entries = [...menu.querySelectorAll('[role^=menuitem]')]
    return {
      edges: [left, innerWidth - right, innerHeight - bottom],
      isHigh: entries.every((entry) => entry.getBoundingClientRect().height >= 44),
      keys: [...menu.querySelectorAll('kbd')].filter((key) => key.checkVisibility()).length,
    }
  })

test(
  "on a phone, menus are full-width bottom sheets without key hints, and an item's menu names the item",
  { timeout: TEST_MS },
  async () => {
    const page = await openPage('state=list', true)
    await page.getByRole('button', { name: 'List menu' }).tap()
    await expect.poll(() => menuOf(page)).toEqual({ edges: [0, 0, 0], isHigh: true, keys: 0 })
    await page.keyboard.press('Escape')
    await page.getByRole('checkbox', { name: 'Head torches' }).press('m')
    await expect.poll(() => menuOf(page)).toEqual({ edges: [0, 0, 0], isHigh: true, keys: 0 })
    await expect
      .poll(() => page.getByRole('menu').getByText('Head torches, one each', { exact: true }).isVisible())
      .toBe(true)
  },
)

test(
  'a long press lifts a row without moving anything else, and opens its menu on release',
  { timeout: TEST_MS },
  async () => {
    const page = await openPage('state=list', true)
    await animate(page)
    const row = page.locator('[data-item]').filter({ hasText: 'Water filter' })
    const { x, y } = (await row.boundingBox())!
    const touch = await page.context().newCDPSession(page)
    const dock = () => page.getByRole('combobox', { name: 'Add an item' }).boundingBox()
    const before = await dock()
    await touch.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [{ x: x + 150, y: y + 20 }] })
    await page.locator('.dragged').waitFor()
    expect(await dock()).toEqual(before)
    expect(await page.evaluate(() => document.documentElement.scrollWidth - document.documentElement.clientWidth)).toBe(
      0,
    )
    await touch.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] })
    await page.getByRole('menu', { name: 'Water filter' }).getByRole('menuitem', { name: 'Move to top' }).tap()
    await expect.poll(() => page.locator('[data-item] .text').first().innerText()).toBe('Water filter')
  },
)

test('a user who opens a share link sees their default name, and can set their own', { timeout: TEST_MS }, async () => {
  const page = await openPage('state=opened', true)
  const notice = page.getByRole('status').filter({ hasText: 'Others see you as Rose.' })
  await notice.getByRole('button', { name: 'Set my name…' }).tap()
  await page.getByRole('dialog', { name: 'What should the others call you?' }).waitFor()
  await notice.waitFor({ state: 'detached' })
})

test(
  'the name prompt is hidden while the user types, and dismissed when they tick an item',
  { timeout: TEST_MS },
  async () => {
    const page = await openPage('state=company', true)
    const question = page.getByRole('status').filter({ hasText: 'Ben is here, too' })
    const answered = () =>
      page.evaluate(() =>
        window.fake.actions.some((action) => action.do === 'dismiss-notice' && action.notice === 'name-prompt'),
      )
    const box = page.getByRole('combobox', { name: 'Add an item' })
    await box.fill('Matches')
    await frame(page)
    expect(await question.count()).toBe(0)
    await box.press('Enter')
    expect(await answered()).toBe(false)
    await question.getByText('Others see you as Rose.').waitFor()
    await box.fill('Candles')
    await question.waitFor({ state: 'detached' })
    await box.fill('')
    await question.waitFor()
    await page.getByRole('checkbox', { name: 'Water filter' }).check()
    await expect.poll(answered).toBe(true)
  },
)

test(
  'the list menu has the common actions, and its Settings submenu switches the theme',
  { timeout: TEST_MS },
  async () => {
    const page = await openPage('state=list', true)
    await page.getByRole('button', { name: 'List menu' }).tap()
    const entries = page.locator('[role^=menuitem]')
    await expect
      .poll(() => entries.allInnerTexts())
      .toEqual([
        'Search',
        'Undo',
        'Hide 4 done',
        'Untick 4 done',
        'Delete 4 done',
        'Sort A to Z',
        'Copy as text',
        'Duplicate list',
        'Import…',
        'More…',
        'Settings…',
      ])
    await page.getByRole('menuitem', { name: 'Settings' }).tap()
    await page.getByRole('menu', { name: 'Settings' }).getByRole('menuitemradio', { name: 'Dark' }).tap()
    await expect.poll(() => page.evaluate(() => document.documentElement.dataset['theme'])).toBe('dark')
    await expect.poll(() => entries.count()).toBe(0)
  },
)
