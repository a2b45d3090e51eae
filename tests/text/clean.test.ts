import { describe, expect, test } from 'vitest'
import { clean, cleanLine, linesIn } from '../../client/text/clean.ts'

const INVISIBLE = [
  '\u200b',
  '\u200c',
  '\u200d',
  '\u200e',
  '\u200f',
  '\u2060',
  '\ufeff',
  '\u00ad',
  '\u2028',
  '\u0000',
  '\u001b',
  '\u007f',
]
const MORE_INVISIBLE = [
  '\u061c',
  '\u034f',
  '\u115f',
  '\u3164',
  '\u2800',
  '\u202a',
  '\u202e',
  '\u2066',
  '\u2069',
  '\ufe0f',
  '\ufffc',
  '\u{e0041}',
  '\u00a0',
  '\t',
]

describe('invisible characters', () => {
  test.each([...INVISIBLE, ...MORE_INVISIBLE].map((one) => [`U+${one.codePointAt(0)!.toString(16)}`, one]))(
    'clean removes %s when it stands alone or at either end',
    (_, one) => {
      expect(clean(one)).toBe('')
      expect(clean(`${one} ${one}`)).toBe('')
      expect(clean(`${one}Milk ${one}`)).toBe('Milk')
      expect(clean(` ${one}${one}Milk`)).toBe('Milk')
    },
  )

  test.each([
    ['a family emoji', '👨\u200d👩\u200d👧 tent'],
    ['a trailing family emoji', 'Tent for 👨\u200d👩\u200d👧'],
    ['a heart with a variation selector', 'Ana ❤\ufe0f'],
    ['a keycap emoji', 'Room 3\ufe0f\u20e3'],
    ['the flag of Scotland', 'Go \u{1f3f4}\u{e0067}\u{e0062}\u{e0073}\u{e0063}\u{e0074}\u{e007f}'],
    ['a Persian word', 'می\u200cخواهم'],
    ['a Persian year', '۱۴۰۰ ه\u200d'],
    ['a letter of Malayalam', 'അവന\u0d4d\u200d'],
    ['a word of Thai', 'กิน\u200bข้าว'],
    ['English in Hebrew', 'ספר \u2066C++\u2069 טוב'],
    ['Hebrew with a left-to-right mark', 'קנה C++\u200e, חלב'],
  ])('clean keeps the invisible characters in %s', (_, text) => {
    expect(clean(text)).toBe(text)
  })

  test('clean removes soft hyphens, zero-width spaces and control characters inside words, and unpaired bidi marks', () => {
    expect(clean('Ein\u00adkaufs\u00adliste')).toBe('Einkaufsliste')
    expect(clean('Mi\u200blk\u0007')).toBe('Milk')
    expect(clean('\u2068Ana\u2069 brings cake')).toBe('Ana brings cake')
  })
})

test('all kinds of line break are recognized, and cleanLine joins the lines', () => {
  expect(linesIn('a\r\nb\vc\u2028d\u0085e\ff\rg')).toEqual(['a', 'b', 'c', 'd', 'e', 'f', 'g'])
  expect(clean('Tea\vCoffee \t3\r\n')).toBe('Tea\nCoffee 3')
  expect(cleanLine('Game\r\nnight\t\u200b')).toBe('Game night')
})
