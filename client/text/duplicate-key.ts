/** Decides when two items, or two headings, have the same text. */

/**
 * Ignores case, spacing, Unicode normalization, and the apostrophes that phones curl. Unlike search, it keeps accents:
 * "pâté" must not untick "pâte".
 */
export function duplicateKey(text: string): string {
  return (
    text
      .normalize('NFKD')
      .toLowerCase()
      .toUpperCase()
      // The Turkish capital of "i" has a dot.
      .replaceAll(/\p{Default_Ignorable_Code_Point}|(?<=I)\u0307/gu, '')
      .replaceAll('’', "'")
      .replaceAll(/\s+/g, ' ')
      .trim()
  )
}
