/**
 * The plain-text export format, which round-trips through pasting: the name, a blank line, then one "[ ]" or "[x]" line per item. An item's
 * further lines are indented.
 */
import type { ListCopy, NewItem } from '../view.ts'
import { clean, cleanLine, linesIn } from './clean.ts'
import { characters } from './graphemes.ts'
import { textsOf } from '../i18n/language.svelte.ts'

const IN_AND_OUT = textsOf('inAndOut')

/** A spreadsheet would evaluate a line that starts like this as a formula. */
export const FORMULA = /^[=+\-@\t]/
const INDENT = '    '
const BOX = /^\[([ x])\](?: |$)/
/** A continuation line that looks like an item. It is escaped with a backslash. */
const LOOKS_LIKE_BOX = /^(\s*)(\\*\[[ x]\])/

export function asText(name: string, items: readonly NewItem[]): string {
  return `${[asTitle(name), '', ...items.map(asLines)].join('\n')}\n`
}

/** The list's name on one line, quoted if it would be read as an item or a formula. */
export function asTitle(name: string): string {
  const title = linesIn(name).join(' ').trim()
  return BOX.test(title) || FORMULA.test(title) ? `“${title}”` : title
}

/** Formats several lists in one text. An empty list gets an empty checkbox, so that its name is recognized on import. */
export function asTexts(lists: readonly ListCopy[]): string {
  return lists
    .map(({ name, items }) => asText(cleanLine(name) || IN_AND_OUT.file, items.length === 0 ? [{ text: '', done: false }] : items))
    .join('\n')
}

/** Formats one item, without a trailing line break. */
export function asLines({ text, done }: NewItem): string {
  const [first = '', ...more] = linesIn(text)
  return [`[${done ? 'x' : ' '}] ${first}`, ...more.map((line) => INDENT + line.replace(LOOKS_LIKE_BOX, '$1\\$2'))].join('\n')
}

/** Parses one list, with or without its name, from cleaned lines. Null if they are not in the saved-copy format. */
export function readCopy(lines: readonly string[]): readonly NewItem[] | null {
  const start = lines.findIndex((line) => line !== '')
  const isNamed = start >= 0 && !BOX.test(lines[start]!) && lines[start + 1] === ''
  const items: { lines: string[]; done: boolean }[] = []
  let gap = 0
  for (const line of lines.slice(isNamed ? start + 1 : Math.max(start, 0))) {
    const box = BOX.exec(line)
    if (line === '') gap++
    else if (box !== null) items.push({ lines: [line.slice(box[0].length)], done: box[1] === 'x' })
    else if (line.startsWith(INDENT) && !BOX.test(line.trimStart())) {
      items.at(-1)?.lines.push(...Array.from({ length: gap }, () => ''), line.slice(INDENT.length).replace(/^(\s*)\\(\\*\[[ x]\])/, '$1$2'))
      if (items.length === 0) return null
    } else return null
    if (line !== '') gap = 0
  }
  const read = items.map(({ lines, done }) => ({ text: clean(lines.join('\n')), done }))
  return items.length === 0 ? null : read.filter(({ text }) => text !== '')
}

/** Parses one or more named lists from cleaned lines. Null if they are not in the saved-copy format. */
export function readCopies(lines: readonly string[]): readonly ListCopy[] | null {
  const names = lines.flatMap((line, at) => (isName(line) && !lines[at - 1] && !lines[at + 1] ? [at] : []))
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
  return `${stem.replace(/[\s.]+$/, '') || IN_AND_OUT.file}${ending}`
}
