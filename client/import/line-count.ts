/** Estimates how many lines a source would give, in linear time and without parsing it. */
import { LINES_MAX, TOTAL_LINES_MAX, countLines } from '../text/size.ts'
import { detectSyntax } from './known-format.ts'

/** A count above TOTAL_LINES_MAX is a lower bound. */
export interface LineCount {
  /** The lines of the longest list. */
  readonly longest: number
  readonly total: number
}

const OPENING_FENCE = /^\s*```[\w-]*\r?\n/
const TABLE_NAME = /\.(?:csv|tsv|tab|xlsx)$/i
/** A quoted cell, whose line breaks do not start rows. */
const QUOTED_CELL = /(?<=^|[,;\t\r\n])"[^"]{0,40000}(?:""[^"]{0,40000}){0,1000}"/g
/**
 * The start of a list in Markdown (a top-level heading) or in a saved copy (a name, a blank line, and a checkbox or
 * heading).
 */
const LIST_START = /\n(?=# \S|\r?\n[^\r\n]+\r?\n\r?\n(?:\[[ x]\]|## ))/

/**
 * Null if the source has a line that is too long to be parsed. In JSON, calendars and markup, entries are counted
 * instead of lines.
 */
export function estimateLines(file: string, raw: string): LineCount | null {
  const text = raw.replace(OPENING_FENCE, '')
  const syntax = detectSyntax(file, text)
  if (syntax === 'JSON') return countInJson(text)
  if (syntax === 'iCalendar') return asOneList(countMostFrequent(text, /^BEGIN:(VTODO)/gim))
  if (syntax === 'HTML' || syntax === 'XML') return countInMarkup(text)
  const lines = countLines(text, TOTAL_LINES_MAX)
  if (lines === null) return null
  if (lines <= LINES_MAX || lines > TOTAL_LINES_MAX) return asOneList(lines)
  if (TABLE_NAME.test(file)) return asOneList(countLines(text.replaceAll(QUOTED_CELL, ''), LINES_MAX) ?? lines)
  const longest = text.split(LIST_START).reduce((most, list) => Math.max(most, countLines(list, LINES_MAX) ?? lines), 0)
  return { longest, total: lines }
}

const asOneList = (lines: number): LineCount => ({ longest: lines, total: lines })

/** How often the most frequent value of the pattern's first group occurs. */
export function countMostFrequent(text: string, pattern: RegExp): number {
  const counts = new Map<string, number>()
  let most = 0
  for (const [, name = ''] of text.matchAll(pattern)) {
    const count = (counts.get(name) ?? 0) + 1
    counts.set(name, count)
    most = Math.max(most, count)
    if (most > TOTAL_LINES_MAX) break
  }
  return most
}

/**
 * One line often takes several nested elements, so only the most frequent kind counts. An Evernote export has a list
 * per note.
 */
function countInMarkup(text: string): LineCount {
  const count = (part: string): number =>
    countMostFrequent(part, /<(li|tr|p|div|br|dd|h\d|label|outline|note|task)[\s/>]/gi)
  const total = count(text)
  if (total <= LINES_MAX || total > TOTAL_LINES_MAX) return asOneList(total)
  return { longest: text.split('</note>').reduce((most, note) => Math.max(most, count(note)), 0), total }
}

/**
 * The longest list is the longest array or multi-line string. The total is the number of array elements on the fullest
 * nesting level.
 */
function countInJson(text: string): LineCount {
  /** The open arrays and objects, each with the number of its members so far. */
  const open: { readonly isArray: boolean; members: number }[] = []
  const recordsByDepth: number[] = []
  let [longest, total] = [0, 0]
  for (let at = 0; at < text.length && longest <= LINES_MAX && total <= TOTAL_LINES_MAX; at++) {
    const character = text[at]
    if (character === '"') {
      let lines = 0
      for (at++; at < text.length && text[at] !== '"'; at++) if (text[at] === '\\' && text[++at] === 'n') lines++
      longest = Math.max(longest, lines)
    } else if (character === '[' || character === '{') {
      // Strings and numbers in a task's arrays are labels, so only records add to the total.
      if (open.at(-1)?.isArray === true) {
        const records = (recordsByDepth[open.length] ?? 0) + 1
        recordsByDepth[open.length] = records
        total = Math.max(total, records)
      }
      // Nesting counts too, because the readers are recursive.
      longest = Math.max(longest, open.push({ isArray: character === '[', members: 1 }))
    } else if (character === ']' || character === '}') open.pop()
    else if (character === ',' && open.length > 0) longest = Math.max(longest, ++open.at(-1)!.members)
  }
  return { longest, total: Math.max(total, longest) }
}
