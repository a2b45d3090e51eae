/** Tests importing zip archives and Excel workbooks. */
import { strToU8, zipSync, type Zippable } from 'fflate'
import { describe, expect, test } from 'vitest'
import { FILE_BYTES } from '../../client/import/file-text.ts'
import { readArchive } from '../../client/import/archives.ts'
import { asNewLists, preview } from './preview.ts'

const zip = (files: Readonly<Record<string, string | Uint8Array>>) =>
  zipSync(
    Object.fromEntries(Object.entries(files).map(([name, text]) => [name, typeof text === 'string' ? strToU8(text) : text])) as Zippable,
  )
const read = (file: string, bytes: Uint8Array) => readArchive(file, Uint8Array.from(bytes), ['en'])

describe('zip archive import', () => {
  test('reads the lists in a zip archive and a nested one, skipping images and auxiliary files', async () => {
    const inner = zip({ 'Food.csv': 'Item,Done\nRye,yes\n' })
    const texts = await read(
      'takeout.zip',
      zip({
        'Takeout/archive_browser.html': '<html></html>',
        'Takeout/Keep/Trip.json': '{"title":"Trip","listContent":[{"text":"Tent","isChecked":true}]}',
        'Takeout/Keep/Trip.html': '<html></html>',
        'Takeout/Keep/photo.jpg': 'x',
        'Takeout/Keep/Labels.txt': 'Home',
        '__MACOSX/Takeout/._Trip.json': 'x',
        'Part-1.zip': inner,
      }),
    )
    if (typeof texts === 'string') throw new Error(texts)
    expect(texts.flatMap(({ file, text }) => asNewLists(text, file))).toEqual(['Trip: ✓Tent', 'Food: ✓Rye'])
  })

  test('rejects an archive that is too large when unzipped, corrupt, or in an unsupported office format', async () => {
    expect(await read('a.zip', zip({ 'a.txt': 'a'.repeat(FILE_BYTES), 'b.txt': 'b' }))).toBe('too-large')
    expect(await read('a.zip', zip({ 'a.txt': 'Milk' }).subarray(0, 40))).toBe('workbook')
    expect(await read('a.ods', zip({ mimetype: 'application/vnd.oasis.opendocument.spreadsheet', 'content.xml': '<a/>' }))).toBe('workbook')
    expect(await read('a.xls', Uint8Array.of(0xd0, 0xcf, 0x11, 0xe0))).toBe('workbook')
  })
})

describe('Excel workbook import', () => {
  const MAIN = 'http://schemas.openxmlformats.org/spreadsheetml/2006/main'
  const OFFICE = 'http://schemas.openxmlformats.org/officeDocument/2006/relationships'
  const cell = (value: string | boolean | number): string =>
    typeof value === 'string'
      ? `<c t="inlineStr"><is><t>${value}</t></is></c>`
      : `<c${typeof value === 'boolean' ? ' t="b"' : ''}><v>${Number(value)}</v></c>`
  const workbook = (sheets: Readonly<Record<string, readonly (readonly (string | boolean | number)[])[]>>) => {
    const names = Object.keys(sheets)
    const parts = names.map((name, at) => {
      const rows = sheets[name]!.map((cells, row) => {
        const placed = cells.map((value, column) => cell(value).replace('<c', `<c r="${'ABC'[column]}${row + 1}"`))
        return `<row r="${row + 1}">${placed.join('')}</row>`
      })
      return [`xl/worksheets/sheet${at + 1}.xml`, `<worksheet xmlns="${MAIN}"><sheetData>${rows.join('')}</sheetData></worksheet>`]
    })
    return zip({
      '[Content_Types].xml': '<Types xmlns="http://schemas.openxmlformats.org/package/2006/content-types"/>',
      'xl/workbook.xml':
        `<workbook xmlns="${MAIN}" xmlns:r="${OFFICE}"><sheets>` +
        `${names.map((name, at) => `<sheet name="${name}" sheetId="${at + 1}" r:id="r${at + 1}"/>`).join('')}</sheets></workbook>`,
      'xl/_rels/workbook.xml.rels':
        '<Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships">' +
        `${names.map((_, at) => `<Relationship Id="r${at + 1}" Type="${OFFICE}/worksheet" Target="worksheets/sheet${at + 1}.xml"/>`).join('')}</Relationships>`,
      ...Object.fromEntries(parts),
    })
  }

  test('reads a one-sheet workbook as a table, with boolean cells as the done state', async () => {
    const texts = await read(
      'Shop.xlsx',
      workbook({
        Sheet1: [
          ['Item', 'Amount', 'Done'],
          ['Milk; "fresh"', 2, true],
          ['Eggs', 6, false],
        ],
      }),
    )
    if (typeof texts === 'string') throw new Error(texts)
    expect(texts.map(({ file, text }) => preview(text, file))).toEqual(['(Item) | ✓Milk; "fresh" | Eggs'])
  })

  test('creates one list for each non-empty sheet of a workbook', async () => {
    const texts = await read('Trip.xlsx', workbook({ Food: [['Rye'], ['Oats']], Tools: [['Rope'], ['Kite']], Empty: [] }))
    if (typeof texts === 'string') throw new Error(texts)
    expect(texts.flatMap(({ file, text }) => asNewLists(text, file))).toEqual(['Food: Rye | Oats', 'Tools: Rope | Kite'])
  })
})
