/**
 * Reads lists from XML and HTML: Evernote notes, OPML outlines, and pages exported by Google Keep and Notion. The
 * markup is only parsed: no script runs and no resource is loaded.
 */
import { cleanLine } from '../text/clean.ts'
import { parseHeading } from '../text/heading.ts'
import { parseHtml } from '../text/html.ts'
import { STRUCK } from '../text/ticked.ts'
import { readWithTables, withGuessedColumns, type DocumentLists } from './document.ts'
import { fieldsOf, type Fields } from './fields.ts'
import { gridAsLines } from './grid.ts'
import { INDENT } from './line-states.ts'
import { listsInLines } from './markdown.ts'
import { listsOfTasks } from './record-lists.ts'
import { isDiscarded } from './record-state.ts'
import type { ImportedList, ReportUnread } from './types.ts'

export function readXml(text: string, report: ReportUnread): DocumentLists {
  const start = text.slice(0, 2_000)
  if (!/<en-export\b/i.test(start)) {
    return { lists: /<opml\b/i.test(start) ? listsInOutline(parseXml(text), report) : [] }
  }
  const notes = Array.from(parseXml(text).querySelectorAll('note'), (note) => readNote(note, report))
  return notes.length === 1 ? notes[0]! : { lists: notes.flatMap((note) => withGuessedColumns(note, report)) }
}

const parseXml = (text: string): Document => new DOMParser().parseFromString(text, 'text/xml')

const textOf = (element: Element, name: string): string => element.querySelector(`:scope > ${name}`)?.textContent ?? ''

/** Evernote embeds a note's body as HTML, and stores its newer tasks in separate elements. */
function readNote(note: Element, report: ReportUnread): DocumentLists {
  const name = cleanLine(textOf(note, 'title'))
  if (isDiscarded(fieldsOf({ deleted: textOf(note, 'deleted') }))) {
    report({ name, why: 'deleted' })
    return { lists: [] }
  }
  for (const file of note.querySelectorAll(':scope > resource')) {
    report({ name: textOf(file, '* > file-name'), why: 'media' })
  }
  // HTML has no empty-element tags, so the rest of the note would become the content of such an element.
  const page = parseHtml(textOf(note, 'content').replaceAll(/<(div\b[^<>]*)\/>/g, '<$1></div>'))
  for (const cipher of page.querySelectorAll('en-crypt')) {
    report({ name: '', why: 'hidden' })
    cipher.remove()
  }
  const groups = taskGroupsOf(note, report)
  const unplaced = placeTasks(page, groups)
  const body = readBody(page.body, true, report)
  const parts = [...(groups.size === 0 ? body.lists : withGuessedColumns(body, report)), ...unplaced]
  const uncertain = [...body.lists, ...[...groups.values()].flat()].some((part) => part.uncertain === true)
  // A note is one list, so its top-level headings start sections unless they repeat its title.
  const lines = parts.flatMap((part) =>
    part.lines.map((line, at) =>
      at === 0 && line.heading === true ? { ...line, excluded: line.text === name } : line,
    ),
  )
  return { ...(groups.size === 0 && body), lists: [{ name, lines, uncertain }] }
}

/** A note's tasks in order, by the id of their group. */
type TaskGroups = ReadonlyMap<string, readonly ImportedList[]>

function taskGroupsOf(note: Element, report: ReportUnread): TaskGroups {
  const groups = new Map<string, Fields[]>()
  for (const task of note.querySelectorAll(':scope > task')) {
    const field = (name: string): string => textOf(task, name).trim()
    const id = field('taskGroupNoteLevelID')
    const records = groups.get(id) ?? []
    records.push(fieldsOf({ text: field('title'), status: field('taskStatus'), order: field('sortWeight') }))
    groups.set(id, records)
  }
  return new Map(Array.from(groups, ([id, records]) => [id, listsOfTasks(records, report)]))
}

/**
 * Writes each group's tasks over the notice that its element holds for older versions of Evernote. Returns the groups
 * that have no element.
 */
function placeTasks(page: Document, groups: TaskGroups): readonly ImportedList[] {
  const unplaced = new Map(groups)
  for (const element of page.querySelectorAll('[style*="--en-task-group"]')) {
    const [, id = ''] = /--en-id:\s*([^;\s]+)/.exec(element.getAttribute('style') ?? '') ?? []
    element.replaceChildren()
    for (const { text, done } of unplaced.get(id)?.flatMap(({ lines }) => lines) ?? []) {
      element.appendChild(page.createElement('li')).append(`[${done ? 'x' : ' '}] ${text}`)
    }
    unplaced.delete(id)
  }
  return [...unplaced.values()].flat()
}

function listsInOutline(outline: Document, report: ReportUnread): readonly ImportedList[] {
  const entries = [...outline.querySelectorAll('outline')]
  const ids = new Map<Element | null, number>(entries.map((entry, at) => [entry, at]))
  const records = entries.map((entry, id) => {
    const { body } = parseHtml(entry.getAttribute('text') ?? '')
    const states = [...entry.attributes]
      .filter(({ name }) => OUTLINE_STATE.test(name))
      .map(({ name, value }) => [name, value] as const)
    const isCrossedOut = body.querySelector(STRUCK)?.textContent === body.textContent
    const label = parseHeading(body.textContent)
    const heading = label !== null || Number(entry.getAttribute('heading')) > 0
    return fieldsOf({
      ...Object.fromEntries(states),
      ...(isCrossedOut && { isCrossedOut }),
      id,
      parent: ids.get(entry.parentElement),
      heading,
      text: label ?? body.textContent,
    })
  })
  const name = cleanLine(outline.querySelector('head > title')?.textContent ?? '')
  return listsOfTasks(records, report).map((list) => ({ ...list, name }))
}

