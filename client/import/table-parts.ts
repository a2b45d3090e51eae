/** Divides a table's rows into its title, its header, the rows below, and those that are cancelled or deleted. */
import { HEADING_MARK } from '../text/heading.ts'
import { keyOf, type Fields } from './fields.ts'
import { struckText } from './line-states.ts'
import { isDiscarded } from './record-state.ts'
import { isProse, isText, type Rows } from './table-cells.ts'
import { findHeader, roleOf } from './table-header.ts'
import { isHeadingRow, normalizeRows } from './table-shapes.ts'
import { isTotalRow } from './table-totals.ts'

export interface TableParts {
  readonly title: Rows
  /** Empty if the table has none. */
  readonly header: readonly string[]
  /** The rows below the header, without the `discarded` ones, which are cancelled, archived or deleted. */
  readonly below: Rows
  readonly discarded: Rows
  /** The title may be items, or lists that stood side by side were put below each other. */
  readonly hasDoubtfulShape: boolean
  /** Printed tables and tables with sections repeat their header. */
  readonly isHeaderAgain: (row: readonly string[]) => boolean
  readonly isStruck: (row: readonly string[], column: number) => boolean
  readonly recordOf: (row: readonly string[]) => Fields
}

export function partsOf(source: Rows): TableParts {
  const written = new Map(
    normalizeRows(source).map((row): readonly [Rows[number], Rows[number]] => [
      row.map((cell) => struckText(cell) ?? cell),
      row,
    ]),
  )
  const rows = [...written.keys()]
  const plain = rows.filter((row) => !isHeadingRow(row))
  const header = plain[findHeader(plain)] ?? []
  const headerAt = rows.indexOf(header)
  const isHeaderAgain = (row: readonly string[]): boolean =>
    headerAt >= 0 && header.every((name, at) => name === (row[at] ?? ''))
  const keys = header.map(keyOf)
  const recordOf = (row: readonly string[]): Fields => new Map(row.map((cell, at) => [keys[at] ?? '', cell]))
  // If each section has its own header, the heading above the first one is not the table's title.
  const captions = rows.filter((row, at) => isHeadingRow(row) && isHeaderAgain(rows[at + 1] ?? []))
  const firstSection = captions.length > 1 && captions[0] === rows[headerAt - 1] ? captions.slice(0, 1) : []
  const rest = [...firstSection, ...rows.slice(headerAt + 1)]
  const discarded = new Set(rest.filter((row) => isDiscarded(recordOf(row))))
  return {
    title: rows.slice(0, Math.max(headerAt - firstSection.length, 0)),
    header,
    below: rest
      .filter((row) => !discarded.has(row))
      .map((row) => (isLabelAmongAmounts(row, header) ? [HEADING_MARK + row[0]!] : row)),
    discarded: [...discarded],
    hasDoubtfulShape: hasDoubtfulTop(plain, plain.indexOf(header)) || rows.length !== source.length,
    isHeaderAgain,
    isStruck: (row, column) => written.get(row)?.[column] !== row[column],
    recordOf,
  }
}

export const filledCount = (row: readonly string[]): number => row.filter((cell) => cell !== '').length

/** A row with nothing but words under a first column such as "Amount" names the section below it. */
function isLabelAmongAmounts(row: readonly string[], header: readonly string[]): boolean {
  const [label = ''] = row
  if (filledCount(row) !== 1 || filledCount(header) < 2 || roleOf(header[0]!) !== 'amount') return false
  return /^\p{L}.*$/u.test(label) && isText(label) && !isProse(label.replace(/[:：]$/, '')) && !isTotalRow(row)
}

/** Whether the rows above the header may be items, or the first row of a table without a header may be its title. */
function hasDoubtfulTop(rows: Rows, headerAt: number): boolean {
  const [first = [], ...others] = rows
  if (headerAt < 0) {
    return filledCount(first) === 1 && others.filter((row) => filledCount(row) > 1).length * 2 > others.length
  }
  const fullRows = rows.slice(0, headerAt).filter((row) => filledCount(row) >= filledCount(rows[headerAt] ?? []))
  return fullRows.length > 2 || headerAt * 2 > rows.length
}
