/** Text entry with virtual and physical keyboards: typed text is never lost or submitted twice. */
import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { addBox, FIELDS } from './fields.ts'
import { galleryPages } from './gallery-pages.ts'

const TEST_MS = 60_000

const openPage = galleryPages()
let page: Page

async function open(query: string, phone = false): Promise<void> {
  page = await openPage(query, phone)
}

const texts = () => page.locator('[data-item] .text').allInnerTexts()
const actions = () => page.evaluate(() => window.fake.actions.map((action) => action.do))
const frames = () =>
  page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))))
const box = () => addBox(page)
const typedIn = () => page.evaluate(() => (document.activeElement as HTMLTextAreaElement).value)

async function reload(): Promise<void> {
  await page.reload()
  await page.waitForFunction(() => window.fake !== undefined)
  await frames()
}

describe('a virtual keyboard that sends no Enter key event', { timeout: TEST_MS }, () => {
  const breakLine = (text = '') =>
    page.evaluate((text) => {
      const field = document.activeElement!
      if (text !== '') document.execCommand('insertText', false, text)
      field.dispatchEvent(
        new KeyboardEvent('keydown', { key: 'Unidentified', keyCode: 229, bubbles: true, cancelable: true }),
      )
      document.execCommand('insertText', false, '\n')
    }, text)

  test('a line break inserted as text acts as Enter in the add field, an item and the list name', async () => {
    await open('state=list', true)
    await box().focus()
    await breakLine('Milk')
    await expect.poll(async () => (await texts()).at(-1)).toBe('Milk')
    await expect.poll(() => box().inputValue()).toBe('')
    await breakLine()
    await expect.poll(() => box().inputValue()).toBe('')
    await page.getByText('Playing cards').click()
    await page.keyboard.press('End')
    await breakLine(' and dice')
    await breakLine('Kite')
    await expect.poll(texts).toEqual(expect.arrayContaining(['Playing cards and dice', 'Kite']))
    await page.getByRole('button', { name: 'Island weekend' }).click()
    await breakLine('Beach')
    await page.getByRole('button', { name: 'Beach' }).waitFor()
  })

  test.each([false, true])(
    'the Add button is large enough, adds the item and keeps the field focused (phone: %s)',
    async (phone) => {
      await open('state=empty', phone)
      await box().fill('Milk')
      const button = page.getByRole('button', { name: 'Add', exact: true })
      const size = (await button.boundingBox())!
      expect(Math.min(size.width, size.height)).toBeGreaterThanOrEqual(phone ? 44 : 24)
      if (phone) await button.tap()
      else await button.press('Enter')
      await expect.poll(texts).toEqual(['Milk'])
      await expect.poll(() => box().evaluate((field) => field === document.activeElement)).toBe(true)
    },
  )

  test('the Add button submits an unfinished IME composition once', async () => {
    await open('state=empty', true)
    await box().focus()
    const cdp = await page.context().newCDPSession(page)
    await cdp.send('Input.imeSetComposition', { text: 'Milk', selectionStart: 4, selectionEnd: 4 })
    await page.getByRole('button', { name: 'Add', exact: true }).tap()
    await expect.poll(texts).toEqual(['Milk'])
    await expect.poll(() => box().inputValue()).toBe('')
  })
})

