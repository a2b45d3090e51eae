/**
 * Parses a possible list marker at the start of a line: a checkbox, bullet, dash or number. Whether an ambiguous marker
 * counts is decided from all lines together, in pasted.ts.
 */
import { HAN_NUMBER, valuesOf, type NumeralValues } from './numerals.ts'

/** A line split into its possible list marker and the remaining text. */
export interface Marked {
  readonly text: string
  /** Null if the line has no checkbox. */
  readonly done: boolean | null
  /** The marker is unambiguous: it is only ever used in lists. */
  readonly isSure: boolean
  readonly dash: Dash | null
  readonly number: Numbered | null
}

/** A dash-like marker, which could also be a sign, a quotation mark or a footnote. `isApart`: a space follows it. */
export interface Dash {
  readonly character: string
  readonly isApart: boolean
  /** `BULLET_SPACE` follows it. */
  readonly isBullet: boolean
}

/** A marker such as "1.", "b)" or "iv)". A letter such as "i" has both an alphabetic and a Roman value. */
export interface Numbered {
  readonly isApart: boolean
  readonly closes: 'by a dot' | 'by a bracket'
  readonly values: NumeralValues
  /** For "1.2.": [1, 2]. */
  readonly within: readonly number[] | null
}

const OPEN = '☐⬜◻◽▢□❏❐❑❒🔲🔳⬛◼\u{1f78e}\uf0a8\uf06f\uf071\uf072'
const DONE = '☑☒▣✓✔✅🗹🗸🗷\uf0fe\uf0fd\uf052\uf053'
const BULLETS = '•‣◦▪▫●○◯■◆◇∙·・⁃⁌⁍➢➤►▶▸▹❖❯✦✧\uf0b7\uf0a7\uf0d8\uf076\uf0fc\uf0e0'
/** Symbol-font bullets, which Word copies as a letter and a tab, and mail programs as a letter and spaces. */
const FONT_BULLET = /^(?:[oqv§üØ·]\t|[o§Ø·]\s{2})/
/** Symbols that count as bullets only if several lines have them. Alone they may be part of the text. */
const SYMBOLS = '‧∘⦁⦿⚫⚪⬤◘◎⊙🔘🔴🟠🟡🟢🔵🟣🟤🔹🔸🔷🔶👉📌📍➔➜➝➞→⇒➡⮚›☛☞✱✳★☆⭐✪※⁎∗―◾◽⬥⬦♦◊❥❧▾▫⌲_=°¤'

const BOX = new RegExp(`^(?:([${OPEN}])|([${DONE}]))[\\ufe0e\\ufe0f]?\\s*`, 'u')
/** A checkbox in brackets, possibly backslash-escaped. Does not match the Markdown link "[x](address)". */
const BRACKETS =
  /^(?:\\?\[\s*([xX×✓✔√✅☑*+/>-]?|done|completed?)[\ufe0e\ufe0f]?\s*\\?\]|［\s*([xX×✓✔√]?)\s*］|\(\s*([xX✓✔√]|\s)\s*\))(?![(\p{L}\p{Nd}]*\()\s*/iu
/** A bullet, or a box-drawing branch of a tree diagram. */
const BULLET = new RegExp(`^(?:[${BULLETS}][\\ufe0e\\ufe0f]?|(?:[\u2500-\u257f]+\\s*)*[├└]─*)\\s*`, 'u')
const CROSS = /^[❌✗✘✖❎][\ufe0e\ufe0f]?\s*/u
const DASH = new RegExp(`^([-–—−*+>»~${SYMBOLS}])(?:\\ufe0f\\u20e3|[\\ufe0e\\ufe0f])?(\\s*)(?=\\S|$)`, 'u')
const NUMBER = new RegExp(
  `^([(（]?)(\\p{Nd}{1,3}|${HAN_NUMBER}|\\p{L}|[ivx]{2,5}|[IVX]{2,5})\\s?(\\.\\)|[.)．。）、])(\\s+|(?=\\p{L})|$)`,
  'u',
)
const NESTED_NUMBER = /^(\d{1,2}(?:\.\d{1,2}){1,3})[.)]?\s+/
/** A single-character number: ①, ⑵, ⒊ or a keycap emoji. */
const ENCLOSED = /^(?:([①-⒛⓵-⓾❶-❿➀-➓])|(\d)\ufe0f?\u20e3|(🔟))\s*/u
/** A hand-written tick before a text. Before an operator or a bare number, it is a variable or means "times". */
const TYPED_TICK = /^(\s*)[xX×√]\s+(?![\s\p{Sm}*/-]|[\d.,]*\s*$)/u
const TYPED_BULLET = /^(?:[-–—*+]|\d+[.)])\s/

