/** Refuses changes that grow a room's state beyond what its keeper can store (O26e). */
import { pack } from '../wire/msgpack.ts'
import { isBranch } from './draft.ts'

/** States are frozen and share their unchanged parts, so a command's cost follows what it changed. */
const sizes = new WeakMap<object, number>()

/** At least the bytes of this value in a snapshot, and at most a few more for each part of it. */
export function stateSize(value: unknown): number {
  if (typeof value === 'number') return value === (value & 0x7f) ? 1 : value === (value & 0xffff) ? 3 : 9
  if (typeof value === 'string') return pack(value).length
  if (!isBranch(value)) return 1
  let size = sizes.get(value)
  if (size === undefined) {
    const parts: readonly unknown[] = Array.isArray(value) ? value : Object.entries(value).flat()
    size = parts.reduce<number>((sum, part) => sum + stateSize(part), headerSize(parts.length))
    sizes.set(value, size)
  }
  return size
}

/** Throws if `next` exceeds `limit` bytes and is larger than `before`. */
export function checkGrowth(before: unknown, next: unknown, limit: number): void {
  const size = stateSize(next)
  if (size <= limit || size <= stateSize(before)) return
  throw new Error(
    `The state would have ${Math.ceil(size / 1024)} KB, and the server keeps at most ${Math.floor(limit / 1024)}. Remove something from it first.`,
  )
}

const headerSize = (length: number): number => (length < 16 ? 1 : length < 0x1_00_00 ? 3 : 5)
