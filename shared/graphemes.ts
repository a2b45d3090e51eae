/**
 * Counts and truncates text by grapheme cluster: a family emoji is one character, although it has eight code points.
 */

/** Created lazily, because the browser has to load a library for it. Undefined until first use, null if unsupported. */
let segmenter: Intl.Segmenter | null | undefined

/** Each of these is one grapheme cluster. They skip the segmenter, whose loading would delay the first keystroke. */
const PRECOMPOSED_LATIN = /^[ -\u02ff]*$/

/** For browsers without Intl.Segmenter: recognises flags, keycaps, and joined or marked characters. */
const CHARACTER =
  /\r\n|\p{Regional_Indicator}{2}|\P{M}(?:[\p{M}\u200c\p{Emoji_Modifier}\u{e0020}-\u{e007f}]|\u200d\p{Extended_Pictographic}?)*|\p{M}/gsu

/** Yields grapheme clusters lazily, so that reading only the start of a long text is fast. */
export function* characters(text: string): Generator<string, void> {
  if (PRECOMPOSED_LATIN.test(text)) return yield* text
  segmenter ??= 'Segmenter' in Intl ? new Intl.Segmenter(undefined, { granularity: 'grapheme' }) : null
  if (segmenter === null) for (const [character] of text.matchAll(CHARACTER)) yield character
  else for (const { segment } of segmenter.segment(text)) yield segment
}

/** The longest prefix of whole grapheme clusters that fits in `units` UTF-16 code units. */
export function truncateToFit(text: string, units: number): string {
  if (text.length <= units) return text
  let end = 0
  for (const character of characters(text)) {
    if (end + character.length > units) break
    end += character.length
  }
  return text.slice(0, end)
}

/** Counts the grapheme clusters from UTF-16 offset `unit` on, including one that straddles the offset. */
export function charactersFrom(text: string, unit: number): number {
  let end = 0
  let count = 0
  for (const character of characters(text)) {
    end += character.length
    if (end > unit) count++
  }
  return count
}
