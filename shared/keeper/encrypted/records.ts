/**
 * The format of the encrypted log (docs/formats.md). Each record authenticates the tag of the one before it, so the
 * server can cut a log short, but cannot reorder, skip or splice records (K46).
 */
import { decrypt, encrypt, TAG_BYTES } from '../../mesh/encryption.ts'
import { pack, unpack } from '../../wire/msgpack.ts'

/** Null deletes the key. */
export type LogChanges = readonly (readonly [key: string, value: Uint8Array | null])[]

export interface DecodedLog {
  /** The authentic records, beginning with a checkpoint. */
  readonly records: readonly { readonly bytes: Uint8Array; readonly changes: LogChanges }[]
  /** False if other bytes follow them. */
  readonly isWhole: boolean
}

/** `unreadable`: the log has no authentic checkpoint. `newer`: a newer build has written to it. */
export type LogProblem = 'unreadable' | 'newer'

/** Later versions must keep the envelope, because a version counts only once its record is authenticated. */
const VERSION = 1
const LENGTH_BYTES = 4

/** `previous` is the record that this one follows, or its tag. Null makes a checkpoint. */
export function encodeLogRecord(
  key: Uint8Array,
  previous: Uint8Array | null,
  changes: LogChanges,
  version = VERSION,
): Uint8Array {
  const encrypted = encrypt(key, associatedData(version, previous), pack(changes))
  const record = new Uint8Array(LENGTH_BYTES + 1 + encrypted.length)
  new DataView(record.buffer).setUint32(0, 1 + encrypted.length)
  record[LENGTH_BYTES] = version
  record.set(encrypted, LENGTH_BYTES + 1)
  return record
}

/** Decodes the records up to the first that fails authentication. Never throws. */
export function decodeLog(key: Uint8Array, log: Uint8Array): DecodedLog | LogProblem {
  const view = new DataView(log.buffer, log.byteOffset, log.length)
  const records: DecodedLog['records'][number][] = []
  let at = 0
  while (at + LENGTH_BYTES < log.length) {
    const end = at + LENGTH_BYTES + view.getUint32(at)
    if (end > log.length) break
    const bytes = log.subarray(at, end)
    const version = log[at + LENGTH_BYTES]!
    const packed = decrypt(
      key,
      associatedData(version, records.at(-1)?.bytes ?? null),
      bytes.subarray(LENGTH_BYTES + 1),
    )
    if (packed === null) break
    if (version !== VERSION) return 'newer'
    const changes = unpack(packed, Infinity)
    if (!changes.ok || !areChanges(changes.value)) return 'newer'
    records.push({ bytes, changes: changes.value })
    at = end
  }
  return records.length === 0 ? 'unreadable' : { records, isWhole: at === log.length }
}

export const tagOf = (record: Uint8Array): Uint8Array => Uint8Array.from(record.subarray(-TAG_BYTES))

const associatedData = (version: number, previous: Uint8Array | null): Uint8Array =>
  Uint8Array.of(version, ...(previous === null ? [] : tagOf(previous)))

const areChanges = (value: unknown): value is LogChanges =>
  Array.isArray(value) &&
  value.every(
    (one) => Array.isArray(one) && typeof one[0] === 'string' && (one[1] === null || one[1] instanceof Uint8Array),
  )
