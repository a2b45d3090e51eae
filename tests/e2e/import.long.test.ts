/**
 * Imports in the served page, under its Content Security Policy. tests/import and tests/ui/import-* have the variants
 * of each format.
 */
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Locator, Page } from 'playwright-core'
import { afterAll, expect, onTestFinished, test } from 'vitest'
import { dropOrPaste } from '../support/drop-or-paste.ts'
import { TestEnvironment } from '../support/environment.ts'
import type { Tab } from '../support/tab.ts'
import { wordDocument, workbook } from '../support/zip-files.ts'

type Files = Readonly<Record<string, string | Uint8Array>>

const environment = new TestEnvironment()
afterAll(() => environment.close())

const TOO_MANY = 'Too many lines. A list holds at most 5,000 items.'
const TOO_LONG = 'A line is too long. An item holds at most 2,000 characters.'
const KITE_AND_SAIL = ['✓Kite', 'Sail']
const numbered = (length: number): readonly string[] => Array.from({ length }, (_, at) => `Item ${at}`)
const sheetOf = (page: Page): Locator => page.getByRole('dialog', { name: 'Import' })
const rowsOf = (page: Page): Locator => sheetOf(page).locator('[aria-label=Preview] > li')

/** Runs `work` in a new list. Fails if the page violates its policy or starts a worker from a blob. */
const inList = (work: (tab: Tab) => Promise<void>): Promise<void> =>
  environment.play(async (scenario) => {
    const tab = await scenario.createList('A', 'A1', 'Trip')
    const { page } = tab
    expect((await page.request.get(scenario.url)).headers()['content-security-policy']).toContain("script-src 'self'")
    page.on('worker', (worker) => worker.url().startsWith('blob:') && tab.problems.push(`worker: ${worker.url()}`))
    // The scenario fails on any error in the console.
    const logViolations = (): void =>
      document.addEventListener('securitypolicyviolation', (event) =>
        console.error(`${event.violatedDirective}: ${event.blockedURI}`),
      )
    await page.addInitScript(logViolations)
    await page.evaluate(logViolations)
    await work(tab)
  })

/** Works on the front page and in a list. */
async function openSheet(page: Page): Promise<void> {
  await dropOrPaste(page, 'drop', '', 'empty.txt')
  await sheetOf(page).getByText('No items found.').waitFor()
}

async function closeSheet(page: Page): Promise<void> {
  await page.keyboard.press('Escape')
  await sheetOf(page).waitFor({ state: 'detached' })
}

/** Writes the files to a folder that lasts until the test ends. */
async function writeFolder(files: Files): Promise<string> {
  const root = await mkdtemp(join(tmpdir(), 'import-'))
  onTestFinished(() => rm(root, { recursive: true }))
  const folder = join(root, 'Export')
  await mkdir(folder)
  for (const [name, content] of Object.entries(files)) await writeFile(join(folder, name), content)
  return folder
}

async function choose(page: Page, files: Files): Promise<void> {
  const folder = await writeFolder(files)
  await openSheet(page)
  await sheetOf(page)
    .locator('input[type=file]')
    .setInputFiles(Object.keys(files).map((name) => join(folder, name)))
}

/** Closes the sheet and returns the lines that it would have added. Done lines start with ✓. */
async function readPreview(page: Page): Promise<readonly string[]> {
  await rowsOf(page).or(sheetOf(page).locator('[role=alert] > p')).first().waitFor()
  expect(await sheetOf(page).locator('[role=alert] > p').allTextContents()).toEqual([])
  const lines = await rowsOf(page).evaluateAll((rows) =>
    rows
      .filter((row) => !row.matches('.out'))
      .map((row) => `${row.matches('.done') ? '✓' : ''}${row.querySelector('span')!.textContent}`),
  )
  await closeSheet(page)
  return lines
}

async function previewOf(page: Page, files: Files): Promise<readonly string[]> {
  await choose(page, files)
  return readPreview(page)
}

async function expectTooManyLines(page: Page, name: string, content: string | Uint8Array): Promise<void> {
  await choose(page, { [name]: content })
  await sheetOf(page).getByRole('alert').getByText(TOO_MANY).waitFor()
  expect(await rowsOf(page).count(), name).toBe(0)
  await closeSheet(page)
}

const paste = (field: Locator, text: string): Promise<void> =>
  field.evaluate((element, text) => {
    const clipboardData = new DataTransfer()
    clipboardData.setData('text/plain', text)
    element.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }))
  }, text)

const run = (content: string): string => `<w:r>${content}</w:r>`
const textRun = (text: string): string => run(`<w:t>${text}</w:t>`)
const paragraph = (...runs: readonly string[]): string => `<w:p>${runs.join('')}</w:p>`
const TRIP_SHEET = [
  ['Item', 'Done'],
  ['Kite', true],
  ['Sail', false],
]

test('a web page is imported without loading or running anything, and so are the files of a dropped folder', () =>
  inList(async ({ page }) => {
    const styled =
      '<!doctype html><base href="https://pages.invalid/"><style>p { color: red }</style><script>alert(1)</script><img src="https://pictures.invalid/a.png">' +
      '<p style="text-decoration: line-through">Kite</p><p>Sail</p>'
    expect(await previewOf(page, { 'styled.html': styled })).toEqual(KITE_AND_SAIL)

    const files = {
      'a.org': '* TODO Rope',
      'b.xlsx': workbook({ Trip: TRIP_SHEET }),
      'c.docx': wordDocument(paragraph(textRun('Oar'))),
    }
    const data = { items: [], files: [await writeFolder(files)], dragOperationsMask: 1 }
    const session = await page.context().newCDPSession(page)
    for (const type of ['dragEnter', 'dragOver', 'drop'] as const) {
      await session.send('Input.dispatchDragEvent', { type, x: 5, y: 300, data })
    }
    expect((await readPreview(page)).toSorted()).toEqual(['Oar', 'Rope', 'Sail', '✓Kite'])
  }))

