/** Keyboard-only use: no key press leaves the page without a focused element. */
import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { galleryPages } from './gallery-pages.ts'

const openPage = galleryPages()

/** The label or text of the focused element, or null if nothing has the focus. */
const focused = (page: Page) =>
  page.evaluate(() => {
    const element = document.activeElement
    return element === null || element === document.body
      ? null
      : (element.getAttribute('aria-label') ?? element.textContent?.trim() ?? '')
  })

describe('buttons that disappear when pressed', { timeout: 60_000 }, () => {
  test.each([
    ['list', 'Hide 4 done', 'Show 4 done'],
    ['list', 'Untick 4 done', 'Add an item'],
    ['list', 'Delete 4 done', 'Add an item'],
    ['deleted', 'Undo', 'Add an item'],
    ['taken-now', 'Dismiss', 'Add an item'],
    ['own-tabs', 'Later', 'Island weekend'],
    ['conflicts', 'Delete it', 'Flowers for Eva'],
    ['replaced', 'Use my version', 'Tent for six'],
  ])('in state %s, pressing “%s” by keyboard moves the focus to “%s”', async (state, pressed, next) => {
    const page = await openPage(`state=${state}`)
    await page.keyboard.press('Tab')
    await page.getByRole('button', { name: pressed, exact: true }).first().press('Enter')
    await expect.poll(() => focused(page)).toBe(next)
  })

  test('clicking a disappearing button with the mouse does not move the focus elsewhere', async () => {
    const page = await openPage('state=deleted')
    await page.getByRole('button', { name: 'Undo', exact: true }).click()
    await page.getByRole('button', { name: 'Undo', exact: true }).waitFor({ state: 'detached' })
    await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))))
    expect(await focused(page)).toBeNull()
  })
})

describe('Escape from anywhere inside an open search or panel', { timeout: 60_000 }, () => {
  test('Escape ends a search from a result row, and keeps the focus on that row', async () => {
    const page = await openPage('state=list')
    const rows = () => page.locator('[data-item]').count()
    const all = await rows()
    await page.keyboard.press('/')
    await page.keyboard.type('cards')
    await page.keyboard.press('ArrowDown')
    await expect.poll(rows).toBe(1)
    const found = await focused(page)
    await page.keyboard.press('Escape')
    await expect.poll(rows).toBe(all)
    await expect.poll(() => focused(page)).toBe(found)
    await page.keyboard.press('/')
    await page.keyboard.type('cards')
    await page.keyboard.press('Tab')
    await page.keyboard.press('Tab')
    await page.keyboard.press('Escape')
    await expect.poll(rows).toBe(all)
    await expect.poll(() => focused(page)).toBe(found)
  })

  test('Escape closes the cluster panel and restores the previous focus', async () => {
    const page = await openPage('state=list')
    await page.keyboard.press('n')
    await page.keyboard.press('Escape')
    const before = await focused(page)
    await page.keyboard.press('c')
    await expect.poll(() => focused(page)).toBe('Cluster')
    await page.keyboard.press('Tab')
    await page.keyboard.press('Escape')
    await expect.poll(() => focused(page)).toBe(before)
    await expect.poll(() => page.getByRole('complementary', { name: 'Cluster' }).count()).toBe(0)
  })
})

test('Escape in the add field focuses a row that the field does not cover', { timeout: 60_000 }, async () => {
  const page = await openPage('many=60')
  const hidden = async () => {
    const [row, box] = [page.locator('[data-item]:has(:focus)'), page.locator('form.add')]
    return (await row.boundingBox())!.y + (await row.boundingBox())!.height - (await box.boundingBox())!.y
  }
  for (const scroll of [0, 13, 27]) {
    await page.evaluate((top) => window.scrollTo(0, top), scroll)
    await page.keyboard.press('n')
    await page.keyboard.press('Escape')
    expect(await hidden()).toBeLessThanOrEqual(0)
  }
})

test('a short toast and its button fit on one line', { timeout: 60_000 }, async () => {
  const page = await openPage('state=list')
  await page.keyboard.press('Control+z')
  const button = page.getByRole('button', { name: 'Dismiss' })
  const [textBox, press] = [await page.locator('.toast > span').boundingBox(), await button.boundingBox()]
  expect(press!.y).toBeLessThan(textBox!.y + textBox!.height)
})
