/**
 * Reads a document that has tables among its lines. Text, Markdown, Org, web pages and Word all arrive here with
 * Markdown's tables.
 */
import { linesIn } from '../text/clean.ts'
import { HEADING_MARK } from '../text/heading.ts'
import { CELL_BORDER, isDelimiterRow, startsPipeTable } from '../text/tables.ts'
import { listsInRows } from './exported-rows.ts'
import { isEntry } from './line-states.ts'
import { isProse, type Rows } from './table-cells.ts'
import { findNamedHeader } from './table-header.ts'
import { nonEmptyRows, tableOf, type ChosenColumns, type Table } from './table.ts'
import { isMostlyProse, itemsAmong, type ImportedLine, type ImportedList, type ReportUnread } from './types.ts'

export interface DocumentLists {
  readonly lists: readonly ImportedList[]
  /**
   * For a document with one list: the columns of its largest table. A choice applies to all tables with these columns.
   */
  readonly table?: Table
}

interface DocumentReader {
  /** Reads the text around the tables. */
  readonly readLines: (text: string) => readonly ImportedList[]
  /** Removes inline formatting from a cell. */
  readonly plain?: (text: string) => string
  readonly report: ReportUnread
}

type Block = string | Rows

/** Stands for a table, as one list entry, while the lines around it are read. */
const PLACEHOLDER = '\ue001'

/** Null if the text has no table. */
export function readWithTables(
  text: string,
  { readLines, plain = (cell) => cell, report }: DocumentReader,
): DocumentLists | null {
  const blocks = text.includes('|') ? blocksOf(linesIn(text), plain) : []
  const grids = blocks.filter((block) => typeof block !== 'string')
  if (grids.length === 0) return null
  const hasEntries = blocks.some((block) => typeof block === 'string' && isEntry(block))
  const exported = grids.length === 1 && !hasEntries ? listsInRows(grids[0]!, report) : null
  if (exported !== null) return { lists: exported }
  const tables = new Map<string, Table>()
  const plainItems = hasEntries ? new Set<number>() : plainItemsIn(blocks)
  const lines = blocks.map((block, at) => {
    if (typeof block === 'string') {
      return plainItems.has(at)
        ? `• ${block}`
        : grids.length > 1 && isCaption(blocks, at)
          ? HEADING_MARK + block
          : block
    }
    const table =
      isForm(block) && (grids.length > 1 || hasEntries || plainItems.size > 0) ? null : tableOf(block, report)
    if (table === null) {
      if (block.length > 0) report({ name: block[0]!.filter(Boolean).join(' '), why: 'unknown' })
      return ''
    }
    tables.set(PLACEHOLDER + at, table)
    return `- [ ] ${PLACEHOLDER}${at}\n`
  })
  const uncertain = plainItems.size > 0 || [...tables.values()].some((table) => table.uncertain)
  return withTables(readLines(lines.join('\n')), tables, uncertain, report)
}

/** The lists of a document that becomes part of a larger result, where the user cannot choose its columns. */
export function withGuessedColumns({ lists, table }: DocumentLists, report: ReportUnread): readonly ImportedList[] {
  if (table !== undefined) reportUnread(table, report)
  return lists
}

function reportUnread(table: Table, report: ReportUnread): void {
  for (const unread of table.unreadOf(table.likely)) report(unread)
}

