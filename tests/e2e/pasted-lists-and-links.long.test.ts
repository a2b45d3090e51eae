/** Pasting lists and share links in the untidy forms in which they arrive from chats and notes. */
import { readFile } from 'node:fs/promises'
import { afterAll, describe, expect, test } from 'vitest'
import { TestEnvironment } from '../support/environment.ts'
import type { Tab } from '../support/tab.ts'

const environment = new TestEnvironment()
afterAll(() => environment.close())

const paste = (tab: Tab, text: string) =>
  tab.page.getByRole('combobox', { name: 'Add an item' }).evaluate((field, text) => {
    const clipboardData = new DataTransfer()
    clipboardData.setData('text/plain', text)
    field.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }))
  }, text)
const agreed = async (tab: Tab) => (await tab.items()).map(({ text, done }) => `${done ? '✓' : ''}${text}`)

describe('pasting a list', () => {
  test('a pasted list loses its bullets, keeps its check marks, is undone in one step, and survives export and re-import', () =>
    environment.play(async (scenario) => {
      const tab = await scenario.createList('A', 'A1', 'Picnic')
      await tab.add('[x] typed by hand')
      await scenario.agree()
      await paste(
        tab,
        '- Bananas\n1. Rice\n2) Beans\n[x] Salt\n- [x] Pepper\n☐ Soap\n☑ Towels\n\u200b\n-5 °C sleeping bag\r\n',
      )
      const list = [
        '[x] typed by hand',
        'Bananas',
        'Rice',
        'Beans',
        '✓Salt',
        '✓Pepper',
        'Soap',
        '✓Towels',
        '-5 °C sleeping bag',
      ]
      await expect.poll(() => agreed(tab)).toEqual(list)
      await tab.page.getByRole('checkbox').first().focus()
      await tab.page.keyboard.press('Control+z')
      await expect.poll(() => agreed(tab)).toEqual(list.slice(0, 1))
      await tab.page.keyboard.press('Control+Shift+z')
      await expect.poll(() => agreed(tab)).toEqual(list)

      await tab.page.getByRole('button', { name: 'List menu' }).click()
      await tab.page.getByRole('menuitem', { name: 'More' }).click()
      await tab.page.getByRole('menuitem', { name: 'Save a copy' }).click()
      const [saved] = await Promise.all([
        tab.page.waitForEvent('download'),
        tab.page.getByRole('button', { name: /^Text/ }).click(),
      ])
      expect(saved.suggestedFilename()).toBe('Picnic.txt')
      const other = await scenario.createList('A', 'A2', 'Another picnic')
      await paste(other, await readFile(await saved.path(), 'utf8'))
      await expect.poll(() => agreed(other)).toEqual(list)
    }))
})

describe('opening an untidy share link', () => {
  test('a share link with surrounding text opens from the address bar or the paste sheet, and the address is cleaned up', () =>
    environment.play(async (scenario) => {
      const tab = await scenario.createList('A', 'A1', 'Picnic')
      const { link } = tab
      const typed = await scenario.open('A', 'A2', `${link})%20see%20you?utm_source=chat`)
      await typed.page.getByRole('heading', { name: 'Picnic' }).waitFor()
      expect(typed.link).toBe(link)

      const pasted = await scenario.open('A', 'A3')
      await pasted.page.getByRole('button', { name: 'I have a link' }).click()
      const sheet = pasted.page.getByRole('dialog', { name: 'Paste the link' })
      const field = sheet.getByRole('textbox', { name: 'Paste the link' })
      await field.fill(link.slice(0, -3))
      await sheet.getByRole('button', { name: 'Open' }).click()
      await sheet.getByText('Part of this link is missing').waitFor()
      await field.fill(`Our list (${link.replace('#', '%23')}).`)
      await sheet.getByRole('button', { name: 'Open' }).click()
      await pasted.page.getByRole('heading', { name: 'Picnic' }).waitFor()
      expect(pasted.link).toBe(link)
    }))
})
