/**
 * The plain-text export format, which round-trips through pasting: the name, a blank line, then one "[ ]" or "[x]" line
 * per item and one "##" line per heading. Their further lines are indented.
 */
import type { ListCopy, NewItem } from '../view.ts'
import { cleanLine, linesIn } from './clean.ts'
import { characters } from '../../shared/graphemes.ts'
import { HEADING_MARK, quoteHeading } from './heading.ts'
import { BOX, FORMULA, INDENT } from './read-copy.ts'
import { textsOf } from '../i18n/language.svelte.ts'

const IMPORT_EXPORT = textsOf('importExport')

/** A continuation line that looks like an item. It is escaped with a backslash. */
const LOOKS_LIKE_BOX = /^(\s*)(\\*\[[ x]\])/
const EMPTY_ITEM: NewItem = { text: '', done: false }

export function asText(name: string, items: readonly NewItem[]): string {
  // A heading between two blank lines would be read as the name of another list.
  // A name without any checkbox below it would be read as an item.
  const end = items.length === 0 || items.at(-1)?.heading === true ? [EMPTY_ITEM] : []
  return `${[asTitle(name), '', ...formatItems([...items, ...end], asLines)].join('\n')}\n`
}

/** The list's name on one line, quoted if it would be read as an item or a formula. */
export function asTitle(name: string): string {
  const title = linesIn(name).join(' ').trim()
  return BOX.test(title) || FORMULA.test(title) ? `“${title}”` : title
}

/** Formats several lists in one text. */
export function asTexts(lists: readonly ListCopy[]): string {
  return lists.map(({ name, items }) => asText(cleanLine(name) || IMPORT_EXPORT.file, items)).join('\n')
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
