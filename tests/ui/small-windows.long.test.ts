/**
 * Small windows: 400 % zoom, a short window, and a phone in landscape with its keyboard open. Nothing is clipped, and
 * the focused control is always visible.
 */
import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { galleryPages } from './gallery-pages.ts'

const TEST_MS = 240_000
const STOPS_MAX = 60
const STATES = ['list', 'no-majority', 'replaced', 'waiting', 'empty', 'cluster', 'front', 'first'] as const
const WINDOWS = [
  ['at 400 % zoom', { width: 320, height: 256 }, false],
  ['in a short window', { width: 900, height: 300 }, false],
  ['on a phone in landscape with its keyboard open', { width: 740, height: 180 }, true],
] as const

const openPage = galleryPages()

/**
 * Controls and texts that reach beyond the sides of the window, and the width of the page if it is wider than the
 * window.
 */
const cutOff = (page: Page) =>
  page.evaluate(() => {
    const { scrollWidth, clientWidth } = document.documentElement
    const wide = scrollWidth > clientWidth ? [`the page: ${scrollWidth} px`] : []
    const seen = [...document.querySelectorAll('a, button, input, textarea, h1, h2, p, b')].filter((element) =>
      element.checkVisibility({ visibilityProperty: true }),
    )
    const out = seen.filter((element) => {
      const { left, right, width } = element.getBoundingClientRect()
      return width > 1 && (left < -1 || right > clientWidth + 1) && element.closest('.hide, [data-leaving]') === null
    })
    return [...wide, ...out.map((element) => element.outerHTML.slice(0, 120))]
  })

/** The focused control, and whether part of it is visible and uncovered. Null if nothing has the focus. */
const focused = (page: Page) =>
  page.evaluate(async () => {
    await new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))
    const control = document.activeElement
    if (control === null || control === document.body) return null
    const box = control.getBoundingClientRect()
    const [top, bottom] = [Math.max(box.top, 0), Math.min(box.bottom, innerHeight)]
    const there = document.elementFromPoint(box.left + box.width / 2, (top + bottom) / 2)
    const isSeen =
      bottom > top &&
      there !== null &&
      (control.contains(there) || there.contains(control) || there.closest('label') === control.closest('label'))
    return {
      isSeen,
      name: `${control.outerHTML.slice(0, 120)} at ${Math.round(box.top)}, under ${there?.outerHTML.slice(0, 60) ?? 'nothing'}`,
    }
  })

/** Presses the key until the focus leaves the page or is back at the first control. */
async function walk(
  page: Page,
  key: 'Tab' | 'ArrowDown',
): Promise<{ readonly reached: number; readonly hidden: readonly string[] }> {
  const names: string[] = []
  const hidden: string[] = []
  while (names.length < STOPS_MAX) {
    await page.keyboard.press(key)
    const found = await focused(page)
    if (found === null || found.name === names[0]) break
    names.push(found.name)
    if (!found.isSeen) hidden.push(found.name)
  }
  return { reached: names.length, hidden }
}

describe.each(WINDOWS)('%s', (_, viewport, phone) => {
  test('in a small window nothing is clipped, and every focused control is visible', { timeout: TEST_MS }, async () => {
    const page = await openPage('state=list', phone)
    await page.setViewportSize(viewport)
    const wrong: Record<string, unknown> = {}
    for (const state of STATES) {
      await page.evaluate((state) => window.fake.show(window.screens[state]!()), state)
      await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))))
      await page.evaluate(() => (document.activeElement as HTMLElement | null)?.blur())
      const cut = await cutOff(page)
      const { reached, hidden } = await walk(page, 'Tab')
      if (cut.length > 0 || hidden.length > 0 || reached < 2) wrong[state] = { cut, hidden, reached }
    }
    expect(wrong).toEqual({})
  })

  test(
    'in a small window menus and sheets are not clipped, and all their controls can be reached',
    { timeout: TEST_MS },
    async () => {
      const page = await openPage('state=list', phone)
      await page.setViewportSize(viewport)
      await page.getByRole('button', { name: 'List menu' }).click()
      expect(await cutOff(page)).toEqual([])
      const { reached, hidden } = await walk(page, 'ArrowDown')
      expect(hidden).toEqual([])
      expect(reached).toBeGreaterThan(6)
      await page.keyboard.press('Escape')
      for (const name of ['Share', 'Keyboard', 'You are Ana', 'Save a copy']) {
        if (name !== 'Share') await page.getByRole('button', { name: 'List menu' }).click()
        if (name !== 'Share') {
          await page.getByRole('menuitem', { name: name === 'Save a copy' ? 'More' : 'Settings' }).click()
        }
        await page
          .getByRole(name === 'Share' ? 'button' : 'menuitem', { name })
          .first()
          .click()
        await page.getByRole('dialog').waitFor()
        expect([name, await cutOff(page)]).toEqual([name, []])
        expect([name, (await walk(page, 'Tab')).hidden]).toEqual([name, []])
        await page.keyboard.press('Escape')
      }
    },
  )
})

test.each([false, true])(
  'in forced-colours mode, the focused control has an outline (phone: %s)',
  { timeout: TEST_MS },
  async (phone) => {
    const page = await openPage('state=no-majority', phone)
    await page.emulateMedia({ forcedColors: 'active' })
    const without: string[] = []
    let stops = 0
    for (; stops < STOPS_MAX; stops++) {
      await page.keyboard.press('Tab')
      const found = await page.evaluate(() => {
        const control = document.activeElement
        if (control === null || control === document.body) return null
        // For rows and the add field, the outline is on the container.
        const around = [control, control.closest('[data-item]'), control.closest('form')].filter(
          (element) => element !== null,
        )
        const isOutlined = around.some((element) => getComputedStyle(element).outlineStyle !== 'none')
        return { isOutlined, name: control.outerHTML.slice(0, 120) }
      })
      if (found === null) break
      if (!found.isOutlined) without.push(found.name)
    }
    expect(without).toEqual([])
    expect(stops).toBeGreaterThan(5)
  },
)
