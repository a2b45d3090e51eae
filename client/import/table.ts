/** Parses CSV and similar tables, and guesses which columns hold the items, ticks, sections and amounts. */
import Papa from 'papaparse'
import { clean, cleanLine } from '../text/clean.ts'
import { OPEN_VALUE } from '../text/done-words.ts'
import { parseHeading } from '../text/heading.ts'
import { readMark } from '../text/marks.ts'
import { HEADER_SEARCH_ROWS, SEPARATORS, hasHeader, isHeader } from '../text/tables.ts'
import { textsOf } from '../i18n/language.svelte.ts'
import { currentOccurrences } from './discarded.ts'
import type { Fields } from './fields.ts'
import { struckText, withBoxFirst } from './line-states.ts'
import { isRecurring } from './record-state.ts'
import { groupBySection, headingOf } from './sections.ts'
import { guessAmounts, holdsUnnamedUnits, withAmount, type AmountColumn } from './table-amounts.ts'
import { columnsOf, isBlank, isProse, type Rows, type TableColumn } from './table-cells.ts'
import { findNamedHeader, roleOf, withoutSharedPrefix } from './table-header.ts'
import { guessItems } from './table-items.ts'
import { filledCount, partsOf, type TableParts } from './table-parts.ts'
import { guessSections, sectionsIn } from './table-sections.ts'
import { isHeadingRow } from './table-shapes.ts'
import { guessTicks, type DoneColumn } from './table-ticks.ts'
import { hasDoubtfulTotal, isTotalRow, totalsIn } from './table-totals.ts'
import { asLines, type ImportedLine, type ReportUnread, type Unread } from './types.ts'

const IMPORT_EXPORT = textsOf('importExport')

/** Indexes into a table's `columns`, `boxes`, `sections` and `amounts`. Null is no column, and the default the likely one. */
export type ChosenColumns = [column: number, boxes?: number | null, sections?: number | null, amounts?: number | null]

export interface Table {
  /** Names of the non-empty columns. */
  readonly columns: readonly string[]
  /** Index in `columns` of the most likely item column. */
  readonly likely: number
  /**
   * Names of the columns that could hold the done state. `likelyBoxes` is the index of the most likely one, or null if
   * there is none.
   */
  readonly boxes: readonly string[]
  readonly likelyBoxes: number | null
  /** Names of the columns that could hold the sections, and the index of the most likely one, as for `boxes`. */
  readonly sections: readonly string[]
  readonly likelySections: number | null
  /** Names of the columns that could hold the amounts, and the index of the most likely one, as for `boxes`. */
  readonly amounts: readonly string[]
  readonly likelyAmounts: number | null
  /** The titles above the header, and the headings that a section column replaces. */
  readonly titles: readonly string[]
  /**
   * Whether another choice of columns is about as likely, or the likely columns have values that were not understood.
   */
  readonly uncertain: boolean
  /** Whether the likely column has a name such as "Item" or "Task". */
  readonly hasItemHeader: boolean
  /** Whether most lines of the likely column are sentences or labels, as on a sheet of instructions. */
  readonly isProse: boolean
  /** The non-empty lines of a column. */
  readonly linesOf: (...chosen: ChosenColumns) => readonly ImportedLine[]
  /** The columns and rows that have content, and are missing from `linesOf`. */
  readonly unreadOf: (...chosen: ChosenColumns) => readonly Unread[]
}

/** The columns from which a table is read. */
interface UsedColumns {
  readonly items: TableColumn
  readonly done: DoneColumn | undefined
  readonly sections: TableColumn | undefined
  readonly amounts: AmountColumn | undefined
  /** Whether an item such as "Dairy:" starts a section, if it is alone in its row. */
  readonly readsLabels: boolean
}

/** Excel declares the separator in the first line of some files. */
const SEPARATOR_HINT = /^\ufeff?sep=(.)(?:\r\n?|\n)/i
const ROWS_TRIED = 50
/** Starts the notes below a table. */
const NOTES_LABEL =
  /^(?:notes?|notiz(?:en)?|hinweise?|anmerkung(?:en)?|notas?|remarques?|備考|メモ|注|ملاحظ(?:ة|ات)) ?[:：]/iu
