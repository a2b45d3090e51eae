/**
 * The keys that search compares. Texts that look the same have the same key, however their characters are stored. Case, accents,
 * invisible characters, and the kinds and widths of spaces, dashes and quotes are ignored.
 */
import type { Item } from '../../view.ts'

/** Nearly every English text. Only its case has to be changed. */
const SIMPLE = /^(?:[!-_a-~]| (?! ))*$/
/** Separate accent characters. Decomposed, they would become a space with an accent. */
const LONE_ACCENTS = /[´`]/g
/** Invisible characters other than spaces, and the strokes that only lengthen an Arabic word. */
const UNSEEN = /[\p{Default_Ignorable_Code_Point}\u0640]|(?!\s)\p{Cc}/gu
/**
 * Accents and vowel marks that people leave out when they type. In Indic and some other scripts such marks are letters, and so are the
 * voicing marks of kana.
 */
const ACCENTS =
  /(?![\u3099\u309a])(?=\p{Mn})[\p{Script=Inherited}\p{Script=Latin}\p{Script=Greek}\p{Script=Cyrillic}\p{Script=Hebrew}\p{Script=Arabic}\p{Script=Syriac}]/gu
const DASHES = /[\p{Pd}\u02d7\u2043\u2212]/gu
const SINGLE_QUOTES = /[\u02b9\u02bb-\u02bd\u02c8\u2018-\u201b\u2032\u2035\u2039\u203a\u05f3\ua78c]/g
const DOUBLE_QUOTES = /[\u00ab\u00bb\u02ba\u201c-\u201f\u2033\u2036\u3003\u301d-\u301f\u05f4]/g

/** Letters that Unicode does not decompose: with a stroke, ligatures, and copies in other blocks. */
const LETTERS: Readonly<Record<string, string>> = {
  '×': 'X',
  '\u05f0': '\u05d5\u05d5',
  '\u05f1': '\u05d5\u05d9',
  '\u05f2': '\u05d9\u05d9',
  Æ: 'AE',
  Œ: 'OE',
  ẞ: 'SS',
  Ø: 'O',
  Ł: 'L',
  Đ: 'D',
  Ð: 'D',
  Ħ: 'H',
  Ŧ: 'T',
  '\u2044': '/',
  '\u0649': '\u064a',
  '\u06cc': '\u064a',
  '\u06a9': '\u0643',
  '\u0671': '\u0627',
  '\u06c1': '\u0647',
  '\u06be': '\u0647',
}
const UNDECOMPOSED = new RegExp(`[${Object.keys(LETTERS).join('')}]`, 'g')

export function searchKey(text: string): string {
  if (SIMPLE.test(text)) return text.toUpperCase()
  return (
    text
      .replaceAll(LONE_ACCENTS, "'")
      // Before decomposition, which would split a double prime into two single ones.
      .replaceAll(DOUBLE_QUOTES, '"')
      .normalize('NFKD')
      .replaceAll(UNSEEN, '')
      .replaceAll(ACCENTS, '')
      .replaceAll(/\s+/g, ' ')
      .replaceAll(DASHES, '-')
      .replaceAll(SINGLE_QUOTES, "'")
      // Upper case, because the lower case of a Greek sigma depends on its position, and the Turkish letters would stay different.
      .toUpperCase()
      .replaceAll(UNDECOMPOSED, (letter) => LETTERS[letter]!)
  )
}

/** Cached with the text, because thousands are needed for each typed letter. */
const keys = new WeakMap<SearchedItem, string>()
type SearchedItem = Pick<Item, 'text'>

/** True if the item has all words, in any order. `soughtKeys` has the key of each. */
export function isFound(item: SearchedItem, soughtKeys: readonly string[]): boolean {
  const key = keyOf(item)
  return soughtKeys.every((sought) => key.includes(sought))
}

/** True if the texts look the same, except for spaces at the ends. `soughtKey` has none. */
export function isSame(item: Item, soughtKey: string): boolean {
  return keyOf(item).trim() === soughtKey
}

function keyOf(item: SearchedItem): string {
  let key = keys.get(item)
  if (key === undefined) keys.set(item, (key = searchKey(item.text)))
  return key
}

/** Parts of a text that have a key of their own: a run of spaces, or a letter with its marks. */
const UNITS = /(?:\p{Default_Ignorable_Code_Point}*\s)+|[^]\p{M}*/gu

type Range = readonly [from: number, to: number]

/** Where the searched text is found, or else its words: ranges in order that do not overlap. */
export function placesIn(text: string, soughtKey: string): readonly Range[] {
  if (soughtKey === '') return []
  // In most texts, each letter of the key comes from one letter. Others take a hundred times as long.
  const { key, units } = SIMPLE.test(text) ? { key: text.toUpperCase(), units: null } : keyInUnits(text)
  const whole = rangesOf(soughtKey, key)
  const found = whole.length > 0 ? whole : joined(soughtKey.split(' ').flatMap((word) => rangesOf(word, key)))
  return units === null ? found : found.map(([from, to]) => [units[from]![0], units[to - 1]![1]])
}

function rangesOf(sought: string, key: string): readonly Range[] {
  const ranges: Range[] = []
  for (let at = key.indexOf(sought); at >= 0; at = key.indexOf(sought, at + sought.length)) ranges.push([at, at + sought.length])
  return ranges
}

/** Words may overlap: "to" and "tomato". */
function joined(ranges: readonly Range[]): readonly Range[] {
  const apart: Range[] = []
  for (const [from, to] of ranges.toSorted((a, b) => a[0] - b[0])) {
    const last = apart.at(-1)
    if (last === undefined || from >= last[1]) apart.push([from, to])
    else apart[apart.length - 1] = [last[0], Math.max(last[1], to)]
  }
  return apart
}

/** The key, and for each of its letters the range in the text that it comes from. */
function keyInUnits(text: string): { readonly key: string; readonly units: readonly Range[] } {
  let key = ''
  const units: Range[] = []
  for (const { 0: unit, index } of text.matchAll(UNITS)) {
    const own = searchKey(unit)
    key += own
    for (let k = 0; k < own.length; k++) units.push([index, index + unit.length])
  }
  return { key, units }
}
