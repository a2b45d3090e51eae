/** The record `store/<room>`, which says that a list or a room is kept encrypted (docs/formats.md). */
import { createHash } from 'node:crypto'
import { FINAL_STOP } from '../../shared/keeper/decision.ts'
import type { Kept, StoredDecision } from './store.ts'

export const STORE_PREFIX = 'store/'

export interface StoreRecord {
  readonly tokenHash: string
  readonly markerId: string
  /** The number of the Keep, which is about its wall time. */
  readonly keptAt: number
  /** How many bytes of the log came with the Keep. */
  readonly initialBytes: number
  /** Only a list has this: the log's size when it was last released. Releases up to 0.6.0 omit it. */
  readonly bytes?: number
  /**
   * Only a room has this: the wall time at which its log was last held, the log's size, and whether no command has run
   * (K54). Releases up to 0.6.0 omit it.
   */
  readonly roomUse?: { readonly at: number; readonly bytes: number; readonly isUnused?: true }
}

export function keptOf({ tokenHash, markerId, keptAt, roomUse }: StoreRecord): Kept {
  return { kind: roomUse === undefined ? 'encrypted' : 'room', secret: null, tokenHash, markerId, keptAt }
}

/** True if this decision ends the Keep whose records a folder still has. */
export function isStopped({ kind, keptAt }: Kept, decision: StoredDecision | null): boolean {
  if (decision === null || decision.on) return false
  // A version that knows no encrypted lists leaves their records behind at a Stop.
  const isLeftOver = kind === 'room' || (kind === 'encrypted' && decision.at >= keptAt)
  return isLeftOver || decision.remains === 'pending' || decision.at === FINAL_STOP
}

const CHECKSUM_LENGTH = 8

/** Has a checksum, because a wrong token hash would lock the list's users out for good. */
export function encodeStoreRecord(record: StoreRecord): Uint8Array {
  const json = JSON.stringify(record)
  return Buffer.from(checksumOf(json) + json)
}

/** Null if the record is damaged. */
export function readStoreRecord(value: Uint8Array): StoreRecord | null {
  const text = Buffer.from(value).toString()
  const json = text.slice(CHECKSUM_LENGTH)
  // The checksum shows that `encodeStoreRecord` wrote it.
  return text.startsWith(checksumOf(json)) ? (JSON.parse(json) as StoreRecord) : null
}

const checksumOf = (json: string): string => createHash('sha256').update(json).digest('hex').slice(0, CHECKSUM_LENGTH)
