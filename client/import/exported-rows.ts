/** Reads the tables that list programs export. Their columns say more than which text is an item. */
import type { FoundList } from './types.ts'
import { withoutFormatting } from './markdown.ts'
import { byListName, fieldsOf, keyOf } from './records.ts'

/** The cells by the names of their columns. */
type Row = Readonly<Record<string, string>>

/** TickTick writes lines about the file above the header. */
const ROWS_ABOVE = 10
/** The columns by which these tables are known: of Todoist, of Trello, and of TickTick and others. */
const KNOWN = [
  ['type', 'content', 'indent'],
  ['cardname', 'listname'],
  ['title', 'listname'],
  ['title', 'list'],
]
/** Todoist adds the labels of a task to its text. */
const LABELS = /(?: @[^\s@]+)+$/
/** TickTick saves the parts of a task in one cell, each with a box. */
const PARTS = /(?=[▫▪])/

/** Null if it is another table. */
export function listsInRows(rows: readonly (readonly string[])[]): readonly FoundList[] | null {
  const names = rows.slice(0, ROWS_ABOVE).map((row) => row.map(keyOf))
  const at = names.findIndex((row) => KNOWN.some((known) => known.every((name) => row.includes(name))))
  if (at < 0) return null
  const tasks = rows
    .slice(at + 1)
    .map((row): Row => Object.fromEntries(names[at]!.map((name, column) => [name, row[column] ?? ''])))
    .filter(isTask)
  return byListName(tasks.map((task) => fieldsOf({ ...task, ...partsOf(task) }))).filter(({ lines }) => lines.length > 0)
}

/** Todoist also has rows for settings and comments. Its sections are lines as they are. */
function isTask({ indent, type = '' }: Row): boolean {
  return indent === undefined || /^(?:task|section)$/i.test(type)
}

function partsOf({ indent, ischecklist = '', content = '' }: Row): Readonly<Record<string, unknown>> {
  // An asterisk keeps Todoist from giving a task a box.
  if (indent !== undefined) return { content: withoutFormatting(content.replace(/^\* /, '').replace(LABELS, '')) }
  const parts = ischecklist === 'Y' ? content.split(PARTS) : []
  return { steps: parts.filter((part) => /^[▫▪]/.test(part)).map((part) => ({ text: part.slice(1), done: part.startsWith('▪') })) }
}
