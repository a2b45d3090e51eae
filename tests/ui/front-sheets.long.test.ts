/** The front page's sheets when a list or a file cannot be read. */
import { readFile } from 'node:fs/promises'
import { expect, test } from 'vitest'
import { dropOrPaste } from '../support/drop-or-paste.ts'
import { galleryPages } from './gallery-pages.ts'

const openPage = galleryPages()

test('exporting all lists saves the readable ones and names those that could not be read', async () => {
  const page = await openPage('state=front')
  await page.evaluate(() => {
    const front = window.screens['front']!()
    if (front.at !== 'front') throw new Error('This is no front page.')
    const missing = front.lists![1]!.id
    window.fake.show({ ...front, copyOf: async (id) => (id === missing ? null : front.copyOf(id)) })
  })
  await page.getByRole('button', { name: 'Save a copy of everything' }).click()
  const sheet = page.getByRole('dialog')
  const [file] = await Promise.all([
    page.waitForEvent('download'),
    sheet.getByRole('button', { name: 'Save', exact: true }).click(),
  ])
  await sheet.getByRole('alert').getByText('Not in the copy: Saturday market').waitFor()
  const text = await readFile(await file.path(), 'utf8')
  expect(text.split('\n').filter((line) => /^[^[ ]/.test(line))).toEqual([
    'Island weekend',
    'Flat chores',
    'Board games to bring',
  ])

  await page.keyboard.press('Escape')
  await page.getByRole('button', { name: 'Actions for Saturday market' }).click()
  await page.getByRole('menuitem', { name: 'Save a copy…' }).click()
  await sheet.getByRole('button', { name: /^Text/ }).click()
  await sheet.getByRole('alert').getByText('Open the list, and save a copy there').waitFor()
})

test('K9: exporting all lists names those whose copy is behind the server', async () => {
  const page = await openPage('state=front')
  await page.evaluate(() => {
    const front = window.screens['front']!()
    if (front.at !== 'front') throw new Error('This is no front page.')
    const behind = front.lists![1]!.id
    window.fake.show({ ...front, copyOf: async (id) => ({ ...(await front.copyOf(id))!, isBehind: id === behind }) })
  })
  await page.getByRole('button', { name: 'Save a copy of everything' }).click()
  await page.getByRole('button', { name: 'Save', exact: true }).click()
  await page
    .getByRole('alert')
    .getByText(/lacks the latest changes to \W*Saturday market\W*\. /)
    .waitFor()
})

test('importing on the front page rejects a file without lists, and skips a list with too many items', async () => {
  const page = await openPage('state=first')
  await page.getByRole('button', { name: 'Settings' }).click()
  await page.getByRole('menuitem', { name: 'Import…' }).click()
  const sheet = page.getByRole('dialog', { name: 'Import' })
  const choose = (name: string, text: string): Promise<void> =>
    sheet.locator('input[type=file]').setInputFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(text) })
  await choose('lists.xlsx', 'PK\u0003\u0004')
  await sheet.getByRole('alert').getByText('damaged or incomplete').waitFor()
  await choose('nothing.txt', '\n\n')
  await sheet.getByRole('alert').getByText('No items found').waitFor()
  await expect.poll(() => sheet.getByRole('button', { name: /^Create/ }).isDisabled()).toBe(true)
  await choose('all.txt', `Long\r\n\r\n${'[ ] one\r\n'.repeat(5_001)}\r\nShort\r\n\r\n[x] one\r\n`)
  await sheet.getByRole('listitem').getByText('Leave out 1').waitFor()
  await sheet.getByRole('button', { name: 'Create 1 list', exact: true }).click()
  const actions = await page.evaluate(() => window.fake.actions)
  expect(actions).toEqual([{ do: 'create-all', lists: [{ name: 'Short', items: [{ text: 'one', done: true }] }] }])
})

test('a list with a web address that is pasted on the front page opens the preview', async () => {
  const page = await openPage('state=front')
  await dropOrPaste(page, 'paste', 'Flour\nRecipe https://example.org/pancakes\nEggs')
  await page.getByRole('dialog', { name: 'Import' }).getByText('3 items').waitFor()
  expect(await page.evaluate(() => window.fake.actions)).toEqual([])
})

test('importing on the front page leaves out only a row that is too long, and shows it', async () => {
  const page = await openPage('state=front', true)
  const rows = `${'[ ] Kite\r\n'.repeat(300)}[x] Saga ${'a'.repeat(2_000)}\r\n[x] Sail\r\n`
  await dropOrPaste(page, 'drop', `Trip\r\n\r\n${rows}`, 'Trip.txt')
  await page.getByText('301 items').waitFor()
  await page.locator('li.out', { hasText: 'Saga' }).getByText('Too long').waitFor()
  await page.getByRole('button', { name: 'Create 1 list' }).press('Enter')
  const items = [...Array.from({ length: 300 }, () => ({ text: 'Kite', done: false })), { text: 'Sail', done: true }]
  expect(await page.evaluate(() => window.fake.actions)).toEqual([
    { do: 'create-all', lists: [{ name: 'Trip', items }] },
  ])
})
