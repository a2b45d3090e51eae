/** Another user moves the item that is being edited. The typed text and the caret follow the row. */
import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import type { Item } from '../../client/view.ts'
import { galleryPages } from './gallery-pages.ts'

const open = galleryPages()
const frames = (page: Page) =>
  page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))))
const typedIn = (page: Page) => page.evaluate(() => (document.activeElement as HTMLTextAreaElement).value)

async function move(page: Page, to: number): Promise<void> {
  await page.evaluate((to) => {
    window.fake.remote((items: readonly Item[]) => {
      const rest = items.filter(({ id }) => id !== 'm.120')
      return [...rest.slice(0, to), items.find(({ id }) => id === 'm.120')!, ...rest.slice(to)]
    })
  }, to)
  await page.waitForFunction((to) => document.querySelectorAll('[data-item]')[to]?.matches('[data-item="m.120"]'), to)
  await frames(page)
}

describe('remote moves in a list of several chunks', { timeout: 60_000 }, () => {
  test.each([0, 30, 199])(
    'typing and IME composition continue when another user moves the row to index %i',
    async (to) => {
      const page = await open('many=200')
      await page.locator('[data-item="m.120"] .text').click()
      await page.keyboard.press('End')
      await page.keyboard.type('XY')
      await move(page, to)
      await page.keyboard.type('Z')
      await page.keyboard.press('ArrowLeft')
      const cdp = await page.context().newCDPSession(page)
      await cdp.send('Input.imeSetComposition', { text: 'にほ', selectionStart: 2, selectionEnd: 2 })
      const moved = move(page, 100)
      await frames(page)
      await cdp.send('Input.insertText', { text: '日本' })
      await moved
      await page.keyboard.type('?')
      await expect.poll(() => typedIn(page)).toMatch(/XY日本\?Z$/)
    },
  )
})
