/**
 * IME composition, with the event orders of different browser engines. A composed word stays whole, and the key that
 * ends it has no other effect.
 */
import type { CDPSession, Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import type { Item } from '../../client/view.ts'
import { addBox, FIELDS } from './fields.ts'
import { galleryPages } from './gallery-pages.ts'

const TEST_MS = 60_000

const openPage = galleryPages()
let page: Page

async function open(query: string): Promise<void> {
  page = await openPage(query)
}

const texts = () => page.locator('[data-item] .text').allInnerTexts()
const actions = () => page.evaluate(() => window.fake.actions.map((action) => action.do))
const frames = () =>
  page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))))
const box = () => addBox(page)
const typedIn = () => page.evaluate(() => (document.activeElement as HTMLTextAreaElement).value)

const ALL_FIELDS = {
  ...FIELDS,
  'the search': (page: Page) => page.keyboard.press('/'),
  'a sheet': async (page: Page) => {
    await page.getByRole('button', { name: 'List menu' }).click()
    await page.getByRole('menuitem', { name: 'Settings' }).click()
    await page.getByRole('menuitem', { name: 'You are Ana' }).click()
    // The sheet loads on demand, and the menu's button has focus until then.
    await page.locator('dialog input:focus').press('End')
  },
}

describe('IME composition', { timeout: TEST_MS }, () => {
  const fields = Object.entries(ALL_FIELDS)

  test.each(fields.flatMap(([name, enter]) => ['Enter', 'Escape'].map((key) => ({ name, enter, key }))))(
    'in $name, the $key keydown that Safari fires after compositionend has no effect',
    async ({ enter, key }) => {
      await open('state=list')
      await enter(page)
      const before = await actions()
      const passed = await page.evaluate((key) => {
        const field = document.activeElement!
        field.dispatchEvent(new CompositionEvent('compositionstart', { bubbles: true }))
        document.execCommand('insertText', false, '牛乳')
        field.dispatchEvent(new CompositionEvent('compositionend', { data: '牛乳', bubbles: true }))
        field.dispatchEvent(
          new KeyboardEvent('keydown', { key, code: key, keyCode: 229, bubbles: true, cancelable: true }),
        )
        return field === document.activeElement
      }, key)
      await frames()
      expect(passed).toBe(true)
      expect(await typedIn()).toMatch(/牛乳$/)
      expect(await actions()).toEqual(before)
    },
  )

  test('Enter after a finished IME composition adds the item once', async () => {
    await open('state=empty')
    await box().focus()
    const cdp = await page.context().newCDPSession(page)
    await cdp.send('Input.imeSetComposition', { text: 'ぎゅう', selectionStart: 3, selectionEnd: 3 })
    await cdp.send('Input.insertText', { text: '牛乳' })
    await expect.poll(() => box().inputValue()).toBe('牛乳')
    await page.keyboard.press('Enter')
    await expect.poll(texts).toEqual(['牛乳'])
    await expect.poll(() => box().inputValue()).toBe('')
  })

  test.each(['an item', 'an open line'] as const)(
    'an IME composition in %s survives remote moves and edits, and its text is inserted once',
    async (where) => {
      await open('many=100')
      await page.getByText('Item number 9', { exact: true }).click()
      await page.keyboard.press('End')
      if (where === 'an open line') await page.keyboard.press('Enter')
      const cdp: CDPSession = await page.context().newCDPSession(page)
      await page.evaluate(() => {
        Object.assign(window, { ended: 0 })
        document.addEventListener('compositionend', () => (window as unknown as { ended: number }).ended++, true)
      })
      await cdp.send('Input.imeSetComposition', { text: 'にほ', selectionStart: 2, selectionEnd: 2 })
      const change = (does: string) =>
        page.evaluate((does) => {
          const rope = (id: string): Item => ({ id, text: id, revision: 1, done: false, status: { is: 'agreed' } })
          window.fake.remote((items) => {
            const edited = items.find((item) => item.id === 'm.8')!
            const rest = items.filter((item) => item !== edited)
            if (does === 'surround') return [rope('r.1'), ...items.flatMap((item) => [item, rope(`r.${item.id}`)])]
            if (does === 'to the top') return [edited, ...rest]
            if (does === 'to the end') return [...rest, edited]
            if (does === 'turn') return items.toReversed()
            return items.map((item) =>
              item === edited ? { ...item, done: true, text: 'Dark bread', revision: 2 } : item,
            )
          })
        }, does)
      for (const does of ['surround', 'to the top', 'edit and tick', 'turn', 'to the end']) {
        await change(does)
        await frames()
      }
      expect(await page.evaluate(() => (window as unknown as { ended: number }).ended)).toBe(0)
      await cdp.send('Input.insertText', { text: '日本' })
      await expect.poll(typedIn).toBe(where === 'an item' ? 'Item number 9日本' : '日本')
      // Once the composition has ended, the rows take the list's real order.
      const orders = () =>
        page.evaluate(() => {
          const { screen } = window.fake
          const items = screen.at === 'list' && 'items' in screen.view.list ? screen.view.list.items : []
          return {
            seen: items.map((item) => item.id),
            drawn: [...document.querySelectorAll<HTMLElement>('[data-item]')].map((row) => row.dataset['item']),
          }
        })
      await expect.poll(async () => (await orders()).drawn).toEqual((await orders()).seen)
      await expect.poll(typedIn).toBe(where === 'an item' ? 'Item number 9日本' : '日本')
    },
  )
})
