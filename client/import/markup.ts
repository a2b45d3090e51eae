/**
 * Reads lists in markup: notes of Evernote, outlines (OPML), and web pages, as Google Keep and Notion save them. The markup is only parsed:
 * no script runs and nothing is loaded.
 */
import { clean, cleanLine } from '../text/clean.ts'
import { STRUCK } from '../text/ticked.ts'
import { asLines, type FoundList } from './types.ts'
import { listsInLines } from './markdown.ts'

export function listsInXml(text: string): readonly FoundList[] {
  const start = text.slice(0, 2_000)
  if (/<en-export\b/i.test(start)) return [...parsed(text, 'text/xml').querySelectorAll('note')].map(listInNote)
  return /<opml\b/i.test(start) ? [listInOutline(parsed(text, 'text/xml'))] : []
}

/**
 * The cells of a page that is a table, as some programs save it under the name of a workbook. Null if most of its text is elsewhere, or in
 * one column.
 */
export function rowsInPage(text: string): readonly (readonly string[])[] | null {
  const page = parsed(text, 'text/html')
  // Google Sheets adds the numbers of the rows and the letters of the columns.
  page.querySelectorAll(`script, style, ${ABOUT}, .row-headers-background, .column-headers-background`).forEach((one) => one.remove())
  page.querySelectorAll('br').forEach((one) => one.replaceWith('\n'))
  const lengthOf = (one: Element): number => one.textContent.replaceAll(/\s/g, '').length
  const table = [...page.querySelectorAll('table')].toSorted((a, b) => lengthOf(b) - lengthOf(a))[0]
  if (table === undefined || lengthOf(table) * 2 < lengthOf(page.body)) return null
  const rows = [...table.rows].map((row) => [...row.cells].map((cell) => clean(cell.textContent) || boxIn(cell)))
  return rows.some((row) => row.length > 1) ? rows : null
}

const boxIn = (cell: Element): string => (cell.querySelector(BOX) === null ? '' : cell.querySelector(TICKED) === null ? '☐' : '☑')

const parsed = (text: string, type: DOMParserSupportedType): Document => new DOMParser().parseFromString(text, type)

/** Evernote saves the text of a note as a page within the file, and its newer tasks beside that. */
function listInNote(note: Element): FoundList {
  const textOf = (element: Element | undefined, name: string): string => element?.querySelector(`:scope > ${name}`)?.textContent ?? ''
  const tasks = [...note.querySelectorAll(':scope > task')].map((task) => {
    return { text: clean(textOf(task, 'title')), done: textOf(task, 'taskStatus') === 'completed' }
  })
  const written = listsInPage(textOf(note, 'content')).flatMap(({ lines }) => lines)
  return { name: cleanLine(textOf(note, 'title')), lines: [...written, ...asLines(tasks.filter(({ text }) => text !== ''))] }
}

function listInOutline(outline: Document): FoundList {
  const items = [...outline.querySelectorAll('outline')].map((one) => ({
    text: clean(parsed(one.getAttribute('text') ?? '', 'text/html').body.textContent),
    done: ['_complete', 'complete', 'checked', '_status'].some((name) => /^(?:true|checked)$/.test(one.getAttribute(name) ?? '')),
  }))
  return {
    name: cleanLine(outline.querySelector('head > title')?.textContent ?? ''),
    lines: asLines(items.filter(({ text }) => text !== '')),
  }
}

/** What a page says about a note, beside its text: Google Keep's date, labels and pictures, and the properties of a page of Notion. */
const ABOUT = '.note > .heading, .note > .chips, .note > .attachments, .note > .annotations, table.properties'

export function listsInPage(text: string): readonly FoundList[] {
  const page = parsed(text, 'text/html')
  page.querySelectorAll(ABOUT).forEach((about) => about.remove())
  const title = page.querySelector('.title, h1')
  const name = cleanLine((title ?? page.querySelector('title'))?.textContent ?? '')
  title?.remove()
  const lists = listsInLines(asMarkdown(page.body))
  return lists.length === 1 ? [{ name, lines: lists[0]!.lines }] : lists
}

const BLOCK = /^(?:address|article|blockquote|d[dlt]|div|figure|footer|form|h[1-6]|header|hr|li|main|nav|ol|p|pre|section|table|tr|ul)$/
const SKIPPED = /^(?:head|script|style|svg|template|title)$/
const TICKED = '.checkbox-on, [checked]:not([checked=false]), [aria-checked=true], [style*="--en-checked:true"], [data-checked=true]'
const BOX = 'input[type=checkbox], en-todo, .checkbox, [role=checkbox], [style*="--en-checked"], [data-checked]'

/** A whole line is crossed out. */
const isStruck = (one: Element): boolean => one.matches(STRUCK) && one.textContent.trim() === one.closest('li, p, div')?.textContent.trim()

/** An entry without words. */
const MARK = /^\s*-(?: \[[ x]\])?\s*$/

/** The page's text as lines, with its headings, entries and boxes. */
function asMarkdown(body: Element): string {
  const lines = ['']
  const add = (words: string): void => void (lines[lines.length - 1] += words)
  // The words of an entry may be in a block of their own.
  const breakLine = (): void => void (MARK.test(lines.at(-1)!) || lines.push(''))
  const addBox = (isTicked: boolean): void => {
    const line = lines.at(-1)!.trim()
    if (line === '' || line === '-') lines[lines.length - 1] = `- [${isTicked ? 'x' : ' '}] `
    // Behind the words, only a tick says something.
    else if (isTicked && !MARK.test(line)) add(' ✓')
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
