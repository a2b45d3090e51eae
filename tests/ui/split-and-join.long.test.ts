/** Enter splits an item's text and Backspace joins two items, without losing typed text. */
import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { galleryPages } from './gallery-pages.ts'

const openPage = galleryPages()
let page: Page

const texts = async () => (await page.locator('[data-item] .text').allInnerTexts()).slice(0, 4)
const actions = () => page.evaluate(() => window.fake.actions.map((action) => action.do))
const field = () =>
  page.evaluate(() => {
    const { value, selectionStart } = document.activeElement as HTMLTextAreaElement
    return `${value.slice(0, selectionStart)}|${value.slice(selectionStart)}`
  })
const FIRST = 'Tent, the big one'
const SECOND = 'Camping stove and two gas cartridges'

/** Starts editing the first item, with the caret at offset `at`. */
async function typeAt(at: number): Promise<void> {
  page = await openPage('state=list')
  await page.getByRole('checkbox', { name: FIRST, exact: true }).press('Enter')
  await page.keyboard.press('Home')
  for (let k = 0; k < at; k++) await page.keyboard.press('ArrowRight')
}

describe('UI 7 while typing', { timeout: 60_000 }, () => {
  test("Enter inside an item's text splits it, and typing continues in the second item", async () => {
    await typeAt(5)
    await page.keyboard.press('Enter')
    await page.keyboard.type('not ')
    await expect.poll(texts).toEqual(['Tent,', '', SECOND, 'Head torches, one each'])
    await expect.poll(field).toBe('not |the big one')
    await page.keyboard.press('Escape')
    await expect.poll(texts).toEqual(['Tent,', 'not the big one', SECOND, 'Head torches, one each'])
    await expect.poll(actions).toEqual(['paste', 'edit'])
  })

  test('a second Enter before the split item appears adds no duplicate', async () => {
    await typeAt(5)
    await page.evaluate(async () => {
      for (let times = 0; times < 2; times++) {
        document.activeElement!.dispatchEvent(
          new KeyboardEvent('keydown', { key: 'Enter', bubbles: true, cancelable: true }),
        )
        // Let the new row render, without waiting for a frame.
        for (let k = 0; k < 10; k++) await Promise.resolve()
      }
    })
    await expect.poll(field).toBe('|the big one')
    await page.keyboard.press('Escape')
    await expect.poll(texts).toEqual(['Tent,', 'the big one', SECOND, 'Head torches, one each'])
  })

  test('Backspace at the start of an item joins it to the one above, where typing continues', async () => {
    await typeAt(5)
    await page.keyboard.press('Enter')
    // Until the next frame the second part is only a draft row, which cannot be joined.
    await expect.poll(texts).toEqual(['Tent,', '', SECOND, 'Head torches, one each'])
    await expect.poll(field).toBe('|the big one')
    await page.keyboard.press('Backspace')
    await expect.poll(field).toBe('Tent, |the big one')
    await page.keyboard.type('not ')
    await page.keyboard.press('Escape')
    await expect.poll(texts).toEqual(['Tent, not the big one', SECOND, 'Head torches, one each', 'Sleeping bags × 4'])
    await expect.poll(actions).toEqual(['paste', 'join', 'edit'])
  })

  test('a new row that is not yet an item can be split and joined', async () => {
    await typeAt(0)
    await page.keyboard.press('End')
    await page.keyboard.press('Enter')
    await page.keyboard.type('Rope kite')
    for (let k = 0; k < 4; k++) await page.keyboard.press('ArrowLeft')
    await page.keyboard.press('Enter')
    await expect.poll(field).toBe('|kite')
    await expect.poll(texts).toEqual([FIRST, 'Rope', SECOND, 'Head torches, one each'])
    await page.keyboard.press('Backspace')
    await expect.poll(field).toBe('Rope |kite')
    await page.keyboard.press('Escape')
    await expect.poll(texts).toEqual([FIRST, 'Rope kite', SECOND, 'Head torches, one each'])
  })
})

test('an open field with no typed changes shows a remote edit and keeps the caret', { timeout: 60_000 }, async () => {
  await typeAt(4)
  await page.evaluate(() =>
    window.fake.remote((items) =>
      items.map((item, at) => (at === 0 ? { ...item, text: 'Tents, both', revision: 7 } : item)),
    ),
  )
  await expect.poll(field).toBe('Tent|s, both')
  await page.keyboard.type('!')
  await page.keyboard.press('Escape')
  await expect
    .poll(() => page.evaluate(() => window.fake.actions))
    .toEqual([{ do: 'edit', id: 's1.1', revision: 7, was: 'Tents, both', text: 'Tent!s, both' }])
})

test(
  'a click edits the pressed row even if closing an empty new row above shifts it',
  { timeout: 60_000 },
  async () => {
    await typeAt(0)
    await page.keyboard.press('End')
    await page.keyboard.press('Enter')
    await expect.poll(field).toBe('|')
    const last = page.getByText('Oats, raisins, honey')
    const { x, y } = (await last.boundingBox())!
    await page.mouse.move(x + 10, y + 5)
    await page.mouse.down()
    await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))))
    await page.mouse.up()
    await expect.poll(() => page.evaluate(() => document.activeElement?.ariaLabel)).toBe('Edit Oats, raisins, honey')
  },
)
