/**
 * Reads lists from XML and HTML: Evernote notes, OPML outlines, and pages exported by Google Keep and Notion. The markup is only parsed: no
 * script runs and no resource is loaded.
 */
import { clean, cleanLine } from '../text/clean.ts'
import { parseHtml } from '../text/html.ts'
import { STRUCK } from '../text/ticked.ts'
import { asLines, type ImportedList } from './types.ts'
import { listsInLines } from './markdown.ts'

export function listsInXml(text: string): readonly ImportedList[] {
  const start = text.slice(0, 2_000)
  if (/<en-export\b/i.test(start)) return [...parseXml(text).querySelectorAll('note')].map(listInNote)
  return /<opml\b/i.test(start) ? [listInOutline(parseXml(text))] : []
}

/**
 * The cells of an HTML page that is mainly a table, which some apps save with a spreadsheet extension. Null if most of the text is outside
 * the table, or the table has one column.
 */
export function rowsInPage(text: string): readonly (readonly string[])[] | null {
  const page = parseHtml(text)
  // Google Sheets adds row numbers and column letters.
  page.querySelectorAll(`script, style, ${METADATA}, .row-headers-background, .column-headers-background`).forEach((one) => one.remove())
  page.querySelectorAll('br').forEach((one) => one.replaceWith('\n'))
  const lengthOf = (one: Element): number => one.textContent.replaceAll(/\s/g, '').length
  const table = [...page.querySelectorAll('table')].toSorted((a, b) => lengthOf(b) - lengthOf(a))[0]
  if (table === undefined || lengthOf(table) * 2 < lengthOf(page.body)) return null
  const rows = [...table.rows].map((row) => [...row.cells].map((cell) => clean(cell.textContent) || boxIn(cell)))
  return rows.some((row) => row.length > 1) ? rows : null
}

const boxIn = (cell: Element): string => (cell.querySelector(BOX) === null ? '' : cell.querySelector(TICKED) === null ? '☐' : '☑')

const parseXml = (text: string): Document => new DOMParser().parseFromString(text, 'text/xml')

/** Evernote embeds a note's body as HTML, and stores its newer tasks in separate elements. */
function listInNote(note: Element): ImportedList {
  const textOf = (element: Element | undefined, name: string): string => element?.querySelector(`:scope > ${name}`)?.textContent ?? ''
  const tasks = [...note.querySelectorAll(':scope > task')].map((task) => {
    return { text: clean(textOf(task, 'title')), done: textOf(task, 'taskStatus') === 'completed' }
  })
  const bodyLines = listsInPage(textOf(note, 'content')).flatMap(({ lines }) => lines)
  return { name: cleanLine(textOf(note, 'title')), lines: [...bodyLines, ...asLines(tasks.filter(({ text }) => text !== ''))] }
}

function listInOutline(outline: Document): ImportedList {
  const items = [...outline.querySelectorAll('outline')].map((one) => ({
    text: clean(parseHtml(one.getAttribute('text') ?? '').body.textContent),
    done: ['_complete', 'complete', 'checked', '_status'].some((name) => /^(?:true|checked)$/.test(one.getAttribute(name) ?? '')),
  }))
  return {
    name: cleanLine(outline.querySelector('head > title')?.textContent ?? ''),
    lines: asLines(items.filter(({ text }) => text !== '')),
  }
}

/** Metadata to skip: Google Keep's date, labels and attachments, and Notion's page properties. */
const METADATA = '.note > .heading, .note > .chips, .note > .attachments, .note > .annotations, table.properties'

export function listsInPage(text: string): readonly ImportedList[] {
  const page = parseHtml(text)
  page.querySelectorAll(METADATA).forEach((element) => element.remove())
  const title = page.querySelector('.title, h1')
  const name = cleanLine((title ?? page.querySelector('title'))?.textContent ?? '')
  title?.remove()
  const lists = listsInLines(asMarkdown(page.body), { hasTitle: title !== null })
  return lists.length === 1 ? [{ name, lines: lists[0]!.lines }] : lists
}

const BLOCK = /^(?:address|article|blockquote|d[dlt]|div|figure|footer|form|h[1-6]|header|hr|li|main|nav|ol|p|pre|section|table|tr|ul)$/
const SKIPPED = /^(?:head|script|style|svg|template|title)$/
const TICKED = '.checkbox-on, [checked]:not([checked=false]), [aria-checked=true], [style*="--en-checked:true"], [data-checked=true]'
const BOX = 'input[type=checkbox], en-todo, .checkbox, [role=checkbox], [style*="--en-checked"], [data-checked]'

/** Whether the element strikes through its whole line. */
const isStruck = (one: Element): boolean => one.matches(STRUCK) && one.textContent.trim() === one.closest('li, p, div')?.textContent.trim()

/** A list entry that has no text yet. */
const EMPTY_ENTRY = /^\s*-(?: \[[ x]\])?\s*$/

/** Converts HTML to Markdown lines, preserving headings, list entries and checkboxes. */
function asMarkdown(body: Element): string {
  const lines = ['']
  const add = (text: string): void => void (lines[lines.length - 1] += text)
  // Do not break after an empty entry: its text may follow in a nested block.
  const breakLine = (): void => void (EMPTY_ENTRY.test(lines.at(-1)!) || lines.push(''))
  const addBox = (isTicked: boolean): void => {
    const line = lines.at(-1)!.trim()
    if (line === '' || line === '-') lines[lines.length - 1] = `- [${isTicked ? 'x' : ' '}] `
    // A checkbox after the text matters only if it is ticked.
    else if (isTicked && !EMPTY_ENTRY.test(line)) add(' ✓')
  }
  const write = (node: Node): void => {
    if (node.nodeType === Node.TEXT_NODE) add((node.textContent ?? '').replaceAll(/[\s\u00a0]+/g, ' '))
    if (!(node instanceof Element) || SKIPPED.test(node.localName)) return
    const isBlock = node.localName === 'br' || BLOCK.test(node.localName)
    if (node.localName === 'li') lines.push('- ')
    else if (isBlock) breakLine()
    if (/^h[1-6]$/.test(node.localName)) add(`${'#'.repeat(Number(node.localName[1]))} `)
    if (node.matches(BOX)) addBox(node.matches(TICKED))
    else if (isStruck(node) && /^\s*-?\s*$/.test(lines.at(-1)!)) add('☑ ')
    node.childNodes.forEach(write)
    if (isBlock) breakLine()
  }
  write(body)
  return lines.map((line) => line.trim()).join('\n')
}
