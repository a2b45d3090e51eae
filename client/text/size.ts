/**
 * Size limits for pasted and imported text. They are checked before parsing, which would freeze the page on a huge
 * text.
 */

/**
 * The most lines that are parsed for one list. It is well above a list's capacity, because an item may take several
 * lines.
 */
export const LINES_MAX = 40_000
/** The most lines that one import reads for all new lists together. */
export const TOTAL_LINES_MAX = 250_000
/**
 * The most items that are passed on to a list. A few more than fit are allowed, so that the user can leave some out.
 */
export const OFFERED_ITEMS_MAX = 6_000
/** The longest line that is parsed. It is well above an item's length, because a table row also holds notes. */
export const LINE_LENGTH_MAX = 50_000

export type SizeFailure = 'too-many-items' | 'long-line'

/** Counts lines without splitting the text, and stops once there are more than `max`. Null if a line is too long. */
export function countLines(text: string, max: number): number | null {
  const lineBreak = /\r\n|[\n\r\v\f\u0085\u2028\u2029]/g
  let lines = 0
  for (let from = 0; from < text.length && lines <= max; lines++) {
    const to = lineBreak.test(text) ? lineBreak.lastIndex : text.length
    if (to - from > LINE_LENGTH_MAX) return null
    from = to
  }
  return lines
}

/** Why plain text is too large to be parsed for one list, or null. */
export function checkSize(text: string): SizeFailure | null {
  const lines = countLines(text, LINES_MAX)
  if (lines === null) return 'long-line'
  return lines > LINES_MAX ? 'too-many-items' : null
}
