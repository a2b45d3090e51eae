/** Frames with which a newcomer to a room gets a read index before it is a member (O25). */
import { cluster, group, uint, type Of } from './codec.ts'
import { framed } from './frame-kinds.ts'

export const { encode: encodeReadRequest, decode: decodeReadRequest } = framed('read request', 16, group('', {}))

const REPLY = group('', {
  cluster,
  /** Covers everything that was agreed before the newcomer's tab existed. */
  index: uint,
  /** The room's time, in ms since 1970. */
  time: uint,
  /** How long the request waited at the leader. */
  heldMs: uint,
})
export type JoinReadReply = Of<typeof REPLY>
export const { encode: encodeReadReply, decode: decodeReadReply } = framed('read reply', 64, REPLY)
