/**
 * A follower asks its leader for the hash of the state at an index, and the leader answers with the same kind of frame
 * (C23).
 */
import { bytes, cluster, group, orNull, uint, type Of } from './codec.ts'
import { framed } from './frame-kinds.ts'
import { CHECKSUM_BYTES } from './hash.ts'

const FRAME_BYTES = 64

const CHECKSUM_FRAME = group('', {
  cluster,
  index: uint,
  /** Null in a request. */
  hash: orNull(bytes(CHECKSUM_BYTES)),
})
export type ChecksumFrame = Of<typeof CHECKSUM_FRAME>

export const { encode: encodeChecksum, decode: decodeChecksum } = framed('checksum', FRAME_BYTES, CHECKSUM_FRAME)
