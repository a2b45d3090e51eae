/**
 * A list of thousands renders only the rows near the viewport. Every way to reach an item must still reach all of them.
 */
import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { RENDERED_MAX } from '../../client/ui/rows/gradual-rows.svelte.ts'
import { animate, galleryPages } from './gallery-pages.ts'
import { frame, openLong, stopTimers, TEST_MS } from './long-gallery.ts'

const FULL = 5_000
/** Virtualized too, for the tests that render every row. */
const JUST_OVER = RENDERED_MAX + 1
/** The chunks near the viewport, and a few pinned ones. */
const RENDERED_ROWS_MAX = 350

const open = galleryPages()
let page: Page

async function openList(count = FULL, phone = false): Promise<void> {
  page = await openLong(open, count, phone)
  await page.evaluate(() => window.idle())
}

const row = (k: number) => page.locator(`[data-item="m.${k}"]`)
const renderedCount = () => page.locator('[data-item]').count()
const focused = () => page.evaluate(() => document.activeElement?.closest<HTMLElement>('[data-item]')?.dataset['item'])
const isOnScreen = (k: number) =>
  row(k).evaluate((row) => row.getBoundingClientRect().top >= 0 && row.getBoundingClientRect().bottom <= innerHeight)
const lastAction = () => page.evaluate(() => window.fake.actions.at(-1))

/** The id and position of the row in the middle of the window. Throws if a gap is there. */
const middleRow = () =>
  page.evaluate(() => {
    const row = document.elementFromPoint(innerWidth / 2, innerHeight / 2)!.closest<HTMLElement>('[data-item]')!
    return { k: Number(row.dataset['item']!.slice(2)), top: Math.round(row.getBoundingClientRect().top) }
  })

async function scrollTo(share: number): Promise<void> {
  await page.evaluate(
    (share) => window.scrollTo({ top: share * document.documentElement.scrollHeight, behavior: 'instant' }),
    share,
  )
  await frame(page)
}

