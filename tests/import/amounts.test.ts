/** The amounts of a table become part of its items, and whatever else it holds is named. */
import { strFromU8, unzipSync } from 'fflate'
import { describe, expect, test } from 'vitest'
import { contentOf } from '../../client/import/parse.ts'
import { readFiles } from '../../client/import/read-sources.ts'
import type { Table } from '../../client/import/table.ts'
import { itemsAmong, type Unread } from '../../client/import/types.ts'
import { workbook, zip } from '../support/zip-files.ts'
import { show } from './preview.ts'

const named = ({ why, name }: Unread): string => `${why}: ${name}`

/** The items and what is named as not imported, with the guessed columns. */
async function read(content: string | Uint8Array<ArrayBuffer>, name = 'list.csv', language = 'en') {
  const unread: Unread[] = []
  const [source] = await readFiles([new File([content], name)], 'new-lists', [language], (one) => unread.push(one))
  if ('why' in source!) return { items: `<${source.why}>`, left: [] }
  const { content: found } = source!
  const lines = found.is === 'table' ? found.table.linesOf(found.table.likely) : found.lines
  if (found.is === 'table') unread.push(...found.table.unreadOf(found.table.likely))
  return { items: itemsAmong(lines).map(show).join(' | '), left: unread.map(named) }
}

const cellsOf = (csv: string): string[][] => csv.split('\n').map((line) => line.split(','))
const piped = (csv: string): string => csv.replaceAll(/.+/g, (line) => `| ${line.replaceAll(',', ' | ')} |`)
const PRICED = 'Item,Quantity,Unit,Price\nFlour,500,g,0.99\nSalt,1,,0.49'

describe.each<readonly [string, string, (csv: string) => string | Uint8Array<ArrayBuffer>]>([
  ['a CSV file', 'list.csv', (csv) => csv],
  ['CSV in a text', 'list.txt', (csv) => csv],
  ['copied cells', 'list.txt', (csv) => csv.replaceAll(',', '\t')],
  ['a workbook', 'list.xlsx', (csv) => workbook({ Sheet1: cellsOf(csv) })],
  ['a Markdown table', 'list.md', piped],
  ['an Org table', 'list.org', piped],
])('%s', (_, name, write) => {
  test.each([
    ['Item,Quantity\nScrews M4,20\nScrews M4,50', '20 Screws M4 | 50 Screws M4', []],
    [PRICED, '500 g Flour | Salt', ['column: Price']],
    ['Ingredient,Amount,Unit,Notes\nRice,1.5,kg,', '1.5 kg Rice', []],
    ['Amount,Unit,Food\nDairy,,\n1,l,oat milk', '§Dairy | 1 l oat milk', []],
    ['Item,Amount\nRent,800\nPower,60', 'Rent | Power', ['column: Amount']],
    ['Item,Quantity,Shop\nFigs,2,\n,3,Market', '2 Figs', ['row: 3, Market']],
  ])('%j gives %j, and names %j', async (csv, items, left) => {
    expect(await read(write(csv), name)).toEqual({ items, left })
  })
})

test.each([
  ['Rice\t2\nBeans\t3', '2 Rice | 3 Beans', []],
  ['500\tg\tFlour\n2\tl\tMilk', '500 g Flour | 2 l Milk', []],
  ['Rice\t0.99\nBeans\t1.20', 'Rice | Beans', ['column: Column 2']],
  ['1\tRice\n2\tBeans\n3\tFigs', 'Rice | Beans | Figs', ['column: Column 1']],
  ['TRUE\tRice\t2\nFALSE\tBeans', '✓2 Rice | Beans', []],
  ['TRUE\tRice', '✓Rice', []],
  ['Rice\tWAHR\nBeans\tFALSCH', '✓Rice | Beans', []],
  ['Item\tDone\nRice\tyes\nBeans\tno\nMilk\t', '✓Rice | Beans | Milk', []],
  ['Erledigt\tWas\tMenge\nx\tReis\t2\n\tBohnen\t1', '✓2 Reis | Bohnen', []],
  ['Item\tQuantity (kg)\n☑ Rice\t1\n☐ Beans\t-', '✓1 kg Rice | Beans', []],
  ['Item\tAmount\nRice\t500 g\nEggs\t6', '500 g Rice | 6 Eggs', []],
  ['Item\tQty\tUnit\nSalt\t\tpinch\nEggs\t6\t', 'pinch Salt | 6 Eggs', []],
  ['Title\tList\tQuantity\tShop\nFigs\tFood\t2\tMarket', '2 Figs', ['column: Shop']],
])('the cells %j give %j, and name %j', async (text, items, left) => {
  expect(await read(text, 'list.txt')).toEqual({ items, left })
})

test('the unused columns of every table in a document are named', async () => {
  const tools = piped('Item,Qty,Shop\nNails,40,Yard')
  for (const text of [`${piped(PRICED)}\n\n${tools}`, `# Food\n\n${piped(PRICED)}\n\n# Tools\n\n${tools}`]) {
    const { items, left } = await read(text, 'list.md')
    expect(items).toContain('40 Nails')
    expect(left.filter((one) => one.startsWith('column'))).toEqual(['column: Price', 'column: Shop'])
  }
})

