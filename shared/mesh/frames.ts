/**
 * The codec for data channel frames, at most 16 KiB each. `whole` and `part` frames transport the messages that
 * `shared/wire/envelope.ts` reads. Pure: any input decodes to a frame or a typed refusal.
 *
 * Format: a type byte, then for ask, answer, tell: a HELLO · ping: nothing · whole: a message · part: u32 message
 * number, u16 index, u16 count, a fragment · refuse: a reason in UTF-8 · bye: a last message, perhaps empty · carry:
 * see `RelayFrame` below.
 */
import { concatBytes } from '../bytes.ts'
import type { Result, TabId } from '../host/ports.ts'
import { LIMITS } from '../limits.ts'
import { decodeUtf8, encodeUtf8 } from './utf8.ts'

export type ChannelFrame =
  /** Our HELLO, with a request for the peer's. The `answer` proves that frames get through. */
  | { readonly type: 'ask'; readonly hello: Uint8Array }
  | { readonly type: 'answer'; readonly hello: Uint8Array }
  /** Our HELLO has changed. */
  | { readonly type: 'tell'; readonly hello: Uint8Array }
  | { readonly type: 'ping' }
  | { readonly type: 'whole'; readonly message: Uint8Array }
  | FramePart
  | { readonly type: 'refuse'; readonly reason: string }
  | { readonly type: 'bye'; readonly message: Uint8Array }
  /** A relay frame, to or from a third tab. */
  | RelayFrame

export interface FramePart {
  readonly type: 'part'
  readonly number: number
  readonly index: number
  readonly count: number
  readonly piece: Uint8Array
}

export type FrameRefusal =
  | 'not-binary'
  | 'empty'
  | 'too-long'
  | 'unknown-type'
  | 'bad-ping'
  | 'bad-hello'
  | 'bad-part'
  | 'bad-reason'
  | 'bad-bye'
  | 'bad-carry'

const CODES = { ask: 1, answer: 2, tell: 3, ping: 4, whole: 5, part: 6, refuse: 7, bye: 8, carry: 9 } as const
const TYPES = new Map<number, ChannelFrame['type']>(
  Object.entries(CODES).map(([type, code]) => [code, type as ChannelFrame['type']]),
)

const PART_HEADER = 9
/** The maximum number of fragments per message. Some channels accept only half-size frames. */
const PARTS_MAX = Math.ceil(LIMITS.messageBytes / (LIMITS.frameBytes / 2))
const REASON_BYTES = 1024
const EMPTY = new Uint8Array(0)

export function encodeFrame(frame: ChannelFrame): Uint8Array {
  if (frame.type === 'part') return encodePart(frame)
  const body = bodyOf(frame)
  const bytes = new Uint8Array(1 + body.byteLength)
  bytes[0] = CODES[frame.type]
  bytes.set(body, 1)
  return bytes
}

function bodyOf(frame: Exclude<ChannelFrame, FramePart>): Uint8Array {
  switch (frame.type) {
    case 'ask':
    case 'answer':
    case 'tell':
      return frame.hello
    case 'ping':
      return EMPTY
    case 'whole':
    case 'bye':
      return frame.message
    case 'refuse':
      return encodeUtf8(frame.reason).subarray(0, REASON_BYTES)
    case 'carry':
      return encodeRelayFrame(frame)
  }
}

function encodePart({ number, index, count, piece: fragment }: FramePart): Uint8Array {
  const bytes = new Uint8Array(PART_HEADER + fragment.byteLength)
  const view = new DataView(bytes.buffer)
  view.setUint8(0, CODES.part)
  view.setUint32(1, number)
  view.setUint16(5, index)
  view.setUint16(7, count)
  bytes.set(fragment, PART_HEADER)
  return bytes
}

/** Byte fields of the result are views of `bytes`, not copies. */
export function decodeFrame(bytes: unknown): Result<ChannelFrame, FrameRefusal> {
  if (!(bytes instanceof Uint8Array)) return refused('not-binary')
  if (bytes.byteLength === 0) return refused('empty')
  if (bytes.byteLength > LIMITS.frameBytes) return refused('too-long')
  const body = bytes.subarray(1)
  const type = TYPES.get(bytes[0]!)
  switch (type) {
    case undefined:
      return refused('unknown-type')
    case 'ask':
    case 'answer':
    case 'tell':
      return body.byteLength > LIMITS.helloBytes ? refused('bad-hello') : { ok: true, value: { type, hello: body } }
    case 'ping':
      return body.byteLength > 0 ? refused('bad-ping') : { ok: true, value: { type } }
    case 'whole':
      return { ok: true, value: { type, message: body } }
    case 'part':
      return decodePart(bytes)
    case 'refuse':
      return body.byteLength > REASON_BYTES
        ? refused('bad-reason')
        : { ok: true, value: { type, reason: decodeUtf8(body) } }
    case 'bye':
      return body.byteLength > LIMITS.farewellBytes ? refused('bad-bye') : { ok: true, value: { type, message: body } }
    case 'carry': {
      const relayFrame = decodeRelayFrame(body)
      return relayFrame === null ? refused('bad-carry') : { ok: true, value: relayFrame }
    }
  }
}

