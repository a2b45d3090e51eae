/** Nothing covers the field in which the user types, and a toast never covers a notice. */
import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { galleryPages } from './gallery-pages.ts'

const openPage = galleryPages()

/** What the user sees in place of parts of the element. */
const coversOf = (page: Page, selector: string) =>
  page.locator(selector).evaluate(async (element) => {
    await new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))
    const { left, top, bottom, width, height } = element.getBoundingClientRect()
    if (top < -1 || bottom > visualViewport!.height + 1) return ['off screen']
    const parts = [0.1, 0.5, 0.9]
    const hits = parts.flatMap((x) => parts.map((y) => document.elementFromPoint(left + x * width, top + y * height)))
    return hits.filter((hit) => !element.contains(hit)).map((hit) => hit?.outerHTML.slice(0, 60))
  })
const expectUncovered = (page: Page, selector: string) =>
  expect.poll(() => coversOf(page, selector), { message: selector }).toEqual([])

async function showToast(page: Page, state: string): Promise<void> {
  await page.evaluate((state) => {
    const screen = window.screens[state]!()
    if (screen.at === 'list') {
      window.fake.show({ ...screen, view: { ...screen.view, toasts: [{ id: 1, is: 'deleted', text: 'Sunscreen' }] } })
    }
  }, state)
  await page.locator('.toast').waitFor()
}

/** Android's keyboard shrinks the window. */
const shrink = (page: Page, height: number) => page.setViewportSize({ ...page.viewportSize()!, height })
/** Safari's keyboard shrinks only the visual viewport. */
const overlay = (page: Page, height: number) =>
  page.evaluate(
    (value) => void Object.defineProperty(visualViewport!, 'height', { value }).dispatchEvent(new Event('resize')),
    height,
  )

async function openNameSheet(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'List menu' }).click()
  for (const name of ['Settings', 'You are Ana']) await page.getByRole('menuitem', { name }).click()
  await page.locator('dialog input:focus').waitFor()
}

const FIELDS: readonly (readonly [string, (page: Page) => Promise<void>])[] = [
  ['the add box', (page) => page.locator('[data-add]').tap()],
  ['the row editor', (page) => page.locator('[data-item] .text').nth(5).tap()],
  ['the search field', (page) => page.keyboard.press('/')],
  ['the title', (page) => page.locator('h1').getByText('Island weekend').tap()],
  ["a sheet's field", openNameSheet],
]

describe.each([
  ['upright, whose keyboard shrinks the window', { width: 390, height: 844 }, shrink, 420],
  ['upright, whose keyboard overlays the window', { width: 390, height: 700 }, overlay, 340],
  ['in landscape, whose keyboard shrinks the window', { width: 740, height: 360 }, shrink, 180],
  ['in landscape, whose keyboard overlays the window', { width: 740, height: 360 }, overlay, 180],
])('on a phone %s', (_, size, openKeyboard, height) => {
  test.each(FIELDS)('neither keyboard, toast nor notice covers %s', async (_, focus) => {
    const page = await openPage('state=no-majority', true)
    await page.setViewportSize(size)
    await focus(page)
    await openKeyboard(page, height)
    await showToast(page, 'no-majority')
    await expectUncovered(page, ':is(input, textarea):focus')
    if (focus !== openNameSheet) await expectUncovered(page, '.toast')
  })
})

test('the add box stays docked when the keyboard opens, and the list stays where it was', async () => {
  const page = await openPage('many=40', true)
  await page.locator('[data-add]').tap()
  await shrink(page, 420)
  await page.keyboard.type('Peaches')
  await expectUncovered(page, '[data-add]')
  expect(await page.evaluate(() => scrollY)).toBe(0)
})

test('a toast and a notice make way for an add box that grows', async () => {
  const page = await openPage('state=no-majority', true)
  await showToast(page, 'no-majority')
  await page.locator('[data-add]').fill('Ripe peaches '.repeat(10))
  for (const selector of ['[data-add]', '.toast', '.notice']) await expectUncovered(page, selector)
})

test('a notice does not cover a field that leaves it no room at either edge', async () => {
  const page = await openPage('state=no-majority', true)
  await page.locator('[data-add]').fill('Ripe peaches '.repeat(18))
  await overlay(page, 230)
  await expectUncovered(page, '[data-add]')
})

test('the hint about a duplicate stands beside the typed text', async () => {
  const page = await openPage('state=list', true)
  await page.locator('[data-add]').fill('Tent, the big one')
  const [field, hint] = [
    await page.locator('[data-add]').boundingBox(),
    await page.locator('.there', { hasText: /\w/ }).boundingBox(),
  ]
  expect(field!.x + field!.width).toBeLessThanOrEqual(hint!.x)
})

test("on a phone, a notice is clear of a toast, and its button of the window's edge", async () => {
  const page = await openPage('state=opened', true)
  await showToast(page, 'opened')
  await expectUncovered(page, '.notice')
  const button = (await page.locator('.notice').getByRole('button').boundingBox())!
  expect(page.viewportSize()!.width - button.x - button.width).toBeGreaterThanOrEqual(15.5)
})

test('a toast that has made way for the editor stays under the pointer when a press closes the editor', async () => {
  const page = await openPage('state=list')
  await shrink(page, 400)
  await page.locator('[data-item] .text').last().click()
  await showToast(page, 'list')
  await page.evaluate(() => {
    const [field, toast] = [':focus', '.toast'].map(
      (selector) => document.querySelector(selector)!.getBoundingClientRect().top,
    )
    scrollBy({ top: field! - toast!, behavior: 'instant' })
  })
  await expectUncovered(page, ':focus')
  const before = await page.locator('.toast').boundingBox()
  await page.locator('.toast button').hover()
  await page.mouse.down()
  await expectUncovered(page, '.toast')
  expect(await page.locator('.toast').boundingBox()).toEqual(before)
})
