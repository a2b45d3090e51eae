/** List actions on the front page: export a list, rename it, and export or import all lists as one file. */
import { readFile } from 'node:fs/promises'
import type { Locator } from 'playwright-core'
import { afterAll, expect, test } from 'vitest'
import { TestEnvironment } from '../support/environment.ts'
import type { Tab } from '../support/tab.ts'

const environment = new TestEnvironment()
afterAll(() => environment.close())

/** Opens the menu of a list and chooses an entry, by keyboard alone. Returns the menu's button. */
async function choose({ page }: Tab, list: string, entry: string): Promise<Locator> {
  const opener = page.getByRole('button', { name: `Actions for ${list}` })
  await opener.focus()
  await page.keyboard.press('Enter')
  const item = page.getByRole('menuitem', { name: entry })
  while (!(await item.evaluate((one) => one === document.activeElement))) await page.keyboard.press('ArrowDown')
  await page.keyboard.press('Enter')
  return opener
}

/** Presses a button by keyboard and returns the name and the text of the file that is saved. */
async function download({ page }: Tab, button: Locator): Promise<readonly [name: string, text: string]> {
  await button.focus()
  const [file] = await Promise.all([page.waitForEvent('download'), page.keyboard.press('Enter')])
  return [file.suggestedFilename(), await readFile(await file.path(), 'utf8')]
}

test('K9: the front page exports a list that is closed or open in another tab, without disturbing that tab', () =>
  environment.play(async (scenario) => {
    const list = await scenario.createList('A', 'A1', 'Picnic')
    await list.add('Bread')
    await list.check('Bread')
    await scenario.agree()
    const front = await scenario.open('A', 'A2')
    const opener = await choose(front, 'Picnic', 'Save a copy…')
    const sheet = front.page.getByRole('dialog', { name: 'Save a copy' })
    expect(await download(front, sheet.getByRole('button', { name: /^Text/ }))).toEqual([
      'Picnic.txt',
      'Picnic\n\n[x] Bread\n',
    ])
    await sheet.waitFor({ state: 'detached' })
    await expect.poll(() => opener.evaluate((button) => button === document.activeElement)).toBe(true)

    await list.add('Butter')
    await expect.poll(async () => (await list.items()).length).toBe(2)
    await list.page.getByRole('link', { name: 'All lists' }).click()
    await choose(list, 'Picnic', 'Save a copy…')
    const [, json] = await download(list, list.page.getByRole('button', { name: /^Everything/ }))
    const items = [
      { text: 'Bread', done: true },
      { text: 'Butter', done: false },
    ]
    expect(JSON.parse(json)).toEqual({ flotilla: 1, name: 'Picnic', items })
    await expect.poll(() => list.page.evaluate(async () => (await navigator.locks.query()).held?.length)).toBe(0)
  }))

test('Rename on the front page opens the list with its name field focused, and the new name is agreed', () =>
  environment.play(async (scenario) => {
    const tab = await scenario.createList('A', 'A1', 'Lunch')
    await tab.page.getByRole('link', { name: 'All lists' }).click()
    await choose(tab, 'Lunch', 'Rename…')
    const field = tab.page.getByRole('textbox', { name: 'Name of the list' })
    await field.waitFor()
    await expect.poll(() => field.evaluate((one) => one === document.activeElement)).toBe(true)
    await tab.page.keyboard.type('Big picnic')
    await tab.page.keyboard.press('Enter')
    await tab.page.getByRole('heading', { name: 'Big picnic' }).waitFor()
    await scenario.agree()
    await tab.page.goBack()
    await tab.page.getByRole('link', { name: /Big picnic/ }).click()
    await tab.page.getByRole('button', { name: 'Big picnic' }).waitFor()
    await expect.poll(() => field.count()).toBe(0)
  }))

test('all lists are exported to one file, and importing that file creates them as new lists', () =>
  environment.play(async (scenario) => {
    const tab = await scenario.createList('C', 'C1', 'Picnic')
    await tab.add('Bread')
    await tab.check('Bread')
    await tab.add('Butter')
    await scenario.agree()
    await tab.page.getByRole('link', { name: 'All lists' }).click()
    await tab.createList('Picnic')
    await tab.page.getByRole('heading', { name: 'Picnic' }).waitFor()
    await tab.page.getByRole('link', { name: 'All lists' }).click()
    await tab.page.getByRole('button', { name: 'Save a copy of everything' }).click()
    const [name, text] = await download(tab, tab.page.getByRole('button', { name: 'Save', exact: true }))
    expect(name).toMatch(/^Flotilla \d{4}-\d{2}-\d{2}\.txt$/)
    expect(text).toBe('Picnic\n\n[ ] \n\nPicnic\n\n[x] Bread\n[ ] Butter\n')

    const other = await scenario.open('D', 'D1')
    await other.page.getByRole('textbox', { name: 'Name a new list' }).waitFor()
    expect(await other.page.getByRole('button', { name: 'Save a copy of everything' }).count()).toBe(0)
    await other.page.getByRole('button', { name: 'Settings' }).click()
    await other.page.getByRole('menuitem', { name: 'Import…' }).click()
    const sheet = other.page.getByRole('dialog', { name: 'Import' })
    await sheet.locator('input[type=file]').setInputFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(text) })
    await sheet.getByRole('button', { name: 'Create 2 lists' }).click()
    await expect.poll(() => other.page.getByRole('link', { name: /Picnic/ }).count()).toBe(2)
    await other.page.getByRole('link', { name: /Picnic 1 open/ }).click()
    await expect
      .poll(async () => (await other.items()).map(({ text, done }) => [text, done]))
      .toEqual([
        ['Bread', true],
        ['Butter', false],
      ])
    await other.add('Jam')
    await expect.poll(async () => (await other.items()).length).toBe(3)
  }))
