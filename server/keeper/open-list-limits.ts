/** How many lists a keeper opens at a time, how large they may be, and which one is closed to make space for another (K21). */
import { LIMITS } from '../../shared/limits.ts'
import { MEGABYTE } from '../signaling/limits.ts'

export interface OpenListLimits {
  /** The most lists that are open at a time. */
  readonly openLists: number
  /** The size of one list: its journals, and the memory of its unfinished unions. */
  readonly listBytes: number
  /** The size of all open lists together. */
  readonly openBytes: number
  /** The binary buffers of the whole process. They include what no journal shows yet, such as snapshots that are half received. */
  readonly bufferBytes: number
  /** With this many bytes in the folder, `smallListBytes` takes the place of `listBytes`. */
  readonly fullFolderBytes: number
  readonly smallListBytes: number
}

export const OPEN_LIST_LIMITS: OpenListLimits = {
  openLists: 200,
  // The largest list has a snapshot of 36 MB, a log that grows to the same size, and a second journal while two clusters are reconciled.
  listBytes: 3 * LIMITS.snapshotBytes,
  openBytes: 4 * LIMITS.snapshotBytes,
  bufferBytes: 1_024 * MEGABYTE,
  fullFolderBytes: 2_048 * MEGABYTE,
  smallListBytes: 8 * MEGABYTE,
}

export interface ListUsage {
  readonly room: string
  /** Of the tab that caused the list to open. Null if it is unknown. */
  readonly address: string | null
  readonly bytes: number
  /** No tab is in its room. */
  readonly isIdle: boolean
  /** It has not arrived, and no tab with its link is connected. */
  readonly isEmpty: boolean
}

/**
 * The list to close so that a tab from this address can open another: an idle one, an empty one, or the newest of the address that has the
 * most. Null if every list has a better claim. `open` is in the order of opening.
 */
export function listToEvict(open: readonly ListUsage[], address: string | null): string | null {
  const unused = open.find(({ isIdle }) => isIdle) ?? open.find(({ isEmpty }) => isEmpty)
  if (unused !== undefined) return unused.room
  const counts = totalsByAddress(open, () => 1)
  const most = Math.max(...counts.values())
  // With a difference of one, two addresses would take the slot from each other in turn.
  if (most < (counts.get(address) ?? 0) + 2) return null
  return open.findLast((list) => counts.get(list.address) === most)!.room
}

/** The list to close when the open ones are too large together: an idle one, or the largest of the address that uses the most. */
export function listToShed(open: readonly ListUsage[]): string {
  const totals = totalsByAddress(open, ({ bytes }) => bytes)
  const ranked = open.toSorted((a, b) => totals.get(b.address)! - totals.get(a.address)! || b.bytes - a.bytes)
  return (ranked.find(({ isIdle }) => isIdle) ?? ranked[0]!).room
}

function totalsByAddress(open: readonly ListUsage[], amountOf: (list: ListUsage) => number): ReadonlyMap<string | null, number> {
  const totals = new Map<string | null, number>()
  for (const list of open) totals.set(list.address, (totals.get(list.address) ?? 0) + amountOf(list))
  return totals
}

const VALUE_BYTES = 8
const OBJECT_BYTES = 64
const knownSizes = new WeakMap<object, number>()

/** About how much memory these immutable values take. Decoded data can be sixty times as large as its bytes in a journal. */
export function memoryOf(values: readonly object[]): number {
  return values.reduce((sum, value) => {
    if (!knownSizes.has(value)) knownSizes.set(value, estimate(value))
    return sum + knownSizes.get(value)!
  }, 0)
}

function estimate(value: unknown): number {
  if (typeof value === 'string') return 3 * VALUE_BYTES + 2 * value.length
  if (typeof value !== 'object' || value === null) return VALUE_BYTES
  if (ArrayBuffer.isView(value)) return 2 * OBJECT_BYTES + value.byteLength
  const parts: readonly unknown[] = Array.isArray(value) ? value : Object.entries(value).flat()
  return parts.reduce<number>((sum, part) => sum + estimate(part), OBJECT_BYTES)
}
