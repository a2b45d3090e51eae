/** Reads a table as spreadsheets save it, and guesses which column has the items and which has the ticks. */
import Papa from 'papaparse'
import { clean, cleanLine } from '../text/clean.ts'
import { DONE_COLUMN, namesTicks, OPEN, OPEN_STATE, TICKED, ticksIn } from '../text/tick-words.ts'
import { textsOf } from '../i18n/language.svelte.ts'
import type { Found } from './types.ts'

const IN_AND_OUT = textsOf('inAndOut')

export interface Table {
  /** The names of the columns that have text. */
  readonly columns: readonly string[]
  /** The position in `columns` that probably has the items. */
  readonly likely: number
  /** The columns that can say which items are done, by name, and the position of the one that probably does. Null: none does. */
  readonly boxes: readonly string[]
  readonly likelyBoxes: number | null
  /** The lines with the text of this column, without empty ones. `boxes`: a position in these, or null. */
  readonly linesOf: (column: number, boxes?: number | null) => readonly Found[]
}

/** Excel writes the separator into the first line of some files. */
const SAYS_SEPARATOR = /^\ufeff?sep=(.)(?:\r\n?|\n)/i
const ITEM =
  /^(?:items?|name|titles?|tasks?|to-?dos?|texts?|what|products?|things?|content|description|(?:card|task|item) name|subject|summary|articles?|artikel|aufgaben?|titel|betreff|produkte?|bezeichnung|was|text|nombre|asunto|tareas?|art[ií]culos?|producto|t[ií]tulo|nom|t[âa]ches?|titre|objet|produit|quoi|attività|tarefas?|taa?k|taken|zadani[ea]|úkol|uppgift|opgave|oppgave|задач[аи]|名前|項目|品名|商品|品目|タスク|内容|名称|任务|商品名|العنصر|الاسم|المهمة)$/iu
/** Beside another column of items, these have a person or a note. The second is the less likely one. */
const VAGUE = [/^(?:name|nombre|nom|名前|الاسم)$/iu, /^(?:description|content|内容)$/iu]
/** Amounts, prices, dates and times. */
const NUMBER = /^[\s\p{Sc}+\-−~]*[\d٠-٩][\d٠-٩\s.,:/'’-]*(?:\s*(?:[\p{Sc}%°]|[a-z]{1,3}\.?))?$/iu
const SEPARATORS = ['\t', ';', '|', ',']
const ROWS_TRIED = 50
/** Programs write lines about the file above the names. */
const ROWS_ABOVE = 10
const HEADER_ROWS = 2
/** What a list has before its words. */
const MARK = /^(?:[^\p{L}\p{Nd}\s]{1,3}|[o§·]|\p{Nd}+[.)])$/u
/** An item, whatever words it has. */
const ENTRY = /^\s*(?:[-*•☐☑☒]|\[[ xX]\]) /
/** Markdown has a line below the names. */
const RULE = /^:?-{2,}:?$/
/** For a single column, whose cells may still be in quotes. */
const NONE = '\u001f'

/**
 * The rows that have text. Null if the text is no table. `isSaved`: it comes from a file for tables. Otherwise only tabs separate columns,
 * unless the columns have names.
 */
export function rowsOf(text: string, isSaved: boolean): readonly (readonly string[])[] | null {
  const [, said] = SAYS_SEPARATOR.exec(text) ?? []
  const body = (said === undefined ? text : text.replace(SAYS_SEPARATOR, '')).replaceAll(/\r\n?/g, '\n')
  const separator = said ?? separatorIn(body, isSaved || hasNames(body) ? SEPARATORS : ['\t']) ?? (isSaved ? NONE : null)
  if (separator === null || (separator === '\t' && !isSaved && isIndented(body))) return null
  return withText(rowsIn(body, separator))
}

export function withText(rows: readonly (readonly string[])[]): readonly (readonly string[])[] {
  return rows.map((row) => row.map((cell) => clean(cell))).filter((row) => row.some((cell) => cell !== '' && !RULE.test(cell)))
}

/** Two names of columns in one line: a table, whatever its file is called. */
function hasNames(text: string): boolean {
  const lines = text
    .split('\n', ROWS_ABOVE)
    .map((line) => line.replace(/^\ufeff/, ''))
    .filter((line) => !ENTRY.test(line))
  return SEPARATORS.some((one) => lines.some((line) => areNames(line.split(one).map((cell) => cell.trim().replace(/^"(.*)"$/, '$1')))))
}

const areNames = (cells: readonly string[]): boolean => cells.filter((cell) => ITEM.test(cell) || DONE_COLUMN.test(cell)).length > 1

/** Tabs also indent lines, and follow the marks of a list. */
function isIndented(text: string): boolean {
  return text.split('\n').every((line) => {
    const [first = '', ...others] = line.trim().split('\t')
    return others.length === 0 || MARK.test(first)
  })
}

function rowsIn(text: string, delimiter: string, preview = 0): readonly (readonly string[])[] {
  const read = Papa.parse<string[]>(text, { delimiter, preview, skipEmptyLines: 'greedy' })
  // An inch mark at the beginning of a cell is no quote. It would take in all further lines.
  const isBroken = read.errors.some(({ code }) => code === 'MissingQuotes')
  return isBroken ? Papa.parse<string[]>(text, { delimiter, preview, skipEmptyLines: 'greedy', quoteChar: '\0' }).data : read.data
}

