/** Decides when two items, or two headings, have the same text. */

/** The Latin, CJK, Urdu, Devanagari and Armenian full stops, unless they end an ellipsis or are the whole text. */
const FULL_STOP = /(?<=[^\s.．。｡]) ?[.．。｡۔।։][\s\p{Default_Ignorable_Code_Point}]*$/u

/** Dictation ends a text with a full stop, which its user did not mean. */
export const withoutFullStop = (text: string): string => text.replace(FULL_STOP, '')

/**
 * Ignores case, spacing, Unicode normalization, the apostrophes that phones curl, and a final full stop. Unlike search,
 * it keeps accents: "pâté" must not untick "pâte".
 */
export function duplicateKey(text: string): string {
  return withoutFullStop(text)
    .normalize('NFKD')
    .toLowerCase()
    .toUpperCase()
    // The Turkish capital of "i" has a dot.
    .replaceAll(/\p{Default_Ignorable_Code_Point}|(?<=I)\u0307/gu, '')
    .replaceAll('’', "'")
    .replaceAll(/\s+/g, ' ')
    .trim()
}
