/** Parses CSV and similar tables, and guesses which column holds the items and which their done state. */
import Papa from 'papaparse'
import { clean, cleanLine } from '../text/clean.ts'
import { DONE_COLUMN, isDoneHeader, OPEN_VALUE, OPEN_STATE, DONE_VALUE, donePatternFor } from '../text/done-words.ts'
import { textsOf } from '../i18n/language.svelte.ts'
import type { ImportedLine } from './types.ts'

const IN_AND_OUT = textsOf('inAndOut')

export interface Table {
  /** Names of the non-empty columns. */
  readonly columns: readonly string[]
  /** Index in `columns` of the most likely item column. */
  readonly likely: number
  /** Names of the columns that could hold the done state. `likelyBoxes` is the index of the most likely one, or null if there is none. */
  readonly boxes: readonly string[]
  readonly likelyBoxes: number | null
  /** The non-empty lines of a column. `boxes`: an index into `boxes`, or null for no done column. */
  readonly linesOf: (column: number, boxes?: number | null) => readonly ImportedLine[]
}

/** Excel declares the separator in the first line of some files. */
const SEPARATOR_HINT = /^\ufeff?sep=(.)(?:\r\n?|\n)/i
const ITEM_COLUMN =
  /^(?:items?|name|titles?|tasks?|to-?dos?|texts?|what|products?|things?|content|description|(?:card|task|item) name|subject|summary|articles?|artikel|aufgaben?|titel|betreff|produkte?|bezeichnung|was|text|nombre|asunto|tareas?|art[ií]culos?|producto|t[ií]tulo|nom|t[âa]ches?|titre|objet|produit|quoi|attività|tarefas?|taa?k|taken|zadani[ea]|úkol|uppgift|opgave|oppgave|задач[аи]|名前|項目|品名|商品|品目|タスク|内容|名称|任务|商品名|العنصر|الاسم|المهمة)$/iu
/** Ambiguous headers: next to another item column, these hold a person or a note. The second is less likely to hold the items. */
const AMBIGUOUS_COLUMNS = [/^(?:name|nombre|nom|名前|الاسم)$/iu, /^(?:description|content|内容)$/iu]
/** Amounts, prices, dates and times. */
const NUMBER = /^[\s\p{Sc}+\-−~]*[\d٠-٩][\d٠-٩\s.,:/'’-]*(?:\s*(?:[\p{Sc}%°]|[a-z]{1,3}\.?))?$/iu
const SEPARATORS = ['\t', ';', '|', ',']
const ROWS_TRIED = 50
/** How many rows to search for the header, because apps write file metadata above it. */
const HEADER_SEARCH_ROWS = 10
const HEADER_ROWS = 2
/** A bullet or number that precedes a list item. */
const MARK = /^(?:[^\p{L}\p{Nd}\s]{1,3}|[o§·]|\p{Nd}+[.)])$/u
/** A bulleted or checkbox line, which is never a header. */
const ENTRY = /^\s*(?:[-*•☐☑☒]|\[[ xX]\]) /
/** The separator row below the header of a Markdown table. */
const RULE = /^:?-{2,}:?$/
/** Dummy separator for a single column, whose cells may still be quoted. */
const NO_SEPARATOR = '\u001f'

/**
 * The non-empty rows, or null if the text is not a table. Unless the text comes from a table file (`isTableFile`) or has a recognizable
 * header, only tabs separate columns.
 */
export function rowsOf(text: string, isTableFile: boolean): readonly (readonly string[])[] | null {
  const [, declared] = SEPARATOR_HINT.exec(text) ?? []
  const body = (declared === undefined ? text : text.replace(SEPARATOR_HINT, '')).replaceAll(/\r\n?/g, '\n')
  const separator =
    declared ?? detectSeparator(body, isTableFile || hasHeader(body) ? SEPARATORS : ['\t']) ?? (isTableFile ? NO_SEPARATOR : null)
  if (separator === null || (separator === '\t' && !isTableFile && isIndented(body))) return null
  return nonEmptyRows(parseRows(body, separator))
}

