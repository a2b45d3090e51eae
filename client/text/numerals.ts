/** Numbers and letters that count lists, in all scripts. */

export type Count = 'number' | 'letter' | 'roman'
export type NumeralValues = { readonly [kind in Count]?: number }

/** Letters whose order in lists differs from that in Unicode. */
const SERIES = [
  '가나다라마바사아자차카타파하',
  'ㄱㄴㄷㄹㅁㅂㅅㅇㅈㅊㅋㅌㅍㅎ',
  'أبجدهوزحطي',
  'アイウエオカキクケコ',
  'あいうえおかきくけこ',
  'イロハニホヘト',
  '甲乙丙丁戊己庚辛壬癸',
]
/** These letters occur in two ways of counting. */
const ARABIC = 'أبتثجحخدذر'
const HAN = '一二三四五六七八九'
export const HAN_NUMBER = `[${HAN}]?十[${HAN}]?|[${HAN}]`

/** A letter may have two values. */
export function valuesOf(digits: string): NumeralValues {
  if (/^\p{Nd}/u.test(digits)) return { number: Array.from(digits, digitOf).reduce((sum, digit) => sum * 10 + digit, 0) }
  if (new RegExp(`^(?:${HAN_NUMBER})$`).test(digits)) return { number: hanOf(digits) }
  const roman = romanOf(digits.toLowerCase()) ?? placeIn([ARABIC], digits)
  const letter = digits.length === 1 ? { letter: placeIn(SERIES, digits) ?? digits.toLowerCase().charCodeAt(0) } : {}
  return roman === null ? letter : { ...letter, roman }
}

function placeIn(series: readonly string[], letter: string): number | null {
  const nth = series.findIndex((one) => one.includes(letter))
  // Negative, so that it differs from the code of any other letter.
  return nth < 0 ? null : -100 * (nth + 1) + series[nth]!.indexOf(letter)
}

/** Digits of any script: ten follow each other, so at most nine precede one. */
function digitOf(character: string): number {
  const code = character.codePointAt(0) ?? 0
  let value = 0
  while (value < 9 && /\p{Nd}/u.test(String.fromCodePoint(code - value - 1))) value++
  return value
}

/** Up to 99. */
function hanOf(digits: string): number {
  const [tens = '', ones] = digits.split('十')
  if (ones === undefined) return HAN.indexOf(tens) + 1
  return 10 * (tens === '' ? 1 : HAN.indexOf(tens) + 1) + (ones === '' ? 0 : HAN.indexOf(ones) + 1)
}

const ROMAN = ['', 'i', 'ii', 'iii', 'iv', 'v', 'vi', 'vii', 'viii', 'ix']

/** Up to 39. Lists are hardly ever longer. */
function romanOf(letters: string): number | null {
  const tens = /^x{0,3}(?!x)/.exec(letters)?.[0].length ?? 0
  const ones = ROMAN.indexOf(letters.slice(tens))
  return ones < 0 || letters === '' ? null : tens * 10 + ones
}
