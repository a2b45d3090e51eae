/** Counts characters as people do: a family emoji is one, although it has eight code points. Texts are never cut inside a character. */

/** Created at the first use, because the browser then loads a library. Undefined before that, null if there is none. */
let segmenter: Intl.Segmenter | null | undefined

/** For browsers without Intl.Segmenter: recognises flags, keycaps, and joined or marked characters. */
const CHARACTER =
  /\r\n|\p{Regional_Indicator}{2}|\P{M}(?:[\p{M}\u200c\p{Emoji_Modifier}\u{e0020}-\u{e007f}]|\u200d\p{Extended_Pictographic}?)*|\p{M}/gsu

/** One at a time, so that reading the beginning of a long text is fast. */
export function* characters(text: string): Generator<string, void> {
  segmenter ??= 'Segmenter' in Intl ? new Intl.Segmenter(undefined, { granularity: 'grapheme' }) : null
  if (segmenter === null) for (const [character] of text.matchAll(CHARACTER)) yield character
  else for (const { segment } of segmenter.segment(text)) yield segment
}

/** The longest beginning with whole characters that fits into `units` of UTF-16. */
export function fitting(text: string, units: number): string {
  if (text.length <= units) return text
  let end = 0
  for (const character of characters(text)) {
    if (end + character.length > units) break
    end += character.length
  }
  return text.slice(0, end)
}

/** How many characters follow from this UTF-16 unit on, including one that begins before it. */
export function charactersFrom(text: string, unit: number): number {
  let end = 0
  let count = 0
  for (const character of characters(text)) {
    end += character.length
    if (end > unit) count++
  }
  return count
}
