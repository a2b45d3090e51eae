/**
 * Finds what changed between two versions of a list. Unchanged rows keep their object identity, so only references are
 * compared, and the callers read only the changed rows.
 */

interface Identified {
  readonly id: string
}

export interface RowDiff<E> {
  /** How many rows at the start, and how many at the end, are the same objects in both versions. */
  readonly head: number
  readonly tail: number
  /** The rows that differ. A replaced or shifted row is in both. */
  readonly removed: readonly E[]
  readonly added: readonly E[]
  /** Both versions have the same ids in the same order. */
  readonly isSameOrder: boolean
}

export function diffRows<E extends Identified>(before: readonly E[], after: readonly E[]): RowDiff<E> {
  const least = Math.min(before.length, after.length)
  let head = before === after ? least : 0
  while (head < least && before[head] === after[head]) head++
  let tail = 0
  while (tail < least - head && before[before.length - 1 - tail] === after[after.length - 1 - tail]) tail++
  const [was, now] = [before.slice(head, before.length - tail), after.slice(head, after.length - tail)]
  if (was.length !== now.length) return { head, tail, removed: was, added: now, isSameOrder: false }
  const removed = was.filter((row, at) => row !== now[at])
  const added = now.filter((row, at) => row !== was[at])
  return { head, tail, removed, added, isSameOrder: removed.every(({ id }, at) => id === added[at]!.id) }
}
