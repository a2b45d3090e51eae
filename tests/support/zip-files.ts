/** Builds zip archives, Excel workbooks and Word documents for import tests. */
import { strToU8, zipSync } from 'fflate'

type Cell =
  | { readonly text: string; readonly struck?: boolean; readonly columns?: number; readonly rows?: number }
  | string
  | boolean
  | number

const OFFICE = 'http://schemas.openxmlformats.org/officeDocument/2006/relationships'
const SPREADSHEET = 'http://schemas.openxmlformats.org/spreadsheetml/2006/main'
const CONTENT_TYPES = '<Types xmlns="http://schemas.openxmlformats.org/package/2006/content-types"/>'

/** Level 0 stores the files uncompressed. */
export function zip(files: Readonly<Record<string, string | Uint8Array>>, level: 0 | 1 = 1): Uint8Array<ArrayBuffer> {
  const entries = Object.entries(files).map(
    ([name, content]) => [name, typeof content === 'string' ? strToU8(content) : content] as const,
  )
  return zipSync(Object.fromEntries(entries), { level })
}

/** `states` maps sheet names to "hidden" or "veryHidden". */
export function workbook(
  sheets: Readonly<Record<string, readonly (readonly Cell[])[]>>,
  states: Readonly<Record<string, string>> = {},
): Uint8Array<ArrayBuffer> {
  const names = Object.keys(sheets)
  const parts = Object.values(sheets).map((rows, at) => {
    const xml = rows.map(
      (cells, row) =>
        `<row r="${row + 1}">${cells.map((value, column) => cell(addressOf(row, column), value)).join('')}</row>`,
    )
    const merged = rows.flatMap((cells, row) =>
      cells.flatMap((value, column) =>
        typeof value === 'object' && (value.columns ?? value.rows) !== undefined
          ? [
              `<mergeCell ref="${addressOf(row, column)}:${addressOf(row + (value.rows ?? 1) - 1, column + (value.columns ?? 1) - 1)}"/>`,
            ]
          : [],
      ),
    )
    const merges = merged.length === 0 ? '' : `<mergeCells>${merged.join('')}</mergeCells>`
    return [
      `xl/worksheets/sheet${at + 1}.xml`,
      `<worksheet xmlns="${SPREADSHEET}"><sheetData>${xml.join('')}</sheetData>${merges}</worksheet>`,
    ] as const
  })
  const tags = names.map(
    (name, at) =>
      `<sheet name="${name}" sheetId="${at + 1}"${name in states ? ` state="${states[name]}"` : ''} r:id="r${at + 1}"/>`,
  )
  return zip({
    '[Content_Types].xml': CONTENT_TYPES,
    '_rels/.rels': relationships('officeDocument', ['xl/workbook.xml']),
    'xl/workbook.xml': `<workbook xmlns="${SPREADSHEET}" xmlns:r="${OFFICE}"><sheets>${tags.join('')}</sheets></workbook>`,
    'xl/_rels/workbook.xml.rels': relationships(
      'worksheet',
      names.map((_, at) => `worksheets/sheet${at + 1}.xml`),
    ),
    'xl/styles.xml': STYLES,
    ...Object.fromEntries(parts),
  })
}

/** Style 1 is crossed out. */
const STYLES = `<styleSheet xmlns="${SPREADSHEET}"><fonts><font><strike val="0"/></font><font/><font><strike/></font></fonts><cellXfs><xf fontId="0"/><xf fontId="2"/></cellXfs></styleSheet>`
const addressOf = (row: number, column: number): string => `${'ABCDEFGH'[column]}${row + 1}`

/** An empty string gives a cell that is only formatted. */
function cell(address: string, value: Cell): string {
  if (typeof value === 'object') {
    return cell(address, value.text).replace('<c', `<c s="${Number(value.struck === true)}"`)
  }
  if (value === '') return `<c r="${address}" s="0"/>`
  if (typeof value === 'string') return `<c r="${address}" t="inlineStr"><is><t>${value}</t></is></c>`
  return `<c r="${address}"${typeof value === 'boolean' ? ' t="b"' : ''}><v>${Number(value)}</v></c>`
}

export function wordDocument(body: string, part = 'word/document.xml'): Uint8Array<ArrayBuffer> {
  const namespaces =
    'xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main" xmlns:mc="http://schemas.openxmlformats.org/markup-compatibility/2006"'
  return zip({
    '[Content_Types].xml': CONTENT_TYPES,
    '_rels/.rels': relationships('officeDocument', [`/${part}`]),
    [part]: `<w:document ${namespaces}><w:body>${body}</w:body></w:document>`,
  })
}

function relationships(type: string, targets: readonly string[]): string {
  const tags = targets.map(
    (target, at) => `<Relationship Id="r${at + 1}" Type="${OFFICE}/${type}" Target="${target}"/>`,
  )
  return `<Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships">${tags.join('')}</Relationships>`
}
