import { describe, expect, test } from 'vitest'
import { clean, cleanLine, linesIn } from '../../client/text/clean.ts'

const UNSEEN = ['\u200b', '\u200c', '\u200d', '\u200e', '\u200f', '\u2060', '\ufeff', '\u00ad', '\u2028', '\u0000', '\u001b', '\u007f']
const MORE = [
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

describe('characters without width', () => {
  test.each([...UNSEEN, ...MORE].map((one) => [`U+${one.codePointAt(0)!.toString(16)}`, one]))(
    '%s is nothing by itself or at an end',
    (_, one) => {
      expect(clean(one)).toBe('')
      expect(clean(`${one} ${one}`)).toBe('')
      expect(clean(`${one}Milk ${one}`)).toBe('Milk')
      expect(clean(` ${one}${one}Milk`)).toBe('Milk')
    },
  )

  test.each([
    ['a family', '👨\u200d👩\u200d👧 tent'],
    ['a family at the end', 'Tent for 👨\u200d👩\u200d👧'],
    ['a heart in colour', 'Ana ❤\ufe0f'],
    ['a key', 'Room 3\ufe0f\u20e3'],
    ['the flag of Scotland', 'Go \u{1f3f4}\u{e0067}\u{e0062}\u{e0073}\u{e0063}\u{e0074}\u{e007f}'],
    ['a Persian word', 'می\u200cخواهم'],
    ['a Persian year', '۱۴۰۰ ه\u200d'],
    ['a letter of Malayalam', 'അവന\u0d4d\u200d'],
    ['a word of Thai', 'กิน\u200bข้าว'],
    ['English in Hebrew', 'ספר \u2066C++\u2069 טוב'],
    ['a mark of direction', 'קנה C++\u200e, חלב'],
  ])('%s stays whole', (_, text) => {
    expect(clean(text)).toBe(text)
  })

  test('strays within words go, too', () => {
    expect(clean('Ein\u00adkaufs\u00adliste')).toBe('Einkaufsliste')
    expect(clean('Mi\u200blk\u0007')).toBe('Milk')
    expect(clean('\u2068Ana\u2069 brings cake')).toBe('Ana brings cake')
  })
})

test('lines end as programs end them, and names have one', () => {
  expect(linesIn('a\r\nb\vc\u2028d\u0085e\ff\rg')).toEqual(['a', 'b', 'c', 'd', 'e', 'f', 'g'])
  expect(clean('Tea\vCoffee \t3\r\n')).toBe('Tea\nCoffee 3')
  expect(cleanLine('Game\r\nnight\t\u200b')).toBe('Game night')
})
