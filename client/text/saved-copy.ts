/**
 * A list as readable text, which can be pasted to get the same list again: the name, an empty line, then the items, with "[x]" before
 * done ones. Further lines of an item are below its first line.
 */
import type { ListCopy, NewItem } from '../view.ts'
import { clean, cleanLine, linesIn } from './clean.ts'
import { characters } from './graphemes.ts'
import { textsOf } from '../i18n/language.svelte.ts'

const IN_AND_OUT = textsOf('inAndOut')

/** A spreadsheet would calculate a line that begins like this. */
export const FORMULA = /^[=+\-@\t]/
const INDENT = '    '
const BOX = /^\[([ x])\](?: |$)/
/** A line of text that looks like an item. A backslash marks it as text. */
const LOOKS_LIKE_BOX = /^(\s*)(\\*\[[ x]\])/

export function asText(name: string, items: readonly NewItem[]): string {
  return `${[asTitle(name), '', ...items.map(asLines)].join('\n')}\n`
}

/** The name on one line, in quotes if it would be read as something else. */
export function asTitle(name: string): string {
  const title = linesIn(name).join(' ').trim()
  return BOX.test(title) || FORMULA.test(title) ? `“${title}”` : title
}

/** Several lists, one below the other. An empty one has an empty box, which tells its name from other text. */
export function asTexts(lists: readonly ListCopy[]): string {
  return lists
    .map(({ name, items }) => asText(cleanLine(name) || IN_AND_OUT.file, items.length === 0 ? [{ text: '', done: false }] : items))
    .join('\n')
}

/** One item, without a line break at the end. */
export function asLines({ text, done }: NewItem): string {
  const [first = '', ...more] = linesIn(text)
  return [`[${done ? 'x' : ' '}] ${first}`, ...more.map((line) => INDENT + line.replace(LOOKS_LIKE_BOX, '$1\\$2'))].join('\n')
}

/** The items of such a text, with or without the name. Null if it is no such text. `lines` are cleaned. */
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

/** All lists of a text that begins with the name of one. Null if it is no such text. `lines` are cleaned. */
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

/** Systems allow 255 bytes, and none allows all characters. */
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
