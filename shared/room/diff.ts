/** Finds the changes between two values, key by key and element by element. */
import { runsOf, type Change, type Patch, type Path } from './apply-patch.ts'
import { commonSubsequence, type Match } from './common-subsequence.ts'
import { isBranch, type Branch } from './draft.ts'
import { elementIds } from './element-ids.ts'
import { sizeOf, smallest } from './patch-size.ts'

type List = readonly unknown[]

/**
 * Null if the patch may not reorder arrays. Otherwise the objects to replace rather than edit, because they are now
 * somewhere else.
 */
type Moved = ReadonlySet<unknown> | null

/** Above this size, a smaller patch matters more than the identity of unchanged objects. */
const LARGE_BYTES = 8_000
/** About the size of the smallest change of an element. */
const CHANGE_BYTES = 6

/** The paths of the changes are those in `after`, and no change touches what another has added. */
export function diff(before: unknown, after: unknown, path: Path, moved: Moved): Patch {
  if (before === after) return []
  const whole: Patch = [[path, after]]
  if (!isBranch(before) || !isBranch(after) || Array.isArray(before) !== Array.isArray(after)) return whole
  if (moved?.has(before) || moved?.has(after)) return whole
  const changes =
    Array.isArray(before) && Array.isArray(after)
      ? diffArray(before, after, path, moved)
      : diffRecord(before, after, path, moved)
  // Replacing the whole value would give unchanged objects in it a new identity.
  const mayReplace =
    sizeOf(changes, LARGE_BYTES) > LARGE_BYTES || (changes.length > 1 && !Object.values(after).some(isBranch))
  // The root is never replaced, because a room's tuple is shorter in format 1, whose replicas would ignore the patch.
  return mayReplace && path.length > 0 ? smallest(changes, whole) : changes
}

function diffRecord(before: Branch, after: Branch, path: Path, moved: Moved): Patch {
  const gone = Object.keys(before).filter((key) => !Object.hasOwn(after, key))
  // An inherited value is never plain data, so it differs from the new one.
  const changed = Object.keys(after).filter((key) => before[key] !== after[key])
  return [
    ...gone.map((key): Change => [[...path, key]]),
    ...changed.flatMap((key) =>
      diff(Object.hasOwn(before, key) ? before[key] : undefined, after[key], [...path, key], moved),
    ),
  ]
}

function diffArray(before: List, after: List, path: Path, moved: Moved): Patch {
  const shorter = Math.min(before.length, after.length)
  let at = 0
  while (at < shorter && before[at] === after[at]) at++
  let end = 0
  while (end < shorter - at && before.at(-1 - end) === after.at(-1 - end)) end++
  const old = before.slice(at, before.length - end)
  const now = after.slice(at, after.length - end)
  const asOneRun = (): Patch => diffRun(old, now, at, path, moved)
  const isSameLength = old.length === now.length
  // The usual command edits an element or two in place, or changes one run. That needs no search.
  const isSwap = isBranch(old[0]) && (old[0] === now.at(-1) || now[0] === old.at(-1))
  const isInPlace = isSameLength && !isSwap && now.filter((one, k) => one !== old[k]).length <= 2
  if (isInPlace || old.length === 0 || now.length === 0) return asOneRun()

  /**
   * Edits the matched elements, and splices the runs between them. Everything before a run is already at its new
   * position.
   */
  const aligned = (from: List, matches: readonly Match[]): Patch => {
    let [x, y] = [0, 0]
    return [...matches, [from.length, now.length] as const].flatMap(([toX, toY]) => {
      const run = toX === x && toY === y ? [] : diffRun(from.slice(x, toX), now.slice(y, toY), at + y, path, moved)
      ;[x, y] = [toX + 1, toY + 1]
      return from[toX] === now[toY] ? run : [...run, ...diff(from[toX], now[toY], [...path, at + toY], moved)]
    })
  }
  const [a, b] = elementIds(old, now)
  const inOrder = commonSubsequence(a, b)
  let best = aligned(old, inOrder)
  if (moved !== null) {
    const all = withMoved(a, b, inOrder)
    const indices = [...before.keys()]
    const order = [...indices.slice(0, at), ...all.map(([x]) => at + x), ...indices.slice(at + old.length)]
    const kept = all.map(([x]) => old[x])
    const matches = all.map(([, y], x): Match => [x, y])
    best = smallest(best, [[path, 'order', runsOf(order)], ...aligned(kept, matches)])
  }
  // Comparing by position is slow after a shift, so it is tried only if it can win.
  const mayWin =
    isSameLength && inOrder.length > 0 && sizeOf(best) > CHANGE_BYTES * a.filter((id, k) => id !== b[k]).length
  return mayWin ? smallest(best, asOneRun()) : best
}

/** Adds the matches that are out of order. The result is in the order of `b`. */
function withMoved(a: List, b: List, inOrder: readonly Match[]): readonly Match[] {
  const sources = new Map(inOrder.map(([x, y]) => [y, x]))
  const matched = new Set(sources.values())
  const unmatched = new Map<unknown, number[]>(a.map((id) => [id, []]))
  for (let x = a.length - 1; x >= 0; x--) if (!matched.has(x)) unmatched.get(a[x])!.push(x)
  return b.flatMap((id, y): Match[] => {
    const x = sources.get(y) ?? unmatched.get(id)?.pop()
    return x === undefined ? [] : [[x, y]]
  })
}

/**
 * Replaces the elements `old` at the index `at` by `now`. Elements at either end may be edited versions of each other.
 */
function diffRun(old: List, now: List, at: number, path: Path, moved: Moved): Patch {
  const paired = Math.min(old.length, now.length)
  const pairwise = (x: number, y: number): Patch =>
    now.slice(y, y + paired).flatMap((one, k) => diff(old[x + k], one, [...path, at + y + k], moved))
  if (old.length === now.length) return pairwise(0, 0)
  const whole: Patch = [[path, at, old.length, now]]
  if (paired === 0) return whole
  const [removed, added] = [old.length - paired, now.length - paired]
  return smallest(
    whole,
    [...pairwise(0, 0), [path, at + paired, removed, now.slice(paired)]],
    [[path, at, removed, now.slice(0, added)], ...pairwise(removed, added)],
  )
}
