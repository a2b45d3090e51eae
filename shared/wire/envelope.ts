/**
 * Frames of Raft messages. Layout: a kind byte, a version byte, the 16 bytes of the cluster id, and then the messages,
 * each with a zero byte, four bytes of length (big endian) and its content. The layout is not MessagePack, so that one
 * unreadable message does not spoil the others.
 */
import { LIMITS } from '../limits.ts'
import type { Message } from '../raft/messages.ts'
import { clusterBytes, clusterText, type ClusterId } from './fields.ts'
import { FRAME_KINDS, type FrameKind } from './frame-kinds.ts'
import { decodeMessage, encodeMessageShared } from './messages.ts'
import { accept, reject, type Result, type WireError } from './result.ts'

export type { ClusterId }

const FRAME_VERSION = 1
const HEAD_BYTES = 2 + 16
const MESSAGE_HEAD_BYTES = 1 + 4
/**
 * A frame with more unreadable messages than this is refused as a whole, so that 4 MiB of garbage cannot cost seconds.
 */
const REFUSED_MAX = 64

export interface Frame {
  readonly cluster: ClusterId
  readonly messages: readonly Message[]
  /** Errors of the messages that could not be read. The other messages are valid. */
  readonly refused: readonly WireError[]
}

/** The kind of a frame, by its first byte. Null if this build does not know it. */
export function frameKind(bytes: Uint8Array): FrameKind | null {
  return FRAME_KINDS[bytes[0] ?? -1] ?? null
}

/** Packs the messages, in order, into as few frames as LIMITS.messageBytes allows. */
export function encodeFrames(cluster: ClusterId, messages: readonly Message[]): Uint8Array[] {
  const frames: Uint8Array[] = []
  let end = HEAD_BYTES
  const put = (message: Message): void => {
    const bytes = encodeMessageShared(message)
    const more = MESSAGE_HEAD_BYTES + bytes.length
    if (HEAD_BYTES + more > LIMITS.messageBytes) return splitPropose(message, bytes.length).forEach(put)
    if (end + more > LIMITS.messageBytes) {
      frames.push(finishFrame(cluster, end))
      end = HEAD_BYTES
    }
    writeMessage(end, bytes)
    end += more
  }
  messages.forEach(put)
  if (end > HEAD_BYTES) frames.push(finishFrame(cluster, end))
  return frames
}

/** Encodes messages that are known to fit in one frame. */
export function encodeFrame(cluster: ClusterId, messages: readonly Message[]): Uint8Array {
  const frames = encodeFrames(cluster, messages)
  if (frames.length > 1) throw new Error(`expected one frame, got ${frames.length}`)
  return frames[0] ?? finishFrame(cluster, HEAD_BYTES)
}

/**
 * Splits an oversized Propose, the only message without a size limit of its own. The two halves, in order, have the
 * same effect.
 */
function splitPropose(message: Message, bytes: number): readonly Message[] {
  if (message.type !== 'Propose' || message.commands.length < 2) throw new Error(`a ${message.type} of ${bytes} bytes`)
  const half = message.commands.length >> 1
  return [message.commands.slice(0, half), message.commands.slice(half)].map((commands) => ({ ...message, commands }))
}

/** The frame is built in this shared buffer and copied once it is complete, because allocating buffers is slow. */
let scratch = new Uint8Array(64 * 1024)

function writeMessage(at: number, bytes: Uint8Array): void {
  const { length } = bytes
  const end = at + MESSAGE_HEAD_BYTES + length
  if (end > scratch.length) {
    const larger = new Uint8Array(2 * end)
    larger.set(scratch.subarray(0, at))
    scratch = larger
  }
  scratch[at] = 0
  scratch[at + 1] = length >>> 24
  scratch[at + 2] = length >>> 16
  scratch[at + 3] = length >>> 8
  scratch[at + 4] = length
  scratch.set(bytes, at + MESSAGE_HEAD_BYTES)
}

function finishFrame(cluster: ClusterId, end: number): Uint8Array {
  scratch[0] = FRAME_KINDS.indexOf('messages')
  scratch[1] = FRAME_VERSION
  scratch.set(clusterBytes(cluster), 2)
  return scratch.slice(0, end)
}

/**
 * Never throws. An error means that the frame itself is invalid. Messages that cannot be read are in `refused`. Byte
 * strings in the messages are views of `bytes`, so `bytes` must not be changed afterwards.
 */
export function decodeFrame(bytes: Uint8Array): Result<Frame, WireError> {
  if (bytes.length > LIMITS.messageBytes) {
    return reject({ type: 'too-large', bytes: bytes.length, limit: LIMITS.messageBytes })
  }
  if (bytes.length < HEAD_BYTES) return reject({ type: 'malformed', why: 'cut short' })
  if (frameKind(bytes) !== 'messages') return reject({ type: 'unknown', what: 'frame', got: bytes[0]! })
  if (bytes[1] !== FRAME_VERSION) return reject({ type: 'version', got: bytes[1]! })
  const messages: Message[] = []
  const refused: WireError[] = []
  let at = HEAD_BYTES
  while (at < bytes.length) {
    const start = at + MESSAGE_HEAD_BYTES
    if (start > bytes.length) return reject({ type: 'malformed', why: 'cut short' })
    const end = start + (bytes[at + 1]! * 2 ** 24 + (bytes[at + 2]! << 16) + (bytes[at + 3]! << 8) + bytes[at + 4]!)
    if (end > bytes.length) return reject({ type: 'malformed', why: 'cut short' })
    if (bytes[at] !== 0) return reject({ type: 'malformed', why: 'no message' })
    const message = decodeMessage(bytes.subarray(start, end))
    if (message.ok) messages.push(message.value)
    else refused.push(message.error)
    if (refused.length > REFUSED_MAX) return reject({ type: 'malformed', why: 'little that can be read' })
    at = end
  }
  return accept({ cluster: clusterText(bytes.subarray(2, HEAD_BYTES)), messages, refused })
}
