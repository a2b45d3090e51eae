/**
 * One record of a journal (J1): eight bytes of checksum, then [number, kind, version, ...] packed. The number is
 * inside, so a record under a wrong key is detected like a flipped bit.
 */
import { BrokenInvariant } from '../assert.ts'
import { LIMITS } from '../limits.ts'
import type { Entry, Index, Term } from '../raft/types.ts'
import {
  always,
  bytes,
  checked,
  cluster,
  group,
  id,
  orNull,
  packed,
  positive,
  text,
  uint,
  upTo,
  type Format,
  type Of,
} from './codec.ts'
import { packEntries, readEntries } from './entries.ts'
import * as field from './fields.ts'
import { fields, decodeWith, refuse, Unreadable, version } from './fields.ts'
import { CHECKSUM_BYTES, recordSum } from './hash.ts'
import { packShared } from './msgpack.ts'
import { reject, type Result, type WireError } from './result.ts'
import { covered } from './snapshot.ts'

const RECORD_VERSION = 1
/** Far more than one save can hold, yet small enough to read without stalling a page. */
const RECORD_BYTES_MAX = 64 * 1024 * 1024
const WHY_MAX = 200
/** The fields that begin every record: number, kind and version. */
const HEAD_FIELDS = 3

const IDENTITY = {
  cluster,
  node: id,
  machine: id,
  /** When the node was created, by the wall clock. */
  createdAt: uint,
  incarnation: positive,
  nonce: id,
}

const firstIncarnation = checked(positive, (incarnation) => {
  if (incarnation !== 1) refuse('incarnation', 'of a birth is 1')
})

const HARD_STATE = {
  term: uint,
  votedFor: orNull(id),
  /** A hint. It may name an index that this journal does not have yet. */
  commitIndex: uint,
}

/** A kind is stored as its position here. Only add at the end. */
export const RECORDS = {
  /** Record 1, written when the node is created. Its entries begin at index 1. A joining node has none. */
  birth: withEntries(
    group('', { kind: always('birth'), ...IDENTITY, incarnation: firstIncarnation, ...HARD_STATE }),
    () => 0,
  ),
  /** A page opened the journal. `incarnation` is one more than before. */
  start: group('', { kind: always('start'), incarnation: positive, nonce: id }),
  /** Replaces the log from `from` on. If the log did not change, `from` is the last index + 1. */
  save: withEntries(group('', { kind: always('save'), ...HARD_STATE, from: positive }), ({ from }) => from - 1),
  /** Written alone when only commitIndex has moved. */
  hint: group('', { kind: always('hint'), commitIndex: uint }),
  /**
   * A rewrite replaces all records before it, including the start that made it. It has the first entries of the log.
   * Saves with the same term and vote follow in the same transaction until `lastIndex` is reached.
   */
  base: checked(
    withEntries(group('', { kind: always('base'), ...IDENTITY, ...HARD_STATE, lastIndex: uint }), () => 0),
    (base) => {
      if (base.lastIndex < base.entries.length) refuse('lastIndex', 'below its own entries')
    },
  ),
  /** The node was removed or its journal was damaged. It never runs again. */
  retired: group('', { kind: always('retired'), why: text(WHY_MAX) }),
  /**
   * A rewrite after a snapshot. It invalidates all earlier records, including late writes. The snapshot's chunks
   * follow, and then saves with the entries after `base`, all in the same transaction. `size` and `hash` are those of
   * the whole snapshot.
   */
  compacted: checked(
    group('', {
      kind: always('compacted'),
      ...IDENTITY,
      ...HARD_STATE,
      lastIndex: uint,
      base: group('base.', { index: uint, term: uint, time: uint }),
      covered,
      size: upTo(LIMITS.snapshotBytes),
      hash: uint,
    }),
    ({ term, lastIndex, base, covered: { index, term: lastTerm }, size }) => {
      if (base.index > index) refuse('base.index', `more than ${index}`)
      if (base.term > lastTerm) refuse('base.term', `more than ${lastTerm}`)
      if (lastIndex < index) refuse('lastIndex', 'before the end of the snapshot')
      if (lastTerm > term) refuse('snapshot.term', 'of the future')
      if (size === 0) refuse('size', 'zero')
    },
  ),
  /** The next bytes of a snapshot. */
  piece: group('', { kind: always('piece'), bytes: bytes(LIMITS.snapshotBytes) }),
}
const KINDS = Object.keys(RECORDS) as readonly RecordContent['kind'][]