describe('UI 3 a virtualized list', { timeout: TEST_MS }, () => {
  test('rows are rendered in the frame that scrolls to them, and released when they are far away', async () => {
    await openList()
    for (const share of [0.2, 0.8, 0.4, 0.6, 0.5]) {
      await scrollTo(share)
      expect(Math.abs((await middleRow()).k / FULL - share)).toBeLessThan(0.05)
      expect(await renderedCount()).toBeLessThanOrEqual(RENDERED_ROWS_MAX)
    }
    await scrollTo(1)
    expect(await isOnScreen(FULL - 1)).toBe(true)
  })

  test.each([false, true])(
    'rows of different heights move exactly as far as the page is scrolled (phone: %s)',
    async (phone) => {
      await openList(FULL, phone)
      await scrollTo(0.5)
      const { errors, corrections } = await page.evaluate(async () => {
        const step = async (by: number): Promise<{ error: number; correction: number }> => {
          const row = document.elementFromPoint(innerWidth / 2, innerHeight / 2)!.closest('[data-item]')!
          const [top, scroll] = [row.getBoundingClientRect().top, scrollY]
          window.scrollBy({ top: by, behavior: 'instant' })
          await new Promise((done) => requestAnimationFrame(() => setTimeout(done)))
          return {
            error: Math.abs(top - by - row.getBoundingClientRect().top),
            correction: Math.abs(scrollY - scroll - by),
          }
        }
        const steps = []
        for (const by of [-700, 700]) for (let k = 0; k < 14; k++) steps.push(await step(by))
        return {
          errors: steps.map(({ error }) => error),
          corrections: steps.slice(14).map(({ correction }) => correction),
        }
      })
      expect(Math.max(...errors)).toBeLessThan(2)
      // Released chunks keep their height. A correction would stop momentum scrolling on a phone.
      expect(Math.max(...corrections)).toBeLessThan(2)
    },
  )

  test('End, Home, the arrows and Tab reach rows that are not rendered, and a moved row stays on screen', async () => {
    await openList()
    await row(0).locator('input').focus()
    const press = async (key: string, k: number): Promise<void> => {
      await page.keyboard.press(key)
      await expect.poll(focused).toBe(`m.${k}`)
      await frame(page)
      expect(await isOnScreen(k)).toBe(true)
    }
    await press('End', FULL - 1)
    await press('ArrowUp', FULL - 2)
    await page.keyboard.press('Tab')
    await scrollTo(0.5)
    await press('Shift+Tab', FULL - 2)
    await press('Home', 0)
    await press('Alt+End', 0)
    await expect.poll(() => row(0).getAttribute('aria-posinset')).toBe(String(FULL))
    await press('ArrowUp', FULL - 1)
    await scrollTo(0.5)
    await press('ArrowUp', FULL - 2)
    expect(await renderedCount()).toBeLessThanOrEqual(RENDERED_ROWS_MAX)
  })

  test('the edited row keeps its element and the focus while it is scrolled far away', async () => {
    await openList()
    await scrollTo(0.5)
    await row((await middleRow()).k)
      .locator('.text')
      .click()
    const field = await page.locator('[data-item] textarea').elementHandle()
    await scrollTo(0.1)
    expect(await field.evaluate((field) => field === document.activeElement)).toBe(true)
    await page.keyboard.type('xyz')
    expect(await field.inputValue()).toContain('xyz')
  })

  test('the viewport stays put when others add and delete many items above it', async () => {
    await openList(FULL - 500)
    await animate(page)
    await scrollTo(0.5)
    const before = await middleRow()
    await page.evaluate(() =>
      window.fake.remote((items) => [...items.slice(0, 500).map((one) => ({ ...one, id: `r${one.id}` })), ...items]),
    )
    await frame(page)
    expect(await middleRow()).toEqual(before)
    await page.evaluate(() => window.fake.remote((items) => items.slice(1_200)))
    await frame(page)
    expect(await middleRow()).toEqual(before)
  })

  test('the search finds a row that is not rendered, and closing it restores the position', async () => {
    await openList()
    for (const share of [0.1, 0.2, 0.3, 0.4, 0.5]) await scrollTo(share)
    const before = await middleRow()
    await page.keyboard.press('/')
    await page.keyboard.type('item 4999')
    await expect.poll(() => page.locator('[data-item]').allInnerTexts()).toEqual([expect.stringContaining('Item 4999')])
    await page.keyboard.press('Escape')
    await row(before.k).waitFor()
    await frame(page)
    expect(await middleRow()).toEqual(before)
    expect(await renderedCount()).toBeLessThanOrEqual(RENDERED_ROWS_MAX)
  })

  test("the shortcut for the browser's Find renders every row without moving the page", async () => {
    await openList(JUST_OVER)
    await scrollTo(0.5)
    const before = await middleRow()
    expect(await row(900).count()).toBe(0)
    await page.keyboard.press('Control+f')
    expect(await renderedCount()).toBe(JUST_OVER)
    await frame(page)
    expect(await middleRow()).toEqual(before)
    await page.evaluate(() => (window as Window & { find?: (text: string) => boolean }).find!('Item 902'))
    expect(await page.evaluate(() => getSelection()!.toString())).toBe('Item 902')
  })

  test.each([400, JUST_OVER])(
    'after the shortcut for Find, the browser skips none of %i rows, as Safari 18 would not search them',
    async (count) => {
      await openList(count)
      await page.keyboard.press('Control+f')
      const values = await page
        .locator('.chunk')
        .evaluateAll((chunks) => chunks.map((chunk) => getComputedStyle(chunk).contentVisibility))
      expect(new Set(values)).toEqual(new Set(['visible']))
    },
  )

  test('printing renders every row, and releases them afterwards', async () => {
    await openList(JUST_OVER)
    const printed = await page.evaluateHandle(() => {
      const counts: number[] = []
      addEventListener('beforeprint', () => counts.push(document.querySelectorAll('[data-item]').length))
      return counts
    })
    // Like the browser's menu, this prints without a key press or a call from the page.
    await page.pdf({ pageRanges: '1' })
    expect(await printed.jsonValue()).toEqual([JUST_OVER])
    await expect.poll(renderedCount).toBeLessThanOrEqual(RENDERED_ROWS_MAX)
  })

  test('Select All, and a selection that spans released rows, copy every item in them', async () => {
    await openList()
    const copiedLines = async (): Promise<readonly string[]> => {
      await page.keyboard.press('Control+c')
      return (await page.evaluate(() => navigator.clipboard.readText())).split('\n')
    }
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
    const texts = await page.evaluate(() => {
      const { screen } = window.fake
      return screen.at === 'list' && 'items' in screen.view.list ? screen.view.list.items.map(({ text }) => text) : []
    })
    await scrollTo(0.3)
    await page.keyboard.press('Control+a')
    expect(await copiedLines()).toEqual(texts)

    const from = (await middleRow()).k
    await row(from).evaluate((row) => getSelection()!.selectAllChildren(row.querySelector('.text span')!))
    await scrollTo(0.7)
    const to = (await middleRow()).k
    await row(to).evaluate((row) => getSelection()!.extend(row.querySelector('.text span')!, 1))
    await scrollTo(0.1)
    expect(await copiedLines()).toEqual(texts.slice(from, to + 1))
  })

  test('screen readers get the position of each row, and a button that renders all rows', async () => {
    await openList(JUST_OVER)
    await scrollTo(0.5)
    const { k } = await middleRow()
    expect([await row(k).getAttribute('aria-posinset'), await row(k).getAttribute('aria-setsize')]).toEqual([
      `${k + 1}`,
      `${JUST_OVER}`,
    ])
    await row(k).locator('input').focus()
    await page.keyboard.press('Shift+Tab')
    expect(
      await page
        .getByRole('button', { name: 'Show all items at once' })
        .evaluate((one) => one === document.activeElement),
    ).toBe(true)
    await page.keyboard.press('Enter')
    await expect.poll(focused).toBe(`m.${k}`)
    expect(await renderedCount()).toBe(JUST_OVER)
  })

  test('a dragged row stays under the pointer while the page scrolls up through rows that were not rendered', async () => {
    await openList()
    await animate(page)
    await scrollTo(0.5)
    const { k } = await middleRow()
    await row(k).hover()
    const grip = (await row(k).locator('.grip').boundingBox())!
    await page.mouse.move(grip.x + 5, grip.y + 20)
    await page.mouse.down()
    await page.mouse.move(grip.x + 5, 300, { steps: 3 })
    const { y } = (await row(k).boundingBox())!
    for (let step = 0; step < 10; step++) {
      await page.evaluate(() => window.scrollBy({ top: -1_000, behavior: 'instant' }))
      await frame(page)
    }
    await frame(page)
    expect(Math.abs((await row(k).boundingBox())!.y - y)).toBeLessThan(2)
    await page.mouse.up()
    expect(await lastAction()).toMatchObject({ do: 'move', id: `m.${k}` })
    await frame(page)
    expect(Number(await row(k).getAttribute('aria-posinset'))).toBeLessThan(k - 150)
    expect(await isOnScreen(k)).toBe(true)
  })

  test('the summary of missed changes scrolls to a changed row that is not rendered', async () => {
    page = await open(`many=${FULL}&seen=90000`)
    await page.evaluate(() => {
      window.fake.remote((items) => items.with(4_000, { ...items[4_000]!, done: true }), {
        by: null,
        did: 'finished',
        item: 'm.4000',
        what: 'Rope',
      })
    })
    await page.locator('.since button').click()
    await frame(page)
    expect(await isOnScreen(4_000)).toBe(true)
  })

  test('a tick, a keystroke and an added item read as many items and change as many nodes with 4,800 items as with 1,200', async () => {
    const short = await workWith(1_200)
    const long = await workWith(4_800)
    expect(short.every(({ reads }) => reads > 0)).toBe(true)
    expect(long).toEqual(short)
  })
})

