/** Browser translation must not break rendering: a translated page keeps showing the same content as an untranslated one. */
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { Gallery } from './gallery-site.ts'
import { showOriginal, translate, type TranslatorMode } from './translator.ts'

const TEST_MS = 120_000
let gallery: Gallery
beforeAll(async () => {
  gallery = await Gallery.serve()
}, TEST_MS)
afterAll(() => gallery?.close())

/** The page's text without translation marks. Leaves out live regions, whose content depends on timing when events coincide. */
const pageText = (page: Page) =>
  page.evaluate(() => {
    for (const spoken of document.querySelectorAll<HTMLElement>('.hide[role]')) spoken.hidden = true
    return document.body.innerText.replaceAll(/[‹›]/g, '').replaceAll(/\s+/g, ' ')
  })

/** Runs the same actions on an untranslated and a translated page, and compares their text. */
class PagePair {
  readonly #pages: readonly [Page, Page]
  readonly #errors: string[]

  private constructor(pages: readonly [Page, Page], errors: string[]) {
    this.#pages = pages
    this.#errors = errors
  }

  static async open(query: string, mode: TranslatorMode): Promise<PagePair> {
    const errors: string[] = []
    const open = () => gallery.open(query, false, (error) => errors.push(error))
    const pages = [await open(), await open()] as const
    await pages[1].evaluate(translate, mode)
    return new PagePair(pages, errors)
  }

  async both(act: (page: Page) => Promise<unknown>): Promise<void> {
    for (const page of this.#pages) await act(page)
    await this.saysTheSame()
  }

  async saysTheSame(): Promise<void> {
    await expect
      .poll(async () => (await pageText(this.#pages[1])) === (await pageText(this.#pages[0])), { timeout: 10_000 })
      .toBe(true)
      .catch(async () => {
        expect(await pageText(this.#pages[1])).toBe(await pageText(this.#pages[0]))
      })
  }

  /** The number of translated text nodes. */
  translations(): Promise<number> {
    return this.#pages[1].evaluate(() => document.body.innerText.split('‹').length - 1)
  }

  async close(): Promise<void> {
    for (const page of this.#pages) await page.close()
    expect(this.#errors).toEqual([])
  }
}

const remote = (page: Page, text: string, change: { readonly text?: string; readonly done?: boolean } | null) =>
  page.evaluate(
    ([text, change]) =>
      window.fake.remote((items) =>
        items.flatMap((item) => (item.text !== text ? [item] : change === null ? [] : [{ ...item, ...change }])),
      ),
    [text, change] as const,
  )

describe.each(['replaces', 'wraps', 'beside'] as const)('a translator in mode "%s"', { timeout: TEST_MS }, (mode) => {
  test('a translated page shows the same text as an untranslated one in every state', async () => {
    const pair = await PagePair.open('state=list', mode)
    const states = await gallery
      .open('state=list', false, () => {})
      .then(async (page) => {
        const names = await page.evaluate(() => Object.keys(window.screens))
        await page.close()
        return names
      })
    for (const state of states) {
      await pair.both((page) => page.evaluate((state) => window.fake.show(window.screens[state]!()), state))
    }
    expect(await pair.translations()).toBeGreaterThan(5)
    await pair.close()
  })

  test('a translated page stays up to date through remote edits, deletes, undo, menus and search', async () => {
    const pair = await PagePair.open('state=list', mode)
    await pair.both((page) => remote(page, 'Water filter', { text: 'Butter' }))
    await pair.both((page) => page.evaluate(showOriginal))
    await pair.both((page) => remote(page, 'Butter', { done: true }))
    await pair.both((page) => remote(page, 'Playing cards', null))
    await pair.both((page) => page.getByRole('checkbox', { name: 'Tent, the big one' }).press('Delete'))
    await pair.both((page) => page.getByRole('checkbox', { name: 'Coffee, the good one' }).press('Delete'))
    await pair.both((page) => page.locator('.toast button').click())
    await pair.both((page) => page.getByRole('button', { name: 'List menu' }).click())
    await pair.both((page) => page.keyboard.press('Escape'))
    await pair.both((page) => page.keyboard.press('/'))
    for (const letter of 'rope') await pair.both((page) => page.keyboard.type(letter))
    await pair.both((page) => page.keyboard.press('Escape'))
    // Look inside the list only: a removed row is briefly rendered outside it.
    await pair.both((page) => page.getByRole('list', { name: 'Items' }).getByText('Butter').click())
    await pair.both((page) => page.keyboard.type(' and bread\n'))
    await pair.both((page) => page.keyboard.press('Escape'))
    await pair.close()
  })
})

test('item texts stay up to date even if a translator repeatedly replaces them', { timeout: TEST_MS }, async () => {
  const errors: string[] = []
  const page = await gallery.open('state=list', false, (error) => errors.push(error))
  const words = page.locator('[data-item="s1.6"] .text')
  const translateRows = () =>
    page.evaluate(() => {
      for (const span of document.querySelectorAll('[data-item] .text span')) {
        const [outer, inner] = [document.createElement('font'), document.createElement('font')]
        inner.textContent = span.textContent.toUpperCase()
        outer.append(inner)
        span.replaceChildren(outer)
      }
    })
  for (const [from, to] of [
    ['Water filter', 'Butter'],
    ['Butter', 'Bread'],
  ] as const) {
    for (let times = 0; times < 3; times++) await translateRows()
    expect(await words.innerText()).toBe(from.toUpperCase())
    await remote(page, from, { text: to })
    await expect.poll(() => words.innerText()).toBe(to)
  }
  await page.close()
  expect(errors).toEqual([])
})
