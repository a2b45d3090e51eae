/** Parses the numerals and letters that number list items, in any script. */

export type Count = 'number' | 'letter' | 'roman'
export type NumeralValues = { readonly [kind in Count]?: number }

/** Letter sequences whose list order differs from their Unicode order. */
const SERIES = [
  '가나다라마바사아자차카타파하',
  'ㄱㄴㄷㄹㅁㅂㅅㅇㅈㅊㅋㅌㅍㅎ',
  'أبجدهوزحطي',
  'アイウエオカキクケコ',
  'あいうえおかきくけこ',
  'イロハニホヘト',
  '甲乙丙丁戊己庚辛壬癸',
]
/** Arabic has two letter orders for lists. This is the alphabetical one; SERIES has the other. */
const ARABIC = 'أبتثجحخدذر'
const HAN = '一二三四五六七八九'
export const HAN_NUMBER = `[${HAN}]?十[${HAN}]?|[${HAN}]`

/** The possible values of a list numeral. A letter such as "i" has both an alphabetic and a Roman value. */
export function valuesOf(digits: string): NumeralValues {
  if (/^\p{Nd}/u.test(digits)) {
    return { number: Array.from(digits, digitOf).reduce((sum, digit) => sum * 10 + digit, 0) }
  }
  if (new RegExp(`^(?:${HAN_NUMBER})$`).test(digits)) return { number: hanOf(digits) }
  const roman = romanOf(digits.toLowerCase()) ?? indexInSeries([ARABIC], digits)
  const letter =
    digits.length === 1 ? { letter: indexInSeries(SERIES, digits) ?? digits.toLowerCase().charCodeAt(0) } : {}
  return roman === null ? letter : { ...letter, roman }
}

function indexInSeries(series: readonly string[], letter: string): number | null {
  const nth = series.findIndex((one) => one.includes(letter))
  // Negative, so that it cannot collide with the character code of another letter.
  return nth < 0 ? null : -100 * (nth + 1) + series[nth]!.indexOf(letter)
}

/** The value of a digit in any script. Unicode encodes 0 to 9 consecutively, so count the digits that precede it. */
function digitOf(character: string): number {
  const code = character.codePointAt(0) ?? 0
  let value = 0
  while (value < 9 && /\p{Nd}/u.test(String.fromCodePoint(code - value - 1))) value++
  return value
}

/** Parses a Han numeral up to 99. */
function hanOf(digits: string): number {
  const [tens = '', ones] = digits.split('十')
  if (ones === undefined) return HAN.indexOf(tens) + 1
  return 10 * (tens === '' ? 1 : HAN.indexOf(tens) + 1) + (ones === '' ? 0 : HAN.indexOf(ones) + 1)
}

const ROMAN = ['', 'i', 'ii', 'iii', 'iv', 'v', 'vi', 'vii', 'viii', 'ix']

/** Parses a Roman numeral up to 39; lists are rarely longer. */
function romanOf(letters: string): number | null {
  const tens = /^x{0,3}(?!x)/.exec(letters)?.[0].length ?? 0
  const ones = ROMAN.indexOf(letters.slice(tens))
  return ones < 0 || letters === '' ? null : tens * 10 + ones
}