export function nonEmptyRows(rows: readonly (readonly string[])[]): readonly (readonly string[])[] {
  return rows.map((row) => row.map((cell) => clean(cell))).filter((row) => row.some((cell) => cell !== '' && !RULE.test(cell)))
}

/** A line with two known column names marks the text as a table, whatever the file name. */
function hasHeader(text: string): boolean {
  const lines = text
    .split('\n', HEADER_SEARCH_ROWS)
    .map((line) => line.replace(/^\ufeff/, ''))
    .filter((line) => !ENTRY.test(line))
  return SEPARATORS.some((one) => lines.some((line) => isHeader(line.split(one).map((cell) => cell.trim().replace(/^"(.*)"$/, '$1')))))
}

const isHeader = (cells: readonly string[]): boolean => cells.filter((cell) => ITEM_COLUMN.test(cell) || DONE_COLUMN.test(cell)).length > 1

/** Whether all tabs only indent lines or follow list markers, rather than separate columns. */
function isIndented(text: string): boolean {
  return text.split('\n').every((line) => {
    const [first = '', ...others] = line.trim().split('\t')
    return others.length === 0 || MARK.test(first)
  })
}

function parseRows(text: string, delimiter: string, preview = 0): readonly (readonly string[])[] {
  const read = Papa.parse<string[]>(text, { delimiter, preview, skipEmptyLines: 'greedy' })
  // An inch mark at the start of a cell is not a quote. Parsed as one, it would swallow all remaining lines.
  const isBroken = read.errors.some(({ code }) => code === 'MissingQuotes')
  return isBroken ? Papa.parse<string[]>(text, { delimiter, preview, skipEmptyLines: 'greedy', quoteChar: '\0' }).data : read.data
}

/** The separator that gives the most rows the same number of cells, counting from the header. Null if none yields columns. */
function detectSeparator(text: string, candidates: readonly string[]): string | null {
  let [best, most]: [string | null, number] = [null, 0.5]
  for (const one of candidates) {
    const tried = parseRows(text, one, ROWS_TRIED)
    const names = tried.slice(0, HEADER_SEARCH_ROWS).findIndex(isHeader)
    // A header in the first row is decisive, because hand-typed rows may omit empty cells.
    if (names === 0 && tried.length > 1) return one
    // Skip the lines above the header: in a small table they may outnumber the rows.
    const rows = names < tried.length - 1 ? tried.slice(Math.max(names, 0)) : tried
    const widths = rows.map((row) => row.length)
    const usual = Math.max(...widths.map((width) => (width < 2 ? 0 : widths.filter((other) => other === width).length)), 0)
    const share = rows.length === 0 ? 0 : usual / rows.length
    if (share > most) [best, most] = [one, share]
  }
  return best
}

