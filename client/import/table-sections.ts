/** Guesses which column of a table names the items' sections, and reads it. */
import { isSectionName, sectionTitle } from './sections.ts'
import { isBlank, isText, type Rows, type TableColumn } from './table-cells.ts'
import { bareName } from './table-header.ts'

export interface SectionGuess {
  /** The columns with a name such as "Category", or with texts that repeat. */
  readonly candidates: readonly TableColumn[]
  /** Index in `candidates`. Null unless a column's name says that it holds sections. */
  readonly likely: number | null
}

export function guessSections(columns: readonly TableColumn[]): SectionGuess {
  const isNamed = ({ name }: TableColumn): boolean => isSectionName(bareName(name))
  const repeats = ({ cells }: TableColumn): boolean => cells.some(isText) && new Set(cells).size < cells.length
  const candidates = columns.filter((column) => isNamed(column) || repeats(column))
  const likely = candidates.findIndex(isNamed)
  return { candidates, likely: likely < 0 ? null : likely }
}

/**
 * The section of each row, or '' for none. A column to the left of the items that names each section only once, as
 * merged cells do, also applies to the rows below each name.
 */
export function sectionsIn(rows: Rows, { index, name, cells }: TableColumn, itemColumn: number): readonly string[] {
  const fillsDown = index < itemColumn && new Set(cells).size === cells.length
  let section = ''
  return rows.map((row) => {
    const cell = row[index] ?? ''
    if (cell !== '' || !fillsDown) section = isBlank(cell) ? '' : sectionTitle(bareName(name), cell)
    return section
  })
}
