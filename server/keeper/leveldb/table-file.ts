/** Reads a table (`.ldb`) and verifies its checksums. See doc/table_format.md in LevelDB's source. */
import { corrected, matches, matchingLength } from './checksum.ts'
import { ByteReader, parsed, type KeyVersion, type OnDamage } from './encoding.ts'
import { uncompress } from './snappy.ts'

const FOOTER_BYTES = 48
const MAGIC = 0xdb_47_75_24_8b_80_fb_57n
const CHECKSUM_BYTES = 4
const SNAPPY = 1

/** A block's byte range, including its compression-type byte. The checksum begins at `end`. */
interface Extent {
  readonly start: number
  readonly end: number
}

/** The data blocks that are intact or could be corrected. */
export function dataBlocksOf(file: Buffer, onDamage: OnDamage): readonly Buffer[] {
  const layout = parsed(() => layoutOf(file, onDamage))
  if (layout === null) return scan(file, onDamage)
  // LevelDB trusts a damaged filter, and then misses keys that are there.
  for (const extent of layout.filters) if (blockAt(file, extent, onDamage) === null) onDamage('corrected')
  return layout.data.flatMap((extent) => {
    const block = blockAt(file, extent, onDamage)
    if (block === null) onDamage('lost')
    return block === null ? [] : [block]
  })
}

/** Parses a data block. Throws a RangeError if `block` is not one. */
export function versionsIn(block: Buffer): readonly KeyVersion[] {
  return entriesIn(block).map(([key, value]) => {
    const tag = key.readBigUInt64LE(key.length - 8)
    return {
      key: key.toString('utf8', 0, key.length - 8),
      sequence: Number(tag >> 8n),
      value: (tag & 0xffn) === 0n ? null : value,
    }
  })
}

function layoutOf(
  file: Buffer,
  onDamage: OnDamage,
): { readonly data: readonly Extent[]; readonly filters: readonly Extent[] } {
  if (file.length < FOOTER_BYTES || file.readBigUInt64LE(file.length - 8) !== MAGIC) {
    throw new RangeError('the footer is missing')
  }
  const footer = new ByteReader(file.subarray(-FOOTER_BYTES))
  const listedIn = (extent: Extent): readonly Extent[] => {
    const block = blockAt(file, extent, onDamage)
    if (block === null) throw new RangeError('an index is damaged')
    return entriesIn(block).map(([, handle]) => readExtent(new ByteReader(handle)))
  }
  const filters = listedIn(readExtent(footer))
  return { filters, data: listedIn(readExtent(footer)) }
}

function readExtent(reader: ByteReader): Extent {
  const start = reader.varint()
  return { start, end: start + reader.varint() + 1 }
}

function blockAt(file: Buffer, { start, end }: Extent, onDamage: OnDamage): Buffer | null {
  if (!(end + CHECKSUM_BYTES <= file.length)) return null
  const [block, stored] = [file.subarray(start, end), file.readUInt32LE(end)]
  if (matches(block, stored)) return block
  const original = corrected(block, stored)
  if (original !== null) onDamage('corrected')
  return original
}

/**
 * Finds the data blocks of a table without an index, such as a truncated file: a block ends where its checksum follows.
 */
function scan(file: Buffer, onDamage: OnDamage): readonly Buffer[] {
  const blocks: Buffer[] = []
  for (let start = 0; ;) {
    const rest = file.subarray(start)
    const length = matchingLength(rest.subarray(0, -CHECKSUM_BYTES), (end) => rest.readUInt32LE(end))
    const block = rest.subarray(0, length ?? 0)
    if (length === null || parsed(() => versionsIn(block)) === null) {
      // An intact block without keys is the filter, which follows the last data block.
      onDamage(length === null ? 'lost' : 'corrected')
      return blocks
    }
    blocks.push(block)
    start += length + CHECKSUM_BYTES
  }
}

function entriesIn(block: Buffer): readonly (readonly [key: Buffer, value: Buffer])[] {
  const body = block.at(-1) === SNAPPY ? uncompress(block.subarray(0, -1)) : block.subarray(0, -1)
  const end = body.length - 4 * (body.readUInt32LE(body.length - 4) + 1)
  if (end < 0) throw new RangeError('the block has too many restart points')
  const reader = new ByteReader(body.subarray(0, end))
  const entries: (readonly [Buffer, Buffer])[] = []
  let key = Buffer.alloc(0)
  while (!reader.isDone) {
    const [shared, added, valueLength] = [reader.varint(), reader.varint(), reader.varint()]
    key = Buffer.concat([key.subarray(0, shared), reader.take(added)])
    entries.push([key, reader.take(valueLength)])
  }
  return entries
}
