/** Tells what kind of value a table cell holds. */
import { cleanLine } from '../text/clean.ts'
import { DONE_VALUE, OPEN_VALUE, isDoneHeader, qualified } from '../text/done-words.ts'

export type Rows = readonly (readonly string[])[]

/**
 * `name` is empty if the table has no header. `cells`: the non-empty cells, without those of the header and of totals.
 */
export interface TableColumn {
  readonly index: number
  readonly name: string
  readonly cells: readonly string[]
}

const NUMBER = /^[\s\p{Sc}+\-−~]*\p{Nd}[\p{Nd}\s.,:/'’٫٬-]*(?:[\p{Sc}%°円個本]|[a-z]{1,3}\.?)?$/iu
/** Spreadsheets show these in a cell whose formula failed. */
const FORMULA_ERROR = /^#(?:N\/A|NV|[\p{L}/0]+[!?])$/u
/** Column names for the day of completion, besides a word for "done" itself. */
const COMPLETION_DATE = new RegExp(
  `^${qualified(
    [
      'date (?:done|finished|bought|purchased|packed|of (?:completion|purchase))|purchase date|(?:kauf|abschluss|erledigungs)datum',
      "(?:fait|acheté|terminé)e? le|date d['’](?:achat|achèvement)|(?:hech|comprad|completad|terminad)[oa] el|fecha de (?:compra|finalización)",
      '完了日時?|購入日|تاريخ (?:الإنجاز|الإكمال|الشراء)',
    ].join('|'),
  )}$`,
  'iu',
)

export function columnsOf(header: readonly string[], body: Rows): readonly TableColumn[] {
  const cells: string[][] = header.map(() => [])
  for (const row of body) for (const [index, cell] of row.entries()) if (cell !== '') (cells[index] ??= []).push(cell)
  return Array.from(cells, (_, index) => ({ index, name: cleanLine(header[index] ?? ''), cells: cells[index] ?? [] }))
}

/** Whether the cell is an amount, price, date or time. */
export const isNumber = (cell: string): boolean => NUMBER.test(cell)

/** Whether the cell could be a done state. */
export const isBox = (cell: string): boolean => DONE_VALUE.test(cell) || OPEN_VALUE.test(cell)

/** Whether the cell could be an item. */
export const isText = (cell: string): boolean => cell !== '' && !isNumber(cell) && !isBox(cell) && !isBlank(cell)

/** Whether the cell only stands in for a missing value. */
export const isBlank = (cell: string): boolean => /^(?:[-–—]*|n\/a)$/i.test(cell) || FORMULA_ERROR.test(cell)

/** Whether a column of this name holds the done state or the day of completion. */
export const isDoneName = (name: string): boolean => isDoneHeader(name) || COMPLETION_DATE.test(name)

/** Whether the text ends like a sentence of several words, or like a label, or is longer than items usually are. */
export const isProse = (text: string): boolean => /^(?:\S+\s+){3}.*[.!?؟]$|[。:：]$|^.{100}/su.test(text)
