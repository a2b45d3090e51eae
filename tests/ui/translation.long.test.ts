/**
 * Browser translation must not break rendering: a translated page keeps showing the same content as an untranslated
 * one.
 */
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { animate } from './gallery-pages.ts'
import { Gallery } from './gallery-site.ts'
import { frame } from './long-gallery.ts'
import { showOriginal, translate, type TranslatorMode } from './translator.ts'

const TEST_MS = 120_000
const MODES: readonly TranslatorMode[] = ['replaces', 'wraps', 'beside']
let gallery: Gallery
beforeAll(async () => {
  gallery = await Gallery.serve()
}, TEST_MS)
afterAll(() => gallery?.close())

/**
 * The page's text without translation marks. Leaves out live regions, whose content depends on timing when events
 * coincide.
 */
const pageText = (page: Page) =>
  page.evaluate(() => {
    for (const spoken of document.querySelectorAll<HTMLElement>('.hide[role]')) spoken.hidden = true
    return document.body.innerText.replaceAll(/[‹›]/g, '').replaceAll(/\s+/g, ' ')
  })

/** Runs the same actions on an untranslated page and on one page for each translator mode, and compares their text. */
class PageGroup {
  readonly original: Page
  readonly translated: readonly Page[]
  readonly #errors: string[]

  private constructor(original: Page, translated: readonly Page[], errors: string[]) {
    this.original = original
    this.translated = translated
    this.#errors = errors
  }

  static async open(query: string): Promise<PageGroup> {
    const errors: string[] = []
    const open = () => gallery.open(query, false, (error) => errors.push(error))
    const original = await open()
    const translated: Page[] = []
    for (const mode of MODES) {
      const page = await open()
      await page.evaluate(translate, mode)
      translated.push(page)
    }
    return new PageGroup(original, translated, errors)
  }

  async each(act: (page: Page) => Promise<unknown>): Promise<void> {
    await Promise.all([this.original, ...this.translated].map((page) => act(page).then(() => frame(page))))
    await expect.poll(() => this.#differences(), { timeout: 10_000 }).toEqual([])
  }

  async #differences(): Promise<readonly object[]> {
    const [expected, ...texts] = await Promise.all([this.original, ...this.translated].map(pageText))
    return texts.map((text, at) => ({ mode: MODES[at], text, expected })).filter(({ text }) => text !== expected)
  }

  async close(): Promise<void> {
    for (const page of [this.original, ...this.translated]) await page.close()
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

describe('in each translator mode', { timeout: TEST_MS }, () => {
  test('a translated page shows the same text as an untranslated one in every state', async () => {
    const pages = await PageGroup.open('state=list')
    const states = await pages.original.evaluate(() => Object.keys(window.screens))
    for (const state of states) {
      await pages.each((page) => page.evaluate((state) => window.fake.show(window.screens[state]!()), state))
    }
    for (const page of pages.translated) {
      expect(await page.evaluate(() => document.body.innerText.split('‹').length - 1)).toBeGreaterThan(5)
    }
    await pages.close()
  })

  test('a translated page stays up to date through remote edits, deletes, undo, menus and search', async () => {
    const pages = await PageGroup.open('state=list')
    // A deleted row fades out as a clone, which the translator sees too.
    await pages.each(animate)
    await pages.each((page) => remote(page, 'Water filter', { text: 'Butter' }))
    await pages.each((page) => page.evaluate(showOriginal))
    await pages.each((page) => remote(page, 'Butter', { done: true }))
    await pages.each((page) => remote(page, 'Playing cards', null))
    await pages.each((page) => page.getByRole('checkbox', { name: 'Tent, the big one' }).press('Delete'))
    await pages.each((page) => page.getByRole('checkbox', { name: 'Coffee, the good one' }).press('Delete'))
    await pages.each((page) => page.locator('.toast button').click())
    await pages.each((page) => page.getByRole('button', { name: 'List menu' }).click())
    await pages.each((page) => page.keyboard.press('Escape'))
    await pages.each((page) => page.keyboard.press('/'))
    for (const letter of 'rope') await pages.each((page) => page.keyboard.type(letter))
    await pages.each((page) => page.keyboard.press('Escape'))
    // Look inside the list only: a removed row is briefly rendered outside it.
    await pages.each((page) => page.getByRole('list', { name: 'Items' }).getByText('Butter').click())
    await pages.each((page) => page.keyboard.type(' and bread\n'))
    await pages.each((page) => page.keyboard.press('Escape'))
    await pages.close()
  })
})

test('item texts stay up to date even if a translator repeatedly replaces them', { timeout: TEST_MS }, async () => {
  const errors: string[] = []
  const page = await gallery.open('state=list', false, (error) => errors.push(error))
  const text = page.locator('[data-item="s1.6"] .text')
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
    expect(await text.innerText()).toBe(from.toUpperCase())
    await remote(page, from, { text: to })
    await expect.poll(() => text.innerText()).toBe(to)
  }
  await page.close()
  expect(errors).toEqual([])
})