/** Replaces the placeholders in `outlines` by the lines of their tables. */
function withTables(
  outlines: readonly ImportedList[],
  tables: ReadonlyMap<string, Table>,
  uncertain: boolean,
  report: ReportUnread,
): DocumentLists {
  const byDefault = (table: Table): readonly ImportedLine[] => table.linesOf(table.likely)
  const fill = ({ lines }: ImportedList, linesOf: typeof byDefault): readonly ImportedLine[] =>
    lines.flatMap((line) => {
      // Indented text below a table is read as a further line of its placeholder.
      const [key = '', ...notes] = line.text.split('\n')
      const table = tables.get(key)
      if (table === undefined) return [line]
      return [
        ...linesOf(table),
        ...notes.map((text): ImportedLine => ({ text, done: false, excluded: true, kind: 'note' })),
      ]
    })
  const lists = outlines.map((list) => {
    const lines = fill(list, byDefault)
    // The outline's own guess counted each table as one item.
    return {
      name: list.name,
      lines,
      ...((uncertain || isMostlyProse(list.lines, itemsAmong(lines))) && { uncertain: true }),
    }
  })
  const main = Array.from(tables.values(), (table) => ({ table, size: byDefault(table).length })).toSorted(
    (a, b) => b.size - a.size,
  )[0]?.table
  if (main === undefined || outlines.length !== 1) {
    for (const table of tables.values()) reportUnread(table, report)
    return { lists }
  }
  const shapeOf = ({ columns, boxes, sections, amounts }: Table): string =>
    JSON.stringify([columns, boxes, sections, amounts])
  const choiceFor = (table: Table, chosen: ChosenColumns): ChosenColumns => {
    const likely = [main.likely, main.likelyBoxes, main.likelySections, main.likelyAmounts]
    const isChanged = chosen.some((at, nth) => at !== undefined && at !== likely[nth])
    return isChanged && shapeOf(table) === shapeOf(main) ? chosen : [table.likely]
  }
  return {
    lists,
    table: {
      ...main,
      uncertain,
      titles: [...tables.values()].flatMap(({ titles }) => titles),
      linesOf: (...chosen) => fill(outlines[0]!, (table) => table.linesOf(...choiceFor(table, chosen))),
      unreadOf: (...chosen) => [...tables.values()].flatMap((table) => table.unreadOf(...choiceFor(table, chosen))),
    },
  }
}

/** Splits a document into its non-empty lines and its tables. */
function blocksOf(lines: readonly string[], plain: (text: string) => string): readonly Block[] {
  const blocks: Block[] = []
  const cellsOf = (line: string): readonly string[] =>
    line
      .trim()
      .replaceAll(/^\||(?<!\\)\|$/g, '')
      .split(CELL_BORDER)
      .map((cell) => plain(cell.trim().replaceAll('\\|', '|').replaceAll('<br>', '\n')))
  for (let at = 0; at < lines.length;) {
    const [start, line] = [at, lines[at++]!]
    if (startsPipeTable(line, lines[at])) {
      while (CELL_BORDER.test(lines[at] ?? '')) at++
      blocks.push(
        nonEmptyRows(
          lines
            .slice(start, at)
            .filter((row) => !isDelimiterRow(row))
            .map(cellsOf),
        ),
      )
    } else if (line.trim() !== '') blocks.push(line)
    // Without its blank line, a horizontal rule would underline the text above it.
    else if (/^(?:-+|=+)\s*$/.test(lines[at] ?? '')) blocks.push('')
  }
  return blocks
}

/** Whether a table holds labels and their values, such as "Name:" and "Date:". */
const isForm = (rows: Rows): boolean => rows.every(([label = '']) => /[:：]$/.test(label)) && findNamedHeader(rows) < 0

const isShortLine = (block: Block | undefined): boolean =>
  typeof block === 'string' && /^(?![#\s=`<-])[^:：]*[^:：.!]$/.test(block) && !isProse(block) && !isEntry(block)

const isCaption = (blocks: readonly Block[], at: number): boolean =>
  isShortLine(blocks[at]) && typeof blocks[at + 1] === 'object'

/**
 * Indexes of the short lines that follow each other, and so form a list without markers. Two at the top are a title and
 * a subtitle.
 */
function plainItemsIn(blocks: readonly Block[]): ReadonlySet<number> {
  const isShort = blocks.map(isShortLine)
  if (isShort[2] !== true) isShort.fill(false, 0, 2)
  return new Set(
    isShort.flatMap((is, at) => (is && (isShort[at - 1] === true || isShort[at + 1] === true) ? [at] : [])),
  )
}