/** Guesses the header, item column and done column. Null if no column has text. */
export function tableOf(rows: readonly (readonly string[])[]): Table | null {
  const names = findHeader(rows)
  const body = rows.slice(names + 1)
  const width = Math.max(0, ...rows.map((row) => row.length))
  const cells = (column: number): readonly string[] => body.map((row) => row[column] ?? '').filter((cell) => cell !== '')
  const name = (column: number): string => (names < 0 ? '' : cleanLine(rows[names]![column] ?? ''))
  const label = (column: number): string => name(column) || IN_AND_OUT.columnNumber(column + 1)
  const all = Array.from({ length: width }, (_, column) => column).filter((column) => cells(column).length > 0)
  const boxes = all.filter((column) => canBeDoneColumn(name(column), cells(column)))
  const tickOf = new Map(boxes.map((column) => [column, donePatternFor(name(column), cells(column))]))
  const isTicked = (column: number, cell = ''): boolean => tickOf.get(column)!.test(cell)
  const doneColumns = boxes.filter((column) => isLikelyDoneColumn(name(column), cells(column)))
  const done = doneColumns.find((column) => cells(column).some((cell) => isTicked(column, cell))) ?? doneColumns[0] ?? null
  const shown = all.filter((column) => column !== done)
  if (shown.length === 0) return null
  const isText = (column: number): boolean => cells(column).filter((cell) => !NUMBER.test(cell)).length * 2 > cells(column).length
  const vagueness = (column: number): number => AMBIGUOUS_COLUMNS.findIndex((vague) => vague.test(name(column)))
  const named = shown.filter((column) => ITEM_COLUMN.test(name(column))).toSorted((a, b) => vagueness(a) - vagueness(b))
  const likely = named[0] ?? shown.find(isText) ?? shown[0]!
  const likelyBoxes = done === null ? null : boxes.indexOf(done)
  return {
    columns: shown.map(label),
    likely: shown.indexOf(likely),
    boxes: boxes.map(label),
    likelyBoxes,
    linesOf: (at, from = likelyBoxes) =>
      rows.flatMap((row, line) => {
        const heading = line <= names
        // A title above the table is in the first column, which may not be the chosen one.
        const title = heading && line < names ? (row.find((cell) => cell !== '') ?? '') : ''
        const text = row[shown[at]!] || title.replace(/^#+ /, '')
        return text === '' ? [] : [{ text, done: !heading && from !== null && isTicked(boxes[from]!, row[boxes[from]!]), heading }]
      }),
  }
}

/** Index of the header row, or -1. Rows above it are the title. */
function findHeader(rows: readonly (readonly string[])[]): number {
  const wide = rows.findIndex((row) => row.filter((cell) => cell !== '').length > 1)
  const hasNumber = (row: readonly string[]): boolean => row.some((cell) => NUMBER.test(cell))
  // A word such as "Done" is a value, not a header, if its column repeats it or contains its opposite.
  const isState = (cell: string, column: number): boolean =>
    rows.filter((row) => row[column]?.toLowerCase() === cell.toLowerCase()).length > 1 ||
    (DONE_VALUE.test(cell) && rows.some((row) => OPEN_STATE.test(row[column] ?? '')))
  const isNamed = (row: readonly string[]): boolean =>
    row.length > 1 && row.some((cell, column) => ITEM_COLUMN.test(cell) || (DONE_COLUMN.test(cell) && !isState(cell, column)))
  // A row of column group names may precede the header.
  const named = rows.slice(0, rows.findIndex(hasNumber) >>> 0).findIndex(isNamed)
  if (named >= 0 && named - wide < HEADER_ROWS) return named
  const row = rows[wide]
  const below = rows.slice(wide + 1)
  if (row === undefined || below.length === 0 || hasNumber(row)) return -1
  const differs = row.some((cell, column) => {
    const under = below.map((other) => other[column] ?? '').filter((other) => other !== '')
    const isTyped = (of: RegExp): boolean => under.length > 0 && under.every((other) => of.test(other)) && !of.test(cell)
    return cell !== '' && (isTyped(NUMBER) || (under.every(isBox) && !isBox(cell)))
  })
  return differs ? wide : -1
}

const isBox = (cell: string): boolean => DONE_VALUE.test(cell) || OPEN_VALUE.test(cell)

/**
 * Whether a column could hold the done state. A status column may also contain other states. Dates count as done only under a matching
 * header.
 */
function canBeDoneColumn(name: string, cells: readonly string[]): boolean {
  if (!isDoneHeader(name)) return cells.every((cell) => isBox(cell) && !/\d./.test(cell))
  // Tolerate one other number in the last row: it may be a total.
  return (
    cells.some(isBox) && !cells.some((cell, at) => NUMBER.test(cell) && !isBox(cell) && (at < cells.length - 1 || NUMBER.test(cells[0]!)))
  )
}

/** Whether to use a candidate done column by default. Its header must say so; without a header, 0 and 1 are taken as amounts. */
function isLikelyDoneColumn(name: string, cells: readonly string[]): boolean {
  return name === '' ? cells.every((cell) => !/[\d-]/.test(cell)) : isDoneHeader(name)
}
