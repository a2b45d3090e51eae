/**
 * Maps the offset `at` in `from` to the corresponding offset in `to`, treating everything between their common prefix
 * and suffix as replaced. Needed because two users see different texts of an item until their edits are agreed. Offsets
 * are in UTF-16 units.
 */
export function mapCaret(from: string, to: string, at: number): number {
  const common = Math.min(from.length, to.length)
  let start = 0
  while (start < common && from[start] === to[start]) start++
  if (at <= start) return at
  let end = 0
  while (end < common - start && from.at(-1 - end) === to.at(-1 - end)) end++
  return to.length - Math.min(end, Math.max(0, from.length - at))
}
