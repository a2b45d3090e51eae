/**
 * A long list is split into DOM chunks. Checks which rows keep their position and their element when other users move
 * items.
 */
import type { Page } from 'playwright-core'
import { beforeEach, describe, expect, test } from 'vitest'
import { CHUNK } from '../../client/ui/rows/chunks.ts'
import { animate, galleryPages } from './gallery-pages.ts'
import { frame, openLong, TEST_MS, renderAllRows } from './long-gallery.ts'

/** The rows added per frame. It takes several such frames to split a chunk. */
const AT_ONCE = 10

const open = galleryPages()
let page: Page

beforeEach(async () => {
  page = await openLong(open)
})

/** Moves an item from near the top to near the end, as a remote edit. */
async function moveFar(): Promise<void> {
  await page.evaluate(() => {
    window.fake.remote((items) => {
      const rest = items.filter(({ id }) => id !== 'm.30')
      return [...rest.slice(0, 600), items[30]!, ...rest.slice(600)]
    })
  })
  await page.waitForFunction(() =>
    document.querySelector('[data-item="m.31"]')!.previousElementSibling?.matches('[data-item="m.29"]'),
  )
  await frame(page)
}

describe('UI 3 a long list in chunks', { timeout: TEST_MS }, () => {
  test('chunks near the viewport have content-visibility `visible`, and distant ones `auto`', async () => {
    await renderAllRows(page)
    const visibilityOf = (id: string) =>
      page.evaluate(
        (id) => getComputedStyle(document.querySelector(`[data-item="${id}"]`)!.parentElement!).contentVisibility,
        id,
      )
    await page.evaluate(() => document.querySelector('[data-item="m.50"]')!.scrollIntoView())
    await expect.poll(() => visibilityOf('m.50')).toBe('visible')
    expect(await visibilityOf('m.500')).toBe('auto')
    await page.evaluate(() => document.querySelector('[data-item="m.500"]')!.scrollIntoView())
    await expect.poll(() => visibilityOf('m.500')).toBe('visible')
    await expect.poll(() => visibilityOf('m.50')).toBe('auto')
  })

  test('scrolling up into rows that were never laid out does not make the content jump', async () => {
    await renderAllRows(page)
    // Keep the focus and the pointer off the visible rows.
    await page.locator('[data-item="m.5"] input').focus()
    await page.mouse.move(page.viewportSize()!.width - 5, 400)
    await page.evaluate(() => window.scrollTo({ top: document.documentElement.scrollHeight / 2, behavior: 'instant' }))
    for (let frames = 0; frames < 3; frames++) await frame(page)
    for (let k = 0; k < 30; k++) {
      const moved = await page.evaluate(async () => {
        const row = document.elementFromPoint(innerWidth / 2, 120)!.closest('[data-item]')!
        const before = row.getBoundingClientRect().top
        window.scrollBy({ top: -300, behavior: 'instant' })
        for (let frames = 0; frames < 2; frames++) {
          await new Promise((done) => requestAnimationFrame(() => setTimeout(done)))
        }
        return row.getBoundingClientRect().top - before
      })
      expect(Math.abs(moved - 300)).toBeLessThan(2)
    }
  })

  test('a row being edited keeps its text, caret and screen position when another user moves it far away', async () => {
    await renderAllRows(page)
    await animate(page)
    const field = page.locator('[data-item="m.30"] textarea')
    await page.locator('[data-item="m.30"] input').focus()
    await page.keyboard.press('Enter')
    await field.pressSequentially('abc')
    await page.keyboard.press('ArrowLeft')
    const edited = () =>
      field.evaluate((field: HTMLTextAreaElement) => ({
        text: field.value,
        caret: [field.selectionStart, field.selectionEnd],
        isFocused: document.activeElement === field,
        top: Math.round(field.getBoundingClientRect().top),
      }))
    await frame(page)
    const before = await edited()
    expect(before).toMatchObject({ text: 'Item 31'.concat(' that goes on and on'.repeat(12), 'abc'), isFocused: true })
    await moveFar()
    expect(await edited()).toEqual(before)
  })

  test('the viewport stays put when another user moves an edited row that is scrolled out of view', async () => {
    await renderAllRows(page)
    await animate(page)
    const field = page.locator('[data-item="m.30"] textarea')
    await page.locator('[data-item="m.30"] input').focus()
    await page.keyboard.press('Enter')
    await field.pressSequentially('abc')
    await page.evaluate(() => window.scrollBy({ top: 1_000, behavior: 'instant' }))
    await frame(page)
    const seen = () => page.locator('[data-item="m.55"]').evaluate((row) => Math.round(row.getBoundingClientRect().top))
    const before = await seen()
    await moveFar()
    expect(await seen()).toBe(before)
    expect(await field.evaluate((field) => document.activeElement === field)).toBe(true)
  })

  test('a row being edited or pressed keeps its DOM element when remote adds split its chunk', async () => {
    await renderAllRows(page)
    const addRowsAbove = async (name: string): Promise<void> => {
      for (let k = 0; k < 2 * CHUNK; k += AT_ONCE) {
        const ids = Array.from({ length: AT_ONCE }, (_, more) => `${name}.${k + more}`)
        await page.evaluate((ids) => {
          window.fake.remote((items) => [
            ...items.slice(0, 10),
            ...ids.map((id) => ({ ...items[0]!, id, text: id })),
            ...items.slice(10),
          ])
        }, ids)
        await page.locator(`[data-item="${ids[0]}"]`).waitFor({ state: 'attached' })
      }
    }
    await page.locator('[data-item="m.25"] input').focus()
    await page.keyboard.press('Enter')
    await page.keyboard.press('Enter')
    await page.keyboard.type('milk')
    const field = await page.locator('[data-draft] textarea').elementHandle()
    await addRowsAbove('one')
    await page.keyboard.type(' and eggs')
    expect(await field.evaluate((field: HTMLTextAreaElement) => [field.isConnected, field.value])).toEqual([
      true,
      'milk and eggs',
    ])
    await page.keyboard.press('Escape')

    const box = await page.locator('[data-item="m.30"] input').elementHandle()
    await box.hover()
    await page.mouse.down()
    await addRowsAbove('two')
    await page.mouse.up()
    await expect
      .poll(() => box.evaluate((box: HTMLInputElement) => [box.isConnected, box.checked]))
      .toEqual([true, true])
  })

  test("closing an item's menu focuses the item even after another user moved it far away", async () => {
    await renderAllRows(page)
    await page.locator('[data-item="m.30"]').hover()
    await page.locator('[data-item="m.30"] .more').click()
    await page.getByRole('menu', { name: 'Item 31' }).waitFor()
    await moveFar()
    await page.keyboard.press('Escape')
    await expect
      .poll(() => page.evaluate(() => document.activeElement?.closest<HTMLElement>('[data-item]')?.dataset['item']))
      .toBe('m.30')
  })

  test('a row can be moved across a chunk boundary by keyboard and by mouse, and keeps the focus', async () => {
    await renderAllRows(page)
    const order = () =>
      page.evaluate(() =>
        [...document.querySelectorAll<HTMLElement>('[data-item]')].slice(44, 56).map((row) => row.dataset['item']),
      )
    const focused = () =>
      page.evaluate(() => document.activeElement?.closest<HTMLElement>('[data-item]')?.dataset['item'])
    await page.locator('[data-item="m.47"] input').focus()
    for (let k = 0; k < 4; k++) await page.keyboard.press('Alt+ArrowDown')
    await expect.poll(order).toEqual([44, 45, 46, 48, 49, 50, 51, 47, 52, 53, 54, 55].map((k) => `m.${k}`))
    expect(await focused()).toBe('m.47')
    await page.locator('[data-item="m.47"]').hover()
    const grip = (await page.locator('[data-item="m.47"] .grip').boundingBox())!
    const goal = (await page.locator('[data-item="m.46"]').boundingBox())!
    await page.mouse.move(grip.x + grip.width / 2, grip.y + grip.height / 2)
    await page.mouse.down()
    await page.mouse.move(grip.x, goal.y + goal.height - 4, { steps: 8 })
    await page.mouse.up()
    await expect.poll(order).toEqual(Array.from({ length: 12 }, (_, k) => `m.${44 + k}`))
  })
})
