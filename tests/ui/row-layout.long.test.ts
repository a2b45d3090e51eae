/**
 * Layout around the rows: at most one remark per row, the stacking of the add field, text alignment in any script, and
 * focus keys.
 */
import { expect, test } from 'vitest'
import { galleryPages } from './gallery-pages.ts'
import { frame } from './long-gallery.ts'

const openPage = galleryPages()
const TEST_MS = 60_000

test('a row shows at most one remark, even while hovered', { timeout: TEST_MS }, async () => {
  const page = await openPage('state=alone')
  const twice: string[] = []
  let remarks = 0
  for (const state of ['alone', 'late', 'taken', 'typing', 'back']) {
    await page.evaluate((state) => window.fake.show(window.screens[state]!()), state)
    await frame(page)
    for (const row of await page.locator('[data-item]').all()) {
      await row.hover()
      const said = await row.evaluate((row) => {
        const offer = row.querySelector('.take')
        const offered =
          offer === null ? [] : [getComputedStyle(offer, '::after')].filter(({ display }) => display !== 'none')
        return [...row.querySelectorAll('.say')].filter((said) => said.checkVisibility()).length + offered.length
      })
      remarks += said
      if (said > 1) twice.push(`${state}: ${await row.innerText()}`)
    }
  }
  expect(twice).toEqual([])
  expect(remarks).toBeGreaterThan(20)
})

test('the add field does not cover the cluster panel beside the list', { timeout: TEST_MS }, async () => {
  const page = await openPage('state=cluster')
  await page.setViewportSize({ width: 1_280, height: 600 })
  const seen = await page.evaluate(() => {
    const { left } = document.querySelector('aside')!.getBoundingClientRect()
    const { top, height } = document.querySelector('form.add')!.getBoundingClientRect()
    return document.elementFromPoint(left + 5, top + height / 2)?.closest('aside, main')?.tagName
  })
  expect(seen).toBe('ASIDE')
})

test('the add field covers the remarks of rows that scroll behind it', { timeout: TEST_MS }, async () => {
  const page = await openPage('state=taken')
  await page.setViewportSize({ width: 1_280, height: 500 })
  const remark = page.locator('.say').last()
  await remark.evaluate((said) => {
    const box = document.querySelector('form.add')!.getBoundingClientRect()
    scrollBy(0, said.getBoundingClientRect().top - box.top - 8)
  })
  // An IntersectionObserver docks the field, and its callback is a task that later frames can overtake.
  await page.locator('form.add[data-foot=docked]').waitFor()
  const covered = await remark.evaluate((said) => {
    const box = document.querySelector('form.add')!.getBoundingClientRect()
    const { left, top, height } = said.firstElementChild!.getBoundingClientRect()
    const seen = document.elementFromPoint(left + 5, top + height / 2)
    return { isBehind: top > box.top && top < box.bottom, seen: seen === null ? null : said.contains(seen) }
  })
  expect(covered).toEqual({ isBehind: true, seen: false })
})

test.each(['en-US', 'ar-EG'])(
  "an item's text starts next to its checkbox in any script, with locale %s",
  { timeout: TEST_MS },
  async (locale) => {
    const page = await openPage('state=list', false, locale)
    await page.evaluate(() => {
      const texts = ['קנה חלב', 'Milk', 'حليب']
      window.fake.remote(() =>
        texts.map((text, at) => ({ id: `x${at}`, text, revision: 1, done: false, status: { is: 'agreed' } })),
      )
    })
    await page.getByRole('checkbox', { name: 'Milk' }).waitFor()
    const gaps = () =>
      page.locator('[data-item]').evaluateAll((rows) =>
        rows.map((row) => {
          const range = document.createRange()
          range.selectNodeContents(row.querySelector('.text > span')!)
          const [textBox, box] = [range.getBoundingClientRect(), row.querySelector('.check i')!.getBoundingClientRect()]
          return Math.round(Math.max(textBox.left - box.right, box.left - textBox.right))
        }),
      )
    await expect.poll(gaps).toHaveLength(3)
    expect((await gaps()).filter((gap) => gap > 24)).toEqual([])
  },
)

test(
  'Escape in the add field focuses the last row, and C moves the focus to the cluster panel and back',
  { timeout: TEST_MS },
  async () => {
    const page = await openPage('state=list')
    const focused = () => page.evaluate(() => document.activeElement?.getAttribute('aria-label') ?? null)
    const last = await page.locator('[data-item] input').last().getAttribute('aria-label')
    await page.getByRole('combobox', { name: 'Add an item' }).press('Escape')
    await expect.poll(focused).toBe(last)
    await page.keyboard.press('ArrowUp')
    const before = await focused()
    expect([null, last]).not.toContain(before)
    await page.keyboard.press('c')
    await expect.poll(focused).toBe('Cluster')
    await page.keyboard.press('c')
    await expect.poll(focused).toBe(before)
  },
)
