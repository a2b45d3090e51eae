import { afterEach, describe, expect, test, vi } from 'vitest'

const FAMILY = '👨‍👩‍👧'
const SCOTLAND = '\u{1f3f4}\u{e0067}\u{e0062}\u{e0073}\u{e0063}\u{e0074}\u{e007f}'

afterEach(() => vi.unstubAllGlobals())

/** Loads a fresh copy of the module, with or without `Intl.Segmenter`. */
async function load(segments: boolean) {
  vi.resetModules()
  if (!segments) vi.stubGlobal('Intl', { DateTimeFormat: Intl.DateTimeFormat })
  return import('../../shared/graphemes.ts')
}

describe.each([
  ['with Intl.Segmenter', true],
  ['without Intl.Segmenter', false],
])('grapheme clusters, %s', (_, segments) => {
  test('splits text into graphemes without breaking emoji sequences or combining marks', async () => {
    const { characters } = await load(segments)
    const whole = ['A', 'é', 'e\u0301', FAMILY, '👍🏽', '🇩🇪', '🇫🇷', '3️⃣', '❤️', SCOTLAND, 'न', '한', ' ', '\n']
    expect([...characters(whole.join(''))]).toEqual(whole)
  })

  test('truncates and counts text by whole graphemes', async () => {
    const { charactersFrom, truncateToFit: fitting } = await load(segments)
    expect(fitting(`ab${FAMILY}c`, 9)).toBe('ab')
    expect(fitting(`ab${FAMILY}c`, 10)).toBe(`ab${FAMILY}`)
    expect(charactersFrom('🍎'.repeat(1_001), 2_000)).toBe(1)
    expect(charactersFrom(`ab${FAMILY}c`, 9)).toBe(2)
  })
})

test('precomposed Latin text is split as Intl.Segmenter splits it, without loading that', async () => {
  const latin = String.fromCodePoint(...Array.from({ length: 0x300 - 0x20 }, (_, k) => 0x20 + k))
  const expected = Array.from(new Intl.Segmenter().segment(latin), ({ segment }) => segment)
  const { characters } = await load(true)
  const Segmenter = vi.fn<() => void>()
  vi.stubGlobal('Intl', { Segmenter })
  expect([...characters(latin)]).toEqual(expected)
  expect(Segmenter).not.toHaveBeenCalled()
})
