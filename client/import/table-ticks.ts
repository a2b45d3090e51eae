/** Guesses which column of a table says that an item is done. */
import { OPEN_VALUE, donePatternFor, isDate, isPlaceholderDate, isStatusHeader } from '../text/done-words.ts'
import { isBlank, isBox, isNumber, type TableColumn } from './table-cells.ts'
import { bareName, roleOf } from './table-header.ts'

export interface DoneColumn extends TableColumn {
  readonly isTicked: (row: readonly string[]) => boolean
}

export interface TickGuess {
  /** The columns that could hold the done state. */
  readonly candidates: readonly DoneColumn[]
  readonly likely: DoneColumn | null
  readonly uncertain: boolean
}

/** `body`: the rows of the items. */
export function guessTicks(columns: readonly TableColumn[], body: readonly (readonly string[])[]): TickGuess {
  const candidates = columns.filter(canBeDoneColumn).map(asDoneColumn)
  const hasTicks = (column: DoneColumn): boolean => body.some(column.isTicked)
  const named = candidates.some(isLikelyDoneColumn)
    ? candidates.filter(isLikelyDoneColumn)
    : checkboxColumns(candidates)
  // A date only implies that the item is done, so any column that states it wins, even if it says "no" throughout.
  const explicit = named
    .filter((column) => !holdsDates(column))
    .toSorted((a, b) => Number(isStatus(a)) - Number(isStatus(b)))
  const rivals = explicit.length > 0 ? explicit : named
  const likely = rivals.find(hasTicks) ?? rivals[0] ?? null
  const isDisputed = rivals.some((other) => body.some((row) => other.isTicked(row) !== likely?.isTicked(row)))
  const mayBeMissed = (column: TableColumn): boolean => {
    const candidate = candidates.find(({ index }) => index === column.index)
    if (roleOf(column.name) !== 'done') {
      return (
        explicit.length === 0 &&
        candidate !== undefined &&
        candidate !== likely &&
        hasTicks(candidate) &&
        !column.cells.some(isNumber)
      )
    }
    // An empty "Done" column contradicts the dates beside it.
    if (column.cells.length === 0) return explicit.length === 0 && likely !== null
    const hasUnknownState = column.cells.some((cell) => !isMissing(cell) && !OPEN_VALUE.test(cell))
    return hasUnknownState && !explicit.some(hasTicks) && (candidate === undefined || !hasTicks(candidate))
  }
  const isGuessed = likely !== null && likely.index > 0 && !isLikelyDoneColumn(likely) && hasTicks(likely)
  return { candidates, likely, uncertain: isDisputed || isGuessed || columns.some(mayBeMissed) }
}

/** Checkboxes make a checklist under any header, if they start each row or no other column has them. */
function checkboxColumns(candidates: readonly DoneColumn[]): readonly DoneColumn[] {
  const boxes = candidates.filter(({ cells }) => cells.every((cell) => /^[☐☑]$/.test(cell)))
  return boxes.filter(({ index }) => index === 0 || boxes.length === 1)
}

const isMissing = (cell: string): boolean => isBlank(cell) || isPlaceholderDate(cell)
const isStatus = ({ name }: TableColumn): boolean => isStatusHeader(bareName(name))

function asDoneColumn(column: TableColumn): DoneColumn {
  const pattern = donePatternFor(column.name, column.cells)
  // Under "Status", a date may as well be a deadline or the last change.
  const datesTick = roleOf(column.name) === 'done' && !isStatus(column)
  return { ...column, isTicked: ({ [column.index]: cell = '' }) => pattern.test(cell) && (datesTick || !isDate(cell)) }
}

/** Whether the column has dates, and says "done" in no other way. */
function holdsDates({ name, cells }: TableColumn): boolean {
  const pattern = donePatternFor(name, cells)
  return cells.some(isDate) && cells.every((cell) => isDate(cell) || !pattern.test(cell))
}

/** Whether a column could hold the done state. A status column may also contain other states. */
function canBeDoneColumn({ name, cells }: TableColumn): boolean {
  if (roleOf(name) !== 'done') return cells.length > 0 && cells.every((cell) => isBox(cell) && !/\d./.test(cell))
  const isAmount = (cell: string): boolean => isNumber(cell) && !isBox(cell) && !isMissing(cell)
  // Tolerate one other number in the last row: it may be a total without a label.
  return (
    cells.some(isBox) &&
    !cells.some((cell, at) => isAmount(cell) && (at < cells.length - 1 || isNumber(cells[0] ?? '')))
  )
}

/** Whether to use a candidate by default. Its header must say so; without a header, 0 and 1 are taken as amounts. */
function isLikelyDoneColumn({ name, cells }: TableColumn): boolean {
  return name === '' ? cells.every((cell) => !/[\d-]/.test(cell)) : roleOf(name) === 'done'
}
