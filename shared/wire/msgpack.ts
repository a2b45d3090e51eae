/**
 * MessagePack. Only this file uses the library, and only for packing. Incoming bytes are read by msgpack-reader.ts,
 * which is stricter.
 */
import { Encoder } from '@msgpack/msgpack'
import { DEPTH_MAX, Malformed, readValue } from './msgpack-reader.ts'
import { accept, reject, type Result, type WireError } from './result.ts'

/** Extensions are not used. The library's own would turn a Date into a timestamp. */
const PLAIN = {
  tryToEncode: () => null,
  decode: () => {
    throw new Error('MessagePack extensions are not supported')
  },
}

const encoder = new Encoder({ extensionCodec: PLAIN, maxDepth: DEPTH_MAX + 1, initialBufferSize: 64 * 1024 })

/**
 * Packs one value: null, booleans, numbers, well-formed strings, bytes, arrays and plain objects, nested at most 16
 * deep. `undefined` becomes null. Throws for anything else, such as functions, bigints and cycles, because that is a
 * bug.
 */
export function pack(value: unknown): Uint8Array {
  return encoder.encode(value)
}

/** Like `pack`, but into the encoder's own buffer. Copy the result before anything else is packed. */
export function packShared(value: unknown): Uint8Array {
  return encoder.encodeSharedRef(value)
}

/**
 * Reads one value from untrusted bytes. Never throws. Byte strings in the result are views of `bytes`, which must not
 * be changed afterwards.
 */
export function unpack(bytes: Uint8Array, maxBytes: number): Result<unknown, WireError> {
  if (bytes.length > maxBytes) return reject({ type: 'too-large', bytes: bytes.length, limit: maxBytes })
  try {
    return accept(readValue(bytes))
  } catch (error) {
    if (error instanceof Malformed) return reject({ type: 'malformed', why: error.message })
    throw error
  }
}
