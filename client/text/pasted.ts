/**
 * Turns a pasted list into items, stripping its list markers. Temperatures, prices and dates ("-5 °C", "10. November",
 * a lone "2) ") must stay intact, so an ambiguous marker is stripped only if other lines confirm it.
 */
import type { ListCopy, NewItem } from '../view.ts'
import { stripBold } from './bold.ts'
import { withBracketedLabels } from './bracketed-labels.ts'
import { stripChatPrefixes } from './chats.ts'
import { clean, stripInvisible, linesIn, trimInvisible } from './clean.ts'
import { hasHeadings, HEADING_MARK, readHeading } from './heading.ts'
import { BULLET_SPACE, readCross, readMark, withTypedTicks } from './marks.ts'
import type { Dash, Marked, Numbered } from './marks.ts'
import { unquoteCells } from './app-quirks.ts'
import { readCopies, readCopy } from './read-copy.ts'

interface PastedLine {
  readonly all: string
  readonly mark: Marked | null
  readonly isIndented: boolean
}

/** What a whole document shows about the list markers in each of its parts. */
export interface ListContext {
  /** Which of "-", "*" and "+" the document uses as bullets. */
  readonly bullets: ReadonlySet<string>
  readonly isList: boolean
}

/**
 * The items and headings in pasted text, in order. Recognizes Flotilla's own saved copies, of one list or several.
 * `context` is given if the text is only a part of a document.
 */
export function itemsOf(text: string, context?: ListContext): readonly NewItem[] {
  return (
    readCopy(cleanedLines(text)) ??
    joinCopies(copiesIn(text)) ??
    readList(
      withBracketedLabels(stripChatPrefixes(cleanedLines(unquoteCells(withoutBold(text))))).filter(
        (line) => line !== '',
      ),
      context,
    )
  )
}

const HAS_WORDS = /[\p{L}\p{Extended_Pictographic}]/u

/** The context of a document with these list entries. There, even a single "- 6 rolls" has a bullet. */
export function contextOf(entries: readonly string[]): ListContext {
  const marks = entries.flatMap((line) => readMark(line.trim()) ?? [])
  const isBullet = ({ character, isApart }: Dash, text: string): boolean =>
    isApart && HAS_WORDS.test(text) && (character === '*' || (/[-+]/.test(character) && !SIGNED.test(text)))
  const bullets = new Set(
    marks.flatMap(({ dash, text }) => (dash !== null && isBullet(dash, text) ? dash.character : [])),
  )
  return { bullets, isList: marks.length > 1 }
}

/** Removes the bold marks of a list. In a single line, and in what Flotilla saves or copies, they are the user's text. */
export function withoutBold(text: string): string {
  if (!text.includes('**')) return text
  const lines = cleanedLines(text)
  const full = lines.filter((line) => line !== '')
  // Copied rows have no checkbox if all of them are headings.
  if (full.length < 2 || full.every((line) => line.startsWith(HEADING_MARK))) return text
  const isOwn = (readCopy(lines) ?? readCopies(lines)) !== null || isOwnMessage(full)
  return isOwn ? text : text.replaceAll(/.+/g, lineWithoutBold)
}

const DASH_BEFORE_BOLD_NUMBER = /^([\s>]*[-–—*+]) +(?=\*{2,3}[\p{Nd}.,$€£¥₹])/u

/** In "- **5 °C**", only the bold marks show that the dash is no minus sign, so `BULLET_SPACE` records that. */
function lineWithoutBold(line: string): string {
  const plain = stripBold(line)
  const dash = DASH_BEFORE_BOLD_NUMBER.exec(line)
  if (dash === null || plain.startsWith('*', dash[0].length)) return plain
  return dash[1]! + BULLET_SPACE + plain.slice(dash[0].length)
}

/** True if `asMessage` could have written these non-empty lines. The first one may be the list's name. */
function isOwnMessage(lines: readonly string[]): boolean {
  const isItem = (line: string): boolean => /^[☐☑](?: .*\S)?$/.test(line)
  const fits = (line: string): boolean =>
    isItem(line) || line.startsWith('   ') || line.startsWith(HEADING_MARK) || line.endsWith(':')
  return lines.some(isItem) && lines.slice(1).every(fits)
}

/**
 * The lists' names become items. If a list has sections they become headings, or the next list would continue its last
 * section.
 */
function joinCopies(lists: readonly ListCopy[] | null): readonly NewItem[] | undefined {
  const heading = lists?.some(({ items }) => hasHeadings(items)) === true
  return lists?.flatMap(({ name, items }) => [{ text: name, done: false, ...(heading && { heading }) }, ...items])
}

