/**
 * Turns a pasted list into clean items, whatever marks it has. Numbers, temperatures, prices and dates are text: "-5 °C", "10. November",
 * a single "2) ". So an ambiguous mark counts only if the lines agree on it.
 */
import type { ListCopy, NewItem } from '../view.ts'
import { withoutStamps } from './chats.ts'
import { clean, legible, linesIn, withoutEnds } from './clean.ts'
import { readCross, readMark } from './marks.ts'
import type { Dash, Marked, Numbered } from './marks.ts'
import { withoutCells, withoutPrograms } from './app-quirks.ts'
import { readCopies, readCopy } from './saved-copy.ts'

interface PastedLine {
  readonly all: string
  readonly mark: Marked | null
}

/** The items of a text from elsewhere, in order. Recognises our own saved copies. Of several lists, the names are items, too. */
export function itemsOf(text: string): readonly NewItem[] {
  return (
    readCopy(linesOf(text)) ??
    copiesIn(text)?.flatMap(({ name, items }) => [{ text: name, done: false }, ...items]) ??
    readList(withoutPrograms(linesOf(withoutCells(text))).filter((line) => line !== ''))
  )
}

/** The lists of a saved copy, with their names. Null if the text is none. */
export function copiesIn(text: string): readonly ListCopy[] | null {
  return readCopies(linesOf(text))
}

/** Messages with tabs between time, sender and text are no table. */
export function isChat(text: string): boolean {
  const lines = linesOf(text)
  return withoutStamps(lines) !== lines
}

const linesOf = (words: string): readonly string[] => unquoted(linesIn(words).map(legible))

/** A line drawn between parts of a text, or around an example in Markdown. */
const RULE = /^(?:(?:[-–—_*=~]\s*){3,}|```\w*)$/
const HEADING = /^#{1,6}\s+(?=\S)/
/** Ticked by hand: a tick or the tag of TaskPaper after the text, or the text crossed out. */
const TICKED = /^(.*\S)(?:\s*[✓✔✅☑🗹][\ufe0e\ufe0f]?|\s@done(?:\([^)]*\))?)$|^~~([^~]+)~~$|^~([^~]+)~$/u

function readList(texts: readonly string[]): readonly NewItem[] {
  const lines = texts
    .map((text) => withoutEnds(text))
    .filter((text) => texts.length === 1 || !RULE.test(text))
    .map((all): PastedLine => ({ all, mark: readMark(all) }))
  const isMark = judge(lines)
  const hasDone = lines.some(({ mark }) => mark?.isSure === true && mark.done === true)
  return lines.flatMap((line) => {
    const { all, mark } = line
    const isMarked = mark !== null && isMark(mark)
    const crossed = hasDone && !isMarked ? readCross(all) : null
    const words = clean(isMarked ? mark.text : (crossed ?? (lines.length > 1 ? all.replace(HEADING, '') : all)))
    // If a line has a box, only the box counts.
    const ticked = lines.length > 1 && (!isMarked || mark.done === null) ? TICKED.exec(words) : null
    const text = ticked === null ? words : clean(ticked.slice(1).join(''))
    // A mark without text is no item, unless it is the whole paste.
    if (text === '') return lines.length === 1 ? [{ text: all, done: false }] : []
    return [{ text, done: ticked !== null || (isMarked && mark.done === true) }]
  })
}

/** Removes the ">" of quoted mails, which may be nested. */
function unquoted(lines: readonly string[]): readonly string[] {
  const full = lines.filter((line) => line !== '')
  if (full.length < 2 || full.some((line) => !line.startsWith('>'))) return lines
  return unquoted(lines.map((line) => line.replace(/^> ?/, '')))
}

/** Decides from all lines together which marks are real. */
function judge(lines: readonly PastedLine[]): (mark: Marked) => boolean {
  const marks = lines.flatMap(({ mark }) => mark ?? [])
  const isDash = judgeDashes(marks)
  const isList = marks.some((mark) => mark.isSure || (mark.dash !== null && isDash(mark, mark.dash)))
  const isNumber = judgeNumbers(marks, isList)
  return (mark) => mark.isSure || (mark.dash !== null && isDash(mark, mark.dash)) || (mark.number !== null && isNumber(mark, mark.number))
}

/** "5 °C", "20 %", "€ 3": a sign before these changes their meaning. */
const SIGNED = /^(?:[$€£¥₹]|[\d.,]+\s*(?:[°%‰℃℉$€£¥₹]|$))/u
const AMOUNT = /^(?:[$€£¥₹]\s*)?[\d.,]+\s*(?:°\s*[CF]?|[%‰℃℉$€£¥₹])?$/iu

/** A dash followed by a space is a mark before words, even on a single line. Before a number, it is one only if other lines show that. */
function judgeDashes(marks: readonly Marked[]): (mark: Marked, dash: Dash) => boolean {
  const agree = (of: string, isApart: boolean, fits: (text: string) => boolean): number =>
    marks.filter(({ dash, text }) => dash?.character === of && dash.isApart === isApart && fits(text)).length
  const isWords = (text: string): boolean => text !== '' && !/^[\p{Nd}.,$€£¥₹]/u.test(text)
  const counts = new Map<string, { apart: number; close: number; numbers: number }>()
  for (const { dash } of marks) {
    if (dash === null || counts.has(dash.character)) continue
    const { character } = dash
    counts.set(character, {
      apart: agree(character, true, isWords),
      close: agree(character, false, isWords),
      numbers: agree(character, true, (text) => !isWords(text) && !SIGNED.test(text)),
    })
  }
  return ({ text }, { character, isApart }) => {
    const { apart, close, numbers } = counts.get(character)!
    if (text === '') return apart + close > 0
    if (AMOUNT.test(text)) return false
    // "+ 49", "> 3" and "~ 5" on a single line have no bullets.
    const isBullet = /[-–—*]/.test(character)
    if (isApart && isWords(text)) return isBullet || apart + close + numbers > 1
    if (isApart) return apart > 0 || (numbers > 1 && !SIGNED.test(text))
    // "*Milk*" is bold text.
    if (text.includes(character)) return false
    return isWords(text) ? close + apart > 1 : close > 1 && !SIGNED.test(text)
  }
}

/** Numbers are marks if they follow each other, or if the other lines are a list. */
function judgeNumbers(marks: readonly Marked[], isList: boolean): (mark: Marked, number: Numbered) => boolean {
  const numbers = marks.flatMap((mark) => (mark.number === null || isDate(mark) ? [] : [mark]))
  const counted = new Set(
    (['number', 'letter', 'roman'] as const).flatMap((kind) => {
      // Numbers of another kind between them belong to a nested list.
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
  // "1.1" must follow "1.", and the next numbers belong to the same level.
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

/** "10. November party": a date, in languages that write days with a dot. */
function isDate({ text, number }: Marked): boolean {
  if (number?.closes !== 'by a dot' || number.values.number === undefined || number.values.number > 31) return false
  const word = /^\p{L}{3,}/u.exec(text)?.[0].toLowerCase()
  return word !== undefined && monthNames().has(word)
}

const WITH_DOTS = ['de', 'de-AT', 'da', 'nb', 'fi', 'et', 'lv', 'is', 'cs', 'sk', 'hu', 'sl', 'hr', 'sr-Latn', 'tr', 'en']
let months: ReadonlySet<string> | null = null

function monthNames(): ReadonlySet<string> {
  months ??= new Set(
    WITH_DOTS.flatMap((language) =>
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
