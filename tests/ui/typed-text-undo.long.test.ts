/** Unsubmitted text is restored when the user undoes a paste or another change that consumed it. */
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
const frames = () =>
  page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))))
const box = () => addBox(page)

/** Pastes into the focused field. With `undo`, Ctrl+Z follows before the next frame. */
const paste = (text: string, undo = false) =>
  page.evaluate(
    async ([text, undo]) => {
      const clipboardData = new DataTransfer()
      clipboardData.setData('text/plain', text)
      const field = document.activeElement!
      field.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }))
      // Let the page react, without waiting for a frame.
      for (let k = 0; k < 10; k++) await Promise.resolve()
      if (undo) {
        field.dispatchEvent(new KeyboardEvent('keydown', { key: 'z', ctrlKey: true, bubbles: true, cancelable: true }))
      }
    },
    [text, undo] as const,
  )
/** The focused field's text, with a bar at the caret. */
const field = () =>
  page.evaluate(() => {
    const { value, selectionStart } = document.activeElement as HTMLTextAreaElement
    return `${value?.slice(0, selectionStart)}|${value?.slice(selectionStart)}`
  })

describe('undo and unsubmitted text', { timeout: TEST_MS }, () => {
  test("undoing a multi-line paste restores the add field's earlier text, and keeps what was typed since", async () => {
    await open('state=empty')
    await box().fill('Bread')
    await paste(Array.from({ length: 30 }, (_, k) => ` line ${k}`).join('\n'))
    await expect.poll(async () => (await texts()).length).toBe(30)
    await page.keyboard.type('Mil')
    await page.getByRole('button', { name: 'Undo' }).click()
    await expect.poll(field).toBe('Bread\nMil|')
    await expect.poll(texts).toEqual([])
  })

  test.each([
    ['once the pasted items are rendered', false],
    ['before the pasted items are rendered', true],
  ] as const)("Ctrl+Z after pasting lines restores the add field's text %s", async (_, atOnce) => {
    await open('state=list')
    const before = await texts()
    await box().fill('Buy ')
    await paste('Wrong\nlist', atOnce)
    if (!atOnce) {
      await expect.poll(texts).toEqual([...before, 'Buy Wrong', 'list'])
      await page.keyboard.press('Control+z')
    }
    await expect.poll(field).toBe('Buy |')
    expect(await texts()).toEqual(before)
    await page.keyboard.type('milk\n')
    await expect.poll(texts).toEqual([...before, 'Buy milk'])
  })

  test.each([false, true])(
    'Ctrl+Z after pasting lines into a new row restores its typed text (before the next frame: %s)',
    async (atOnce) => {
      await open('state=list')
      const before = await texts()
      await FIELDS['an open line'](page)
      await page.keyboard.type('Buy ')
      await paste('Wrong\nlist', atOnce)
      if (!atOnce) {
        await expect.poll(texts).toEqual(expect.arrayContaining(['Buy Wrong', 'list']))
        await page.keyboard.press('Control+z')
      }
      await expect.poll(field).toBe('Buy |')
      expect((await texts()).filter((text) => !before.includes(text) && text !== '')).toEqual([])
    },
  )

  test.each(['the add box', 'an item', 'an open line', 'the name'] as const)(
    'Ctrl+Z after a paste in %s removes only the pasted text',
    async (where) => {
      await open('state=list')
      await FIELDS[where](page)
      await page.keyboard.type(' and dice')
      const typed = await field()
      await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
      await page.evaluate(
        (text) => navigator.clipboard.writeText(text),
        where === 'the name' ? ' wrong\nwords' : ' wrong words\n',
      )
      await page.keyboard.press('Control+v')
      await expect.poll(field).toMatch(/ and dice wrong words\|$/)
      await page.keyboard.press('Control+z')
      await expect.poll(field).toBe(typed)
    },
  )

  test.each([
    ['pastes a list there', () => paste('Wrong\nlist')],
    ['splits it', () => page.keyboard.press('Enter')],
    ['joins it with the line above', () => page.keyboard.press('Home').then(() => page.keyboard.press('Backspace'))],
    ['deletes it', () => page.getByRole('toolbar').getByRole('button', { name: 'Delete' }).click()],
  ] as const)('text typed into an item survives when the user %s and then undoes that', async (_, act) => {
    await open('state=list', true)
    const before = await texts()
    await FIELDS['an item'](page)
    await page.keyboard.type(' and dice')
    for (let k = 0; k < 4; k++) await page.keyboard.press('ArrowLeft')
    await act()
    await frames()
    await page.evaluate(() => (document.activeElement as HTMLElement).blur())
    await frames()
    await page.keyboard.press('Control+z')
    await expect.poll(texts).toEqual(before.map((text) => (text === 'Playing cards' ? 'Playing cards and dice' : text)))
  })
})
