/** Guesses which columns of a table hold the items' amounts and units, and writes them before an item. */
import { amountsIn } from '../text/amounts.ts'
import { cleanLine } from '../text/clean.ts'
import { AMBIGUOUS_AMOUNT, QUANTITY_COLUMN, UNIT_COLUMN } from '../text/tables.ts'
import { isBlank, isNumber, type TableColumn } from './table-cells.ts'
import { bareName } from './table-header.ts'

export interface AmountColumn extends TableColumn {
  /** Index of the column with its units, or null. */
  readonly unitIndex: number | null
  /** A unit in the column's name, as in "Quantity (kg)". Empty if it has none. */
  readonly namedUnit: string
}

export interface AmountGuess {
  /** The columns with a name such as "Quantity", or with numbers. */
  readonly candidates: readonly AmountColumn[]
  /** Index in `candidates`, or null if none is used by default. */
  readonly likely: number | null
}

/** A number, perhaps with a unit. Not a date, a long id, or a price with its cents. */
const COUNT = /^\p{Nd}{1,4}(?:[.,٫](?:\p{Nd}|\p{Nd}{3}))?$/u

/** `columns`: those that have content, and hold neither the items nor their ticks. */
export function guessAmounts(columns: readonly TableColumn[]): AmountGuess {
  const unit = columns.find((column) => isNamed(column, UNIT_COLUMN) || holdsUnnamedUnits(column, columns))
  const hasUnit = ({ name, cells }: TableColumn): boolean =>
    unit !== undefined || unitInName(name) !== '' || cells.some(isMeasure)
  const likely =
    columns.find((column) => isNamed(column, QUANTITY_COLUMN)) ??
    columns.find((column) => isNamed(column, AMBIGUOUS_AMOUNT) && hasUnit(column)) ??
    columns.find(({ name, index }) => name === '' && unit?.name === '' && index === unit.index - 1) ??
    columns.find((column) => column.name === '' && holdsCounts(column))
  const candidates = columns.filter(
    (column) => column === likely || column.cells.some((cell) => isNumber(cell) || isMeasure(cell)),
  )
  return {
    candidates: candidates.map((column) => ({
      ...column,
      unitIndex: unit !== undefined && unit !== column && column === (likely ?? column) ? unit.index : null,
      namedUnit: unitInName(column.name),
    })),
    likely: likely === undefined ? null : candidates.indexOf(likely),
  }
}

/** The item's text after its row's amount and unit, as the user wrote them. A bare 1 says nothing, and is left out. */
export function withAmount(text: string, row: readonly string[], column: AmountColumn | undefined): string {
  if (column === undefined) return text
  const valueAt = (index: number | null): string => {
    const cell = index === null ? '' : (row[index] ?? '')
    return isBlank(cell) ? '' : cleanLine(cell)
  }
  const amount = valueAt(column.index)
  const unit = valueAt(column.unitIndex) || (/\p{N}$/u.test(amount) ? column.namedUnit : '')
  return unit === '' && /^[1１١]$/.test(amount) ? text : [amount, unit, text].filter(Boolean).join(' ')
}

/** Whether a column without a name has only units, and follows a column of numbers. */
export function holdsUnnamedUnits({ name, index, cells }: TableColumn, columns: readonly TableColumn[]): boolean {
  if (name !== '' || cells.length === 0) return false
  const before = columns.find((other) => other.index === index - 1)?.cells ?? []
  return before.length > 0 && before.every(isNumber) && cells.every(isUnit)
}

const isNamed = ({ name }: TableColumn, names: RegExp): boolean => names.test(bareName(name))

/** The first column may number the rows instead. */
function holdsCounts({ index, cells }: TableColumn): boolean {
  const numbersRows = index === 0 && cells.length > 1 && cells.every((cell, at) => cell === String(at + 1))
  return !numbersRows && cells.every((cell) => COUNT.test(cell) || isMeasure(cell))
}

/** Whether the cell is a number with its unit, and nothing else. */
const isMeasure = (cell: string): boolean =>
  /^\p{N}.{1,30}$/u.test(cell) &&
  amountsIn(`${cell} item`).some(({ kind, name }) => kind === 'measure' && name === 'item')

const isUnit = (cell: string): boolean => isMeasure(`2 ${cell}`) || isMeasure(`2${cell}`)

function unitInName(name: string): string {
  const [, hint = ''] = /[(（]([^()（）]{1,30})[)）]$/.exec(name) ?? []
  return isUnit(hint) ? hint : ''
}
