/** Presence while editing: other users' flags and carets, and the caret position that this user sends. */
import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import type { Item, Typist } from '../../client/view.ts'
import { galleryPages } from './gallery-pages.ts'

const openPage = galleryPages({ isAnimated: true })
const HEBREW = 'קנה חלב ולחם'
const RAIN = 'Rain jackets, even if the forecast says otherwise'

const typing = (page: Page, ...at: readonly (readonly [item: string, at: number])[]) =>
  page.evaluate((all) => {
    const by = { id: 'chi', name: 'Chi', flag: { hue: 'viridian', pattern: 'cross' } } as const
    window.fake.typing(all.map(([item, place], nth): Typist => ({ tab: `t${nth}`, by, me: false, item, at: place })))
  }, at)

/**
 * The horizontal and vertical distance, in px, between the item's first remote caret and the given side of the
 * character at `at`.
 */
const offBy = (page: Page, item: string, at: number, side: 'left' | 'right') =>
  page.locator(`[data-item="${item}"]`).evaluate(
    (row, [place, edge]) => {
      const range = document.createRange()
      const text = (row.querySelector('.size') ?? row.querySelector('.text > span'))!.firstChild!
      range.setStart(text, place)
      range.setEnd(text, place + 1)
      const [box, caret] = [range.getBoundingClientRect(), row.querySelector('[data-caret]')!.getBoundingClientRect()]
      return [
        Math.round(Math.abs((caret.left + caret.right) / 2 - box[edge])),
        Math.round(Math.abs(caret.top - box.top)),
      ]
    },
    [at, side] as const,
  )

describe('UI 5 remote carets', { timeout: 60_000 }, () => {
  test('remote carets are placed correctly in wrapped lines, in right-to-left text, and when the offset exceeds the text', async () => {
    const page = await openPage('state=list', true)
    await page.evaluate((text) => {
      const item: Item = { id: 'he', text, revision: 1, done: false, status: { is: 'agreed' } }
      window.fake.remote((items) => [item, ...items])
    }, HEBREW)
    const at = async (item: string, place: number, where: readonly [number, 'left' | 'right']) => {
      await typing(page, [item, place])
      await expect.poll(() => offBy(page, item, ...where)).toEqual([0, 0])
    }
    await at('s1.9', 3, [3, 'left'])
    await at('s1.9', RAIN.length - 2, [RAIN.length - 2, 'left'])
    await at('s1.9', 2_000, [RAIN.length - 1, 'right'])
    await at('he', 0, [0, 'right'])
    await at('he', 4, [4, 'right'])
    await at('he', 2_000, [HEBREW.length - 1, 'left'])
  })

  test('remote carets appear and disappear without moving text or interrupting typing', async () => {
    const page = await openPage('state=list')
    const rain = page.getByRole('checkbox', { name: RAIN })
    const places = () =>
      page
        .locator('[data-item] .text')
        .evaluateAll((all) => all.map((text) => JSON.stringify(text.getBoundingClientRect())))
    const before = await places()
    await typing(page, ['s1.9', 4], ['s1.9', 9], ['s1.2', 0])
    await expect.poll(() => page.locator('[data-caret]').count()).toBe(3)
    expect(await places()).toEqual(before)
    expect(
      await rain.evaluate(
        (box) => document.querySelector(`#${CSS.escape(box.getAttribute('aria-describedby')!)}`)!.textContent,
      ),
    ).toBe('Chi is editing')

    await rain.press('Enter')
    await page.keyboard.press('Home')
    await page.keyboard.type('Four ')
    const field = page.getByRole('textbox', { name: `Edit ${RAIN}` })
    await page.getByText('Chi is editing, too').waitFor()
    await expect.poll(() => offBy(page, 's1.9', 9, 'left')).toEqual([0, 0])
    await typing(page)
    await expect.poll(() => page.locator('[data-caret]').count()).toBe(0)
    await page.keyboard.type('new ')
    await expect.poll(() => field.inputValue()).toBe(`Four new ${RAIN}`)
  })

  test("the user's caret is sent as an offset into the text that others see, and cleared when editing ends", async () => {
    const page = await openPage('state=list')
    const sentCaret = () => page.evaluate(() => window.fake.caret)
    await page.getByRole('checkbox', { name: 'Playing cards' }).press('Enter')
    await expect.poll(sentCaret).toEqual({ item: 's1.10', at: 'Playing cards'.length })
    await page.keyboard.press('Home')
    await page.keyboard.type('Two packs of ')
    await expect.poll(sentCaret).toEqual({ item: 's1.10', at: 0 })
    await page.keyboard.press('Escape')
    await expect.poll(sentCaret).toBeNull()
  })
})
