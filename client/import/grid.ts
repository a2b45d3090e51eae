/**
 * Writes a table of a web page or Word document as lines: a Markdown table if it holds data, or its cells' lines if it
 * is only layout.
 */
import { HEADING_MARK } from '../text/heading.ts'
import { readMark } from '../text/marks.ts'
import { ITEM_COLUMN } from '../text/tables.ts'
import { isEntry } from './line-states.ts'
import { isSectionName } from './sections.ts'
import { isBox, isProse } from './table-cells.ts'
import { findNamedHeader } from './table-header.ts'
import { isTotalLabel } from './table-totals.ts'

export interface GridCell {
  readonly lines: readonly string[]
  /** How many columns and rows the cell spans. */
  readonly columns: number
  readonly rows?: number
  /** Word has no row span. It marks each further part of a merged cell instead. */
  readonly continuesAbove?: boolean
}

type Grid = readonly (readonly GridCell[])[]

/** Cells span only the columns before this one, so that a small file cannot describe a huge table. */
const SPANNED_COLUMNS_MAX = 64
const HASHES = /^#+ /
const DELIMITER_ROW = '|---|'

export function gridAsLines(grid: Grid): readonly string[] {
  const rows = placeCells(grid)
  const hasHeader =
    findNamedHeader(rows) >= 0 ||
    (rows.length > 1 && rows[0]!.some((cell) => ITEM_COLUMN.test(cell)) && rows[0]!.length === 1)
  if (!hasHeader && isLayout(grid)) return ['', ...layoutLines(grid), '']
  const escape = (cell: string): string =>
    cell
      .replaceAll(/^- (?=\p{L})/gmu, '• ')
      .replaceAll('|', '\\|')
      .replaceAll('\n', '<br>')
  return ['', DELIMITER_ROW, ...rows.map((row) => `| ${row.map(escape).join(' | ')} |`), '']
}

const filledLines = ({ lines }: GridCell): readonly string[] => lines.filter((line) => line.trim() !== '')
const textOf = (cell: GridCell): string =>
  filledLines(cell)
    .filter((line) => line !== DELIMITER_ROW)
    .map((line) => line.trim())
    .join('\n')
    .replace(HASHES, '')
const holdsList = (cell: GridCell): boolean => filledLines(cell).length > 1 && cell.lines.some(isEntry)

function isLayout(grid: Grid): boolean {
  const cells = grid.flat().filter((cell) => textOf(cell) !== '')
  if (grid.every((row) => row.length < 2)) return true
  if (cells.some((cell) => readMark(textOf(cell))?.text === '' && textOf(cell) !== '-')) return false
  if (grid.length === 1 || cells.some(({ lines }) => lines.includes(DELIMITER_ROW))) return true
  return cells.filter(holdsList).length * 3 >= cells.length || cells.every((cell) => filledLines(cell).length > 1)
}

/** The cells in reading order. A label above a list, or else before it, becomes its heading. */
function layoutLines(grid: Grid): readonly string[] {
  const isLabel = (cell: GridCell): boolean => filledLines(cell).length === 1 && isCaption(textOf(cell))
  const labelsNextRow = (at: number): boolean => {
    const [row = [], next = []] = [grid[at], grid[at + 1]]
    return row.length === next.length && row.every(isLabel) && next.some(holdsList) && !next.some(isLabel)
  }
  return grid.flatMap((row, at) => {
    if (labelsNextRow(at)) return []
    const labels = labelsNextRow(at - 1) ? grid[at - 1]! : []
    return row.flatMap((cell, column) => {
      if (isLabel(cell) && row[column + 1]?.lines.some(isEntry) === true) return [HEADING_MARK + textOf(cell)]
      return [...labels.slice(column, column + 1).map((label) => HEADING_MARK + textOf(label)), ...cell.lines]
    })
  })
}

/** Whether a text above other cells can be their heading. */
export const isCaption = (text: string): boolean =>
  /^(?!~~).+$/.test(text) && !isEntry(text) && !isProse(text.replace(/[:：]$/, '')) && !isTotalLabel(text)

/** A merged tick or category applies to all of its rows, and any other text only to the first. */
export const appliesToEachRow = (text: string, isInSectionColumn: boolean): boolean =>
  (isInSectionColumn && !isSectionName(text)) || (isBox(text) && !/\p{L}{4}/u.test(text))

/** Puts each cell's text into its first column. A cell that fills a row is a heading. */
function placeCells(grid: Grid): readonly (readonly string[])[] {
  const above: { readonly text: string; readonly endRow: number }[] = []
  const sectionColumns = new Set<number>()
  const inherited = (column: number): string => {
    const text = above[column]?.text ?? ''
    return appliesToEachRow(text, sectionColumns.has(column)) ? text : ''
  }
  return grid.map((cells, at) => {
    const row: string[] = []
    const skipMerged = (): void => {
      while (row.length < SPANNED_COLUMNS_MAX && (above[row.length]?.endRow ?? 0) > at) row.push(inherited(row.length))
    }
    for (const cell of cells) {
      skipMerged()
      const text = cell.continuesAbove === true ? inherited(row.length) : textOf(cell)
      if (isSectionName(text)) sectionColumns.add(row.length)
      const width = Math.max(1, Math.min(cell.columns, SPANNED_COLUMNS_MAX - row.length))
      for (let part = 0; part < width; part++) {
        above[row.length] = { text: part === 0 ? text : '', endRow: at + (cell.rows ?? 1) }
        row.push(part === 0 ? text : '')
      }
    }
    skipMerged()
    const [only, ...others] = cells.filter((cell) => textOf(cell) !== '')
    if (only === undefined || others.length > 0 || row.length < 2) return row
    const isHeading = HASHES.test(filledLines(only)[0]!) || (only.columns >= row.length && isCaption(textOf(only)))
    return isHeading ? [HEADING_MARK + textOf(only)] : row
  })
}
