/** Converts the visible sheets of an Excel workbook to tab-separated text. */
import { LINES_MAX } from '../text/size.ts'
import { FILE_BYTES, ImportError, type FileText } from './file-text.ts'
import { findTags, parseRelationships, readPart } from './office-parts.ts'
import { zipUncompressed, type Zip } from './zip.ts'

export const WORKBOOK_PART = 'xl/workbook.xml'
const RELATIONSHIPS_PART = 'xl/_rels/workbook.xml.rels'
/** The reader fills the rectangle up to the last row and column, however few cells have a value. */
const CELLS_MAX = 5_000_000
/** The column and row of a cell that has content. Cells that are only formatted close themselves. */
const FILLED_CELL = /<(?:\w+:)?c\s(?:[^<>]{0,200}\s)?r=["']([A-Z]{1,3})(\d+)["'][^<>]{0,200}(?<!\/)>(?!<\/)/g

export async function readWorkbook(file: string, zip: Zip): Promise<readonly FileText[]> {
  const [workbook, relationships] = [await readPart(zip, WORKBOOK_PART), await readPart(zip, RELATIONSHIPS_PART)]
  const related = parseRelationships(relationships, 'xl/')
  const worksheets = new Map(related.flatMap(({ id, type, part }) => (type === 'worksheet' ? [[id, part]] : [])))
  const visible = findTags(workbook, 'sheet').flatMap(({ id = '', state = 'visible' }, at) => {
    const part = worksheets.get(id)
    return part === undefined || state !== 'visible' ? [] : [{ part, number: at + 1 }]
  })
  const parts: Record<string, string> = { [WORKBOOK_PART]: workbook, [RELATIONSHIPS_PART]: relationships }
  for (const { part } of visible) {
    parts[part] = await readPart(zip, part)
    checkSheetSize(parts[part])
  }
  for (const shared of ['sharedStrings', 'styles']) {
    const part = related.find(({ type }) => type === shared)?.part ?? `xl/${shared}.xml`
    if (zip.find(part) !== undefined) parts[part] = await readPart(zip, part)
  }
  // The reader would inflate large parts in a blob: worker, which the Content Security Policy forbids. It gets them uncompressed.
  const stored = zipUncompressed(parts)
  const { default: readSheets } = await import('read-excel-file/universal').catch(() => Promise.reject(new ImportError('failed')))
  const options = { trim: true, sheets: visible.map(({ number }) => number) }
  const sheets = (await readSheets(stored, options))
    .map(({ sheet, data }) => ({ sheet, text: toText(data) }))
    .filter(({ text }) => text !== '')
  return sheets.map(({ sheet, text }) => ({ file: sheets.length === 1 ? file : `${sheet}.xlsx`, text: `sep=\t\n${text}` }))
}

function checkSheetSize(xml: string): void {
  const rows = new Set<string>()
  let [lastRow, lastColumn] = [0, 0]
  for (const [, letters = '', row = ''] of xml.matchAll(FILLED_CELL)) {
    const column = letters.split('').reduce((sum, letter) => sum * 26 + letter.charCodeAt(0) - 64, 0)
    lastRow = Math.max(lastRow, Number(row))
    lastColumn = Math.max(lastColumn, column)
    if (rows.add(row).size > LINES_MAX) throw new ImportError('too-many-items')
  }
  if (lastRow * lastColumn > CELLS_MAX) throw new ImportError('too-large')
}

/** Quotes all cells and leaves out empty rows. */
function toText(data: readonly (readonly unknown[])[]): string {
  const rows = data.filter((cells) => cells.some((cell) => cell !== null)).map((cells) => cells.map(cellText))
  // Many cells can refer to one long string, so the text may be far larger than the unpacked parts.
  if (rows.reduce((sum, cells) => cells.reduce((inner, { length }) => inner + length, sum), 0) > FILE_BYTES)
    throw new ImportError('too-large')
  return rows.map((cells) => cells.map((cell) => `"${cell.replaceAll('"', '""')}"`).join('\t')).join('\n')
}

function cellText(cell: unknown): string {
  if (cell instanceof Date) return Number.isNaN(cell.getTime()) ? '' : cell.toISOString().slice(0, 10)
  if (typeof cell === 'boolean') return cell ? 'TRUE' : 'FALSE'
  return typeof cell === 'string' || typeof cell === 'number' ? String(cell) : ''
}