test('files with too many lines are refused and not drawn, and the front page creates a list from a workbook', () =>
  inList(async ({ page }) => {
    await expectTooManyLines(page, 'rows.csv', `Item,Done\n${numbered(39_000).join(',no\n')}`)
    await expectTooManyLines(page, 'lines.docx', wordDocument(paragraph(textRun('Rope')).repeat(50_000)))
    await page.getByRole('link', { name: 'All lists' }).click()
    await page.getByRole('textbox', { name: 'Name a new list' }).waitFor()
    await expectTooManyLines(page, 'lines.txt', numbered(50_000).join('\n'))
    await choose(page, { 'Boat.xlsx': workbook({ Sheet1: TRIP_SHEET }) })
    await sheetOf(page).getByRole('button', { name: 'Create 1 list' }).click()
    await sheetOf(page).waitFor({ state: 'detached' })
    await page.getByText('Boat', { exact: true }).first().waitFor()
  }))

test('a workbook with a sheet of more than 512 KiB is imported without a worker', () =>
  inList(async ({ page }) => {
    const rows = numbered(2_200).map((text, at) => [text, at, `Remark ${at} `.repeat(20), false])
    const large = workbook({ Stock: [['Item', 'Amount', 'Remark', 'Done'], ...rows] })
    expect(await previewOf(page, { 'stock.xlsx': large })).toEqual(numbered(2_200))
    const formatted = workbook({
      Trip: [...TRIP_SHEET, ...Array.from({ length: 5_000 }, () => Array.from({ length: 8 }, () => ''))],
    })
    expect(await previewOf(page, { 'formatted.xlsx': formatted })).toEqual(KITE_AND_SAIL)
  }))

test('a Word document is found through its relationships, with each text box once, and with hyphens, symbols and form checkboxes', () =>
  inList(async ({ page }) => {
    const box = `<w:txbxContent>${paragraph(textRun('Rope'))}</w:txbxContent>`
    const field = (state: string): string =>
      run(`<w:fldChar><w:ffData><w:checkBox>${state}</w:checkBox></w:ffData></w:fldChar>`)
    const body = [
      paragraph(
        textRun('Tent'),
        run(
          `<mc:AlternateContent><mc:Choice>${box}</mc:Choice><mc:Fallback>${box}</mc:Fallback></mc:AlternateContent>`,
        ),
      ),
      paragraph(textRun('Eggs 2'), run('<w:noBreakHyphen/>'), textRun('3')),
      paragraph(run('<w:sym w:font="Wingdings" w:char="F0FE"/>'), textRun('Kite')),
      paragraph(run('<w:sym w:font="Wingdings 2" w:char="00A3"/>'), textRun('Sail')),
      paragraph(field('<w:default w:val="0"/><w:checked/>'), textRun('Oar')),
      paragraph(field('<w:default w:val="1"/><w:checked w:val="0"/>'), textRun('Bait')),
      paragraph(textRun('Map'), field('<w:default w:val="1"/>')),
      paragraph(`<w:moveFrom>${textRun('Moved')}</w:moveFrom>`),
    ]
    const lines = await previewOf(page, { 'trip.docx': wordDocument(body.join(''), 'word/document2.xml') })
    expect(lines).toEqual(['Tent', 'Rope', 'Eggs 2\u20113', '✓Kite', 'Sail', '✓Oar', 'Bait', '✓Map'])
  }))

test('a paste that is too large is refused in every field, and what was typed there stays', () =>
  inList(async (tab) => {
    const { page } = tab
    const expectRefusals = async (field: Locator, messages: Locator): Promise<void> => {
      await field.fill('Rope')
      await paste(field, numbered(50_000).join('\n'))
      await messages.getByText(TOO_MANY).first().waitFor()
      // Like a phone keyboard's clipboard, this sends no paste event.
      await page.keyboard.insertText('a'.repeat(60_000))
      await messages.getByText(TOO_LONG).first().waitFor()
      expect(await field.inputValue()).toBe('Rope')
    }
    await dropOrPaste(page, 'paste', numbered(500_000).join('\n'))
    await sheetOf(page).getByText(TOO_MANY).waitFor()
    expect(await sheetOf(page).getByRole('textbox').inputValue()).toBe('')
    await expectRefusals(sheetOf(page).getByRole('textbox'), sheetOf(page))
    expect(await rowsOf(page).count()).toBe(1)
    await closeSheet(page)

    const addBox = page.getByRole('combobox', { name: 'Add an item' })
    await expectRefusals(addBox, page.locator('body'))
    await paste(addBox, numbered(7_000).join('\n'))
    await addBox.press('Enter')
    await page.locator('[data-item] .text').click()
    await expectRefusals(page.locator('[data-item] textarea'), page.locator('body'))
    expect((await tab.items()).map(({ text }) => text)).toEqual(['Rope'])
  }))