describe('on a phone', { timeout: TEST_MS }, () => {
  test.each(['Oats, raisins, honey', 'a long text'])(
    "on a phone, the editing toolbar and a toast do not cover the last row's field: %s",
    async (which) => {
      await open('state=list', true)
      const text = which === 'a long text' ? 'Oats and honey '.repeat(60).trim() : which
      await page.evaluate(
        (text) => window.fake.remote((items) => items.map((item) => (item.id === 's1.12' ? { ...item, text } : item))),
        text,
      )
      await page.locator('[data-item="s1.12"] .text').scrollIntoViewIfNeeded()
      await page
        .locator('[data-item="s1.12"] .text span')
        .first()
        .click({ position: { x: 20, y: 8 } })
      await page.keyboard.press('Control+End')
      await page.keyboard.type(' and salt, and pepper, and whatever else there is')
      const bar = page.getByRole('toolbar')
      await expect
        .poll(async () => {
          const caret = (await page.locator('[data-item="s1.12"]').boundingBox())!
          return caret.y + caret.height <= (await bar.boundingBox())!.y
        })
        .toBe(true)
      await page.evaluate(() => window.fake.action({ do: 'undo', of: null }))
      await page.locator('.toast').waitFor()
      await expect
        .poll(async () => {
          const field = (await page.locator('textarea:focus').boundingBox())!
          const toast = (await page.locator('.toast').boundingBox())!
          return field.y + field.height <= toast.y || toast.y + toast.height <= field.y
        })
        .toBe(true)
      await expect
        .poll(() => bar.getByRole('button').allInnerTexts())
        .toEqual(['Tick', 'I’m on it', 'Move up', 'Move down', 'Delete', 'OK'])
    },
  )
})

test('on a wide screen, a visible row does not move when editing starts', { timeout: TEST_MS }, async () => {
  await open('state=list')
  await page.setViewportSize({ width: 1_280, height: 500 })
  const row = page.locator('[data-item]', { hasText: 'Tent, the big one' })
  const before = await row.boundingBox()
  await row.getByText('Tent, the big one').click()
  await frames()
  await expect.poll(typedIn).toBe('Tent, the big one')
  expect(await page.locator('[data-item]:has(textarea)').boundingBox()).toEqual(before)
})

test.each([
  ['an open line', 'Escape'],
  ['the name', 'Enter'],
] as const)(
  'pressing N right after leaving %s submits it and leaves the focus in the add field',
  { timeout: TEST_MS },
  async (where, key) => {
    await open('state=list')
    await FIELDS[where](page)
    await page.keyboard.type('Rope')
    await page.evaluate(
      async (keys) => {
        for (const key of keys) {
          document.activeElement!.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }))
          // Let the page react to the key, without waiting for a frame.
          for (let k = 0; k < 10; k++) await Promise.resolve()
        }
      },
      [key, 'n'],
    )
    await frames()
    await expect.poll(actions).toEqual([where === 'the name' ? 'rename' : 'add'])
    await expect.poll(() => box().evaluate((field) => field === document.activeElement)).toBe(true)
  },
)

test(
  "the name sheet opens with the name selected, and entering the flag's default name clears the custom name",
  { timeout: TEST_MS },
  async () => {
    await open('state=list')
    const openNameSheet = async () => {
      await page.getByRole('button', { name: 'List menu' }).click()
      await page.getByRole('menuitem', { name: 'Settings' }).click()
      await page.getByRole('menuitem', { name: 'You are Ana' }).click()
      await page.getByRole('dialog').getByRole('textbox').and(page.locator(':focus')).waitFor()
    }
    await openNameSheet()
    await page.keyboard.type('Umber')
    await expect.poll(typedIn).toBe('Umber')
    await page.keyboard.press('Enter')
    await openNameSheet()
    await page.keyboard.type('Cobalt')
    await page.keyboard.press('Enter')
    await frames()
    await expect
      .poll(() => page.evaluate(() => window.fake.actions))
      .toEqual([
        { do: 'set-name', name: 'Umber' },
        { do: 'set-name', name: '' },
      ])
  },
)

test(
  'done items stay hidden across a reload, and items ticked later are hidden too',
  { timeout: TEST_MS },
  async () => {
    await open('state=list')
    await page.getByRole('button', { name: 'Hide 4 done' }).click()
    await reload()
    await page.getByRole('button', { name: 'Show 4 done' }).waitFor()
    await expect.poll(texts).toHaveLength(8)
    await page.getByRole('checkbox', { name: 'Water filter' }).press('Space')
    await page.getByRole('button', { name: 'Show 5 done' }).click()
    await expect.poll(texts).toHaveLength(12)
  },
)