/** The attributes that hold an outline entry's state. `checkbox` only says that a box is shown. */
const OUTLINE_STATE = /^_?(?:completed?|checked|done|status|deleted|archived|cancell?ed)$/i

/** Metadata to skip: Google Keep's date, labels and attachments, and Notion's page properties. */
const METADATA = '.note > .heading, .note > .chips, .note > .attachments, .note > .annotations, table.properties'

/** Google Sheets adds row numbers and column letters. */
const SHEET_HEADERS = '.row-header, .row-headers-background, .column-headers-background'

export function readPage(text: string, report: ReportUnread): DocumentLists {
  const page = parseHtml(text)
  page.querySelectorAll(`${METADATA}, ${SHEET_HEADERS}`).forEach((element) => element.remove())
  for (const aside of page.querySelectorAll('nav, body > footer')) {
    report({ name: '', why: 'aside' })
    aside.remove()
  }
  // Several top-level headings each name a list.
  const title = page.querySelector(
    `.title:not(table *, li *)${page.querySelectorAll('h1').length > 1 ? ', .page-title' : ', h1'}`,
  )
  const name = cleanLine((title ?? page.querySelector('title'))?.textContent ?? '')
  title?.remove()
  const read = readBody(page.body, title !== null, report)
  return read.lists.length === 1
    ? { ...read, lists: read.lists.map((list) => ({ ...list, name: name || list.name })) }
    : read
}

function readBody(body: Element, hasTitle: boolean, report: ReportUnread): DocumentLists {
  const text = asMarkdown(body).join('\n')
  const readLines = (lines: string): readonly ImportedList[] => listsInLines(lines, { hasTitle, report })
  return readWithTables(text, { readLines, report }) ?? { lists: readLines(text) }
}

const BLOCK =
  /^(?:address|article|blockquote|d[dlt]|div|figure|footer|form|h[1-6]|header|hr|li|main|nav|ol|p|pre|section|table|tr|ul)$/
/** Elements whose text is code, or a notice for browsers that cannot show them. */
const SKIPPED = /^(?:audio|canvas|head|iframe|script|style|svg|template|title|video)$/
const TICKED =
  '.checkbox-on, [checked]:not([checked=false]), [aria-checked=true], [style*="--en-checked:true"], [data-checked=true]'
const BOX = 'input[type=checkbox], en-todo, .checkbox, [role=checkbox], [style*="--en-checked"], [data-checked]'

/** Whether the element strikes through its whole line. */
const isStruck = (one: Element): boolean =>
  one.matches(STRUCK) && one.textContent.trim() === one.closest('li, p, div, td, th')?.textContent.trim()

/** A list entry that has no text yet. */
const EMPTY_ENTRY = /^\s*-(?: \[[ x]\])?\s*$/

/** Converts HTML to Markdown lines, preserving headings, list entries, checkboxes and tables. */
function asMarkdown(body: Element): readonly string[] {
  const lines = ['']
  const add = (text: string): void => void (lines[lines.length - 1] += text)
  // Do not break after an empty entry: its text may follow in a nested block.
  const breakLine = (): void => {
    if (!EMPTY_ENTRY.test(lines.at(-1)!)) lines.push('')
  }
  const addBox = (isTicked: boolean): void => {
    const line = lines.at(-1)!.trim()
    if (line === '' || line === '-') lines[lines.length - 1] = `- [${isTicked ? 'x' : ' '}] `
    // A checkbox after the text matters only if it is ticked.
    else if (isTicked && !EMPTY_ENTRY.test(line)) add(line.includes('- [') ? ' ✓' : ' ☑')
  }
  const depths = new Map<number, number>()
  const write = (node: Node, depth: number): void => {
    if (node.nodeType === Node.TEXT_NODE) add((node.textContent ?? '').replaceAll(/[\s\u00a0]+/g, ' '))
    if (!(node instanceof Element) || SKIPPED.test(node.localName)) return
    if (node instanceof HTMLTableElement) {
      for (const line of tableLines(node)) lines.push(line)
      return
    }
    const isBlock = node.localName === 'br' || BLOCK.test(node.localName)
    if (node.localName === 'li') depths.set(lines.push('- ') - 1, depth)
    else if (isBlock) breakLine()
    if (/^h[1-6]$/.test(node.localName)) add(`${'#'.repeat(Number(node.localName[1]))} `)
    if (node.matches(BOX)) addBox(node.matches(TICKED))
    else if (isStruck(node) && /^\s*-?\s*$/.test(lines.at(-1)!)) add('☑ ')
    for (const child of node.childNodes) write(child, node.localName === 'li' ? depth + 1 : depth)
    if (isBlock) breakLine()
  }
  write(body, 0)
  return lines.map((line, at) => INDENT.repeat(depths.get(at) ?? 0) + line.trim())
}

function tableLines(table: HTMLTableElement): readonly string[] {
  const grid = Array.from(table.rows, (row) =>
    Array.from(row.cells, (cell) => ({ lines: cellLines(cell), columns: cell.colSpan, rows: cell.rowSpan })),
  )
  return [cleanLine(table.caption?.textContent ?? ''), ...gridAsLines(grid)]
}

function cellLines(cell: Element): readonly string[] {
  const text = cleanLine(cell.textContent)
  const struck = cell.closest(STRUCK) ?? cell.querySelector(STRUCK)
  const isCrossedOut =
    struck !== null &&
    text !== '' &&
    cleanLine(struck.textContent).includes(text) &&
    cell.querySelector(`${BOX}, li, table`) === null
  return isCrossedOut ? [`~~${text}~~`] : asMarkdown(cell)
}
