/** Converts the visible sheets of an Excel workbook to tab-separated text. */
import { LINES_MAX } from '../text/size.ts'
import { FILE_BYTES, ImportError, type FileText } from './file-text.ts'
import { baseName } from './file-names.ts'
import { decodeEntities, findTags, parseRelationships, readPart } from './office-parts.ts'
import { columnNumber, withSheetFormats } from './sheet-formats.ts'
import type { ReportUnread } from './types.ts'
import { DamagedZipError, zipUncompressed, type Zip } from './zip.ts'

export const WORKBOOK_PART = 'xl/workbook.xml'
const RELATIONSHIPS_PART = 'xl/_rels/workbook.xml.rels'
const RELATIONSHIP_TYPES = 'http://schemas.openxmlformats.org/officeDocument/2006/relationships'
/** The reader fills the rectangle up to the last row and column, however few cells have a value. */
const CELLS_MAX = 5_000_000
/** Excel's own limit. */
const COLUMNS_MAX = 16_384
/** The column and row of a cell that has content. Cells that are only formatted close themselves. */
const FILLED_CELL = /<(?:\w+:)?c\s(?:[^<>]{0,200}\s)?r=["']([A-Z]{1,3})(\d+)["'][^<>]{0,200}(?<!\/)>(?!<\/)/g
/** A tag up to its address or range, and that address or range. */
const ADDRESSED_TAG = /(<(?:\w+:)?(?:row|c|mergeCell|dimension)\s(?:[^<>]{0,200}\s)?r(?:ef)?=["'])([A-Z\d:]+)/g

/** `main`: the path of the part that lists the sheets. */
export async function readWorkbook(
  file: string,
  zip: Zip,
  main: string,
  report: ReportUnread,
): Promise<readonly FileText[]> {
  const folder = main.slice(0, -baseName(main).length)
  const workbook = await readPart(zip, main)
  const related = parseRelationships(await readPart(zip, `${folder}_rels/${baseName(main)}.rels`), folder)
  const worksheets = new Map(related.flatMap(({ id, type, part }) => (type === 'worksheet' ? [[id, part]] : [])))
  const visible = findTags(workbook, 'sheet').flatMap(({ id = '', name = '', state = 'visible' }, at) => {
    const part = worksheets.get(id)
    if (part !== undefined && state === 'visible') return [{ id, part, number: at + 1 }]
    report({ name: decodeEntities(name), why: state === 'visible' ? 'unknown' : 'hidden' })
    return []
  })
  // The reader compares paths literally, so it gets every part under a fixed name.
  const targets = visible.map(
    ({ id, number }) =>
      `<Relationship Id="${id}" Type="${RELATIONSHIP_TYPES}/worksheet" Target="worksheets/sheet${number}.xml"/>`,
  )
  const parts: Record<string, string> = {
    [WORKBOOK_PART]: workbook,
    [RELATIONSHIPS_PART]: `<Relationships>${targets.join('')}</Relationships>`,
  }
  for (const { part, number } of visible) {
    if (zip.find(part) === undefined) throw new DamagedZipError('A sheet is missing')
    parts[`xl/worksheets/sheet${number}.xml`] = withinLimit(withAddresses(await readPart(zip, part)))
  }
  for (const shared of ['sharedStrings', 'styles']) {
    const xml = await readPart(zip, related.find(({ type }) => type === shared)?.part ?? `${folder}${shared}.xml`)
    if (xml !== '') parts[`xl/${shared}.xml`] = xml
  }
  // The reader would inflate large parts in a blob: worker, which the Content Security Policy forbids. It gets them
  // uncompressed.
  const stored = zipUncompressed(parts)
  const { default: readSheets } = await import('read-excel-file/universal').catch(() =>
    Promise.reject(new ImportError('failed')),
  )
  const options = { trim: true, sheets: visible.map(({ number }) => number) }
  const sheets = (await readSheets(stored, options))
    .map(({ sheet, data }, at) => {
      const xml = {
        sheet: parts[`xl/worksheets/sheet${visible[at]!.number}.xml`]!,
        styles: parts['xl/styles.xml'] ?? '',
      }
      return { sheet, text: toText(withSheetFormats(data, xml)) }
    })
    .filter(({ text }) => text !== '')
  return sheets.map(({ sheet, text }) => ({
    file: sheets.length === 1 ? file : `${sheet}.xlsx`,
    text: `sep=\t\n${text}`,
  }))
}

/** A row or cell without an address follows the previous one. The reader needs every address. */
function withAddresses(xml: string): string {
  let [row, column] = [0, 0]
  return xml.replaceAll(/(<(?:\w+:)?(row|c))((?:[\s/][^<>]*)?>)/g, (tag, start: string, name: string, rest: string) => {
    const [given, letters = '', digits] = /\sr\s*=\s*["']([A-Z]*)(\d+)/.exec(rest) ?? []
    if (given !== undefined) [row, column] = [Number(digits), columnNumber(letters)]
    else if (name === 'row') [row, column] = [row + 1, 0]
    else if (++column > COLUMNS_MAX) throw new ImportError('too-large')
    return given === undefined ? `${start} r="${columnLetters(column)}${row}"${rest}` : tag
  })
}

const columnLetters = (column: number): string =>
  column === 0 ? '' : columnLetters(Math.floor((column - 1) / 26)) + String.fromCharCode(65 + ((column - 1) % 26))

/** Closes the gaps of a sheet that is too large only because of a distant cell. Throws if it is too large even so. */
function withinLimit(xml: string): string {
  const filled = { rows: new Set<number>(), columns: new Set<number>() }
  for (const [, letters = '', row] of xml.matchAll(FILLED_CELL)) {
    filled.columns.add(columnNumber(letters))
    if (filled.rows.add(Number(row)).size > LINES_MAX) throw new ImportError('too-many-items')
  }
  const sorted = (numbers: ReadonlySet<number>): readonly number[] => [...numbers].toSorted((a, b) => a - b)
  const [rows, columns] = [sorted(filled.rows), sorted(filled.columns)]
  if ((rows.at(-1) ?? 0) * (columns.at(-1) ?? 0) <= CELLS_MAX) return xml
  if (rows.length * columns.length > CELLS_MAX) throw new ImportError('too-large')
  const move = (address: string): string =>
    address.replaceAll(/[A-Z]+|\d+/g, (part) =>
      /\d/.test(part) ? String(rankIn(rows, Number(part))) : columnLetters(rankIn(columns, columnNumber(part))),
    )
  return xml
    .replaceAll(/<((?:\w+:)?c)\s[^<>]*(?:\/>|>\s*<\/\1>)/g, '')
    .replaceAll(/<((?:\w+:)?row)\s[^<>]*(?:\/>|>\s*<\/\1>)/g, '')
    .replaceAll(ADDRESSED_TAG, (_, start: string, address: string) => start + move(address))
}

/** How many of the sorted `numbers` are at most `value`, but at least 1. */
function rankIn(numbers: readonly number[], value: number): number {
  let [low, high] = [1, numbers.length]
  while (low < high) {
    const middle = (low + high) >> 1
    if (numbers[middle]! <= value) low = middle + 1
    else high = middle
  }
  return low
}

/** Quotes all cells and leaves out empty rows. */
function toText(data: readonly (readonly unknown[])[]): string {
  const rows = data.filter((cells) => cells.some((cell) => cell !== null)).map((cells) => cells.map(cellText))
  // Many cells can refer to one long string, so the text may be far larger than the unpacked parts.
  if (rows.reduce((sum, cells) => cells.reduce((inner, { length }) => inner + length, sum), 0) > FILE_BYTES) {
    throw new ImportError('too-large')
  }
  return rows.map((cells) => cells.map((cell) => `"${cell.replaceAll('"', '""')}"`).join('\t')).join('\n')
}

function cellText(cell: unknown): string {
  if (cell instanceof Date) return Number.isNaN(cell.getTime()) ? '' : cell.toISOString().slice(0, 10)
  if (typeof cell === 'boolean') return cell ? 'TRUE' : 'FALSE'
  // Excel shows 15 digits, which hides the rounding errors of a formula.
  if (typeof cell === 'number' && !Number.isInteger(cell)) return String(Number(cell.toPrecision(15)))
  return typeof cell === 'string' || typeof cell === 'number' ? String(cell) : ''
}