/** The separator with which most rows have the same number of cells, from the names of the columns on. Null if none gives columns. */
function separatorIn(text: string, candidates: readonly string[]): string | null {
  let [best, most]: [string | null, number] = [null, 0.5]
  for (const one of candidates) {
    const tried = rowsIn(text, one, ROWS_TRIED)
    const names = tried.slice(0, ROWS_ABOVE).findIndex(areNames)
    // Rows that were typed may lack their empty cells.
    if (names === 0 && tried.length > 1) return one
    // A small table may have more lines above it than rows.
    const rows = names < tried.length - 1 ? tried.slice(Math.max(names, 0)) : tried
    const widths = rows.map((row) => row.length)
    const usual = Math.max(...widths.map((width) => (width < 2 ? 0 : widths.filter((other) => other === width).length)), 0)
    const share = rows.length === 0 ? 0 : usual / rows.length
    if (share > most) [best, most] = [one, share]
  }
  return best
}

/** Null if no column has text. */
export function tableOf(rows: readonly (readonly string[])[]): Table | null {
  const names = headerIn(rows)
  const body = rows.slice(names + 1)
  const width = Math.max(0, ...rows.map((row) => row.length))
  const cells = (column: number): readonly string[] => body.map((row) => row[column] ?? '').filter((cell) => cell !== '')
  const name = (column: number): string => (names < 0 ? '' : cleanLine(rows[names]![column] ?? ''))
  const called = (column: number): string => name(column) || IN_AND_OUT.columnNumber(column + 1)
  const all = Array.from({ length: width }, (_, column) => column).filter((column) => cells(column).length > 0)
  const boxes = all.filter((column) => mayTick(name(column), cells(column)))
  const tickOf = new Map(boxes.map((column) => [column, ticksIn(name(column), cells(column))]))
  const isTicked = (column: number, cell = ''): boolean => tickOf.get(column)!.test(cell)
  const ticking = boxes.filter((column) => ticks(name(column), cells(column)))
  const done = ticking.find((column) => cells(column).some((cell) => isTicked(column, cell))) ?? ticking[0] ?? null
  const shown = all.filter((column) => column !== done)
  if (shown.length === 0) return null
  const isWords = (column: number): boolean => cells(column).filter((cell) => !NUMBER.test(cell)).length * 2 > cells(column).length
  const vagueness = (column: number): number => VAGUE.findIndex((vague) => vague.test(name(column)))
  const named = shown.filter((column) => ITEM.test(name(column))).toSorted((a, b) => vagueness(a) - vagueness(b))
  const likely = named[0] ?? shown.find(isWords) ?? shown[0]!
  const likelyBoxes = done === null ? null : boxes.indexOf(done)
  return {
    columns: shown.map(called),
    likely: shown.indexOf(likely),
    boxes: boxes.map(called),
    likelyBoxes,
    linesOf: (at, from = likelyBoxes) =>
      rows.flatMap((row, line) => {
        const heading = line <= names
        // A title above the table stands in its first column.
        const title = heading && line < names ? (row.find((cell) => cell !== '') ?? '') : ''
        const text = row[shown[at]!] || title.replace(/^#+ /, '')
        return text === '' ? [] : [{ text, done: !heading && from !== null && isTicked(boxes[from]!, row[boxes[from]!]), heading }]
      }),
  }
}

/** The row with the names of the columns, or -1. Rows above it are the title. */
function headerIn(rows: readonly (readonly string[])[]): number {
  const wide = rows.findIndex((row) => row.filter((cell) => cell !== '').length > 1)
  const hasNumber = (row: readonly string[]): boolean => row.some((cell) => NUMBER.test(cell))
  // A word that is there again below, or above its opposite, is a state, not the name of the states.
  const isState = (cell: string, column: number): boolean =>
    rows.filter((row) => row[column]?.toLowerCase() === cell.toLowerCase()).length > 1 ||
    (TICKED.test(cell) && rows.some((row) => OPEN_STATE.test(row[column] ?? '')))
  const isNamed = (row: readonly string[]): boolean =>
    row.length > 1 && row.some((cell, column) => ITEM.test(cell) || (DONE_COLUMN.test(cell) && !isState(cell, column)))
  // Names of groups of columns may be above it.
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

const isBox = (cell: string): boolean => TICKED.test(cell) || OPEN.test(cell)

/** Some columns of states have more words than those for done and open. In a column with another name, a date says something else. */
function mayTick(name: string, cells: readonly string[]): boolean {
  if (!namesTicks(name)) return cells.every((cell) => isBox(cell) && !/\d./.test(cell))
  // One other number may be the sum below the ticks.
  return (
    cells.some(isBox) && !cells.some((cell, at) => NUMBER.test(cell) && !isBox(cell) && (at < cells.length - 1 || NUMBER.test(cells[0]!)))
  )
}

/** A column with another name says something else. Without a name, a column of 0 and 1 has amounts. */
function ticks(name: string, cells: readonly string[]): boolean {
  return name === '' ? cells.every((cell) => !/[\d-]/.test(cell)) : namesTicks(name)
}