/** The named lists in a saved copy, or null if the text is not one. */
export function copiesIn(text: string): readonly ListCopy[] | null {
  // Most texts have no checkbox, and cleaning all their lines is slow.
  return /\[[ x]\]/.test(text) ? readCopies(cleanedLines(text)) : null
}

/** Detects a chat export, so that tabs between time, sender and text are not mistaken for a table. */
export function isChat(text: string): boolean {
  const lines = cleanedLines(text)
  return stripChatPrefixes(lines) !== lines
}

const cleanedLines = (content: string): readonly string[] => unquoted(linesIn(content).map(stripInvisible))

/** A horizontal rule or a Markdown code fence. */
const RULE = /^(?:(?:[-–—_*=~]\s*){3,}|```\w*)$/
const HEADING = /^#{1,6}\s+(?=\S)/
/** Other ways to mark an item as done: a trailing tick, TaskPaper's @done tag, or strikethrough. */
const TICKED = /^(.*\S)(?:\s*[✓✔✅☑🗹][\ufe0e\ufe0f]?|\s@done(?:\([^)]*\))?)$|^~~([^~]+)~~$|^~([^~]+)~$/u

function readList(texts: readonly string[], context?: ListContext): readonly NewItem[] {
  const lines = withTypedTicks(texts)
    .map((text) => ({ all: trimInvisible(text), isIndented: text.startsWith('   ') }))
    .filter(({ all }) => texts.length === 1 || !RULE.test(all))
    .map((line): PastedLine => ({ ...line, mark: readMark(line.all) }))
  // A Markdown heading shows that pasted text is a document.
  const isDocument = texts.some((text) => HEADING.test(text))
  const isMark = markerClassifier(lines, context ?? { ...contextOf(isDocument ? texts : []), isList: false })
  const hasDone = lines.some(({ mark }) => mark?.isSure === true && mark.done === true)
  // Among checkboxes, an indented line is a further line of an item.
  const hasBoxes = lines.some(({ mark, isIndented }) => !isIndented && typeof mark?.done === 'boolean')
  return lines.flatMap(({ all, mark, isIndented }): readonly NewItem[] => {
    const isMarked = mark !== null && isMark(mark)
    const heading = isMarked || (isIndented && hasBoxes) ? null : readHeading(all)
    if (heading !== null) return [{ text: heading, done: false, heading: true }]
    const crossed = hasDone && !isMarked ? readCross(all) : null
    const content = clean(isMarked ? mark.text : (crossed ?? (lines.length > 1 ? all.replace(HEADING, '') : all)))
    // A checkbox overrides trailing ticks and strikethrough.
    const ticked = lines.length > 1 && (!isMarked || mark.done === null) ? TICKED.exec(content) : null
    const text = ticked === null ? content : clean(ticked.slice(1).join(''))
    // A marker without text is not an item, unless it is the whole paste.
    if (text === '') return lines.length === 1 ? [{ text: all, done: false }] : []
    return [{ text, done: ticked !== null || (isMarked && mark.done === true) }]
  })
}

/** Removes the ">" prefixes of quoted email, at any nesting depth. */
function unquoted(lines: readonly string[]): readonly string[] {
  const full = lines.filter((line) => line !== '')
  if (full.length < 2 || full.some((line) => !line.startsWith('>'))) return lines
  return unquoted(lines.map((line) => line.replace(/^> ?/, '')))
}

/** Decides from all lines together which possible markers really are list markers. */
function markerClassifier(lines: readonly PastedLine[], context: ListContext): (mark: Marked) => boolean {
  const marks = lines.flatMap(({ mark }) => mark ?? [])
  const isDash = dashClassifier(marks, context.bullets)
  const isList = marks.some((mark) => mark.isSure || (mark.dash !== null && isDash(mark, mark.dash)))
  const isNumber = numberClassifier(marks, isList || context.isList)
  return (mark) =>
    mark.isSure ||
    mark.dash?.isBullet === true ||
    (mark.dash !== null && isDash(mark, mark.dash)) ||
    (mark.number !== null && isNumber(mark, mark.number))
}

/** Values such as "5 °C", "20 %" or "€ 3", before which a dash may be a minus sign. */
const SIGNED = /^(?:[$€£¥₹]|[\d.,]+\s*(?:[°%‰℃℉$€£¥₹]|$))/u
const TEMPERATURE = /^[\d.,]+\s*[°℃℉]/
const AMOUNT = /^(?:[$€£¥₹]\s*)?[\d.,]+\s*(?:°\s*[CF]?|[%‰℃℉$€£¥₹])?$/iu

/**
 * A dash and a space before words is a marker, even on a single line. Before a number, it is a marker only if other
 * lines confirm it.
 */
function dashClassifier(marks: readonly Marked[], bullets: ReadonlySet<string>): (mark: Marked, dash: Dash) => boolean {
  const countDashes = (of: string, isApart: boolean, fits: (text: string) => boolean): number =>
    marks.filter(({ dash, text }) => dash?.character === of && dash.isApart === isApart && fits(text)).length
  const isText = (text: string): boolean => text !== '' && !/^[\p{Nd}.,$€£¥₹]/u.test(text)
  const confirmed = new Set(marks.flatMap(({ dash }) => (dash?.isBullet === true ? dash.character : [])))
  const counts = new Map<string, { apart: number; close: number; numbers: number }>()
  for (const { dash } of marks) {
    if (dash === null || counts.has(dash.character)) continue
    const { character } = dash
    counts.set(character, {
      apart: countDashes(character, true, isText) + Number(confirmed.has(character)),
      close: countDashes(character, false, isText),
      numbers: countDashes(character, true, (text) => !isText(text) && !SIGNED.test(text)),
    })
  }
  return ({ text }, { character, isApart }) => {
    const { apart, close, numbers } = counts.get(character)!
    if (text === '') return apart + close > 0
    if (AMOUNT.test(text)) return false
    // A temperature is often negative, so bullets in other parts of a document do not decide about its dash.
    if (isApart && bullets.has(character) && !TEMPERATURE.test(text)) return true
    // On a single line, "+ 49", "> 3" and "~ 5" are not bulleted.
    const isBullet = /[-–—*]/.test(character)
    if (isApart && isText(text)) return isBullet || apart + close + numbers > 1
    if (isApart) return apart > 0 || (numbers > 1 && !SIGNED.test(text))
    // "*Milk*" is bold text.
    if (text.includes(character)) return false
    return isText(text) ? close + apart > 1 : close > 1 && !SIGNED.test(text)
  }
}

/** Numbers are list markers if they are consecutive, or if the other lines form a list. */
function numberClassifier(marks: readonly Marked[], isList: boolean): (mark: Marked, number: Numbered) => boolean {
  const numbers = marks.flatMap((mark) => (mark.number === null || isDate(mark) ? [] : [mark]))
  const counted = new Set(
    (['number', 'letter', 'roman'] as const).flatMap((kind) => {
      // Compare only numerals of the same kind; others in between belong to a nested list.
      const same = numbers.flatMap((mark) => {
        const value = mark.number?.values[kind]
        return value === undefined ? [] : [{ mark, value }]
      })
      // Markdown allows "1." before every line.
      const follow = (a: number, b: number): boolean => b - a === 1 || (kind === 'number' && a === 1 && b === 1)
      return same.flatMap(({ mark, value }, at) =>
        follow(same[at - 1]?.value ?? NaN, value) || follow(value, same[at + 1]?.value ?? NaN) ? [mark] : [],
      )
    }),
  )
  // "1.1" counts only after "1.", and "1.2" only after another "1.x".
  for (const [at, mark] of numbers.entries()) {
    const [before, within] = [numbers[at - 1], mark.number?.within ?? null]
    if (before === undefined || within === null || !counted.has(before)) continue
    const [outer, inner] = within
    if (before.number?.values.number === outer ? inner === 1 : before.number?.within?.[0] === outer) counted.add(mark)
  }
  return (mark, { isApart, closes, values }) => {
    if (counted.has(mark)) return true
    return isList && isApart && !isDate(mark) && (values.number !== undefined || closes === 'by a bracket')
  }
}

/** Detects a date such as "10. November party", in languages that write a dot after the day. */
function isDate({ text, number }: Marked): boolean {
  if (number?.closes !== 'by a dot' || number.values.number === undefined || number.values.number > 31) return false
  const word = /^\p{L}{3,}/u.exec(text)?.[0].toLowerCase()
  return word !== undefined && monthNames().has(word)
}

const DOTTED_DAY_LOCALES = [
  'de',
  'de-AT',
  'da',
  'nb',
  'fi',
  'et',
  'lv',
  'is',
  'cs',
  'sk',
  'hu',
  'sl',
  'hr',
  'sr-Latn',
  'tr',
  'en',
]
let months: ReadonlySet<string> | null = null

function monthNames(): ReadonlySet<string> {
  months ??= new Set(
    DOTTED_DAY_LOCALES.flatMap((language) =>
      (['long', 'short'] as const).flatMap((month) => {
        const format = new Intl.DateTimeFormat(language, { day: 'numeric', month })
        return Array.from({ length: 12 }, (_, at) => {
          const part = format.formatToParts(new Date(2024, at, 15)).find(({ type }) => type === 'month')
          return part?.value.toLowerCase().replace(/\.$/, '') ?? ''
        })
      }),
    ),
  )
  return months
}
