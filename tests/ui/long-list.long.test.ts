/**
 * Incremental rendering of a list of hundreds: which rows are rendered, and when. Idle callbacks run only when the test
 * allows them.
 */
import type { Page } from 'playwright-core'
import { beforeEach, describe, expect, test } from 'vitest'
import { galleryPages } from './gallery-pages.ts'
import { COUNT, frame, holdIdleCallbacks, openLong, TEST_MS, renderAllRows } from './long-gallery.ts'

/** The rows that arrive at once. With them, the list is still not virtualized. */
const BURST = 300
/** Far fewer than all rows, and more than the visible ones. */
const FEW = COUNT / 2

const open = galleryPages()
let page: Page

beforeEach(async () => {
  page = await openLong(open)
})

const renderedCount = () => page.locator('[data-item]').count()
/**
 * What is at every 20 px of the viewport below the masthead: an item's id, 'a gap' for unrendered rows, or 'no row'.
 */
const viewportRows = () =>
  page.evaluate(() =>
    Array.from({ length: 40 }, (_, k) => {
      const row = document
        .elementFromPoint(innerWidth / 2, 80 + k * 20)
        ?.closest<HTMLElement>('[data-item], [data-gap]')
      return row == null ? 'no row' : (row.dataset['item'] ?? 'a gap')
    }),
  )
const scrolled = () => page.evaluate(() => scrollY)

