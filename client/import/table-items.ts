/** Guesses which column of a table holds the items. */
import { ITEM_COLUMN } from '../text/tables.ts'
import { isBlank, isBox, isNumber, isText, type Rows, type TableColumn } from './table-cells.ts'
import { roleOf, type ColumnRole } from './table-header.ts'
import { isTotalLabel } from './table-totals.ts'

export interface ItemGuess {
  readonly likely: TableColumn
  readonly uncertain: boolean
}

/** The roles of columns that hold the items, most likely first. */
const ITEM_ROLES: readonly ColumnRole[] = ['item', 'name', 'kind', 'description']

/**
 * Chooses among `columns` by name and by how full they are. Null if the item column is empty, or if no column has text.
 * `width`: the table's number of columns, including its done column.
 */
export function guessItems(columns: readonly TableColumn[], body: Rows, width: number): ItemGuess | null {
  const texts = columns.filter(holdsText)
  const named = withRoles(columns, ITEM_ROLES)
  const unnamed = withRoles(texts, ['unknown'])
  // Only a name such as "Item" outweighs a much fuller column of unknown meaning.
  const isCredible = (column: TableColumn): boolean =>
    hasRole(column, 'item') || unnamed.every(({ cells }) => cells.length <= column.cells.length * 2)
  const byName = firstFullEnough(withRoles(texts, ITEM_ROLES).filter(isCredible), 0.5, ({ cells }) => cells.length)
  if (byName !== undefined) {
    const isSparse = byName.cells.length * 2 < body.filter((row) => row.some(isText)).length
    return {
      likely: byName,
      uncertain: isSparse || byName !== named[0] || texts.some((other) => isRival(other, byName)),
    }
  }
  // The other columns describe items that are not there.
  const empty = named.filter((column) => valuesOf(column).length === 0)
  if (empty.some((column) => hasRole(column, 'item') || unnamed.every(({ index }) => index > column.index))) return null
  // A category or shop repeats itself, and a note is often missing.
  const byContent = firstFullEnough(unnamed, 0.75, ({ cells }) => new Set(cells).size)
  if (byContent !== undefined) {
    const mayStartWithHeader = byContent.name === '' && ITEM_COLUMN.test(byContent.cells[0] ?? '')
    return { likely: byContent, uncertain: unnamed.length > 1 || named.length > 0 || mayStartWithHeader }
  }
  // Numbers are items only if nothing else can be meant, as in a list of part numbers.
  const numbers = (width === 1 ? columns : named).filter(({ cells }) =>
    cells.some((cell) => isNumber(cell) && !isBox(cell)),
  )
  const [last] = [...numbers, ...withRoles(texts, ['detail'])]
  return last === undefined ? null : { likely: last, uncertain: true }
}

const hasRole = ({ name }: TableColumn, role: ColumnRole): boolean => roleOf(name) === role

const withRoles = (columns: readonly TableColumn[], roles: readonly ColumnRole[]): readonly TableColumn[] =>
  roles.flatMap((role) => columns.filter((column) => hasRole(column, role)))

const valuesOf = ({ cells }: TableColumn): readonly string[] =>
  cells.filter((cell) => !isBlank(cell) && !isTotalLabel(cell))

function holdsText(column: TableColumn): boolean {
  const values = valuesOf(column)
  return values.length > 0 && values.filter(isText).length * 2 >= values.length
}

/** Whether a column of text could hold the items as well as the chosen one. */
function isRival(other: TableColumn, chosen: TableColumn): boolean {
  if (other === chosen) return false
  if (hasRole(chosen, 'item')) return hasRole(other, 'item')
  return hasRole(other, 'kind') || (hasRole(other, 'unknown') && other.index < chosen.index)
}

/** The first column whose size reaches `share` of the largest. */
function firstFullEnough(
  columns: readonly TableColumn[],
  share: number,
  sizeOf: (column: TableColumn) => number,
): TableColumn | undefined {
  const largest = columns.reduce((most, column) => Math.max(most, sizeOf(column)), 0)
  return columns.find((column) => sizeOf(column) >= largest * share)
}
