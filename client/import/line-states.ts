/**
 * Rewrites the ways in which a line of any document states that it is open, done or cancelled, so that only leading
 * checkboxes remain.
 */
import { linesIn } from '../text/clean.ts'
import { readMark, withTypedTicks } from '../text/marks.ts'
import { isDiscardedWord } from './discarded.ts'
import type { ReportUnread } from './types.ts'

/** The keywords that outliners write before a task that is not done yet. */
export const OPEN_KEYWORDS = [
  'TODO',
  'NEXT',
  'WAIT',
  'WAITING',
  'STARTED',
  'DOING',
  'IN-PROGRESS',
  'HOLD',
  'LATER',
  'NOW',
]
export const ENTRY = /^\s*(?:[-*+]|\d+[.)])\s/
/**
 * Indents the nested entries of converted documents. After ordinary spaces, "•" or a box would continue the entry
 * above.
 */
export const INDENT = '\u2003'
const BULLET = /^\s*(?:[-*+•]|\d+[.)])\s+/
const KEYWORD = /^([\p{Lu}-]{3,}) (\S.*)$/u
const STRUCK = /^~~((?:(?!~~).)+)~~$|^<(?:s|del|strike)>([^<]+)<\/\w+>$/s

/** Whether the line starts with a bullet, number or checkbox. */
export const isEntry = (line: string): boolean =>
  ENTRY.test(line) || readMark(line.replaceAll(INDENT, ''))?.isSure === true

/** The text of a line or cell that is crossed out as a whole, or null. */
export const struckText = (text: string): string | null => STRUCK.exec(text)?.slice(1).join('') ?? null

/** Cancelled entries are left out, with the lines that are indented below them. */
export function withLeadingBoxes(text: string, report: ReportUnread): string {
  // Without one of these, a word in capitals is the user's text, as in "NEXT voucher".
  const hasKeywords = /^[ \t]*[-*+•] (?:TODO|DONE|DOING|LATER|NOW|WAITING|CANCELL?ED) /m.test(text)
  let cancelledIndent = Infinity
  const lines = withTypedTicks(linesIn(text)).flatMap((line) => {
    const indent = line.search(/\S/)
    if (indent < 0) return [line]
    if (indent > cancelledIndent) return []
    cancelledIndent = Infinity
    const bullet = BULLET.exec(line)?.[0] ?? ''
    const content = line.slice(bullet.length).trim()
    if (bullet === '' && (indent > 0 || line.startsWith('#'))) return [line]
    const [, keyword = '', task = ''] = (hasKeywords && bullet !== '' ? KEYWORD.exec(content) : null) ?? []
    const cancelled = isDiscardedWord(keyword) ? task : cancelledByTag(content)
    if (cancelled !== null) {
      report({ name: cancelled, why: 'deleted' })
      cancelledIndent = indent
      return []
    }
    if (keyword === 'DONE' || OPEN_KEYWORDS.includes(keyword)) {
      return [`${bullet}[${keyword === 'DONE' ? 'x' : ' '}] ${task}`]
    }
    const boxed = withBoxFirst(content)
    return [boxed === null ? line : bullet + boxed]
  })
  return lines.join('\n')
}

/**
 * The text of a task with a tag such as "@cancelled", or with "[-]" and a day of cancellation. "[-]" alone also means
 * partly done.
 */
function cancelledByTag(content: string): string | null {
  const tag = / @(\p{L}+)(?:\([^()]*\))?$/u.exec(content)
  if (tag !== null && isDiscardedWord(tag[1]!) && !/^(?:\[[ x]\]|[☐☑])/.test(content)) {
    return content.slice(0, tag.index)
  }
  return /^\[-\] (.+) ❌ \d{4}-\d\d-\d\d/.exec(content)?.[1] ?? null
}

/** Rewrites a text that is crossed out or ends in its only box. Null for any other text. */
export function withBoxFirst(content: string): string | null {
  const struck = struckText(content)
  if (struck !== null) return `☑ ${struck}`
  const endsInBox = /^[^☐☑☒]+[☐☑☒]$/.test(content) && typeof readMark(content)?.done !== 'boolean'
  return endsInBox ? `${content.at(-1)} ${content.slice(0, -1)}` : null
}
