/** Unsubmitted text survives a crash, a killed browser and remote edits. */
import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { addBox, FIELDS } from './fields.ts'
import { galleryPages } from './gallery-pages.ts'

const TEST_MS = 60_000

const openPage = galleryPages()
let page: Page

async function open(query: string, phone = false): Promise<void> {
  page = await openPage(query, phone)
}

const texts = () => page.locator('[data-item] .text').allInnerTexts()
const actions = () => page.evaluate(() => window.fake.actions.map((action) => action.do))
const frames = () =>
  page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))))
const box = () => addBox(page)
const typedIn = () => page.evaluate(() => (document.activeElement as HTMLTextAreaElement).value)

async function reload(): Promise<void> {
  await page.reload()
  await page.waitForFunction(() => window.fake !== undefined)
  await frames()
}

/** Simulates a crash: reloads the page with sessionStorage as it was before any unload handler ran. */
async function crash(): Promise<void> {
  const stored = await page.evaluate(() => JSON.stringify(Object.entries(sessionStorage)))
  await page.addInitScript((stored) => {
    if (window.name === 'crashed') return
    window.name = 'crashed'
    for (const [key, value] of JSON.parse(stored)) sessionStorage.setItem(key, value)
  }, stored)
  await reload()
}

describe('unsubmitted text', { timeout: TEST_MS }, () => {
  test.each(['the add box', 'an item', 'an open line', 'the name'] as const)(
    'text typed in %s is restored after a crash, and submitted once',
    async (where) => {
      await open('state=list')
      await FIELDS[where](page)
      await page.keyboard.type(' and dice')
      const typed = await typedIn()
      await crash()
      const kept = where === 'the add box' ? await box().inputValue() : await typedIn()
      expect(kept).toBe(typed)
      await box().focus()
      await page.keyboard.press('End')
      if (where === 'the add box') await page.keyboard.press('Enter')
      await frames()
      const sent = { 'the add box': 'add', 'an item': 'edit', 'an open line': 'add', 'the name': 'rename' }[where]
      await expect.poll(actions).toEqual([sent])
      await reload()
      expect(await box().inputValue()).toBe('')
      expect(await actions()).toEqual([])
    },
  )

  test.each(['the add box', 'an item', 'an open line', 'the name'] as const)(
    'text typed in %s is restored in the next tab after the browser is killed',
    async (where) => {
      await open('state=list')
      await FIELDS[where](page)
      await page.keyboard.type(' and dice')
      const typed = await typedIn()
      const stored = await page.evaluate(() => JSON.stringify(Object.entries(localStorage)))
      // Discard what the page stores while it unloads, because a killed page runs no handlers.
      await page.addInitScript((stored) => {
        if (window.name === 'killed') return
        window.name = 'killed'
        sessionStorage.clear()
        localStorage.clear()
        for (const [key, value] of JSON.parse(stored)) localStorage.setItem(key, value)
      }, stored)
      await reload()
      expect(where === 'the add box' ? await box().inputValue() : await typedIn()).toBe(typed)
    },
  )

  test('two tabs of one list each keep their own unsubmitted text', async () => {
    await open('state=list')
    await box().fill('Rope')
    const [next] = await Promise.all([
      page.context().waitForEvent('page'),
      page.evaluate(() => void window.open(location.href, '_blank', 'noopener')),
    ])
    const other = addBox(next)
    await other.waitFor()
    await expect.poll(() => other.inputValue()).toBe('')
    await other.fill('Tent')
    await reload()
    await expect.poll(() => box().inputValue()).toBe('Rope')
    expect(await other.inputValue()).toBe('Tent')
    await next.close()
  })

  test("a duplicated tab does not inherit the original's unsubmitted text", async () => {
    await open('state=list')
    await box().fill('Rope')
    const [copy] = await Promise.all([page.waitForEvent('popup'), page.evaluate(() => void window.open(location.href))])
    const copied = copy.getByRole('combobox', { name: 'Add an item', exact: true })
    await expect.poll(() => copied.inputValue()).toBe('')
    await reload()
    await expect.poll(() => box().inputValue()).toBe('Rope')
    await copy.close()
  })

  test('an edit restored after a crash keeps its base revision when another user changes the item', async () => {
    await open('state=list')
    await FIELDS['an item'](page)
    await page.keyboard.type('!')
    await crash()
    await page.evaluate(() =>
      window.fake.remote((items) =>
        items.map((item) => (item.text === 'Playing cards' ? { ...item, text: 'Chess', revision: 5 } : item)),
      ),
    )
    await frames()
    await expect.poll(typedIn).toBe('Playing cards!')
    await page.keyboard.press('Escape')
    await expect
      .poll(() => page.evaluate(() => window.fake.actions))
      .toEqual([{ do: 'edit', id: 's1.10', revision: 1, was: 'Playing cards', text: 'Playing cards!' }])
  })

  test('a new row keeps its position and text when the item above it is deleted', async () => {
    await open('state=list')
    await FIELDS['an open line'](page)
    await page.keyboard.type('Dice')
    await page.evaluate(() => window.fake.remote((items) => items.filter((item) => item.text !== 'Playing cards')))
    await frames()
    await expect.poll(typedIn).toBe('Dice')
    await page.keyboard.press('Escape')
    await expect.poll(texts).toEqual(expect.arrayContaining(['Dice']))
    expect((await texts()).slice(-3)).toEqual(['Dice', 'Sunscreen', 'Oats, raisins, honey'])
  })

  test('items can be added when Web Storage throws a SecurityError', async () => {
    await open('state=list')
    await page.evaluate(() => {
      for (const kind of ['sessionStorage', 'localStorage'] as const) {
        Object.defineProperty(window, kind, {
          get: () => {
            throw new DOMException('forbidden', 'SecurityError')
          },
        })
      }
    })
    await box().focus()
    await page.keyboard.type('Rope\n')
    await expect.poll(async () => (await texts()).at(-1)).toBe('Rope')
  })
})
