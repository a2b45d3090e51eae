/** Estimates the encoded size of patches without encoding them. */
import type { Patch, Path } from './apply-patch.ts'
import { isBranch } from './draft.ts'

/**
 * Roughly the bytes of this value. Stops counting soon after `limit`, so a large value is cheap to compare with a small
 * one.
 */
export function sizeOf(value: unknown, limit = Infinity): number {
  if (typeof value === 'number') return value === (value & 0x7f) ? 1 : value === (value & 0xffff) ? 3 : 7
  if (!isBranch(value)) return typeof value === 'string' ? value.length + 1 : 1
  let size = 1
  for (const key of Array.isArray(value) ? value.keys() : Object.keys(value)) {
    if (size > limit) break
    size += sizeOf(value[key], limit - size) + (typeof key === 'string' ? key.length + 1 : 0)
  }
  return size
}

/** The first of the patches that take the fewest bytes. */
export function smallest(first: Patch, ...others: readonly Patch[]): Patch {
  return others.reduce((best, other) => {
    const size = sizeOf(best)
    return sizeOf(other, size) < size ? other : best
  }, first)
}

/**
 * Where most of a patch of the room's tuple is, for messages: the longest path with more than half of the bytes, such
 * as `state.todos`.
 */
export function largestPath(patch: Patch): string {
  const half = sizeOf(patch) / 2
  const sizes = new Map<string, number>()
  let largest: Path = []
  for (const change of patch) {
    const size = sizeOf(change)
    change[0].forEach((_, k, path) => {
      const start = path.slice(0, k + 1)
      const name = start.join('.')
      sizes.set(name, (sizes.get(name) ?? 0) + size)
      if (sizes.get(name)! > half && k >= largest.length) largest = start
    })
  }
  return ['state', ...(largest[0] === 0 ? largest.slice(1) : [])].join('.')
}
