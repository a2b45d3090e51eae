/** Tests importing zip archives and Excel workbooks. */
import { randomBytes } from 'node:crypto'
import { describe, expect, test } from 'vitest'
import { FILE_BYTES } from '../../client/import/file-text.ts'
import { readArchive } from '../../client/import/archives.ts'
import { workbook, zip } from '../support/zip-files.ts'
import { asNewLists, preview } from './preview.ts'

const read = (file: string, bytes: Uint8Array) => readArchive(file, Uint8Array.from(bytes), ['en'])
const MB = 1024 * 1024

async function listsOf(file: string, bytes: Uint8Array): Promise<readonly string[] | string> {
  const texts = await read(file, bytes)
  return typeof texts === 'string' ? texts : texts.flatMap((one) => asNewLists(one.text, one.file))
}

/** Changes the central directory's record of an archive with one entry. */
function withRecord(bytes: Uint8Array, change: (record: Buffer) => void): Uint8Array {
  const copy = Buffer.from(bytes)
  change(copy.subarray(copy.lastIndexOf('PK\u0001\u0002')))
  return copy
}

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
    expect(await read('a.zip', zip({ 'a.txt': 'Milk' }).subarray(0, 40))).toBe('damaged')
    expect(
      await read('a.ods', zip({ mimetype: 'application/vnd.oasis.opendocument.spreadsheet', 'content.xml': '<a/>' })),
    ).toBe('workbook')
    expect(await read('a.xls', Uint8Array.of(0xd0, 0xcf, 0x11, 0xe0))).toBe('workbook')
  })

  test('pictures do not count towards the size limit, also in a nested archive', async () => {
    const takeout = zip({ 'Keep/photo.jpg': randomBytes(FILE_BYTES + MB), 'Keep/Trip.txt': 'Tent' }, 0)
    expect(await listsOf('takeout.zip', takeout)).toEqual(['Trip: Tent'])
    expect(await listsOf('outer.zip', zip({ 'Part-1.zip': takeout }))).toEqual(['Trip: Tent'])
  })

  test('nested archives and workbooks share one size limit', async () => {
    const inner = zip({ 'a.txt': 'a'.repeat(7 * MB) })
    expect(await read('a.zip', zip({ '1.zip': inner, '2.zip': inner }))).toHaveLength(2)
    expect(await read('a.zip', zip({ '1.zip': inner, '2.zip': zip({ '3.zip': inner, '4.zip': inner }) }))).toBe(
      'too-large',
    )
    expect(
      await read('a.zip', zip({ '1.zip': inner, '2.zip': inner, '3.xlsx': workbook({ A: [['a'.repeat(7 * MB)]] }) })),
    ).toBe('too-large')
  })

  test('a falsely declared size neither evades the limit nor truncates the text', async () => {
    const declaringFourBytes = (text: string): Uint8Array =>
      withRecord(zip({ 'a.txt': text }), (record) => record.writeUInt32LE(4, 24))
    expect(await listsOf('a.zip', declaringFourBytes('Milk\nEggs'))).toBe('damaged')
    expect(await read('a.zip', declaringFourBytes('a'.repeat(FILE_BYTES + 1)))).toBe('too-large')
  })

  test('an archive with a password is refused', async () => {
    expect(
      await read(
        'a.zip',
        withRecord(zip({ 'a.txt': 'Milk' }), (record) => record.writeUInt16LE(1, 8)),
      ),
    ).toBe('workbook')
  })

  test.each(['Einkäufe', 'Einka\u0308ufe', '買い物'])(
    'reads the UTF-8 name %s without the UTF-8 flag',
    async (name) => {
      const unflagged = withRecord(zip({ [`${name}.txt`]: 'Milk' }), (record) => record.writeUInt16LE(0, 8))
      expect(await listsOf('a.zip', unflagged)).toEqual([`${name.normalize()}: Milk`])
    },
  )

  test('reads a name in the DOS code page, as Windows writes it', async () => {
    const dos = withRecord(zip({ 'Eink_ufe.txt': 'Milk' }).with(30 + 4, 0x84), (record) =>
      record.writeUInt8(0x84, 46 + 4),
    )
    expect(await listsOf('a.zip', dos)).toEqual(['Einkäufe: Milk'])
  })

  test('reads Org files and workbooks in an archive, and skips the lock files of Office', async () => {
    const files = {
      'Home.org': '* DONE Tap',
      'Shop.xlsx': workbook({ Sheet1: [['Rye'], ['Oats']] }),
      '~$Shop.xlsx': 'Ana',
    }
    expect(await listsOf('a.zip', zip(files))).toEqual(['Home: ✓Tap', 'Shop: Rye | Oats'])
  })
})

describe('Excel workbook import', () => {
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

  test('skips hidden and very hidden sheets', async () => {
    const sheets = { Lookup: [['kg'], ['g']], Food: [['Rye'], ['Oats']], Macros: [['Run'], ['Stop']] }
    expect(await listsOf('Trip.xlsx', workbook(sheets, { Lookup: 'hidden', Macros: 'veryHidden' }))).toEqual([
      'Trip: Rye | Oats',
    ])
  })

  test('refuses a sheet with too many rows, but does not count rows that are only formatted', async () => {
    const rows = (cell: string): string[][] => Array.from({ length: 50_000 }, () => [cell])
    expect(await read('a.xlsx', workbook({ A: rows('Rye') }))).toBe('too-many-items')
    expect(await listsOf('a.xlsx', workbook({ A: [['Rye'], ['Oats'], ...rows('')] }))).toEqual(['a: Rye | Oats'])
  })

  test('creates one list for each non-empty sheet of a workbook', async () => {
    const texts = await read(
      'Trip.xlsx',
      workbook({ Food: [['Rye'], ['Oats']], Tools: [['Rope'], ['Kite']], Empty: [] }),
    )
    if (typeof texts === 'string') throw new Error(texts)
    expect(texts.flatMap(({ file, text }) => asNewLists(text, file))).toEqual([
      'Food: Rye | Oats',
      'Tools: Rope | Kite',
    ])
  })
})
