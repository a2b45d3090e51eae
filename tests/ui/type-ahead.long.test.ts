/** Typing on after Enter in *Name a new list*, while the list is still being created and opened. */
import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { galleryPages } from './gallery-pages.ts'
import { frame } from './long-gallery.ts'

const openPage = galleryPages()
const nameField = (page: Page) => page.getByRole('textbox', { name: 'Name a new list' })
const addBox = (page: Page) => page.getByRole('combobox', { name: 'Add an item' })
const rows = (page: Page) => page.locator('[data-item] .text').allInnerTexts()
const focused = (page: Page) => page.evaluate(() => document.activeElement!.getAttribute('aria-label'))

/** Submits a name. The front page then stays until the test shows another screen. */
async function create(isPhone = false): Promise<Page> {
  const page = await openPage('state=first', isPhone)
  await page.evaluate(() => (window.fake.opensNewLists = false))
  await nameField(page).fill('Game night')
  await page.keyboard.press('Enter')
  return page
}

async function show(page: Page, state: string, change: object = {}): Promise<void> {
  await page.evaluate(([name, more]) => window.fake.show({ ...window.screens[name]!(), ...more }), [
    state,
    change,
  ] as const)
  await frame(page)
}

describe('text that is typed while a new list opens', { timeout: 60_000 }, () => {
  test.each(['a desktop', 'a phone'])(
    'continues in the add box on %s, and each finished line is an item',
    async (device) => {
      const page = await create(device === 'a phone')
      await page.keyboard.type('\nDice\nCa')
      await show(page, 'looking')
      // S and C are shortcuts on a list's page.
      await page.keyboard.type('rds\nsc')
      await show(page, 'empty')
      await page.keyboard.type('ore pad')
      expect(await addBox(page).inputValue()).toBe('score pad')
      await expect.poll(() => rows(page)).toEqual(['Dice', 'Cards'])
      expect(await page.locator('textarea').count()).toBe(1)
    },
  )

  test("closes a phone's keyboard if there is none", async () => {
    const page = await create(true)
    await show(page, 'empty')
    expect(await page.evaluate(() => document.activeElement!.tagName)).toBe('BODY')
  })

  test('moves only when the input method has finished its word', async () => {
    const page = await create()
    const session = await page.context().newCDPSession(page)
    await session.send('Input.imeSetComposition', { text: 'みず', selectionStart: 2, selectionEnd: 2 })
    await show(page, 'empty')
    await session.send('Input.insertText', { text: '水' })
    await expect.poll(() => addBox(page).inputValue()).toBe('水')
    expect(await focused(page)).toBe('Add an item')
  })

  test('waits for the next attempt if the list could not be created, and leaves the name alone', async () => {
    const page = await create()
    await show(page, 'first', { problem: 'storage-full' })
    expect(await focused(page)).toBe('Name a new list')
    await page.keyboard.type('\nDice\nCa')
    await show(page, 'first', { problem: 'storage-full' })
    await page.keyboard.type('rds')
    expect(await nameField(page).inputValue()).toBe('Game night')
    await nameField(page).press('Enter')
    await show(page, 'empty')
    expect(await addBox(page).inputValue()).toBe('Cards')
    await expect.poll(() => rows(page)).toEqual(['Dice'])
  })

  test('is only a draft if the user has opened another list meanwhile', async () => {
    const page = await create()
    await page.keyboard.type('Dice\nCa')
    await show(page, 'list')
    expect(await addBox(page).inputValue()).toBe('Dice\nCa')
  })
})