/** Follows a dash that is known to be a bullet. It is a space, so the line is still a list entry for every reader. */
export const BULLET_SPACE = '\u2004'

const PLAIN = { done: null, isSure: false, dash: null, number: null }

/** Parses the list marker of a cleaned, non-empty line. Null if there is none. */
export function readMark(line: string): Marked | null {
  const box = readBox(line)
  if (box !== null) return box
  const first = readBullet(line) ?? readDash(line) ?? readNumber(line)
  if (first === null) return null
  // A checkbox may follow another marker: "- [x] Pepper", "1. ☐ Eggs".
  return readBox(first.text) ?? first
}

/** The text after a leading cross, or null. "❌ Eggs" means not done if other lines are marked as done. */
export function readCross(line: string): string | null {
  const cross = CROSS.exec(line)
  return cross === null ? null : line.slice(cross[0].length)
}

/** Rewrites a leading "X" as a ticked checkbox if several lines have it before a word, and other lines have bullets. */
export function withTypedTicks(lines: readonly string[]): readonly string[] {
  const typed = lines.filter((line) => TYPED_TICK.test(line))
  if (typed.length < 2) return lines
  const marks = lines.map((line) => readMark(line.trim()))
  const hasBullets = marks.some((mark) => mark?.isSure) || lines.some((line) => TYPED_BULLET.test(line.trim()))
  // Among checkboxes, an indented line is a further line of an item.
  const hasBoxes = marks.some((mark) => typeof mark?.done === 'boolean')
  const ticked = typed.filter((line) => !hasBoxes || !/^\s/.test(line))
  if (!hasBullets || ticked.filter((line) => !/^\d/.test(line.replace(TYPED_TICK, ''))).length < 2) return lines
  const isTicked = new Set(ticked)
  const box = (_: string, indent: string): string => (indent === '' ? '[x] ' : `${indent}- [x] `)
  return lines.map((line) => (isTicked.has(line) ? line.replace(TYPED_TICK, box) : line))
}

function readBox(line: string): Marked | null {
  const box = BOX.exec(line)
  if (box !== null) return { ...PLAIN, text: line.slice(box[0].length), done: box[2] !== undefined, isSure: true }
  const brackets = BRACKETS.exec(line)
  if (brackets === null) return null
  const tick = (brackets[1] ?? brackets[2] ?? brackets[3] ?? '').trim()
  return { ...PLAIN, text: line.slice(brackets[0].length), done: !/^[-/>]?$/.test(tick), isSure: true }
}

function readBullet(line: string): Marked | null {
  const length = FONT_BULLET.test(line) ? 2 : (BULLET.exec(line)?.[0].length ?? 0)
  return length === 0 ? null : { ...PLAIN, text: line.slice(length), isSure: true }
}

function readDash(line: string): Marked | null {
  const dash = DASH.exec(line)
  if (dash === null) return null
  const [all, character = '', space = ''] = dash
  return {
    ...PLAIN,
    text: line.slice(all.length),
    isSure: space.includes('\t'),
    dash: { character, isApart: space !== '', isBullet: space === BULLET_SPACE },
  }
}

function readNumber(line: string): Marked | null {
  const enclosed = ENCLOSED.exec(line)
  if (enclosed !== null) {
    const value =
      enclosed[3] === undefined
        ? Number((enclosed[1] ?? enclosed[2] ?? '').normalize('NFKC').replaceAll(/\D/g, ''))
        : 10
    const number: Numbered = { isApart: true, closes: 'by a bracket', values: { number: value }, within: null }
    return { ...PLAIN, text: line.slice(enclosed[0].length), number }
  }
  const inner = NESTED_NUMBER.exec(line)
  if (inner !== null) {
    const number: Numbered = { isApart: true, closes: 'by a dot', values: {}, within: inner[1]!.split('.').map(Number) }
    return { ...PLAIN, text: line.slice(inner[0].length), number }
  }
  const numbered = NUMBER.exec(line)
  if (numbered === null) return null
  const [all, opens = '', digits = '', ends = '', space = ''] = numbered
  const closes = /[)）]/.test(ends) ? 'by a bracket' : 'by a dot'
  if (opens !== '' && closes === 'by a dot') return null
  const number: Numbered = { isApart: space !== '', closes, values: valuesOf(digits), within: null }
  return { ...PLAIN, text: line.slice(all.length), isSure: space.includes('\t'), number }
}
