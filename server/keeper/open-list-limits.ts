/** Limits on the number and size of a keeper's open lists, and the policy for which list to evict (K21). */
import { LIMITS } from '../../shared/limits.ts'
import { MEGABYTE } from '../signaling/limits.ts'

export interface OpenListLimits {
  /** The maximum number of readable lists open at a time. An encrypted log costs too little to need such a limit. */
  readonly openLists: number
  /** The maximum size of one list: its journals plus the memory of its unfinished unions, or its encrypted log. */
  readonly listBytes: number
  /** The maximum total size of all open lists. */
  readonly openBytes: number
  /**
   * The limit on the process's ArrayBuffer memory. It covers data that is in no journal yet, such as partly received
   * snapshots.
   */
  readonly bufferBytes: number
  /** Once all lists together have this many bytes, `smallListBytes` applies instead of `listBytes`. */
  readonly fullFolderBytes: number
  readonly smallListBytes: number
}

export const OPEN_LIST_LIMITS: OpenListLimits = {
  openLists: 200,
  // The largest list has a snapshot of 36 MB, a log that grows to the same size, and a second journal while two
  // clusters are reconciled.
  listBytes: 3 * LIMITS.snapshotBytes,
  openBytes: 4 * LIMITS.snapshotBytes,
  bufferBytes: 1_024 * MEGABYTE,
  fullFolderBytes: 2_048 * MEGABYTE,
  smallListBytes: 8 * MEGABYTE,
}

export type LimitRefusal = 'too-many-open-lists' | 'open-lists-too-large' | 'list-too-large' | 'daily-growth'

export interface ListUsage {
  readonly room: string
  /** The IP address of the tab that caused the list to open. Null if unknown. */
  readonly address: string | null
  readonly bytes: number
  /** No tab is in the list's room. */
  readonly isIdle: boolean
  /** The list's data has not arrived, and no tab with its share link is connected. */
  readonly isEmpty: boolean
}

/**
 * Picks the list to close so that a tab from `address` can open another: an idle one, an empty one, or the newest of
 * the address with the most open lists. Null if no eviction would be fair. `open` must be in order of opening.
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

/**
 * The list to close when the open ones are too large together: an idle one, or the largest of the address that uses the
 * most.
 */
export function listToShed(open: readonly ListUsage[]): string {
  const totals = totalsByAddress(open, ({ bytes }) => bytes)
  const ranked = open.toSorted((a, b) => totals.get(b.address)! - totals.get(a.address)! || b.bytes - a.bytes)
  return (ranked.find(({ isIdle }) => isIdle) ?? ranked[0]!).room
}

function totalsByAddress(
  open: readonly ListUsage[],
  amountOf: (list: ListUsage) => number,
): ReadonlyMap<string | null, number> {
  const totals = new Map<string | null, number>()
  for (const list of open) totals.set(list.address, (totals.get(list.address) ?? 0) + amountOf(list))
  return totals
}

const VALUE_BYTES = 8
const OBJECT_BYTES = 64
const knownSizes = new WeakMap<object, number>()

/**
 * Estimates the memory that these immutable values use. Decoded data can be sixty times as large as its bytes in a
 * journal.
 */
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