/**
 * For each of several edits near the end of the list: how many distinct items the UI reads, and how many rows change in
 * the DOM.
 */
async function workWith(count: number): Promise<readonly { reads: number; rows: number }[]> {
  page = await open(`many=${count}&agree=never`)
  const work = await page.evaluateHandle(() => {
    const work = { read: new Set<object>(), rows: new Set<Element | null>(), isPaused: false }
    const counted: ProxyHandler<object> = {
      get(item, key): unknown {
        if (!work.isPaused) work.read.add(item)
        return Reflect.get(item, key)
      },
    }
    window.fake.remote((items) => items.map((item) => new Proxy<typeof item>(item, counted)))
    // The fake list passes over all items for each action, which is not the UI's work.
    window.fake.actions.push = () => {
      work.isPaused = true
      queueMicrotask(() => (work.isPaused = false))
      return 0
    }
    new MutationObserver((records) => {
      for (const { target } of records) {
        work.rows.add((target instanceof Element ? target : target.parentElement)?.closest('[data-item]') ?? null)
      }
    }).observe(document.querySelector('[role=list]')!, {
      childList: true,
      characterData: true,
      attributes: true,
      subtree: true,
    })
    return work
  })
  const measure = async (...keys: string[]): Promise<{ reads: number; rows: number }> => {
    await work.evaluate(({ read, rows }) => [read.clear(), rows.clear()])
    for (const key of keys) {
      await page.keyboard.press(key)
      await frame(page)
    }
    return work.evaluate(({ read, rows }) => ({ reads: read.size, rows: rows.size }))
  }
  await frame(page)
  // A pending row gets its progress ring and label from timers, which would be counted for whichever edit is being
  // measured then.
  await stopTimers(page)
  await row(0).locator('input').focus()
  // The first letter in the add field indexes all texts.
  await measure('n', 'x', 'Backspace', 'ArrowUp', 'ArrowUp')
  return [await measure('Space'), await measure('ArrowUp', 'Enter', 'a', 'Escape'), await measure('n', 'x', 'Enter')]
}
