/** The search field is visible wherever the list is scrolled, and closing it restores the scroll position. */
import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import type { Item } from '../../client/view.ts'
import { galleryPages } from './gallery-pages.ts'

const openPage = galleryPages()
const TEST_MS = 60_000

const field = (page: Page) => page.getByRole('searchbox', { name: 'Search this list' })
const shown = (page: Page) => page.locator('[data-item] .text').allInnerTexts()

/** Adds sixty rows and scrolls far down, past one row that has several lines. */
async function scrolledFar(page: Page): Promise<void> {
  await page.evaluate(() => {
    const item = (id: string, text: string): Item => ({ id, text, revision: 1, done: false, status: { is: 'agreed' } })
    const more = Array.from({ length: 60 }, (_, k) => item(`more.${k}`, k === 3 ? 'Long '.repeat(80) : `Thing ${k}`))
    window.fake.remote((items) => [...items, ...more])
  })
  await page.locator('[data-item="more.59"]').waitFor({ state: 'attached' })
  await page.locator('[data-item="more.40"]').evaluate((row) => row.scrollIntoView({ block: 'center' }))
}

const place = (page: Page) =>
  page.evaluate(() => ({
    scrolled: window.scrollY,
    row: Math.round(document.querySelector('[data-item="more.40"]')!.getBoundingClientRect().top),
    focus:
      document.activeElement?.closest<HTMLElement>('[data-item]')?.dataset['item'] ?? document.activeElement?.ariaLabel,
  }))

describe('UI 5 search', { timeout: TEST_MS }, () => {
  test.each([
    ['from the keyboard', false],
    ['from the menu of a phone', true],
  ])(
    'a search opened far down the list %s is visible, and Escape restores the scroll position and the focus',
    async (_, phone) => {
      const page = await openPage('state=list', phone)
      await scrolledFar(page)
      if (phone) await page.getByRole('button', { name: 'List menu' }).tap()
      else await page.locator('[data-item="more.40"] input').focus()
      const before = { ...(await place(page)), ...(phone && { focus: 'List menu' }) }
      if (phone) await page.getByRole('menuitem', { name: 'Search', exact: true }).tap()
      else await page.keyboard.press('/')
      const box = (await field(page).boundingBox())!
      expect(box.y).toBeGreaterThanOrEqual(0)
      expect(box.y + box.height).toBeLessThanOrEqual(60)
      if (phone) expect(box.width).toBeGreaterThan(150)
      await expect.poll(() => field(page).evaluate((input) => input === document.activeElement)).toBe(true)
      await page.keyboard.type('WATER filter')
      await expect.poll(() => shown(page)).toEqual(['Water filter'])
      await page.getByText('1 of 72').waitFor()
      await page.keyboard.press('Escape')
      await expect.poll(() => place(page)).toEqual(before)
    },
  )

  test.each([
    ['Rope', ''],
    ['Another filter', 'filter'],
  ])('an item added during a search is scrolled into view: %s', async (text, search) => {
    const page = await openPage('state=list')
    await scrolledFar(page)
    await page.keyboard.press('/')
    await page.keyboard.type('filter')
    await expect.poll(() => shown(page)).toEqual(['Water filter'])
    await page.getByRole('combobox', { name: 'Add an item', exact: true }).fill(text)
    await page.keyboard.press('Enter')
    const row = page.locator('[data-item]').getByText(text, { exact: true })
    await expect.poll(() => row.evaluate((row) => row.getBoundingClientRect().bottom <= window.innerHeight)).toBe(true)
    await expect.poll(() => field(page).count()).toBe(search === '' ? 0 : 1)
  })

  test('search highlights its matches until it is closed', async () => {
    const page = await openPage('state=list')
    const marked = () =>
      page.evaluate(() =>
        [...(CSS.highlights.get('found') ?? [])].map((range) =>
          (range.startContainer as Text).data.slice(range.startOffset, range.endOffset),
        ),
      )
    await page.keyboard.press('/')
    await page.keyboard.type('é,')
    await expect.poll(marked).toEqual(['e,'])
    await page.keyboard.press('Escape')
    await expect.poll(marked).toEqual([])
  })

  test('search matches words in any order', async () => {
    const page = await openPage('state=list')
    await page.keyboard.press('/')
    await page.keyboard.type('cartridges stove')
    await expect
      .poll(() => page.locator('[data-item] .text').allInnerTexts())
      .toEqual(['Camping stove and two gas cartridges'])
  })

  test('search finds hidden done items, and hides the "Delete done" button below the list', async () => {
    const page = await openPage('state=list')
    await page.getByRole('button', { name: 'Hide 4 done' }).click()
    await page.keyboard.press('/')
    await page.keyboard.type('sun')
    await page.getByRole('checkbox', { name: 'Sunscreen' }).waitFor({ state: 'attached' })
    await expect.poll(() => page.getByRole('button', { name: /^Delete .*done$/ }).count()).toBe(0)
    await page.getByRole('button', { name: 'List menu' }).click()
    await expect.poll(() => page.getByRole('menuitem', { name: 'Delete 4 done' }).count()).toBe(1)
  })

  test('a search without results offers to add the query as an item', async () => {
    const page = await openPage('state=list')
    await page.keyboard.press('/')
    await page.keyboard.type('Rope')
    await page.getByText('No results for “Rope”').waitFor()
    await page.getByRole('button', { name: 'Add “Rope”' }).click()
    await expect.poll(async () => (await shown(page)).at(-1)).toBe('Rope')
  })
})
