/**
 * The plain-text export format, which round-trips through pasting: the name, a blank line, then one "[ ]" or "[x]" line
 * per item and one "##" line per heading. Their further lines are indented.
 */
import type { ListCopy, NewItem } from '../view.ts'
import { clean, cleanLine, linesIn } from './clean.ts'
import { characters } from './graphemes.ts'
import { HEADING_MARK, quoteHeading, readHeading } from './heading.ts'
import { textsOf } from '../i18n/language.svelte.ts'

const IMPORT_EXPORT = textsOf('importExport')

/** A spreadsheet would evaluate a line that starts like this as a formula. */
export const FORMULA = /^[=+\-@\t]/
const INDENT = '    '
const BOX = /^\[([ x])\](?: |$)/
/** A continuation line that looks like an item. It is escaped with a backslash. */
const LOOKS_LIKE_BOX = /^(\s*)(\\*\[[ x]\])/
const EMPTY_ITEM: NewItem = { text: '', done: false }

export function asText(name: string, items: readonly NewItem[]): string {
  // A heading between two blank lines would be read as the name of another list.
  const end = items.at(-1)?.heading === true ? [EMPTY_ITEM] : []
  return `${[asTitle(name), '', ...formatItems([...items, ...end], asLines)].join('\n')}\n`
}

/** The list's name on one line, quoted if it would be read as an item or a formula. */
export function asTitle(name: string): string {
  const title = linesIn(name).join(' ').trim()
  return BOX.test(title) || FORMULA.test(title) ? `“${title}”` : title
}

/**
 * Formats several lists in one text. An empty list gets an empty checkbox, so that its name is recognized on import.
 */
export function asTexts(lists: readonly ListCopy[]): string {
  return lists
    .map(({ name, items }) => asText(cleanLine(name) || IMPORT_EXPORT.file, items.length === 0 ? [EMPTY_ITEM] : items))
    .join('\n')
}

/** Formats each item, and puts a blank line between an item and the next heading. */
export function formatItems(items: readonly NewItem[], format: (item: NewItem) => string): readonly string[] {
  return items.map(
    (item, at) => (item.heading === true && at > 0 && items[at - 1]!.heading !== true ? '\n' : '') + format(item),
  )
}

/** Formats one item or heading, without a trailing line break. */
export function asLines({ text, done, heading }: NewItem): string {
  const [first = '', ...more] = linesIn(
    heading === true ? HEADING_MARK + quoteHeading(text) : `[${done ? 'x' : ' '}] ${text}`,
  )
  return [first, ...more.map((line) => INDENT + line.replace(LOOKS_LIKE_BOX, '$1\\$2'))].join('\n')
}

/** Parses one list, with or without its name, from cleaned lines. Null if they are not in the saved-copy format. */
export function readCopy(lines: readonly string[]): readonly NewItem[] | null {
  const start = lines.findIndex((line) => line !== '')
  const isNamed = start >= 0 && !BOX.test(lines[start]!) && lines[start + 1] === '' && !isHeadingAt(lines, start)
  const entries: string[] = []
  let gap = 0
  for (let at = isNamed ? start + 1 : 0; at < lines.length; at++) {
    const line = lines[at]!
    if (line === '') gap++
    else if (BOX.test(line) || isHeadingAt(lines, at)) entries.push(line)
    else if (entries.length > 0 && line.startsWith(INDENT) && !BOX.test(line.trimStart())) {
      entries.push(
        entries.pop()! + '\n'.repeat(gap + 1) + line.slice(INDENT.length).replace(/^(\s*)\\(\\*\[[ x]\])/, '$1$2'),
      )
    } else return null
    if (line !== '') gap = 0
  }
  return entries.some((entry) => BOX.test(entry)) ? entries.map(readEntry).filter(({ text }) => text !== '') : null
}

function readEntry(entry: string): NewItem {
  if (!entry.startsWith(HEADING_MARK)) return { text: clean(entry.slice('[ ]'.length)), done: entry.startsWith('[x]') }
  const text = readHeading(entry)
  return text === null ? { text: clean(entry), done: false } : { text, done: false, heading: true }
}

/** A list's name may start with "##" too. Unlike a heading, it stands between blank lines. */
function isHeadingAt(lines: readonly string[], at: number): boolean {
  if (!lines[at]!.startsWith(HEADING_MARK)) return false
  let next = at + 1
  while (lines[next] === '') next++
  return Boolean(lines[at - 1]) || next === at + 1 || (lines[next]?.startsWith(INDENT) ?? true)
}

/** Parses one or more named lists from cleaned lines. Null if they are not in the saved-copy format. */
export function readCopies(lines: readonly string[]): readonly ListCopy[] | null {
  const names = lines.flatMap((line, at) =>
    isName(line) && !lines[at - 1] && !lines[at + 1] && !isHeadingAt(lines, at) ? [at] : [],
  )
  if (names.length === 0 || names[0] !== lines.findIndex((line) => line !== '')) return null
  const lists = names.flatMap((at, k) => {
    const items = readCopy(lines.slice(at + 1, names[k + 1]))
    return items === null ? [] : [{ name: withoutQuotes(lines[at]!), items }]
  })
  return lists.length === names.length ? lists : null
}

const isName = (line: string): boolean => line !== '' && !BOX.test(line) && !line.startsWith(INDENT)

/** Removes the quotes that `asText` added. */
function withoutQuotes(title: string): string {
  const inside = /^“(.*)”$/u.exec(title)?.[1] ?? ''
  return BOX.test(inside) || FORMULA.test(inside) ? inside : title
}

const NAME_BYTES = 200
export type FileEnding = '.txt' | '.md' | '.json'

/** A safe file name for a list. File systems allow at most 255 bytes and forbid some characters. */
export function fileNameOf(name: string, ending: FileEnding = '.txt'): string {
  const allowed = cleanLine(name)
    .replaceAll(/[\\/:*?"<>|]/g, ' ')
    .replace(/^[\s.]+/, '')
  let stem = ''
  for (const character of characters(allowed)) {
    if (new TextEncoder().encode(stem + character).length > NAME_BYTES - ending.length) break
    stem += character
  }
  return `${stem.replace(/[\s.]+$/, '') || IMPORT_EXPORT.file}${ending}`
}