/** A bullet or number that precedes a list item. */
const MARK = /^(?:[^\p{L}\p{Nd}\s]{1,3}|[o§·]|\p{Nd}+[.)])$/u
/** The separator row below the header of a Markdown table. */
const RULE = /^:?-{2,}:?$/
/** Dummy separator for a single column, whose cells may still be quoted. */
const NO_SEPARATOR = '\u001f'

/**
 * The non-empty rows, or null if the text is not a table. Unless the text comes from a table file (`isTableFile`) or
 * has a recognizable header, only tabs separate columns.
 */
export function rowsOf(text: string, isTableFile: boolean): Rows | null {
  const [, declared] = SEPARATOR_HINT.exec(text) ?? []
  const body = (declared === undefined ? text : text.replace(SEPARATOR_HINT, '')).replaceAll(/\r\n?/g, '\n')
  const separator =
    declared ??
    detectSeparator(body, isTableFile || hasHeader(body) ? SEPARATORS : ['\t']) ??
    (isTableFile ? NO_SEPARATOR : hasTabInEachLine(body) ? '\t' : null)
  if (separator === null || (separator === '\t' && !isTableFile && isIndented(body))) return null
  return nonEmptyRows(parseRows(body, separator))
}

export function nonEmptyRows(rows: Rows): Rows {
  return rows
    .map((row) => row.map((cell) => clean(cell)))
    .filter((row) => row.some((cell) => cell !== '' && !RULE.test(cell)))
}

/** Copied rows differ in width if their empty cells at the end were trimmed. */
const hasTabInEachLine = (text: string): boolean => text.includes('\t') && !/^[^\t\n]+$/m.test(text)

/** Whether all tabs only indent lines or follow list markers, rather than separate columns. */
function isIndented(text: string): boolean {
  return text.split('\n').every((line) => {
    const [first = '', ...others] = line.trim().split('\t')
    return others.length === 0 || MARK.test(first)
  })
}

function parseRows(text: string, delimiter: string, preview = 0): Rows {
  const read = Papa.parse<string[]>(text, { delimiter, preview, skipEmptyLines: 'greedy' })
  // An inch mark at the start of a cell is not a quote. Parsed as one, it would swallow all remaining lines.
  const isBroken = read.errors.some(({ code }) => code === 'MissingQuotes')
  return isBroken
    ? Papa.parse<string[]>(text, { delimiter, preview, skipEmptyLines: 'greedy', quoteChar: '\0' }).data
    : read.data
}

/**
 * The separator that gives the most rows the same number of cells, counting from the header. Null if none yields
 * columns.
 */
function detectSeparator(text: string, candidates: readonly string[]): string | null {
  let [best, most]: [string | null, number] = [null, 0.5]
  for (const one of candidates) {
    const tried = parseRows(text, one, ROWS_TRIED)
    const names = findNamedHeader(tried)
    // A header in the first row is decisive, because hand-typed rows may omit empty cells.
    if (isHeader(tried[0] ?? []) && tried.length > 1) return one
    // Skip the lines above the header: in a small table they may outnumber the rows.
    const rows = names < tried.length - 1 ? tried.slice(Math.max(names, 0)) : tried
    const widths = rows.map((row) => row.length)
    const usual = Math.max(
      ...widths.map((width) => (width < 2 ? 0 : widths.filter((other) => other === width).length)),
      0,
    )
    const share = rows.length === 0 ? 0 : usual / rows.length
    if (share > most) [best, most] = [one, share]
  }
  return best
}