test.each([
  ['list.csv', PRICED],
  ['list.md', piped(PRICED)],
])('the items and the unused columns of %s follow the chosen amount column', (name, text) => {
  const { table } = contentOf(name, text) as { readonly table: Table }
  const chosen = (amounts: number | null) => [
    itemsAmong(table.linesOf(0, null, null, amounts)).map(show),
    table.unreadOf(0, null, null, amounts).map((one) => one.name),
  ]
  expect(table.amounts).toEqual(['Quantity', 'Price'])
  expect(chosen(null)).toEqual([
    ['Flour', 'Salt'],
    ['Quantity', 'Unit', 'Price'],
  ])
  expect(chosen(1)).toEqual([
    ['0.99 Flour', '0.49 Salt'],
    ['Quantity', 'Unit'],
  ])
})

describe('a workbook with distant cells', () => {
  function withCells(cells: readonly (readonly [column: string, row: number])[]): Uint8Array<ArrayBuffer> {
    const rows = [['Item', 'Quantity'], [{ text: 'Dairy', columns: 2 }], ['Milk', 2], ['Eggs', 6], ['', '']]
    const parts = unzipSync(workbook({ Sheet1: rows }))
    const added = cells.map(
      ([column, row]) => `<row r="${row}"><c r="${column}${row}" t="inlineStr"><is><t>q</t></is></c></row>`,
    )
    const sheet = 'xl/worksheets/sheet1.xml'
    return zip({ ...parts, [sheet]: strFromU8(parts[sheet]!).replace('</sheetData>', `${added.join('')}$&`) })
  }

  test('gives its items and sections despite a stray letter in BAA4000, and names the letter', async () => {
    expect(await read(withCells([['BAA', 4000]]), 'list.xlsx')).toEqual({
      items: '§Dairy | 2 Milk | 6 Eggs',
      left: ['row: q'],
    })
  })

  test('is refused if thousands of rows and columns have content', async () => {
    const letters = (at: number): string => String.fromCharCode(65 + at / 676, 65 + ((at / 26) % 26), 65 + (at % 26))
    const diagonal = Array.from({ length: 3_000 }, (_, at) => [letters(at), at + 10] as const)
    expect((await read(withCells(diagonal), 'list.xlsx')).items).toBe('<too-large>')
  })
})

describe('a CSV table with amounts', () => {
  const CSV = 'Item,Quantity,Unit,Price\nCrème fraîche,200,g,0.99\nRice,1.5,kg,2.49\nSalt,1,,0.49\n'
  const CLEAN = { items: '200 g Crème fraîche | 1.5 kg Rice | Salt', left: ['column: Price'] }
  const utf16 = (): Buffer<ArrayBuffer> => Buffer.from(`\ufeff${CSV}`, 'utf16le')

  test.each<readonly [string, string | Uint8Array<ArrayBuffer>]>([
    ['UTF-8', CSV],
    ['semicolons', CSV.replaceAll(',', ';')],
    ['a byte order mark', `\ufeff${CSV}`],
    ['CRLF', CSV.replaceAll('\n', '\r\n')],
    ['quoted cells', CSV.replaceAll(/[^,\n]+/g, '"$&"')],
    ['UTF-16 LE', utf16()],
    ['UTF-16 BE', utf16().swap16()],
    ['windows-1252', Buffer.from(CSV, 'latin1')],
  ])('gives the clean result with %s', async (_, content) => {
    expect(await read(content)).toEqual(CLEAN)
  })

  test.each([
    ['semicolons', CSV.replaceAll(',', ';').replaceAll('.', ',')],
    ['quotes', CSV.replaceAll(/(\d)\.(\d+)/g, '"$1,$2"')],
  ])('keeps a decimal comma as the user wrote it, with %s', async (_, content) => {
    expect(await read(content)).toEqual({ ...CLEAN, items: '200 g Crème fraîche | 1,5 kg Rice | Salt' })
  })

  test.each(['Week 12\n\n', 'Week 12,,,\n,,,\n'])('names the title %j above its header', async (title) => {
    expect(await read(title + CSV)).toEqual({ ...CLEAN, left: ['aside: Week 12', 'column: Price'] })
  })

  test('gives the clean result in Shift JIS', async () => {
    const bytes = Buffer.from(
      '956996bc2c909497ca2c925088ca2c89bf8a690a8b8d93fb816992e18e899662816a2c322c967b2c3139380a82bd82dc82cb82ac2c332c8cc22c39380a',
      'hex',
    )
    expect(await read(bytes, 'list.csv', 'ja')).toEqual({
      items: '2 本 牛乳（低脂肪） | 3 個 たまねぎ',
      left: ['column: 価格'],
    })
  })
})

test('an app’s export names its comments and its rows without a title', async () => {
  const todoist = await read('TYPE,CONTENT,INDENT\nmeta,view_style=list,\ntask,Tent,1\nnote,Ask Ben,\n', 'trip.csv')
  expect(todoist.left).toEqual(['aside: Ask Ben'])
  const other = await read('Title,List,Quantity\nPegs,Trip,12\n,Trip,3\n', 'trip.csv')
  expect(other.left).toEqual(['row: Trip, 3'])
})
