/** Reads CSV exports of known list apps, whose columns also describe lists, subtasks and task types. */
import { cleanLine } from '../text/clean.ts'
import type { ImportedList, ReportUnread } from './types.ts'
import { withoutFormatting } from './markdown.ts'
import { withoutBins } from './discarded.ts'
import { fieldsOf, keyOf } from './fields.ts'
import { struckText } from './line-states.ts'
import { isSectionName } from './sections.ts'
import { guessAmounts, withAmount } from './table-amounts.ts'
import { columnsOf, isDoneName } from './table-cells.ts'
import { isHeadingRow } from './table-shapes.ts'
import { asOneBoard, listsOfTasks, withDistinctNames, type NestedList } from './record-lists.ts'

/** A row's cells, keyed by column name. */
type Row = Readonly<Record<string, string>>

/** How many rows to search for the header. TickTick writes file metadata above it. */
const HEADER_SEARCH_ROWS = 10
/** Column sets that identify an export: Todoist, Trello, and TickTick and others. */
const KNOWN_HEADERS = [
  ['type', 'content', 'indent'],
  ['cardname', 'listname'],
  ['title', 'listname'],
  ['title', 'list'],
]
/** The columns that give a task's text, list, position or state, besides those for ticks and sections. */
const READ_COLUMN =
  /^(?:title|content|type|kind|indent|ischecklist|(?:card|list|board|folder|column)name|list|folder|order|position|archived|deleted|duecomplete|parent(?:task)?(?:id)?|(?:task|card|list|board)?id)$/
/** Todoist appends a task's labels to its text. */
const LABELS = /(?: @[^\s@]+)+$/
/** TickTick saves all subtasks in one cell, each starting with a box character. */
const SUBTASK_START = /(?=[▫▪])/

/** The lists in a known app's export, or null for any other table. */
export function listsInRows(
  rows: readonly (readonly string[])[],
  report: ReportUnread,
): readonly ImportedList[] | null {
  const names = rows.slice(0, HEADER_SEARCH_ROWS).map((row) => row.map(keyOf))
  const at = names.findIndex((row) => KNOWN_HEADERS.some((known) => known.every((name) => row.includes(name))))
  // Apps export no headings between their rows, so such a table was made by hand.
  if (at < 0 || rows.slice(at).some(isHeadingRow)) return null
  const body = rows.slice(at + 1)
  const others = columnsOf(rows[at]!, body).filter(
    ({ name, cells }) =>
      cells.length > 0 && !READ_COLUMN.test(keyOf(name)) && !isDoneName(name) && !isSectionName(name),
  )
  const { candidates, likely } = guessAmounts(others.filter(({ name }) => name !== ''))
  const amounts = candidates[likely ?? -1]
  for (const { name, index } of others) {
    if (index !== amounts?.index && index !== amounts?.unitIndex) report({ name, why: 'column' })
  }
  const tasks = body
    .map((row): Row => {
      const task = withoutStrikes(Object.fromEntries(names[at]!.map((name, column) => [name, row[column] ?? ''])))
      const { title = '', content = '', cardname = '', type = '' } = task
      if (!isTask(task) && /^note$/i.test(type)) report({ name: cleanLine(content), why: 'aside' })
      if (title + content + cardname === '') report({ name: cleanLine(row.filter(Boolean).join(', ')), why: 'row' })
      return title === '' ? task : { ...task, title: withAmount(title, row, amounts) }
    })
    .filter(isTask)
    .map((task) => fieldsOf({ ...task, ...appSpecificFields(task) }))
  const isTrello = names[at]!.includes('cardname')
  const lists = listsOfTasks(tasks, report)
  return isTrello ? boardsOf(lists) : withoutBins(withDistinctNames(lists), report)
}

/** A crossed-out title ticks its task. */
function withoutStrikes(row: Row): Row {
  const plain = Object.fromEntries(Object.entries(row).map(([name, cell]) => [name, struckText(cell) ?? cell]))
  return plain['title'] === row['title'] ? plain : { done: 'yes', ...plain }
}

function boardsOf(lists: readonly NestedList[]): readonly ImportedList[] {
  const boards = new Set(lists.map(({ folder }) => folder))
  return Array.from(boards, (board) =>
    asOneBoard(
      lists.filter(({ folder }) => folder === board),
      board,
    ),
  )
}

/** Todoist exports also contain settings and comment rows, which are skipped. */
function isTask({ indent, type = '' }: Row): boolean {
  return indent === undefined || /^(?:task|section)$/i.test(type)
}

function appSpecificFields({
  indent,
  ischecklist = '',
  content = '',
  columnname,
}: Row): Readonly<Record<string, unknown>> {
  // In Todoist, a leading asterisk marks a task that has no checkbox.
  if (indent !== undefined) return { content: withoutFormatting(content.replace(/^\* /, '').replace(LABELS, '')) }
  const parts = ischecklist === 'Y' ? content.split(SUBTASK_START) : []
  const steps = parts
    .filter((part) => /^[▫▪]/.test(part))
    .map((part) => ({ text: part.slice(1), done: part.startsWith('▪') }))
  // TickTick calls a section a column.
  return columnname === undefined ? { steps } : { steps, section: columnname }
}
