/**
 * Removes invisible characters from text that comes from elsewhere. Those with a meaning stay: joiners in emoji, non-joiners in Persian
 * words, variation selectors, and direction marks between words.
 */

/** All line breaks that programs use: presentations use a vertical tab, Windows two characters. */
const LINE_BREAK = /\r\n|[\n\r\v\f\u0085\u2028\u2029]/

/** Always invisible: control characters, soft hyphens, byte order marks, and placeholders of pictures that were not copied. */
const STRAY = /[\p{Cc}\u00ad\u2060-\u2064\u206a-\u206f\ufeff\ufff9-\ufffc]/gu
/** The flags of England and other regions end in tag characters. All other tags are removed. */
const TAGS = /(\u{1f3f4}[\u{e0020}-\u{e007e}]+\u{e007f})|[\u{e0000}-\u{e007f}]/gu
/** Allows a line break. Useful only in scripts without spaces. */
const SPACE_WITHOUT_WIDTH = /\u200b+/g
const WITHOUT_SPACES = /[\p{Script=Thai}\p{Script=Lao}\p{Script=Khmer}\p{Script=Myanmar}\p{Script=Tibetan}]/u

const SEEN = /[^\s\p{Default_Ignorable_Code_Point}\u2800]/u
const UNSEEN = /[\s\p{Default_Ignorable_Code_Point}\u2800]/u
/** At the end of a text, these belong to the character before them. */
const SELECTOR = /[\u180b-\u180d\u180f\ufe00-\ufe0f]/
const JOINER = '\u200d'
const JOINS_AT_THE_END = /[\p{M}\p{Script=Arabic}]/u

export function linesIn(text: string): readonly string[] {
  return text.split(LINE_BREAK)
}

/** One line without invisible characters, but with its tabs. Empty if nothing is visible. */
export function legible(line: string): string {
  const text = line
    .split('\t')
    .map((cell) => cell.replace(STRAY, ''))
    .join('\t')
    .replace(TAGS, '$1')
    .replace(SPACE_WITHOUT_WIDTH, (gap, at: number, all: string) => (WITHOUT_SPACES.test(all.charAt(at - 1)) ? gap : ''))
  return SEEN.test(text) ? text : ''
}

/** The text as a person means it, perhaps with several lines. Empty if nothing is visible. */
export function clean(text: string): string {
  const lines = linesIn(text).map((line) => legible(line).replaceAll(/ *\t[ \t]*/g, ' '))
  return withoutEnds(lines.join('\n'))
}

/** The same on one line, for names. */
export function cleanLine(text: string): string {
  return clean(text).replaceAll(/\s*\n\s*/g, ' ')
}

/** Removes spaces and invisible characters at both ends. */
export function withoutEnds(text: string): string {
  let from = 0
  let to = text.length
  while (from < to && UNSEEN.test(text.charAt(from))) from++
  while (to > from && isLoose(text, to - 1)) to--
  const stray = straysOfDirection(text, from, to)
  if (stray.size === 0) return text.slice(from, to)
  const units = text.slice(from, to).split('')
  return units.filter((_, at) => !stray.has(from + at)).join('')
}

function isLoose(text: string, at: number): boolean {
  const [before, character] = [text.charAt(at - 1), text.charAt(at)]
  if (!UNSEEN.test(character)) return false
  if (SELECTOR.test(character)) return UNSEEN.test(before)
  return character !== JOINER || !JOINS_AT_THE_END.test(before)
}

/** Direction marks between `from` and `to` whose opening or closing counterpart is missing there. */
function straysOfDirection(text: string, from: number, to: number): ReadonlySet<number> {
  const stray = new Set<number>()
  const open: number[] = []
  for (let at = from; at < to; at++) {
    const character = text.charAt(at)
    if (/[\u202a\u202b\u202d\u202e\u2066-\u2068]/.test(character)) {
      open.push(at)
      stray.add(at)
    } else if (/[\u202c\u2069]/.test(character)) {
      const opener = open.pop()
      if (opener === undefined) stray.add(at)
      else stray.delete(opener)
    }
  }
  return stray
}
