/** The add box as a combobox, and typed headings. */
import type { Page } from 'playwright-core'
import { expect, test } from 'vitest'
import type { Item, RememberedItem } from '../../client/view.ts'
import { addBox } from './fields.ts'
import { galleryPages } from './gallery-pages.ts'

const openPage = galleryPages()
const TEST = { timeout: 60_000 }

const options = (page: Page) => page.getByRole('option').allInnerTexts()

/** The rows in list order, with a colon after each heading. */
const rows = (page: Page): Promise<string> =>
  page.evaluate(() => {
    const { screen } = window.fake
    const items = screen.at === 'list' && 'items' in screen.view.list ? screen.view.list.items : []
    return items.map(({ text, heading }) => (heading ? `${text}:` : text)).join(' ')
  })

/** A list whose items were bought and deleted, so that only its headings are left. */
async function secondWeek(phone = false): Promise<Page> {
  const page = await openPage('state=empty', phone)
  await page.evaluate(() => {
    const items = ['Dairy', 'Herbs', 'Bakery'].map((text): Item => ({
      id: text,
      text,
      heading: true,
      revision: 1,
      done: false,
      status: { is: 'agreed' },
    }))
    const was = (text: string, times: number, id: string): RememberedItem => ({
      text,
      times,
      section: { id, text: id },
      isBrief: false,
    })
    const remembered = [was('Milk', 3, 'Dairy'), was('Mint', 1, 'Herbs'), was('牛乳パック', 1, 'Dairy')]
    const { screen } = window.fake
    if (screen.at === 'list') {
      window.fake.show({
        ...screen,
        view: { ...screen.view, list: { at: 'here', name: 'Shopping', items }, remembered: () => remembered },
      })
    }
  })
  await page.getByText('Bakery').waitFor()
  await addBox(page).focus()
  return page
}

async function enter(page: Page, ...lines: readonly string[]): Promise<void> {
  for (const line of lines) {
    await page.keyboard.type(line)
    await page.keyboard.press('Enter')
  }
}

test(
  'Enter adds the typed text unless an arrow key has chosen a suggestion, and Escape closes the suggestions first',
  TEST,
  async () => {
    const page = await secondWeek()
    await page.keyboard.type('mi')
    await expect.poll(() => options(page)).toEqual(['Milk\nDairy', 'Mint\nHerbs'])
    await page.getByRole('option').first().hover()
    await page.keyboard.press('Enter')
    expect(await rows(page)).toBe('Dairy: Herbs: Bakery: mi')

    await page.keyboard.type('min')
    await page.keyboard.press('Escape')
    await expect.poll(() => addBox(page).getAttribute('aria-expanded')).toBe('false')
    await page.keyboard.press('ArrowDown')
    expect(await addBox(page).getAttribute('aria-activedescendant')).toBe(
      await page.getByRole('option', { selected: true }).getAttribute('id'),
    )
    await expect.poll(() => addBox(page).inputValue()).toBe('min')
    await page.keyboard.press('Enter')
    await expect.poll(() => rows(page)).toBe('Dairy: Herbs: Mint Bakery: mi')
    await expect.poll(() => page.locator('.toast').innerText()).toMatch(/Added “.?Mint.?” to .?Herbs/)

    await page.keyboard.type('mil')
    await page.keyboard.press('ArrowDown')
    await enter(page, 'd')
    await expect.poll(() => rows(page)).toBe('Dairy: Herbs: Mint Bakery: mi mild')
  },
)

test('suggestions appear during IME composition and leave its keys and text alone', TEST, async () => {
  const page = await secondWeek()
  const cdp = await page.context().newCDPSession(page)
  await cdp.send('Input.imeSetComposition', { text: '牛乳', selectionStart: 2, selectionEnd: 2 })
  for (const key of ['ArrowDown', 'Escape', 'Enter']) {
    await cdp.send('Input.dispatchKeyEvent', { type: 'rawKeyDown', key, windowsVirtualKeyCode: 229 })
  }
  await expect.poll(() => page.getByRole('option', { selected: false }).count()).toBe(1)
  await cdp.send('Input.insertText', { text: '牛乳' })
  await page.keyboard.press('Enter')
  await expect.poll(() => rows(page)).toBe('Dairy: Herbs: Bakery: 牛乳')
})

test('on a phone the suggestions are above the box, and a tap adds one and keeps the focus', TEST, async () => {
  const page = await secondWeek(true)
  await page.setViewportSize({ width: 390, height: 500 })
  for (const text of ['Milk', 'Mint']) {
    await page.keyboard.type('mi')
    const option = page.getByRole('option', { name: text })
    const [box, field] = [(await option.boundingBox())!, (await addBox(page).boundingBox())!]
    expect(box.height).toBeGreaterThanOrEqual(44)
    expect(box.y + box.height).toBeLessThanOrEqual(field.y)
    await page.touchscreen.tap(box.x + box.width / 2, box.y + box.height / 2)
    await page.getByRole('checkbox', { name: text }).waitFor()
  }
  await expect.poll(() => rows(page)).toBe('Dairy: Milk Herbs: Mint Bakery:')
  await expect.poll(() => addBox(page).evaluate((field) => field === document.activeElement)).toBe(true)
})

test(
  'typed lines go below the heading typed last, which is added only once, unless they are remembered',
  TEST,
  async () => {
    const page = await secondWeek()
    await enter(page, '# Tins', 'Beans', 'herbs:', 'Dill', 'milk', 'Sage', 'Frozen:', 'Peas')
    await expect.poll(() => rows(page)).toBe('Dairy: milk Herbs: Dill Sage Bakery: Tins: Beans Frozen: Peas')
  },
)

test('remembered lines among pasted ones return to their sections in one action', TEST, async () => {
  const page = await secondWeek()
  await page.keyboard.insertText('Mint\nRolls\nMilk')
  await expect.poll(() => rows(page)).toBe('Dairy: Milk Herbs: Mint Bakery: Rolls')
  expect(await page.evaluate(() => window.fake.actions.length)).toBe(1)
})

test('a heading can be typed into a new row', TEST, async () => {
  const page = await secondWeek()
  await enter(page, 'Rolls')
  await page.getByText('Rolls', { exact: true }).click()
  await page.keyboard.press('End')
  await page.keyboard.press('Enter')
  await enter(page, 'Tins:', 'Beans', 'Dairy:', 'Butter')
  await expect.poll(() => rows(page)).toBe('Dairy: Butter Herbs: Bakery: Rolls Tins: Beans')
})

test('Clear suggestions asks first and says what stays', TEST, async () => {
  const page = await secondWeek()
  await page.locator('header [aria-haspopup=menu]').click()
  for (const name of ['More…', 'Clear suggestions…']) await page.getByRole('menuitem', { name }).click()
  await page.getByRole('dialog').getByText('Deleted items and the history are not erased').waitFor()
  expect(await page.evaluate(() => window.fake.actions)).toEqual([])
  await page.getByRole('button', { name: 'Clear', exact: true }).click()
  await expect.poll(() => page.evaluate(() => window.fake.actions)).toEqual([{ do: 'clear-suggestions' }])
})

test('an item with a new amount stays under a heading that was just added', TEST, async () => {
  const page = await secondWeek()
  await enter(page, 'Party:', '2 milk')
  await expect.poll(() => rows(page)).toBe('Dairy: Herbs: Bakery: Party: 2 milk')
})