/** Guesses the header, item column and done column. Null if no column holds items. */
export function tableOf(source: Rows, report: ReportUnread = () => {}): Table | null {
  const rows = source.map((row, at) => (at < HEADER_SEARCH_ROWS ? withoutSharedPrefix(row) : row))
  const parts = partsOf(rows)
  const { title, header, below, discarded, isHeaderAgain, hasDoubtfulShape } = parts
  const body = below.filter((row) => !isHeaderAgain(row) && !isTotalRow(row) && !isHeadingRow(row))
  const columns = columnsOf(header, body)
  const ticks = guessTicks(columns, body)
  const others = columns.filter(({ index }) => index !== ticks.likely?.index)
  const withoutUnits = others.filter((column) => !holdsUnnamedUnits(column, others))
  const items = guessItems(withoutUnits, body, columns.length) ?? guessItems(others, body, columns.length)
  for (const row of discarded) report({ name: row[items?.likely.index ?? 0] ?? '', why: 'deleted' })
  if (items === null) return null
  const shown = others.filter(({ cells }) => cells.length > 0)
  const likelyBoxes = ticks.likely === null ? null : ticks.candidates.indexOf(ticks.likely)
  const sections = guessSections(shown.filter((column) => column !== items.likely))
  const amounts = guessAmounts(shown.filter((column) => column !== items.likely))
  const hasItemHeader = ['item', 'kind'].includes(roleOf(items.likely.name))
  const holdsProse = items.likely.cells.filter(isProse).length * 2 >= items.likely.cells.length
  const hasDoubtfulRows = hasDoubtfulShape || hasDoubtfulTotal(below, items.likely.index)
  const used = (...chosen: ChosenColumns): UsedColumns => {
    const [at, boxesAt = likelyBoxes, sectionsAt = sections.likely, amountsAt = amounts.likely] = chosen
    const unlessItems = <T extends TableColumn>(column: T | undefined): T | undefined =>
      column?.index === shown[at]!.index ? undefined : column
    const amount = unlessItems(amounts.candidates[amountsAt ?? -1])
    return {
      items: shown[at]!,
      done: ticks.candidates[boxesAt ?? -1],
      sections: unlessItems(sections.candidates[sectionsAt ?? -1]),
      amounts: amount?.unitIndex === shown[at]!.index ? { ...amount, unitIndex: null } : amount,
      readsLabels: sections.likely === null && sectionsAt === null,
    }
  }
  return {
    columns: shown.map(label),
    likely: shown.indexOf(items.likely),
    boxes: ticks.candidates.map(label),
    likelyBoxes,
    sections: sections.candidates.map(label),
    likelySections: sections.likely,
    amounts: amounts.candidates.map(label),
    likelyAmounts: amounts.likely,
    titles: [...title, ...(sections.likely === null ? [] : below.filter(isHeadingRow))].map(titleOf),
    uncertain:
      items.uncertain || ticks.uncertain || hasDoubtfulRows || (holdsProse && !hasItemHeader && ticks.likely === null),
    hasItemHeader,
    isProse: holdsProse,
    linesOf: (...chosen) => readLines(parts, used(...chosen)),
    unreadOf: (...chosen) => findUnread(parts, columns, used(...chosen)),
  }
}

const label = ({ name, index }: TableColumn): string => name || IMPORT_EXPORT.columnNumber(index + 1)

function readLines(parts: TableParts, used: UsedColumns): readonly ImportedLine[] {
  const { title, header, below, recordOf } = parts
  const { items, sections, amounts } = used
  const titles = [...title.map(titleOf), header[items.index] ?? ''].map((text) => ({
    text,
    done: false,
    excluded: true,
  }))
  const sectionOfRow = sections === undefined ? [] : sectionsIn(below, sections, items.index)
  const entries = withoutPastOccurrences(lineOfEachRow(parts, used), below.map(recordOf)).flatMap((line, at) =>
    itemsInCell(line).map((item, nth) => {
      const getsAmount = nth === 0 && isItem(item)
      return {
        item: getsAmount ? { ...item, text: withAmount(item.text, below[at]!, amounts) } : item,
        section: sectionOfRow[at] ?? '',
      }
    }),
  )
  const lines = entries.map(({ item }) => item)
  const grouped = (): readonly ImportedLine[] => [
    ...asLines(groupBySection(entries.filter(({ item }) => isItem(item)))),
    ...lines.filter(({ excluded }) => excluded),
  ]
  return [...titles, ...(sections === undefined ? lines : grouped())].filter(({ text }) => text !== '')
}

const isItem = ({ text, excluded, heading }: ImportedLine): boolean => text !== '' && !excluded && heading !== true

/** One line for each row below the header. Its text is empty if the row has no item. */
function lineOfEachRow({ below, isHeaderAgain, isStruck }: TableParts, used: UsedColumns): readonly ImportedLine[] {
  const { done, sections, readsLabels } = used
  const column = used.items.index
  const totals = totalsIn(below, column)
  const notes = footnotesIn(below, totals)
  return below.map((row, line): ImportedLine => {
    const text = isBlank(row[column] ?? '') ? '' : row[column]!
    if (totals.has(line)) return { text, done: false, excluded: true, kind: 'total' }
    if (notes.has(line)) return { text, done: false, excluded: true, kind: 'note' }
    if (isHeaderAgain(row)) return { text, done: false, excluded: true }
    if (isHeadingRow(row)) {
      return { ...headingOf(parseHeading(row.join('')) ?? titleOf(row)), excluded: sections !== undefined }
    }
    const isDone = done !== undefined && (row[done.index] ?? '') !== '' ? done.isTicked(row) : isStruck(row, column)
    const heading = readsLabels && filledCount(row) === 1 ? parseHeading(text) : null
    return { ...(heading === null ? { text, done: isDone } : headingOf(heading)), excluded: false }
  })
}

