/** Computes and applies patches between two room states, compact enough for a log entry. */
import { LIMITS } from '../limits.ts'
import { commonSubsequence } from './common-subsequence.ts'
import { isBranch, isFrozenWithin, type Branch } from './draft.ts'

type Path = readonly (string | number)[]

/** `[path, value]`: sets a value. `[path]`: deletes a key. `[path, at, removed, added]`: splices an array. */
export type Change =
  | readonly [path: Path, value: unknown]
  | readonly [path: Path]
  | readonly [path: Path, at: number, removed: number, added: readonly unknown[]]

/** One more than a state's depth limit, because the state is patched as the first element of a tuple. */
const DEPTH = LIMITS.roomDepth + 1

/** Changes to apply in order. Empty if nothing changed. */
export type Patch = readonly Change[]

/** The patch from `before` to `after`, which must be plain data. Identical objects are skipped without traversal. */
export function compare(before: unknown, after: unknown): Patch {
  return changesIn(before, after, [])
}

function changesIn(before: unknown, after: unknown, path: Path): Patch {
  if (before === after) return []
  if (!isBranch(before) || !isBranch(after) || Array.isArray(before) !== Array.isArray(after)) return [[path, after]]
  const changes = Array.isArray(before) && Array.isArray(after) ? changesInArray(before, after, path) : changesInRecord(before, after, path)
  const whole: Patch = [[path, after]]
  // Replace the whole value only if it has no nested objects, because unchanged ones must keep their identity.
  const mayReplace = changes.length > 1 && !Object.values(after).some(isBranch)
  return mayReplace ? smallest(changes, whole) : changes
}

const LARGE_BUDGET = 1e9

/** The first of the patches that take the fewest bytes. */
function smallest(first: Patch, ...others: readonly Patch[]): Patch {
  return others.reduce((best, other) => (budgetAfter(other, LARGE_BUDGET - budgetAfter(best, LARGE_BUDGET)) > 0 ? other : best), first)
}

/** Roughly how many bytes of `budget` remain after this value. Stops early once it is negative, so a large value is cheap to measure. */
function budgetAfter(value: unknown, budget: number): number {
  if (!isBranch(value)) return budget - (typeof value === 'string' ? value.length + 1 : 2)
  let left = budget - 1
  for (const key of Object.keys(value)) {
    if (left < 0) return left
    left = budgetAfter(value[key], Array.isArray(value) ? left : left - key.length - 1)
  }
  return left
}

function changesInRecord(before: Branch, after: Branch, path: Path): Patch {
  const gone = Object.keys(before).filter((key) => !Object.hasOwn(after, key))
  const changed = Object.keys(after).filter((key) => !Object.hasOwn(before, key) || before[key] !== after[key])
  return [
    ...gone.map((key): Change => [[...path, key]]),
    ...changed.flatMap((key): Patch => {
      const inside = [...path, key]
      return Object.hasOwn(before, key) ? changesIn(before[key], after[key], inside) : [[inside, after[key]]]
    }),
  ]
}

function changesInArray(before: readonly unknown[], after: readonly unknown[], path: Path): Patch {
  const shorter = Math.min(before.length, after.length)
  let at = 0
  while (at < shorter && before[at] === after[at]) at++
  let end = 0
  while (end < shorter - at && before.at(-1 - end) === after.at(-1 - end)) end++
  const old = before.slice(at, before.length - end)
  const now = after.slice(at, after.length - end)
  // The usual command edits an element or two in place, or changes one run. That needs no search.
  const isInPlace = old.length === now.length && now.filter((one, k) => one !== old[k]).length <= 2
  const matches = isInPlace || old.length === 0 || now.length === 0 ? [] : commonSubsequence(old, now)
  if (matches.length === 0) return changesInRun(old, now, at, path)
  let [x, y] = [0, 0]
  const aligned = [...matches, [old.length, now.length] as const].flatMap(([toX, toY]) => {
    // Changes apply in order, so everything before this run is already at its new position.
    const changes = toX === x && toY === y ? [] : changesInRun(old.slice(x, toX), now.slice(y, toY), at + y, path)
    ;[x, y] = [toX + 1, toY + 1]
    return changes
  })
  return old.length === now.length ? smallest(changesInRun(old, now, at, path), aligned) : aligned
}

/** Replaces the elements `old` at the index `at` by `now`. Elements at either end may be edited versions of each other. */
function changesInRun(old: readonly unknown[], now: readonly unknown[], at: number, path: Path): Patch {
  const paired = Math.min(old.length, now.length)
  const pairwise = (x: number, y: number): Patch =>
    now.slice(y, y + paired).flatMap((one, k) => changesIn(old[x + k], one, [...path, at + y + k]))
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

/**
 * The state after a patch, frozen. Never throws: the patch may come from a modified page, so an invalid change is skipped, in the same way
 * on every replica.
 */
export function patched(state: unknown, patch: unknown): unknown {
  /** The objects that this call has copied, and may therefore mutate. */
  const own = new Set<Branch>()
  const writable = (part: unknown): Branch | null => {
    if (!isBranch(part) || own.has(part)) return part as Branch | null
    const copy = (Array.isArray(part) ? [...part] : { ...part }) as Branch
    own.add(copy)
    return copy
  }
  const root: Branch = { state }
  for (const change of listOf(patch)) {
    const [path, ...rest] = listOf(change)
    applyChange(root, ['state', ...listOf(path)], rest, writable)
  }
  for (const part of own) Object.freeze(part)
  return root['state']
}

function applyChange(root: Branch, path: readonly unknown[], change: readonly unknown[], writable: (part: unknown) => Branch | null): void {
  const isSplice = change.length === 3
  let parent = root
  // Reject objects as path steps: `String()` would throw if their `toString` is not a function.
  if (path.some(isBranch)) return
  for (const step of isSplice ? path : path.slice(0, -1)) {
    const key = String(step)
    const part = Object.hasOwn(parent, key) ? writable(parent[key]) : null
    if (!isBranch(part)) return
    parent = parent[key] = part
  }
  if (!fits([path.slice(1), ...change])) return
  if (isSplice) return splice(parent, change)
  const key = String(path.at(-1))
  if (change.length === 0 && parent !== root && !Array.isArray(parent)) delete parent[key]
  if (change.length !== 1 || key === '__proto__') return
  if (!Array.isArray(parent) || isIndex(Number(key), parent.length - 1)) parent[key] = change[0]
}

function splice(parent: Branch, [at, removed, added]: readonly unknown[]): void {
  if (Array.isArray(parent) && isIndex(at, parent.length) && isIndex(removed, parent.length - at))
    parent.splice(at, removed, ...listOf(added))
}

/** False if the change would nest the state too deeply. Also freezes the new values. */
export function fits([path, ...change]: readonly unknown[]): boolean {
  const budget = DEPTH - listOf(path).length
  return change.length === 3 ? listOf(change[2]).every((part) => isFrozenWithin(part, budget - 1)) : isFrozenWithin(change[0], budget)
}

const listOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : [])
const isIndex = (value: unknown, max: number): value is number =>
  Number.isInteger(value) && (value as number) >= 0 && (value as number) <= max
