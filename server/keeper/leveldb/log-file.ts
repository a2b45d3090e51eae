/**
 * Reads a write-ahead log (`.log`) or a MANIFEST, and verifies its checksums. See doc/log_format.md in LevelDB's
 * source.
 */
import { corrected, matches, matchingLength } from './checksum.ts'
import { ByteReader, type KeyVersion, type OnDamage } from './encoding.ts'

const BLOCK_BYTES = 32 * 1024
const SECTOR_BYTES = 512
/** Checksum and length. The type follows, and is the first byte that the checksum covers. */
const HEADER_BYTES = 6
const [FULL, FIRST, MIDDLE, LAST] = [1, 2, 3, 4]

/**
 * Where the zeros may begin that some file systems leave at the end of a file, in place of a write that a power cut
 * interrupted. LevelDB opens a write-ahead log with either kind, but refuses a MANIFEST in which they begin within a
 * record.
 */
type TrailingZeros = 'nowhere' | 'after-record' | 'within-record'

/**
 * Returns the records that are intact or correctable. An incomplete last record is not damage: a crash or an active
 * writer leaves one.
 */
export function recordsIn(file: Buffer, onDamage: OnDamage, zeros: TrailingZeros = 'nowhere'): readonly Buffer[] {
  const zerosAt = zeros === 'nowhere' ? Infinity : file.findLastIndex((byte) => byte !== 0) + 1
  const records: Buffer[] = []
  let parts: Buffer[] | null = null
  for (let start = 0; start < file.length; start += BLOCK_BYTES) {
    for (const fragment of fragmentsIn(file.subarray(start, start + BLOCK_BYTES), zerosAt - start, onDamage)) {
      if (fragment === 'unwritten' || fragment === 'torn') {
        if (zeros === 'after-record' && (fragment === 'torn' || parts !== null)) onDamage('lost')
        return records
      }
      const type = fragment?.[0]
      if (type === FULL || type === FIRST) parts = []
      if (fragment === null || parts === null) {
        onDamage('lost')
        parts = null
        continue
      }
      parts.push(fragment.subarray(1))
      if (type === FIRST || type === MIDDLE) continue
      records.push(Buffer.concat(parts))
      parts = null
    }
  }
  return records
}

/**
 * Yields the record fragments in a block, each starting with its type byte. Yields null for a lost fragment. From
 * `zerosAt` on, the file has only zeros: a fragment is `unwritten` if it begins there, and `torn` if its last sectors
 * lie there.
 */
function* fragmentsIn(
  block: Buffer,
  zerosAt: number,
  onDamage: OnDamage,
): Generator<Buffer | null | 'unwritten' | 'torn'> {
  const emptySectorAt = Math.ceil(zerosAt / SECTOR_BYTES) * SECTOR_BYTES
  for (let at = 0; at + HEADER_BYTES < block.length;) {
    if (at >= zerosAt) return yield 'unwritten'
    const [stored, length] = [block.readUInt32LE(at), block.readUInt16LE(at + 4) + 1]
    const rest = block.subarray(at + HEADER_BYTES)
    let fragment: Buffer | null = rest.subarray(0, length)
    // Searching for a fragment's end at every header in a run of zeros would take seconds a block.
    if (stored === 0 && length === 1 && rest[0] === 0) fragment = null
    else if (length > rest.length || !matches(fragment, stored)) {
      const realLength = matchingLength(rest, () => stored)
      if (realLength !== null) fragment = rest.subarray(0, realLength)
      else if (length <= rest.length) fragment = corrected(fragment, stored)
      else if (at + HEADER_BYTES + length <= BLOCK_BYTES && isType(rest[0]!)) return
      else fragment = null
      const isHeaderPlausible = length <= rest.length && (isType(rest[0]!) || emptySectorAt <= at + HEADER_BYTES)
      if (fragment !== null) onDamage('corrected')
      else if (isHeaderPlausible && emptySectorAt < at + HEADER_BYTES + length) return yield 'torn'
    }
    yield fragment !== null && isType(fragment[0]!) ? fragment : null
    at += HEADER_BYTES + (fragment?.length ?? length)
  }
}

const isType = (byte: number): boolean => byte >= FULL && byte <= LAST

/** The changes in a record of a write-ahead log. Throws a RangeError if it is malformed. */
export function versionsInBatch(record: Buffer): readonly KeyVersion[] {
  const reader = new ByteReader(record)
  const first = Number(reader.take(8).readBigUInt64LE())
  const count = reader.uint(4)
  const versions: KeyVersion[] = []
  while (versions.length < count) {
    const isPut = reader.uint(1) === 1
    versions.push({
      key: reader.prefixed().toString(),
      sequence: first + versions.length,
      value: isPut ? reader.prefixed() : null,
    })
  }
  return versions
}

/** Which files make up the database. */
export interface Manifest {
  readonly tables: ReadonlySet<number>
  /** Write-ahead logs with this number or a higher one are not in tables yet. 0 in a database that was never opened. */
  readonly firstLog: number
  readonly lastSequence: number
}

/**
 * Applies the records of a MANIFEST. The tags are those of db/version_edit.cc. Throws a RangeError if they are
 * malformed.
 */
export function manifestOf(records: readonly Buffer[]): Manifest {
  if (records.length === 0) throw new RangeError('the manifest is empty')
  const manifest = { tables: new Set<number>(), firstLog: 0, lastSequence: 0 }
  for (const record of records) {
    const reader = new ByteReader(record)
    while (!reader.isDone) {
      const tag = reader.varint()
      // The payloads of tags 5 to 7 begin with a LevelDB level number.
      if (tag >= 5 && tag <= 7) reader.varint()
      if (tag === 1 || tag === 5) reader.prefixed()
      else if (tag === 2) manifest.firstLog = reader.varint()
      else if (tag === 3 || tag === 9) reader.varint()
      else if (tag === 4) manifest.lastSequence = reader.varint()
      else if (tag === 6) manifest.tables.delete(reader.varint())
      else if (tag === 7) {
        manifest.tables.add(reader.varint())
        // Skip the file size, the smallest key and the largest key.
        reader.varint()
        reader.prefixed()
        reader.prefixed()
      } else throw new RangeError('the manifest has an unknown tag')
    }
  }
  return manifest
}
