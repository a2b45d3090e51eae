/** The environment for the Disk contract: a storage that can be damaged, and helpers for its scenarios. */
import type { Disk, Journal, JournalRecord, JournalStart, NodeId, Result } from '../../shared/host/ports.ts'
import type { Loss } from './lose.ts'
import { check } from './scenario.ts'

export interface DiskEnvironment {
  /** A Disk for the same storage, as another page of this browser has it. */
  readonly disk: () => Disk
  /** A new node id. */
  readonly node: () => NodeId
  /** The names of everything in the storage. */
  readonly names: () => Promise<readonly string[]>
  /** Flips the lowest bit of the first byte of a stored record. */
  readonly flip: (node: NodeId, number: number) => Promise<void>
  /** Deletes the journal behind the adapter's back. Resolves when it is gone. */
  readonly destroy: (node: NodeId) => Promise<void>
  /** The next transaction is aborted instead of committed. */
  readonly abortNext?: () => void
  /** The browser closes the database during the next write, or the next few. */
  readonly lose?: (loss: Loss, times?: number) => void
  /**
   * Sets the quota: `tight` leaves a few hundred kilobytes, and `ample` lifts the limit. Call it before anything is
   * written.
   */
  readonly room?: (room: 'tight' | 'ample') => Promise<void>
}

export const bytes = (...values: readonly number[]): Uint8Array => Uint8Array.from(values)
export const BIRTH = bytes(98, 105, 114, 116, 104)

/** Bytes that cannot be compressed. */
export function noise(length: number): Uint8Array {
  const content = new Uint8Array(length)
  for (let at = 0; at < length; at += 50_000) crypto.getRandomValues(content.subarray(at, at + 50_000))
  return content
}

export const record = (number: number, content: Uint8Array): JournalRecord => ({ number, bytes: content })

export async function created(disk: Disk, node: NodeId): Promise<Journal> {
  const outcome = await disk.create(node, BIRTH)
  check(outcome.ok, `create: ${JSON.stringify(outcome)}`)
  return outcome.value
}

export async function opened(
  disk: Disk,
  node: NodeId,
  start: JournalStart,
): Promise<{ readonly journal: Journal; readonly last: number }> {
  const outcome = await disk.open(node, () => ({ ok: true, value: start }))
  check(outcome.ok, `open: ${JSON.stringify(outcome)}`)
  return outcome.value
}

export async function saved(journal: Journal, number: number, content: Uint8Array): Promise<void> {
  const outcome = await journal.append(number, content)
  check(outcome.ok, `append ${number}: ${JSON.stringify(outcome)}`)
}

/** Reads all records without writing anything, because `begin` refuses. */
export async function stored({ disk }: Pick<DiskEnvironment, 'disk'>, node: NodeId): Promise<readonly JournalRecord[]> {
  const outcome = await disk().open(node, (records): Result<JournalStart, readonly JournalRecord[]> => ({
    ok: false,
    error: records,
  }))
  check(!outcome.ok && outcome.error.type === 'refused', `reading ${node}: ${JSON.stringify(outcome)}`)
  return outcome.error.error
}
