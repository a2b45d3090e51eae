/** Parses the format of saved-copy.ts. Scripts use it too, so it must not import the page's dictionaries. */
import type { ListCopy, NewItem } from '../view.ts'
import { clean } from './clean.ts'
import { HEADING_MARK, readHeading } from './heading.ts'

/** A spreadsheet would evaluate a line that starts like this as a formula. */
export const FORMULA = /^[=+\-@\t]/
export const INDENT = '    '
export const BOX = /^\[([ x])\](?: |$)/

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
