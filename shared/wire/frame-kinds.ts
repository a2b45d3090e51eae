/** Frames that consist of a kind byte and one packed array, which begins with its version. */
import { packed, type Format } from './codec.ts'
import { fields, decodeWith, uint, Unreadable } from './fields.ts'
import { pack } from './msgpack.ts'
import { reject, type Result, type WireError } from './result.ts'

/** A kind is sent as its position here. Only add at the end. */
export const FRAME_KINDS = [
  'messages',
  'report',
  'borrow',
  'lend',
  'watch',
  'seen',
  'faults',
  'editing',
  'checksum',
  'log request',
  'log',
  'clock',
  'read request',
  'read reply',
  'broadcast',
] as const
export type FrameKind = (typeof FRAME_KINDS)[number]

export interface Framed<T> {
  readonly encode: (value: T) => Uint8Array
  /** Decodes a frame. Never throws. Byte strings in the result are views of `bytes`. */
  readonly decode: (bytes: Uint8Array) => Result<T, WireError>
}

/** Defines a frame's codec. `maxBytes` excludes the kind byte. */
export function framed<T>(name: FrameKind, maxBytes: number, of: Format<T>, version = 1): Framed<T> {
  const kind = FRAME_KINDS.indexOf(name)
  return {
    encode: (value) => {
      const content = pack(packed(of, value, version))
      const frame = new Uint8Array(content.length + 1)
      frame[0] = kind
      frame.set(content, 1)
      return frame
    },
    decode: (bytes) => {
      if (bytes[0] !== kind) return reject({ type: 'unknown', what: 'frame', got: bytes[0] ?? -1 })
      return decodeWith(bytes.subarray(1), maxBytes, (value) => {
        const got = uint(Array.isArray(value) ? value[0] : null, 'version')
        if (got !== version) throw new Unreadable({ type: 'version', got })
        return of.take(fields(value, name, 1 + of.size), 1, name)
      })
    },
  }
}
