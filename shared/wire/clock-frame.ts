/** A member of a room asks its leader for the room's time, and the leader replies with the same kind of frame (O15). */
import { group, orNull, uint } from './codec.ts'
import { framed } from './frame-kinds.ts'

const FRAME_BYTES = 32

const CLOCK_FRAME = group('', {
  /** Numbers the request. The reply repeats it. */
  request: uint,
  /** In ms since 1970. Null in a request. */
  time: orNull(uint),
})

export const { encode: encodeClock, decode: decodeClock } = framed('clock', FRAME_BYTES, CLOCK_FRAME)