function decodePart(bytes: Uint8Array): Result<ChannelFrame, FrameRefusal> {
  if (bytes.byteLength <= PART_HEADER) return refused('bad-part')
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength)
  const [number, index, count] = [view.getUint32(1), view.getUint16(5), view.getUint16(7)]
  if (count < 2 || count > PARTS_MAX || index >= count) return refused('bad-part')
  return { ok: true, value: { type: 'part', number, index, count, piece: bytes.subarray(PART_HEADER) } }
}

const refused = (error: FrameRefusal): Result<ChannelFrame, FrameRefusal> => ({ ok: false, error })

/** True if a message fits in one frame. It then never waits behind larger ones. */
export const fitsFrame = (message: Uint8Array, frameBytes: number): boolean => message.byteLength < frameBytes

export const partCount = (message: Uint8Array, frameBytes: number): number =>
  Math.ceil(message.byteLength / (frameBytes - PART_HEADER))

export function partOf(message: Uint8Array, number: number, index: number, frameBytes: number): FramePart {
  const fragmentBytes = frameBytes - PART_HEADER
  const fragment = message.subarray(index * fragmentBytes, (index + 1) * fragmentBytes)
  return { type: 'part', number, index, count: partCount(message, frameBytes), piece: fragment }
}

/**
 * A message being reassembled. A link sends one fragmented message at a time and in order, so any other fragment is a
 * gap.
 */
export interface Assembly {
  readonly number: number
  readonly count: number
  readonly pieces: readonly Uint8Array[]
  readonly bytes: number
}

export type Assembled =
  | { readonly type: 'incomplete'; readonly assembly: Assembly }
  | { readonly type: 'complete'; readonly message: Uint8Array }
  /** The fragment does not continue the current message. Both are dropped. */
  | { readonly type: 'gap' }

/**
 * Adds a fragment to a message. Memory is bounded by `messageBytes`, because only fragments that have arrived are
 * stored and their bytes are counted.
 */
export function assemble(previous: Assembly | null, part: FramePart): Assembled {
  const assembly = part.index === 0 ? { number: part.number, count: part.count, pieces: [], bytes: 0 } : previous
  if (assembly === null || assembly.number !== part.number || assembly.count !== part.count) return { type: 'gap' }
  if (assembly.pieces.length !== part.index) return { type: 'gap' }
  const bytes = assembly.bytes + part.piece.byteLength
  if (bytes > LIMITS.messageBytes) return { type: 'gap' }
  const fragments = [...assembly.pieces, part.piece]
  if (fragments.length < part.count) return { type: 'incomplete', assembly: { ...assembly, pieces: fragments, bytes } }
  return { type: 'complete', message: concatBytes(fragments) }
}

// Relay frames, with which a third tab forwards fragments between two tabs that have no direct link. Format: a byte for
// the step, a byte for the length of the other tab's id, the id in ASCII, then the fragment.

/**
 * `ask` queries whether the relay peer reaches `tab`, and `can` or `cannot` answers; `cannot` also reports an
 * undeliverable fragment. `to` is a fragment for `tab`, and `from` is one from `tab`. Only `to` is forwarded, as
 * `from`, so a fragment never takes more than two hops.
 */
const STEPS = ['ask', 'can', 'cannot', 'to', 'from'] as const

export interface RelayFrame {
  readonly type: 'carry'
  readonly step: (typeof STEPS)[number]
  readonly tab: TabId
  readonly piece: Uint8Array
}

const RELAY_HEADER = 2
const TAB = /^[A-Za-z0-9_-]{1,64}$/

function encodeRelayFrame({ step, tab, piece: fragment }: RelayFrame): Uint8Array {
  const tabBytes = encodeUtf8(tab)
  const bytes = new Uint8Array(RELAY_HEADER + tabBytes.byteLength + fragment.byteLength)
  bytes[0] = STEPS.indexOf(step)
  bytes[1] = tabBytes.byteLength
  bytes.set(tabBytes, RELAY_HEADER)
  bytes.set(fragment, RELAY_HEADER + tabBytes.byteLength)
  return bytes
}

/** The result's `piece` is a view of `bytes`, not a copy. */
function decodeRelayFrame(bytes: Uint8Array): RelayFrame | null {
  const [code = STEPS.length, length = 0] = bytes
  const step = STEPS[code]
  const end = RELAY_HEADER + length
  const tab = decodeUtf8(bytes.subarray(RELAY_HEADER, end))
  return step === undefined || bytes.byteLength < end || !TAB.test(tab)
    ? null
    : { type: 'carry', step, tab, piece: bytes.subarray(end) }
}
