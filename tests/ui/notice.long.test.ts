/** The notice stays visible wherever the list is scrolled, and never covers the focused field. */
import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { galleryPages } from './gallery-pages.ts'

const TEST_MS = 60_000
const openPage = galleryPages()

interface Edges {
  readonly top: number
  readonly bottom: number
}

/** The element's top and bottom, once its animations have finished. */
const edgesOf = (page: Page, selector: string) =>
  page.locator(selector).evaluate(async (element): Promise<Edges> => {
    await Promise.all(element.getAnimations().map((animation) => animation.finished))
    const { top, bottom } = element.getBoundingClientRect()
    return { top, bottom }
  })
const overlap = (a: Edges, b: Edges) => a.bottom > b.top && a.top < b.bottom
const scrollBy = (page: Page, top: number) =>
  page.evaluate((top) => {
    window.scrollBy({ top, behavior: 'instant' })
    return new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))
  }, top)

describe('UI 3 the notice', { timeout: TEST_MS }, () => {
  test.each([
    ['a desktop', false, { width: 1280, height: 500 }],
    ['a phone', true, { width: 390, height: 500 }],
  ])('on %s, the notice stays visible while scrolling and avoids the field being edited', async (_, phone, size) => {
    const page = await openPage('state=no-majority', phone)
    await page.setViewportSize(size)
    const seen = async () => {
      const { top, bottom } = await edgesOf(page, '.notice')
      return top >= 0 && bottom <= size.height
    }
    expect(await seen()).toBe(true)
    await page.getByText('Water filter').click()
    const field = page.getByRole('textbox', { name: 'Edit Water filter' })
    await field.waitFor()
    const before = await edgesOf(page, 'textarea[aria-label="Edit Water filter"]')
    const notice = await edgesOf(page, '.notice')
    // Scroll the field to where the notice is.
    await scrollBy(page, before.top - notice.top)
    await expect.poll(seen).toBe(true)
    expect(
      overlap(await edgesOf(page, '.notice'), await edgesOf(page, 'textarea[aria-label="Edit Water filter"]')),
    ).toBe(false)
    await page.keyboard.press('Escape')
    await scrollBy(page, 5_000)
    expect(await seen()).toBe(true)
  })

  test('in a short window, the notice is above the title and scrolls with the page', async () => {
    const page = await openPage('state=no-majority')
    await page.setViewportSize({ width: 1280, height: 400 })
    const [notice, title] = [await edgesOf(page, '.notice'), await edgesOf(page, 'h1')]
    expect(notice.bottom).toBeLessThanOrEqual(title.top)
    await scrollBy(page, 300)
    // The browser rounds scrolling to device pixels.
    expect((await edgesOf(page, '.notice')).top).toBeCloseTo(notice.top - 300, 0)
  })

  test.each([
    ['a wide', false, 844],
    ['a narrow', true, 390],
  ])(
    'in %s short window, the header and add field scroll away, and the header sticks only during a search',
    async (_, phone, width) => {
      const page = await openPage('many=40', phone)
      await page.setViewportSize({ width, height: 390 })
      await scrollBy(page, 300)
      expect((await edgesOf(page, 'header')).bottom).toBeLessThanOrEqual(0)
      expect((await edgesOf(page, '[data-add]')).top).toBeGreaterThan(390)
      await page.keyboard.press('/')
      await page.keyboard.type('item')
      await scrollBy(page, 300)
      expect((await edgesOf(page, 'header')).top).toBe(0)
    },
  )
})
