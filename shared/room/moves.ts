/**
 * Finds values that a command moved to another array or key, so that a patch refers to them instead of repeating them.
 */
import { applied, runsOf, type Change, type PathKey, type Patch, type Path } from './apply-patch.ts'
import { isBranch, type Branch } from './draft.ts'
import { sizeOf } from './patch-size.ts'

/** Smaller values cost less than a move of their own, and than their share in a move of many elements. */
const SINGLE_BYTES = 32
const ELEMENT_BYTES = 6

/** The objects that both states have, at different paths. */
export function movedObjects(before: unknown, after: unknown): ReadonlySet<unknown> {
  const collect = (value: unknown, other: unknown, found: Set<unknown>): Set<unknown> => {
    if (!isBranch(value) || value === other) return found
    for (const key of Object.keys(value)) collect(value[key], (other as Branch | null)?.[key], found)
    return found.add(value)
  }
  const old = collect(before, after, new Set())
  return new Set([...collect(after, before, new Set())].filter((value) => old.has(value)))
}

/**
 * Rewrites a patch of `diff`: a value that it removes in one place and adds in another becomes a null, which a move
 * replaces.
 */
export function withMoves(before: unknown, patch: Patch): Patch {
  const { removed } = applied(before, patch, true)
  const sources = new Map<unknown, Path>()
  walk(removed, [], (value, path) => sources.set(value, path))
  const moves = new Map<string, readonly [path: Path, keys: PathKey[], from: Path, fromKeys: PathKey[]]>()

  const emptied = (value: unknown, path: Path, minBytes = SINGLE_BYTES): unknown => {
    const source = sources.get(value)
    if (source === undefined || sizeOf(value, minBytes) <= minBytes) {
      return isBranch(value) ? emptiedParts(value, path, 0) : value
    }
    // A value moves once, so neither its parts nor what contained it can move any more.
    walk(value, [], (part) => sources.delete(part))
    source.reduce((part: unknown, key) => (sources.delete(part), (part as Branch)[key]), removed)
    const [to, from] = [path.slice(0, -1), source.slice(0, -1)]
    const group = JSON.stringify([to, from])
    const move = moves.get(group) ?? [to, [], from, []]
    moves.set(group, move)
    move[1].push(path.at(-1)!)
    move[3].push(source.at(-1)!)
    return null
  }
  const emptiedParts = (value: Branch, path: Path, at: number): unknown =>
    Array.isArray(value)
      ? value.map((part, k) => emptied(part, [...path, at + k], value.length > 4 ? ELEMENT_BYTES : SINGLE_BYTES))
      : Object.fromEntries(Object.entries(value).map(([key, part]) => [key, emptied(part, [...path, key])]))

  const changes = patch.map((change): Change => {
    const [path] = change
    if (change.length === 4) {
      return [path, change[1], change[2], emptiedParts(change[3] as never, path, change[1]) as unknown[]]
    }
    return change.length === 2 && path.length > 0 ? [path, emptied(change[1], path)] : change
  })
  return [
    ...changes,
    ...[...moves.values()].map(([to, keys, from, fromKeys]): Change => [
      to,
      'move',
      runsOf(keys),
      from,
      runsOf(fromKeys),
    ]),
  ]
}

/** Visits the objects, arrays and strings in a value, itself included. */
function walk(value: unknown, path: Path, visit: (part: unknown, path: Path) => void): void {
  if (isBranch(value) || typeof value === 'string') visit(value, path)
  if (isBranch(value)) {
    for (const key of Array.isArray(value) ? value.keys() : Object.keys(value)) walk(value[key], [...path, key], visit)
  }
}
