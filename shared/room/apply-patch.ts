/** The changes of a patch (docs/formats.md), and how a replica applies them. */
import { LIMITS } from '../limits.ts'
import { copyOf, isBranch, isFrozenWithin, type Branch } from './draft.ts'

export type PathKey = string | number
export type Path = readonly PathKey[]
/** A list of keys, in which `[first, last]` stands for consecutive array indices, ascending or descending. */
export type Runs = readonly (PathKey | readonly [first: number, last: number])[]

/**
 * - `[path, value]` sets a value, `[path]` deletes a key, and `[path, at, removed, added]` splices an array.
 * - `[path, 'order', indices]` keeps these elements of an array, in this order.
 * - `[path, 'move', keys, from, fromKeys]` replaces nulls by values that the other changes removed. `from` is a path
 *   into their list.
 */
export type Change =
  | readonly [path: Path, value: unknown]
  | readonly [path: Path]
  | readonly [path: Path, at: number, removed: number, added: readonly unknown[]]
  | readonly [path: Path, kind: 'order', indices: Runs]
  | readonly [path: Path, kind: 'move', keys: Runs, from: Path, fromKeys: Runs]

/** Changes to apply in order. Empty if nothing changed. */
export type Patch = readonly Change[]

/** One more than a state's depth limit, because the state is patched as the first element of a tuple. */
const DEPTH = LIMITS.roomDepth + 1
/** A call with many more arguments overflows the stack. */
const ARGUMENTS_MAX = 10_000

/**
 * The state after a patch, frozen. Never throws: the patch may come from a modified page, so an invalid change is
 * skipped, in the same way on every replica. Without `canMove`, so are 'order' and 'move'. Neither can duplicate a
 * value, so a state grows by at most the patch.
 */
export function patched(state: unknown, patch: unknown, canMove = false): unknown {
  return applied(state, patch, canMove).state
}

/** Like `patched`, and also lists the values that were overwritten, deleted or taken out of an array. */
export function applied(
  state: unknown,
  patch: unknown,
  canMove: boolean,
): { readonly state: unknown; readonly removed: unknown[] } {
  const removed: unknown[] = []
  const root = { state, removed }
  /** The objects that this call has copied, and may therefore mutate until a move freezes them. */
  const own = new Set<unknown>([removed])
  const writable = (path: readonly unknown[]): Branch | null => {
    let parent: Branch = root
    for (const step of path) {
      const part = hasKey(parent, step) ? parent[step] : null
      if (!isBranch(part)) return null
      parent = parent[step as PathKey] = own.has(part) && !Object.isFrozen(part) ? part : copyOf(part)
      own.add(parent)
    }
    return parent
  }
  const moves: (readonly unknown[])[] = []
  for (const change of listOf(patch).map(listOf)) {
    const [, kind, indices] = change
    const path = ['state', ...listOf(change[0])]
    if (canMove && change.length === 5 && kind === 'move') moves.push(change)
    else if (canMove && change.length === 3 && kind === 'order') reorder(writable(path), indices, removed)
    else if (path.some(isBranch)) continue
    else if (change.length === 4) splice(writable(path), change, removed)
    else assign(writable(path.slice(0, -1)), String(path.at(-1)), change, removed)
  }
  for (const [path, , keys, from, fromKeys] of moves) {
    move(
      writable(['state', ...listOf(path)]),
      keys,
      writable(['removed', ...listOf(from)]),
      fromKeys,
      DEPTH - listOf(path).length - 1,
    )
  }
  for (const part of own) Object.freeze(part)
  return root
}

function assign(parent: Branch | null, key: string, change: readonly unknown[], removed: unknown[]): void {
  if (parent === null || !fits(change)) return
  const isDelete = change.length === 1 && listOf(change[0]).length > 0 && !Array.isArray(parent)
  const isSet =
    change.length === 2 && key !== '__proto__' && (!Array.isArray(parent) || isIndex(Number(key), parent.length - 1))
  if ((isDelete || isSet) && Object.hasOwn(parent, key)) removed.push(parent[key])
  if (isDelete) delete parent[key]
  if (isSet) parent[key] = change[1]
}

function splice(array: unknown, change: readonly unknown[], removed: unknown[]): void {
  const [, at, count] = change
  const added = listOf(change[3])
  if (!Array.isArray(array) || !fits(change) || !isIndex(at, array.length) || !isIndex(count, array.length - at)) return
  for (const value of array.splice(at, count)) removed.push(value)
  for (let k = 0; k < added.length; k += ARGUMENTS_MAX) array.splice(at + k, 0, ...added.slice(k, k + ARGUMENTS_MAX))
}

function reorder(array: unknown, runs: unknown, removed: unknown[]): void {
  const indices = keysOf(runs, array)
  if (!Array.isArray(array) || !indices?.every((at) => isIndex(at, array.length - 1))) return
  const kept = new Set(indices)
  const old = array.splice(0)
  for (const at of kept) array.push(old[at])
  old.forEach((value, at) => kept.has(at) || removed.push(value))
}

function move(target: Branch | null, runs: unknown, source: Branch | null, fromRuns: unknown, depth: number): void {
  const fromKeys = keysOf(fromRuns, source)
  keysOf(runs, target)?.forEach((key, k) => {
    const from = fromKeys?.[k]
    if (target === null || source === null || !hasKey(target, key) || target[key] !== null || !hasKey(source, from)) {
      return
    }
    const value = source[from]
    source[from] = null
    if (isFrozenWithin(value, depth)) target[key] = value
  })
}

/** Null if the runs name more indices than the array has, which bounds the memory that they can take. */
function keysOf(runs: unknown, part: unknown): readonly unknown[] | null {
  const keys: unknown[] = []
  const max = listOf(part).length - 1
  for (const run of listOf(runs)) {
    if (!Array.isArray(run)) keys.push(run)
    else if (!isIndex(run[0], max) || !isIndex(run[1], max) || keys.length + Math.abs(run[1] - run[0]) > max) {
      return null
    } else for (let k = 0; k <= Math.abs(run[1] - run[0]); k++) keys.push(run[0] + k * Math.sign(run[1] - run[0]))
  }
  return keys
}

/** The shortest runs for these keys. */
export function runsOf(keys: readonly PathKey[]): Runs {
  const runs: Runs[number][] = []
  for (let at = 0, end = 0; at < keys.length; at = ++end) {
    const first = keys[at]!
    if (typeof first === 'number') {
      const step = keys[at + 1] === first + 1 ? 1 : -1
      while (keys[end + 1] === (keys[end] as number) + step) end++
    }
    runs.push(end > at ? ([first, keys[end]] as [number, number]) : first)
  }
  return runs
}

/** False if the change would nest the state too deeply. Also freezes the new values. */
export function fits([path, ...change]: readonly unknown[]): boolean {
  const budget = DEPTH - listOf(path).length
  return change.length === 3
    ? listOf(change[2]).every((part) => isFrozenWithin(part, budget - 1))
    : isFrozenWithin(change[0], budget)
}

/**
 * An object is no key: converting it to text throws if its `toString` is not a function. Nor is an array's `length`.
 */
const hasKey = (part: Branch, key: unknown): key is PathKey =>
  !isBranch(key) && Object.prototype.propertyIsEnumerable.call(part, key as PathKey)

const listOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : [])
const isIndex = (value: unknown, max: number): value is number =>
  Number.isInteger(value) && (value as number) >= 0 && (value as number) <= max
