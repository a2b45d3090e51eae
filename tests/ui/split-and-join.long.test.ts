/** Enter parts the words of an item, Backspace joins two lines: nothing that was typed is lost over it. */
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

/** In the first item, the caret after so many characters. */
async function typeAt(at: number): Promise<void> {
  page = await openPage('state=list')
  await page.getByRole('checkbox', { name: FIRST, exact: true }).press('Enter')
  await page.keyboard.press('Home')
  for (let k = 0; k < at; k++) await page.keyboard.press('ArrowRight')
}

describe('UI 7 while typing', { timeout: 60_000 }, () => {
  test('Enter within the words makes two items, and typing goes on in the second', async () => {
    await typeAt(5)
    await page.keyboard.press('Enter')
    await page.keyboard.type('not ')
    await expect.poll(texts).toEqual(['Tent,', '', SECOND, 'Head torches, one each'])
    expect(await field()).toBe('not |the big one')
    await page.keyboard.press('Escape')
    await expect.poll(texts).toEqual(['Tent,', 'not the big one', SECOND, 'Head torches, one each'])
    expect(await actions()).toEqual(['paste', 'edit'])
  })

  test('a second Enter before the new item is there adds nothing twice', async () => {
    await typeAt(5)
    await page.evaluate(async () => {
      for (let times = 0; times < 2; times++) {
        document.activeElement!.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', bubbles: true, cancelable: true }))
        // The new line is drawn, and no frame has passed.
        for (let k = 0; k < 10; k++) await Promise.resolve()
      }
    })
    await expect.poll(field).toBe('|the big one')
    await page.keyboard.press('Escape')
    await expect.poll(texts).toEqual(['Tent,', 'the big one', SECOND, 'Head torches, one each'])
  })

  test('Backspace before the first word joins it with the line above, where typing goes on', async () => {
    await typeAt(5)
    await page.keyboard.press('Enter')
    await expect.poll(field).toBe('|the big one')
    await page.keyboard.press('Backspace')
    await expect.poll(field).toBe('Tent, |the big one')
    await page.keyboard.type('not ')
    await page.keyboard.press('Escape')
    await expect.poll(texts).toEqual(['Tent, not the big one', SECOND, 'Head torches, one each', 'Sleeping bags × 4'])
    expect(await actions()).toEqual(['paste', 'join', 'edit'])
  })

  test('a line that is no item yet is parted and joined, too', async () => {
    await typeAt(0)
    await page.keyboard.press('End')
    await page.keyboard.press('Enter')
    await page.keyboard.type('Rope kite')
    for (let k = 0; k < 4; k++) await page.keyboard.press('ArrowLeft')
    await page.keyboard.press('Enter')
    await expect.poll(field).toBe('|kite')
    await expect.poll(texts).toEqual([FIRST, 'Rope', SECOND, 'Head torches, one each'])
    await page.keyboard.press('Backspace')
    expect(await field()).toBe('Rope |kite')
    await page.keyboard.press('Escape')
    await expect.poll(texts).toEqual([FIRST, 'Rope kite', SECOND, 'Head torches, one each'])
  })
})

test('a field in which nothing is typed yet shows what others write there, and the caret stays', { timeout: 60_000 }, async () => {
  await typeAt(4)
  await page.evaluate(() =>
    window.fake.remote((items) => items.map((item, at) => (at === 0 ? { ...item, text: 'Tents, both', revision: 7 } : item))),
  )
  await expect.poll(field).toBe('Tent|s, both')
  await page.keyboard.type('!')
  await page.keyboard.press('Escape')
  expect(await page.evaluate(() => window.fake.actions)).toEqual([
    { do: 'edit', id: 's1.1', revision: 7, was: 'Tents, both', text: 'Tent!s, both' },
  ])
})

test('whoever presses the row below an open line that closes gets that row', { timeout: 60_000 }, async () => {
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
})