function findUnread(parts: TableParts, columns: readonly TableColumn[], used: UsedColumns): readonly Unread[] {
  const { title, below, isHeaderAgain, recordOf } = parts
  const { items, done, sections, amounts } = used
  const lines = lineOfEachRow(parts, used)
  const current = withoutPastOccurrences(lines, below.map(recordOf))
  const itemRows = below.filter((_, at) => isItem(lines[at]!))
  const indexes = new Set([items.index, done?.index, sections?.index, amounts?.index, amounts?.unitIndex])
  // Templates have rows with only a checkbox, and a section's name may stand in a row of its own.
  const hasContent = (row: readonly string[]): boolean =>
    row.some((cell, at) => !isBlank(cell) && at !== sections?.index && !(at === done?.index && OPEN_VALUE.test(cell)))
  const rows = [
    ...title.filter((row) => filledCount(row) > 1),
    ...below.filter((row, at) => lines[at]!.text === '' && !isHeaderAgain(row) && hasContent(row)),
  ]
  return [
    ...columns
      .filter(
        ({ index, cells }) =>
          cells.length > 0 && !indexes.has(index) && itemRows.some((row) => !isBlank(row[index] ?? '')),
      )
      .map((column): Unread => ({ name: label(column), why: 'column' })),
    ...rows.map((row): Unread => ({ name: cleanLine(row.filter(Boolean).join(', ')), why: 'row' })),
    ...lines
      .filter(({ text }, at) => text !== current[at]!.text)
      .map(({ text }): Unread => ({ name: text, why: 'copy' })),
  ]
}

/** Empties the lines of a recurring task's completed copies. `records` has one entry per line. */
function withoutPastOccurrences(lines: readonly ImportedLine[], records: readonly Fields[]): readonly ImportedLine[] {
  if (!records.some(isRecurring)) return lines
  const kept = currentOccurrences(lines.map((line, at) => ({ ...line, repeats: isRecurring(records[at]!) })))
  return lines.map((line, at) => (kept.has(at) ? line : { ...line, text: '' }))
}

/** A cell that starts with a checkbox or bullet has an item for each line that does. */
function itemsInCell(line: ImportedLine): readonly ImportedLine[] {
  if (line.excluded || line.heading === true) return [line]
  const items: ImportedLine[] = []
  for (const text of line.text.split('\n')) {
    const mark = readMark(withBoxFirst(text) ?? text)
    const last = items.at(-1)
    if (mark?.isSure === true && mark.text !== '') {
      const struck = struckText(mark.text)
      items.push({ ...line, text: clean(struck ?? mark.text), done: line.done || (mark.done ?? struck !== null) })
    } else if (last === undefined) return [line]
    else items[items.length - 1] = { ...last, text: `${last.text}\n${text}` }
  }
  return items
}

/** Whether the rows are a table by their header, although `tableOf` may find no items in them. */
export const hasNamedColumns = (rows: Rows): boolean => rows.length > 1 && findNamedHeader(rows) >= 0

/** A title is in the row's first cell, which may not be in the chosen column. */
const titleOf = (row: readonly string[]): string => (row.find((cell) => cell !== '') ?? '').replace(/^#+ /, '')

/**
 * Indexes of the notes among the last rows of one cell each: those from a label such as "Notes:" on, and sentences
 * after a total.
 */
function footnotesIn(body: Rows, totals: ReadonlySet<number>): ReadonlySet<number> {
  const notes = new Set<number>()
  const start = body.findLastIndex((row, at) => filledCount(row) > 1 || totals.has(at)) + 1
  let isLabelled = false
  for (const [at, text] of body.slice(start).map(titleOf).entries()) {
    isLabelled ||= start > 0 && NOTES_LABEL.test(text)
    if (isLabelled || (totals.has(start - 1) && (isProse(text) || text.startsWith('*')))) notes.add(start + at)
  }
  return notes
}
