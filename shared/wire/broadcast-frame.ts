/** A batch of the messages of `room.send`, each as JSON in UTF-8 (O23). */
import { bytes, list } from './codec.ts'
import { framed } from './frame-kinds.ts'

/** The limit for one message, and for all messages of a batch together. */
export const BROADCAST_BYTES = 4 * 1024
export const BATCH_MESSAGES = 128
/** Leaves space for the lengths. */
const FRAME_BYTES = BROADCAST_BYTES + 4 * BATCH_MESSAGES

const BATCH = list(bytes(BROADCAST_BYTES), BATCH_MESSAGES)

export const { encode: encodeBroadcast, decode: decodeBroadcast } = framed('broadcast', FRAME_BYTES, BATCH)
