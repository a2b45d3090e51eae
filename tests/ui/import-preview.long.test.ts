/** What the import previews show: ticks, uncertain guesses, and the rows and sheets that are left out. */
import { unzipSync } from 'fflate'
import type { Locator, Page } from 'playwright-core'
import { expect, test } from 'vitest'
import { en } from '../../client/i18n/en.ts'
import { dropOrPaste, dropOrPasteAll } from '../support/drop-or-paste.ts'
import { wordDocument, workbook, zip } from '../support/zip-files.ts'
import { galleryPages } from './gallery-pages.ts'

const openPage = galleryPages()

const FOOD = 'Item,Bought on,Done\nRye,2026-03-02,no\nOats,2026-03-02,yes\nTotal,,\n'
const NOTES = 'Fill in one row for each thing.\nTick it when it is in the bag.\n'
const UNCLEAR = 'Item,In the van\nKite,yes\nSail,no\n'

const cellsOf = (csv: string) => csv.split('\n').map((line) => line.split(','))
const sheetOf = (page: Page): Locator => page.getByRole('dialog', { name: 'Import' })
const createdLists = (page: Page) =>
  page.evaluate(() => window.fake.actions.flatMap((one) => (one.do === 'create-all' ? one.lists : [])))

/** The items that a screen reader announces with the given state. */
async function announcedAs(page: Page, name: 'Done' | 'Not done'): Promise<readonly string[]> {
  await sheetOf(page).getByRole('listitem').first().waitFor()
  return sheetOf(page).getByRole('img', { name, exact: true }).locator('+ span').allTextContents()
}

test.each(['list', 'front'])(
  'the preview on the %s page announces each tick, and warns only of an uncertain guess',
  async (state) => {
    const page = await openPage(`state=${state}`)
    await dropOrPaste(page, 'drop', FOOD, 'Food.csv')
    expect([await announcedAs(page, 'Done'), await announcedAs(page, 'Not done')]).toEqual([['Oats'], ['Rye']])
    const warning = sheetOf(page).getByRole('status').getByText(en.importExport.uncertain)
    expect(await warning.count()).toBe(0)
    await sheetOf(page)
      .locator('input[type=file]')
      .setInputFiles({ name: 'Van.csv', mimeType: 'text/csv', buffer: Buffer.from(UNCLEAR) })
    await warning.waitFor()
  },
)

test('importing into a list leaves out a total and a sheet of notes, and says why', async () => {
  const page = await openPage('state=list')
  await dropOrPaste(page, 'drop', FOOD, 'Food.csv')
  await sheetOf(page).getByRole('listitem').filter({ hasText: 'Total' }).getByText('looks like a total').waitFor()
  await page.keyboard.press('Escape')
  await sheetOf(page).waitFor({ state: 'detached' })
  await dropOrPasteAll(page, 'drop', '', {
    'Trip.xlsx': [...workbook({ Sheet1: cellsOf(NOTES), Food: cellsOf(FOOD) })],
  })
  await page.getByRole('button', { name: 'Add 2 items' }).waitFor()
  await expect.poll(() => sheetOf(page).getByText('looks like notes').count()).toBe(2)
})

test('on the front page, a sheet of notes is left out until the user includes it, and columns can be corrected', async () => {
  const page = await openPage('state=front')
  await dropOrPasteAll(page, 'drop', '', { 'Sheet1.csv': NOTES, 'Van.csv': UNCLEAR })
  await page.getByRole('button', { name: 'Create 1 list' }).waitFor()
  await page.getByRole('button', { name: 'Include Sheet1' }).press('Enter')
  await page.getByRole('button', { name: 'Create 2 lists' }).waitFor()
  await page.keyboard.press('Enter')
  await page.getByRole('group', { name: 'Done column' }).getByRole('radio', { name: 'No column' }).press('ArrowRight')
  await expect.poll(() => announcedAs(page, 'Done')).toEqual(['Kite'])
  await page.getByRole('button', { name: 'Create 1 list' }).click()
  const items = [
    { text: 'Kite', done: true },
    { text: 'Sail', done: false },
  ]
  await expect.poll(() => createdLists(page)).toEqual([{ name: 'Van', items }])
})

test('on the front page, each of many lists shows its first items, and the others on request', async () => {
  const page = await openPage('state=front')
  const files = Array.from(
    { length: 80 },
    (_, n) => [`Trip ${n}.txt`, `[x] Kite ${n}\n[ ] Sail\n[ ] Oar\n[ ] Bait\n[x] Net ${n}`] as const,
  )
  await dropOrPasteAll(page, 'drop', '', Object.fromEntries(files))
  await expect.poll(() => announcedAs(page, 'Done')).toEqual(files.map((_, n) => `Kite ${n}`))
  await sheetOf(page).getByText('2 more').last().press('Enter')
  await expect.poll(async () => (await announcedAs(page, 'Done')).at(-1)).toBe('Net 79')
})

test('the preview names what it did not read, until another file is chosen', async () => {
  const page = await openPage('state=front')
  const parts = unzipSync(wordDocument('<w:p><w:r><w:t>Kite</w:t></w:r></w:p>'))
  const document = zip({ ...parts, 'word/footnotes.xml': '<w:p><w:t>The red one</w:t></w:p>' })
  const scans = Object.fromEntries(Array.from({ length: 5 }, (_, at) => [`Scan ${at}.pdf`, '%PDF']))
  await dropOrPasteAll(page, 'drop', '', { 'Trip.zip': [...zip({ 'Van.docx': document, ...scans })] })
  const note = page.getByRole('region', { name: 'Not imported' })
  await note.getByText('The red one').waitFor()
  await note.getByText('2 more').press('Enter')
  await note.getByText('Scan 4.pdf').waitFor()
  const cutOff = { name: 'Van.docx', mimeType: 'application/zip', buffer: Buffer.from(document.subarray(0, -30)) }
  await sheetOf(page).locator('input[type=file]').setInputFiles(cutOff)
  await page.getByRole('alert').getByText(en.importFailures.damaged).waitFor()
  expect(await note.count()).toBe(0)
})
