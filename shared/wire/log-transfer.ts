/** Frames with which a newcomer fetches a peer's committed log before it creates its node (I10). */
import { LIMITS } from '../limits.ts'
import { hashOf } from '../raft/hash.ts'
import { BEGINNING } from '../raft/log.ts'
import type { Entry, Snapshot } from '../raft/types.ts'
import { bytes, checked, cluster, group, orNull, packed, row, uint, upTo, type Of } from './codec.ts'
import { packEntries, readEntries } from './entries.ts'
import { decodeWith, fields, refuse } from './fields.ts'
import { framed } from './frame-kinds.ts'
import { pack } from './msgpack.ts'
import type { Result, WireError } from './result.ts'
import { checkChunk, covered } from './snapshot.ts'

/** The newest snapshot, if there is one, and the committed entries after it. */
export interface CommittedLog {
  readonly snapshot: Snapshot | null
  readonly entries: readonly Entry[]
}

/** A larger log is left to replication, which has flow control. */
export const LOG_BYTES = LIMITS.messageBytes
export const LOG_CHUNK_BYTES = 64 * 1024

/** The request has no fields, because its sender may not know the cluster yet. */
export const { encode: encodeLogRequest, decode: decodeLogRequest } = framed('log request', 16, group('', {}))

const CHUNK = checked(
  group('', {
    cluster: orNull(cluster),
    /** The size of the packed log. 0 declines the request. */
    size: upTo(LOG_BYTES),
    offset: uint,
    bytes: bytes(LOG_CHUNK_BYTES),
  }),
  checkChunk,
)
export type LogChunk = Of<typeof CHUNK>
export const { encode: encodeLogChunk, decode: decodeLogChunk } = framed('log', LOG_CHUNK_BYTES + 128, CHUNK)

const SNAPSHOT = orNull(row('snapshot', group('snapshot.', { covered, hash: uint, bytes: bytes(LOG_BYTES) })))

export function packLog({ snapshot, entries }: CommittedLog): Uint8Array {
  return pack(
    packed(SNAPSHOT, snapshot && { ...snapshot, covered: snapshot }, packEntries(entries, snapshot?.index ?? 0)),
  )
}

/** Never throws. */
export function unpackLog(packedLog: Uint8Array): Result<CommittedLog, WireError> {
  return decodeWith(packedLog, LOG_BYTES, (value) => {
    const all = fields(value, 'log', 2)
    const read = SNAPSHOT.take(all, 1, 'snapshot')
    if (read !== null && (read.bytes.length === 0 || hashOf(read.bytes) !== read.hash)) {
      refuse('snapshot.hash', 'does not match')
    }
    const snapshot = read && { ...read.covered, hash: read.hash, bytes: read.bytes }
    const { index, term } = snapshot ?? BEGINNING
    return { snapshot, entries: readEntries(all[0], index, term, Infinity) }
  })
}