describe('UI 3 a list of hundreds', { timeout: TEST_MS }, () => {
  test('a long list renders the visible rows at once and the rest when idle, without moving anything', async () => {
    expect(await renderedCount()).toBeLessThan(FEW)
    expect(await viewportRows()).not.toContain('a gap')
    const seen = await viewportRows()
    await renderAllRows(page)
    await frame(page)
    expect(await page.locator('[data-gap]').count()).toBe(0)
    expect([await scrolled(), await viewportRows()]).toEqual([0, seen])
  })

  test('rows scrolled into view are rendered in the same frame, and do not move when the rest is rendered', async () => {
    for (const part of [0.5, 0.9, 0.2]) {
      await page.evaluate(
        (to) => window.scrollTo({ top: to * document.documentElement.scrollHeight, behavior: 'instant' }),
        part,
      )
      await frame(page)
      expect(await viewportRows()).not.toContain('a gap')
    }
    expect(await renderedCount()).toBeLessThan(COUNT)
    const seen = await viewportRows()
    await renderAllRows(page)
    await frame(page)
    expect(await viewportRows()).toEqual(seen)
  })

  test('the cluster panel opens within the viewport when a long list is scrolled', async () => {
    await page.evaluate(() => window.scrollTo({ top: document.documentElement.scrollHeight / 2, behavior: 'instant' }))
    await page.getByRole('button', { name: /^Cluster: / }).click()
    const heading = page.getByRole('complementary', { name: 'Cluster' }).getByRole('heading')
    await heading.waitFor()
    await frame(page)
    const { y } = (await heading.boundingBox())!
    expect(y).toBeGreaterThan(0)
    expect(y).toBeLessThan(page.viewportSize()!.height)
  })

  test('the keyboard reaches rows that are not rendered yet', async () => {
    const focused = () =>
      page.evaluate(() => document.activeElement?.closest<HTMLElement>('[data-item]')?.dataset['item'])
    await page.locator('[data-item="m.0"] input').focus()
    await page.keyboard.press('End')
    await expect.poll(focused).toBe(`m.${COUNT - 1}`)
    await page.keyboard.press('ArrowUp')
    await expect.poll(focused).toBe(`m.${COUNT - 2}`)
    expect(await renderedCount()).toBeLessThan(FEW)
  })

  test('all rows of a long list are rendered before printing', async () => {
    const printed = await page.evaluate(() => {
      window.dispatchEvent(new Event('beforeprint'))
      return document.querySelectorAll('[data-item]').length
    })
    expect(printed).toBe(COUNT)
  })

  test('a remote item added within the viewport appears at once while the list is only partly rendered', async () => {
    await page.evaluate(() => {
      const status = { is: 'agreed' } as const
      const added = { id: 'r.1', text: 'Rope', revision: 1, done: false, status }
      window.fake.remote((items) => [...items.slice(0, 2), added, ...items.slice(2)])
    })
    await page.locator('[data-item="r.1"]').waitFor()
    // Poll, because the rows below cover the new one while they slide down.
    await expect.poll(viewportRows).toContain('r.1')
  })

  test('rows that a search hid are rendered incrementally when the search ends', async () => {
    await renderAllRows(page)
    await page.keyboard.press('/')
    await page.keyboard.type('item 699')
    await expect.poll(renderedCount).toBe(1)
    await holdIdleCallbacks(page)
    await page.keyboard.press('Escape')
    await page.locator('[data-gap]').first().waitFor({ state: 'attached' })
    expect(await viewportRows()).not.toContain('a gap')
    await renderAllRows(page)
  })

  test('during a burst of remote changes only the visible rows are rendered, and the rest afterwards', async () => {
    await renderAllRows(page)
    const drawnOf = await page.evaluate(async (count) => {
      const real = performance.now.bind(performance)
      const at = real()
      // Freeze performance.now, so that the page sees a burst of changes that never ends.
      performance.now = () => at
      window.fake.remote((items) => [
        ...items.slice(0, 2),
        ...Array.from({ length: count }, (_, k) => ({ ...items[0]!, id: `r.${k}`, text: `Rope ${k}` })),
        ...items.slice(2),
      ])
      await new Promise((done) => requestAnimationFrame(() => setTimeout(done, 500)))
      const renderedCount = [...document.querySelectorAll<HTMLElement>('[data-item]')].filter((row) =>
        row.dataset['item']!.startsWith('r.'),
      )
      performance.now = real
      return { count: renderedCount.length, first: renderedCount[0]?.dataset['item'] }
    }, BURST)
    expect(drawnOf.first).toBe('r.0')
    expect(drawnOf.count).toBeLessThan(BURST / 2)
    expect(await viewportRows()).not.toContain('a gap')
    await page.waitForFunction((count) => document.querySelectorAll('[data-item]').length === count, COUNT + BURST, {
      polling: 100,
    })
  })

  test('a hundred rows added outside the viewport of a long list are rendered only when the browser is idle', async () => {
    await renderAllRows(page)
    await holdIdleCallbacks(page)
    const count = await page.evaluate(async () => {
      window.fake.remote((items) => [
        ...items,
        ...Array.from({ length: 100 }, (_, k) => ({ ...items[0]!, id: `r.${k}` })),
      ])
      await new Promise((done) => requestAnimationFrame(() => setTimeout(done)))
      return document.querySelectorAll('[data-item]').length
    })
    expect(count).toBeLessThan(COUNT + 100)
    await page.evaluate(() => window.idle())
    await page.waitForFunction((count) => document.querySelectorAll('[data-item]').length === count, COUNT + 100, {
      polling: 100,
    })
  })

  test('the focused add field stays visible while others add items, unless the user has scrolled away', async () => {
    await renderAllRows(page)
    const field = page.getByRole('combobox', { name: 'Add an item' })
    const othersAdd = async (id: string): Promise<void> => {
      await page.evaluate((id) => window.fake.remote((items) => [...items, { ...items[0]!, id, text: id }]), id)
      await page.locator(`[data-item="${id}"]`).waitFor({ state: 'attached' })
      await frame(page)
    }
    await field.focus()
    await frame(page)
    for (const id of ['r.1', 'r.2', 'r.3']) await othersAdd(id)
    const { y } = (await field.boundingBox())!
    expect(y).toBeGreaterThan(0)
    expect(y).toBeLessThan(page.viewportSize()!.height)
    await page.evaluate(() => window.scrollTo({ top: 1_000, behavior: 'instant' }))
    await frame(page)
    const seen = await viewportRows()
    await othersAdd('r.4')
    expect([await scrolled(), await viewportRows()]).toEqual([1_000, seen])
  })

  test('a remote edit in a long list updates only its own row in the DOM', async () => {
    await renderAllRows(page)
    const touched = await page.evaluate(async () => {
      const rows = new Set<string | undefined>()
      const observer = new MutationObserver((records) => {
        for (const { target } of records) {
          rows.add((target as Element).parentElement?.closest<HTMLElement>('[data-item]')?.dataset['item'])
        }
      })
      observer.observe(document.querySelector('[role=list]')!, {
        childList: true,
        characterData: true,
        attributes: true,
        subtree: true,
      })
      window.fake.remote((items) =>
        items.map((item) => (item.id === 'm.500' ? { ...item, text: 'Rope', revision: 2 } : item)),
      )
      await new Promise((done) => requestAnimationFrame(() => setTimeout(done)))
      return [...rows]
    })
    expect(touched).toEqual(['m.500'])
  })
})
