/**
 * Finds the elements that two arrays have in common, with the algorithm of Myers, "An O(ND) Difference Algorithm and
 * Its Variations".
 */

/** The positions of one element in the two arrays. */
export type Match = readonly [before: number, after: number]

/** Bounds the search, whose time and memory are quadratic in the edit distance. */
const DISTANCE_MAX = 2_000

/** A longest common subsequence, in order. Empty if too many elements have moved. */
export function commonSubsequence(a: readonly unknown[], b: readonly unknown[]): readonly Match[] {
  // Elements that only one array has cannot match. Leaving them out makes additions and removals free.
  const [inA, inB] = [positionsAlsoIn(a, b), positionsAlsoIn(b, a)]
  const isEqual = (x: number, y: number): boolean => a[inA[x]!] === b[inB[y]!]
  return myers(inA.length, inB.length, isEqual).map(([x, y]) => [inA[x]!, inB[y]!])
}

function positionsAlsoIn(values: readonly unknown[], others: readonly unknown[]): readonly number[] {
  const known = new Set(others)
  return [...values.keys()].filter((at) => known.has(values[at]))
}

/** `rows[d][i]` is the furthest x that `d` edits reach, of which `i` are deletions. Its diagonal x − y is 2i − d. */
function myers(n: number, m: number, isEqual: (x: number, y: number) => boolean): readonly Match[] {
  const rows: Int32Array[] = []
  for (let d = 0; d <= DISTANCE_MAX; d++) {
    const row = new Int32Array(d + 1)
    rows.push(row)
    for (let i = 0; i <= d; i++) {
      let x = snakeStart(rows, d, i)
      let y = x - (2 * i - d)
      for (; x < n && y < m && isEqual(x, y); y++) x++
      row[i] = x
      if (x >= n && y >= m) return backtrack(rows, i)
    }
  }
  return []
}

/** Whether the last of these edits is an insertion. */
const isInsertion = (rows: readonly Int32Array[], d: number, i: number): boolean =>
  i === 0 || (i < d && rows[d - 1]![i - 1]! < rows[d - 1]![i]!)

/** The x after the last edit, where the run of equal elements begins. */
function snakeStart(rows: readonly Int32Array[], d: number, i: number): number {
  if (d === 0) return 0
  return isInsertion(rows, d, i) ? rows[d - 1]![i]! : rows[d - 1]![i - 1]! + 1
}

function backtrack(rows: readonly Int32Array[], deletions: number): readonly Match[] {
  const matches: Match[] = []
  for (let [d, i] = [rows.length - 1, deletions]; d >= 0; d--) {
    const start = snakeStart(rows, d, i)
    for (let x = rows[d]![i]! - 1; x >= start; x--) matches.push([x, x - (2 * i - d)])
    if (!isInsertion(rows, d, i)) i--
  }
  return matches.toReversed()
}
