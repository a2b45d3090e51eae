/** Headings in the page: folding, counting, converting, and moving by keyboard, mouse and touch. */
import type { Locator, Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { addBox } from './fields.ts'
import { galleryPages } from './gallery-pages.ts'

const openPage = galleryPages()
const START = 'Birthday Fruit Bananas Tomatoes Lemons Dairy Oat Butter Greek Bakery Sourdough Croissants Household'
const DAIRY_FOLDED = START.replace(' Oat Butter Greek', '')
const DAIRY_FIRST =
  'Birthday Dairy Oat Butter Greek Fruit Bananas Tomatoes Lemons Bakery Sourdough Croissants Household'

async function open(phone = false): Promise<Page> {
  const page = await openPage('state=sections', phone)
  return page
}
const row = (page: Page, id: string): Locator => page.locator(`[data-item="${id}"]`)
const fold = (page: Page, id: string): Locator => row(page, id).locator('[aria-expanded]')
const box = (page: Page, id: string): Locator => row(page, id).getByRole('checkbox')
const rows = (page: Page) =>
  expect.poll(() =>
    page.locator('[data-item]').evaluateAll((all) => all.map((one) => one.getAttribute('data-item')).join(' ')),
  )
const focused = (page: Page) =>
  expect.poll(() => page.evaluate(() => document.activeElement?.closest('[data-item]')?.getAttribute('data-item')))

/** A point in a row, at this share of its height. */
async function pointIn(target: Locator, share = 0.5): Promise<{ x: number; y: number }> {
  const { x, y, width, height } = (await target.boundingBox())!
  return { x: x + width / 2, y: y + height * share }
}

async function dragTo(page: Page, id: string, to: { x: number; y: number }): Promise<void> {
  await row(page, id).locator('.grip').hover()
  await page.mouse.down()
  await page.mouse.move(to.x, to.y, { steps: 4 })
}

describe('sections', { timeout: 30_000 }, () => {
  test('a section whose items are all hidden passes the focus on, is skipped by moves, and returns with a new item', async () => {
    const page = await open()
    await page.getByRole('button', { name: 'Hide 3 done' }).click()
    for (const id of ['Oat', 'Greek']) await box(page, id).press('Space')
    await rows(page).not.toContain('Dairy')
    await focused(page).toBe('Bakery')
    await box(page, 'Sourdough').press('Alt+ArrowUp')
    await rows(page).toBe('Birthday Fruit Tomatoes Lemons Sourdough Household')
    await addBox(page).pressSequentially('Dairy:\nKefir\n')
    await rows(page).toMatch(/Dairy \S+ Household/)
  })

  test('a heading has no checkbox, counts hidden items too, and is edited and deleted like an item', async () => {
    const page = await open()
    await expect
      .poll(() => page.getByRole('heading', { level: 2 }).allInnerTexts())
      .toEqual(['Fruit and vegetables', 'Dairy', 'Bakery', 'Household'])
    expect(await box(page, 'Dairy').count()).toBe(0)
    await page.getByRole('button', { name: 'Hide 3 done' }).click()
    await box(page, 'Oat').press('Space')
    await row(page, 'Dairy').getByText('2 of 3 done', { exact: true }).waitFor()
    await expect.poll(() => row(page, 'Dairy').ariaSnapshot()).toContain('2 of 3 items done')
    await fold(page, 'Dairy').press('Enter')
    await page.keyboard.type(' aisle')
    await page.keyboard.press('Escape')
    await page.getByRole('heading', { name: 'Dairy aisle' }).waitFor()
    await focused(page).toBe('Dairy')
    // Its items join a folded section, which opens.
    await fold(page, 'Fruit').click()
    await fold(page, 'Dairy').press('Delete')
    await rows(page).toContain('Tomatoes Lemons Greek Bakery')
  })

  test('a fold is remembered, sends no action, and is skipped by the arrow keys', async () => {
    const page = await open()
    await fold(page, 'Dairy').press('Space')
    await rows(page).toBe(DAIRY_FOLDED)
    await page.keyboard.press('ArrowDown')
    await focused(page).toBe('Bakery')
    expect(await page.evaluate(() => window.fake.actions)).toEqual([])
    await page.reload()
    await rows(page).toBe(DAIRY_FOLDED)
    await expect.poll(() => fold(page, 'Dairy').getAttribute('aria-expanded')).toBe('false')
  })

  test('search, print and a copied selection include folded items', async () => {
    const page = await open()
    await fold(page, 'Dairy').click()
    const printed = await page.evaluate(() => {
      window.dispatchEvent(new Event('beforeprint'))
      const text = document.querySelector('[role=list]')!.textContent
      window.dispatchEvent(new Event('afterprint'))
      return text
    })
    expect(printed).toContain('Greek yoghurt')
    await rows(page).toBe(DAIRY_FOLDED)
    const copied = await page.evaluate(() => {
      document.getSelection()!.selectAllChildren(document.querySelector('[role=list]')!)
      const clipboardData = new DataTransfer()
      document.dispatchEvent(new ClipboardEvent('copy', { clipboardData }))
      return clipboardData.getData('text/plain')
    })
    expect(copied).toMatch(/Dairy.*Oat milk.*Greek yoghurt.*Bakery/s)
    await page.keyboard.press('/')
    await page.keyboard.type('greek')
    await rows(page).toBe('Dairy Greek')
    await page.getByRole('search').getByText('1 of 9').waitFor()
    await box(page, 'Greek').press('Escape')
    await rows(page).toBe(START)
    await focused(page).toBe('Greek')
  })

  test("a folded section opens for the user's own new, unticked or moved item, but not for another user's", async () => {
    const page = await open()
    for (const id of ['Fruit', 'Dairy', 'Household']) await fold(page, id).click()
    await page.evaluate(() => window.fake.remote((items) => [...items, { ...items[0]!, id: 'Bleach', text: 'Bleach' }]))
    await row(page, 'Household').getByText('0 of 1 done', { exact: true }).waitFor()
    await rows(page).toBe('Birthday Fruit Dairy Bakery Sourdough Croissants Household')
    for (const text of ['Sponges', 'Butter']) {
      await addBox(page).fill(text)
      await addBox(page).press('Enter')
      await page.getByRole('checkbox', { name: text }).waitFor()
    }
    await box(page, 'Birthday').press('Alt+ArrowDown')
    await rows(page).toContain('Fruit Birthday Bananas')
    await focused(page).toBe('Birthday')
  })

  test('the focus stays in the list when another user moves its item into a folded section', async () => {
    const page = await open()
    await fold(page, 'Household').click()
    await box(page, 'Birthday').focus()
    await page.evaluate(() => window.fake.remote(([first, ...rest]) => [...rest, first!]))
    await focused(page).toBe('Fruit')
  })

  test('H converts a row both ways, Alt+Up moves its section, and the focus stays on it', async () => {
    const page = await open()
    await box(page, 'Lemons').press('h')
    await page.getByRole('heading', { name: 'Lemons' }).waitFor()
    await focused(page).toBe('Lemons')
    await page.keyboard.press('h')
    await box(page, 'Lemons').waitFor()
    await focused(page).toBe('Lemons')
    await fold(page, 'Dairy').press('Alt+ArrowUp')
    await rows(page).toBe(DAIRY_FIRST)
    await focused(page).toBe('Dairy')
    await page.getByRole('status').getByText('Dairy, 1 of 4.').waitFor({ state: 'attached' })
  })

  test('Backspace at the start of an item does not join it to its heading', async () => {
    const page = await open()
    await box(page, 'Oat').press('Enter')
    for (const key of ['Home', 'Backspace', 'Escape']) await page.keyboard.press(key)
    await focused(page).toBe('Oat')
    expect(await page.evaluate(() => window.fake.actions)).toEqual([])
  })

  test('done items go to the end of their own section', async () => {
    const page = await open()
    await page.getByRole('button', { name: 'List menu' }).click()
    await page.getByRole('menuitem', { name: 'Settings' }).click()
    await page.getByRole('menuitemcheckbox', { name: 'at the end' }).click()
    await rows(page).toBe(
      'Birthday Fruit Tomatoes Lemons Bananas Dairy Oat Greek Butter Bakery Sourdough Croissants Household',
    )
    await fold(page, 'Fruit').press('Alt+ArrowDown')
    await rows(page).toBe(
      'Birthday Dairy Oat Greek Butter Fruit Tomatoes Lemons Bananas Bakery Sourdough Croissants Household',
    )
  })

  test('a dragged heading opens a gap only between sections, and an item can be dropped into a folded one', async () => {
    const page = await open()
    const { y: boundary } = await pointIn(row(page, 'Fruit'), 0)
    await dragTo(page, 'Dairy', await pointIn(row(page, 'Bananas'), 0.2))
    await expect.poll(async () => (await page.locator('.berth').boundingBox())?.y).toBeCloseTo(boundary, 0)
    await page.mouse.up()
    await rows(page).toBe(DAIRY_FIRST)
    await fold(page, 'Bakery').click()
    await dragTo(page, 'Oat', await pointIn(row(page, 'Bakery'), 0.8))
    await page.mouse.up()
    await row(page, 'Bakery').getByText('1 of 3 done', { exact: true }).waitFor()
    await focused(page).toBe('Bakery')
  })

  test('a dropped heading stays under the pointer, however many items follow it', async () => {
    const page = await open()
    await page.evaluate(() =>
      window.fake.remote((items) => {
        const more = (name: string) => Array.from({ length: 30 }, (_, k) => ({ ...items[0]!, id: `${name}.${k}` }))
        return [...more('top'), ...items.toSpliced(6, 0, ...more('dairy'))]
      }),
    )
    await row(page, 'dairy.0').waitFor()
    await row(page, 'Fruit').evaluate((one) => one.scrollIntoView({ block: 'center' }))
    const to = await pointIn(row(page, 'Bananas'), 0.4)
    await dragTo(page, 'Dairy', to)
    await page.mouse.up()
    await rows(page).toContain('Greek Fruit')
    const { y, height } = (await row(page, 'Dairy').boundingBox())!
    expect(Math.abs(y + height / 2 - to.y)).toBeLessThan(height)
  })

  test('on a phone, a heading is folded, dragged, moved from the toolbar and converted by touch', async () => {
    const page = await open(true)
    const input = await page.context().newCDPSession(page)
    const longPress = async (id: string, to?: { x: number; y: number }): Promise<void> => {
      await input.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [await pointIn(row(page, id))] })
      await page.locator('.dragged').waitFor()
      if (to !== undefined) await input.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: [to] })
      await input.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] })
    }
    const { width, height } = (await fold(page, 'Dairy').boundingBox())!
    expect(Math.min(width, height)).toBeGreaterThanOrEqual(44)
    await longPress('Dairy', await pointIn(row(page, 'Bananas'), 0.2))
    await rows(page).toBe(DAIRY_FIRST)
    await fold(page, 'Dairy').tap()
    await page.getByRole('heading', { name: 'Dairy' }).tap()
    const toolbar = page.getByRole('toolbar')
    await toolbar.getByRole('button', { name: 'Move down' }).tap()
    await rows(page).toBe(DAIRY_FOLDED)
    await expect.poll(() => toolbar.getByRole('button', { name: 'Tick' }).count()).toBe(0)
    await toolbar.getByRole('button', { name: 'OK' }).tap()
    await longPress('Dairy')
    await page.getByRole('menuitem', { name: 'Convert to item' }).tap()
    await box(page, 'Dairy').waitFor()
    await rows(page).toBe(START)
  })

  test('in a virtual list, a long section folds and unfolds below its heading, which stays in place', async () => {
    const page = await open()
    await page.evaluate(() =>
      window.fake.remote(([item, heading]) =>
        Array.from({ length: 3_000 }, (_, k) => ({
          ...(k % 1_000 === 0 ? heading! : item!),
          id: `m.${k}`,
          text: `Row ${k}`,
        })),
      ),
    )
    const before = await pointIn(row(page, 'm.0'))
    await fold(page, 'm.0').click()
    await rows(page).toMatch(/^m\.0 m\.1000 m\.1001 /)
    await fold(page, 'm.0').click()
    await rows(page).toMatch(/^m\.0 m\.1 m\.2 /)
    expect(await pointIn(row(page, 'm.0'))).toEqual(before)
    expect(await page.locator('[data-item]').count()).toBeLessThan(500)
    await focused(page).toBe('m.0')
  })
})
