/** Splits a completed command that exceeds one log entry into parts, and joins them again (O12, docs/formats.md). */
import { concatBytes } from '../bytes.ts'
import { LIMITS } from '../limits.ts'
import { pack, unpack } from '../wire/msgpack.ts'

const VERSION = 2
/** Leaves space in an entry for the version, the index and their framing. */
const PART_BYTES = LIMITS.entryBytes - 16

export interface PartsContent {
  /** The packed patch of the upgrade, which applies before that of the command. */
  readonly upgrade: Uint8Array
  readonly completed: Uint8Array
}

export function splitIntoParts({ upgrade, completed }: PartsContent): readonly Uint8Array[] {
  const all = pack([upgrade, completed])
  return Array.from({ length: Math.ceil(all.length / PART_BYTES) }, (_, index) =>
    pack([VERSION, index, all.subarray(index * PART_BYTES, (index + 1) * PART_BYTES)]),
  )
}

/**
 * Adds a part. A first part replaces those that an earlier leader left unfinished. Null if the bytes are not a part.
 */
export function withPart(parts: readonly Uint8Array[], bytes: Uint8Array): readonly Uint8Array[] | null {
  // The second byte of a packed short array is its first element. This spares decoding every command twice.
  const [, index, part] = bytes[1] === VERSION ? unpackArray(bytes) : []
  return part instanceof Uint8Array ? [...(index === 0 ? [] : parts), part] : null
}

/** Null if the parts are incomplete. */
export function joinParts(parts: readonly Uint8Array[]): PartsContent | null {
  const [upgrade, completed] = unpackArray(concatBytes(parts))
  return upgrade instanceof Uint8Array && completed instanceof Uint8Array ? { upgrade, completed } : null
}

/** Empty if the bytes are not an array. */
export function unpackArray(bytes: Uint8Array): readonly unknown[] {
  const read = unpack(bytes, bytes.length)
  return read.ok && Array.isArray(read.value) ? read.value : []
}
