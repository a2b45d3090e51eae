/** The lines below the title that lead to the user's refused versions and decide about them, by keyboard alone. */
import type { Page } from 'playwright-core'
import { expect, test, vi } from 'vitest'
import type { Item } from '../../client/view.ts'
import { galleryPages } from './gallery-pages.ts'
import { openLong, TEST_MS } from './long-gallery.ts'

vi.setConfig({ testTimeout: TEST_MS })
const openPage = galleryPages()

const button = (page: Page, name: string) => page.locator('main').getByRole('button', { name, exact: true })
const focusedRow = (page: Page) =>
  page.evaluate(() => document.activeElement?.closest<HTMLElement>('[data-item]')?.dataset['item'] ?? null)
const hasFocus = (page: Page) => page.evaluate(() => document.activeElement !== document.body)

/** Changes these items, and gives those that are no headings an offer. */
const offer = (page: Page, changes: Readonly<Record<string, Partial<Item>>>) =>
  page.evaluate((changes) => {
    const other = { text: 'Mine', by: null }
    window.fake.remote((items) =>
      items.map((item) => {
        const change = changes[item.id]
        return change === undefined ? item : { ...item, ...change, ...(!change.heading && { other }) }
      }),
    )
  }, changes)

/** Presses Show, and expects the focus on this row, with nothing covering its buttons. */
async function expectShowToReach(page: Page, id: string): Promise<void> {
  await button(page, 'Show').press('Enter')
  await expect.poll(() => focusedRow(page)).toBe(id)
  const keep = page.locator(`[data-item="${id}"]`).getByRole('button', { name: 'Keep this version' })
  const isOnTop = (element: Element): boolean => {
    const { x, y, width, height } = element.getBoundingClientRect()
    return document.elementFromPoint(x + width / 2, y + height / 2) === element
  }
  await expect.poll(() => keep.evaluate(isOnTop)).toBe(true)
}

test('C39: Show steps through the offers, in a folded section, among hidden done items and far down a long list', async () => {
  const page = await openLong(openPage, 700, true)
  await offer(page, {
    'm.1': { heading: true },
    'm.2': {},
    'm.4': { heading: true },
    'm.5': { done: true },
    'm.650': {},
  })
  await page.getByRole('switch').press('Enter')
  await page.locator('[data-item="m.1"] [data-fold]').press('Space')
  for (const id of ['m.3', 'm.5']) await page.locator(`[data-item="${id}"]`).waitFor({ state: 'detached' })
  for (const id of ['m.2', 'm.5', 'm.650', 'm.2']) await expectShowToReach(page, id)
})

test('C39: Show reaches an offer that a search hides', async () => {
  const page = await openLong(openPage, 20)
  await offer(page, { 'm.2': {} })
  await page.keyboard.press('/')
  await page.keyboard.type('Item 12')
  await page.locator('[data-item="m.2"]').waitFor({ state: 'detached' })
  await expectShowToReach(page, 'm.2')
})

test("C39: the focus survives Dismiss all, its Undo, and the decisions about a delete and the list's name", async () => {
  const page = await openPage('state=offers')
  const lines = () => button(page, 'Keep this version').count()
  const undo = page.locator('.toast').getByRole('button', { name: 'Undo' })
  for (const [pressed, left] of [
    [button(page, 'Dismiss all'), 1],
    [undo, 4],
    [button(page, 'Delete'), 3],
    [button(page, 'Use my version').first(), 2],
  ] as const) {
    await pressed.press('Enter')
    await expect.poll(lines).toBe(left)
    await expect.poll(() => hasFocus(page)).toBe(true)
  }
  await page.getByRole('heading', { name: 'Island days' }).waitFor()
  await page.getByText('2 of your changes were not applied').first().waitFor()
})
