/** Words that were typed and not entered are never lost: not by a crash, a killed browser, or what others do. */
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
const frames = () => page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))))
const box = () => addBox(page)
const typedIn = () => page.evaluate(() => (document.activeElement as HTMLTextAreaElement).value)

async function reload(): Promise<void> {
  await page.reload()
  await page.waitForFunction(() => window.fake !== undefined)
  await frames()
}

/** The page ends without any event. Its storage stays as it was. */
async function crash(): Promise<void> {
  const stored = await page.evaluate(() => JSON.stringify(Object.entries(sessionStorage)))
  await page.addInitScript((stored) => {
    if (window.name === 'crashed') return
    window.name = 'crashed'
    for (const [key, value] of JSON.parse(stored)) sessionStorage.setItem(key, value)
  }, stored)
  await reload()
}

describe('words that were typed and not entered', { timeout: TEST_MS }, () => {
  test.each(['the add box', 'an item', 'an open line', 'the name'] as const)(
    'in %s is there after a crash, and is sent once',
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
      expect(await actions()).toEqual([sent])
      await reload()
      expect(await box().inputValue()).toBe('')
      expect(await actions()).toEqual([])
    },
  )

  test.each(['the add box', 'an item', 'an open line', 'the name'] as const)(
    'in %s is there in the next tab, after a phone ended the browser without any event',
    async (where) => {
      await open('state=list')
      await FIELDS[where](page)
      await page.keyboard.type(' and dice')
      const typed = await typedIn()
      const stored = await page.evaluate(() => JSON.stringify(Object.entries(localStorage)))
      // What the page does while it closes is undone: a killed one does nothing.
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

  test('stays with its tab while others open the list', async () => {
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
    expect(await box().inputValue()).toBe('Rope')
    expect(await other.inputValue()).toBe('Tent')
    await next.close()
  })

  test('belongs to this tab, not to its duplicate', async () => {
    await open('state=list')
    await box().fill('Rope')
    const [copy] = await Promise.all([page.waitForEvent('popup'), page.evaluate(() => void window.open(location.href))])
    const copied = copy.getByRole('textbox', { name: 'Add an item', exact: true })
    await expect.poll(() => copied.inputValue()).toBe('')
    await reload()
    expect(await box().inputValue()).toBe('Rope')
    await copy.close()
  })

  test('keeps the revision that was seen, when others change the words while the page is away', async () => {
    await open('state=list')
    await FIELDS['an item'](page)
    await page.keyboard.type('!')
    await crash()
    await page.evaluate(() =>
      window.fake.remote((items) => items.map((item) => (item.text === 'Playing cards' ? { ...item, text: 'Chess', revision: 5 } : item))),
    )
    await frames()
    expect(await typedIn()).toBe('Playing cards!')
    await page.keyboard.press('Escape')
    expect(await page.evaluate(() => window.fake.actions)).toEqual([
      { do: 'edit', id: 's1.10', revision: 1, was: 'Playing cards', text: 'Playing cards!' },
    ])
  })

  test('an open line stays in its place when the item above it is deleted', async () => {
    await open('state=list')
    await FIELDS['an open line'](page)
    await page.keyboard.type('Dice')
    await page.evaluate(() => window.fake.remote((items) => items.filter((item) => item.text !== 'Playing cards')))
    await frames()
    expect(await typedIn()).toBe('Dice')
    await page.keyboard.press('Escape')
    await expect.poll(texts).toEqual(expect.arrayContaining(['Dice']))
    expect((await texts()).slice(-3)).toEqual(['Dice', 'Sunscreen', 'Oats, raisins, honey'])
  })

  test('can be typed where nothing may be stored', async () => {
    await open('state=list')
    await page.evaluate(() => {
      for (const kind of ['sessionStorage', 'localStorage'] as const)
        Object.defineProperty(window, kind, {
          get: () => {
            throw new DOMException('forbidden', 'SecurityError')
          },
        })
    })
    await box().focus()
    await page.keyboard.type('Rope\n')
    await expect.poll(async () => (await texts()).at(-1)).toBe('Rope')
  })
})