export type RecordContent = Of<(typeof RECORDS)[keyof typeof RECORDS]>
export type CreationRecord = Of<typeof RECORDS.birth>
export type StartRecord = Of<typeof RECORDS.start>
export type SaveRecord = Of<typeof RECORDS.save>
export type BaseRecord = Of<typeof RECORDS.base>
export type CompactedRecord = Of<typeof RECORDS.compacted>

/** Extends a record format with log entries that follow the index `previous`. */
function withEntries<T extends { readonly term: Term }>(
  of: Format<T>,
  previous: (record: T) => Index,
): Format<T & { readonly entries: readonly Entry[] }> {
  return {
    size: of.size + 1,
    like: { is: 'entries', of, previous },
    put(to, record) {
      of.put(to, record)
      to.push(packEntries(record.entries, previous(record)))
    },
    take(from, at, name) {
      const record = of.take(from, at, name)
      const entries = readEntries(from[at + of.size], previous(record), 0, record.term)
      // Mutate the record, because copying it would take as long as decoding it.
      return Object.assign(record, { entries })
    },
  }
}

export type RecordError = WireError | { readonly type: 'checksum' }

/** Encodes the record with key `number`, in a buffer of its own. Throws if the result could not be decoded again. */
export function encodeRecord(number: number, content: RecordContent): Uint8Array {
  const value = packed<RecordContent>(
    RECORDS[content.kind],
    content,
    number,
    KINDS.indexOf(content.kind),
    RECORD_VERSION,
  )
  assertReadable(value)
  const body = packShared(value)
  const record = new Uint8Array(CHECKSUM_BYTES + body.length)
  record.set(body, CHECKSUM_BYTES)
  record.set(recordSum(body), 0)
  return record
}

function assertReadable(value: unknown): void {
  try {
    readContent(value)
  } catch (error) {
    throw error instanceof Unreadable
      ? new BrokenInvariant(`a record that cannot be read: ${JSON.stringify(error.reason)}`)
      : error
  }
}

/** Verifies and decodes a record. Never throws. Byte strings in entries are views of `bytes`. */
export function decodeRecord(number: number, bytes: Uint8Array): Result<RecordContent, RecordError> {
  const packed = bytes.subarray(CHECKSUM_BYTES)
  if (!hasValidChecksum(bytes, packed)) return reject({ type: 'checksum' })
  const read = decodeWith(packed, RECORD_BYTES_MAX, readContent)
  if (read.ok && read.value.number !== number) {
    return reject({ type: 'bad-field', field: 'number', why: `is ${read.value.number}` })
  }
  return read.ok ? { ok: true, value: read.value.content } : read
}

function hasValidChecksum(bytes: Uint8Array, packed: Uint8Array): boolean {
  if (bytes.length < CHECKSUM_BYTES) return false
  const sum = recordSum(packed)
  for (let k = 0; k < CHECKSUM_BYTES; k++) if (sum[k] !== bytes[k]) return false
  return true
}

function readContent(value: unknown): { readonly number: number; readonly content: RecordContent } {
  if (!Array.isArray(value)) refuse('record', 'not an array')
  const number = field.positive(value[0], 'number')
  const kind = KINDS[field.uint(value[1], 'kind')]
  if (kind === undefined) throw new Unreadable({ type: 'unknown', what: 'record', got: field.uint(value[1], 'kind') })
  version(value[2], RECORD_VERSION)
  const of: Format<RecordContent> = RECORDS[kind]
  return { number, content: of.take(fields(value, kind, HEAD_FIELDS + of.size), HEAD_FIELDS, kind) }
}

/** True if the bytes look like a `compacted` record. Peeks only at the header; `decodeRecord` validates the record. */
export function looksCompacted(bytes: Uint8Array): boolean {
  const at = CHECKSUM_BYTES
  // Only this kind has more than 15 fields, and therefore a long array header.
  return bytes[at] === 0xdc && bytes[at + 1] === 0 && bytes[at + 2] === HEAD_FIELDS + RECORDS.compacted.size
}
