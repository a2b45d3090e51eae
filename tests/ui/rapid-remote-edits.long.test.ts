/** Fifty remote edits a second must not disturb what the user types, composes or points at. */
import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import type { Item } from '../../client/view.ts'
import { FIELDS } from './fields.ts'
import { animate, galleryPages } from './gallery-pages.ts'

const TEST_MS = 60_000
const EVERY_MS = 20
const TYPED = ' and whatever else we need'

const openPage = galleryPages()

declare global {
  interface Window {
    /** The number of remote edits so far. */
    edits: number
  }
}

/**
 * Keeps adding, editing, ticking, moving and deleting items. The item with the text `spared` is only moved, and only if
 * `mayMove`.
 */
function startRemoteEdits(page: Page, spared: string, mayMove = true): Promise<void> {
  return page.evaluate(
    ({ spared, mayMove, every }) => {
      let seed = 7
      const prng = (sides: number): number => (seed = (seed * 48_271) % 2_147_483_647) % sides
      window.edits = 0
      const change = (items: readonly Item[]): readonly Item[] => {
        const at = prng(items.length)
        const item = items[at]!
        const rest = items.filter((one) => one !== item)
        const kind = items.length < 20 ? 0 : prng(5)
        if (kind === 0) {
          return [
            ...items.slice(0, at),
            { ...item, id: `r.${window.edits}`, text: `Rope ${window.edits}` },
            ...items.slice(at),
          ]
        }
        if (item.text === spared && !(kind === 4 && mayMove)) return items
        if (kind === 1) {
          return items.map((one) =>
            one === item ? { ...one, text: `${one.text}!`.slice(-40), revision: one.revision + 1 } : one,
          )
        }
        if (kind === 2) return items.map((one) => (one === item ? { ...one, done: !one.done } : one))
        return kind === 3 ? rest : [...rest.slice(0, at >> 1), item, ...rest.slice(at >> 1)]
      }
      setInterval(() => {
        window.edits++
        window.fake.remote(change)
      }, every)
    },
    { spared, mayMove, every: EVERY_MS },
  )
}

const field = (page: Page) =>
  page.evaluate(() => {
    const { value, selectionStart } = document.activeElement as HTMLTextAreaElement
    return { value, selectionStart }
  })

describe('under fifty remote edits a second', { timeout: TEST_MS }, () => {
  test.each(['the add box', 'an item', 'an open line', 'the name'] as const)(
    'typing in %s loses no letter and keeps the caret during rapid remote edits',
    async (where) => {
      const page = await openPage('state=list')
      await FIELDS[where](page)
      const { value } = await field(page)
      await startRemoteEdits(page, 'Playing cards')
      await page.keyboard.type(TYPED, { delay: EVERY_MS })
      const text = value + TYPED
      expect(await field(page)).toEqual({ value: text, selectionStart: text.length })
      for (let letter = 0; letter < 3; letter++) await page.keyboard.press('ArrowLeft')
      await page.waitForFunction((until) => window.edits >= until, await page.evaluate(() => window.edits + 25))
      expect(await field(page)).toEqual({ value: text, selectionStart: text.length - 3 })
    },
  )

  test('rapid remote edits do not interrupt an IME composition', async () => {
    const page = await openPage('state=list')
    await FIELDS['an item'](page)
    const { value } = await field(page)
    await startRemoteEdits(page, 'Playing cards')
    const cdp = await page.context().newCDPSession(page)
    await page.evaluate(() => {
      document.addEventListener(
        'compositionend',
        () => (document.body.dataset['ended'] = String(Number(document.body.dataset['ended'] ?? 0) + 1)),
      )
    })
    for (const text of ['に', 'にほ', 'にほん']) {
      await cdp.send('Input.imeSetComposition', { text, selectionStart: text.length, selectionEnd: text.length })
      await page.waitForFunction((until) => window.edits >= until, await page.evaluate(() => window.edits + 20))
    }
    expect(await page.evaluate(() => document.body.dataset['ended'])).toBe(undefined)
    await cdp.send('Input.insertText', { text: '日本' })
    expect((await field(page)).value).toBe(`${value}日本`)
  })

  test('the row under the pointer stays in place during rapid remote edits', async () => {
    const page = await openPage('many=200')
    await animate(page)
    await page.evaluate(() => window.scrollTo({ top: 3_000, behavior: 'instant' }))
    await page.mouse.move(500, 400)
    const text = await page.evaluate(() =>
      document.elementFromPoint(500, 400)!.closest<HTMLElement>('[data-item]')!.innerText.trim(),
    )
    await startRemoteEdits(page, text, false)
    const seen = await page.evaluate(async () => {
      const under = new Set<string | undefined>()
      while (window.edits < 100) {
        await new Promise((done) => requestAnimationFrame(done))
        under.add(document.elementFromPoint(500, 400)?.closest<HTMLElement>('[data-item]')?.innerText.trim())
      }
      return [...under]
    })
    expect(seen).toEqual([text])
  })
})
