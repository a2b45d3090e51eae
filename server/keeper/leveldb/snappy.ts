/** Decompresses a table block. See format_description.txt in Snappy's source. */
import { ByteReader } from './encoding.ts'

/** The maximum compression ratio: a three-byte element expands to at most 64 bytes. */
const RATIO_MAX = 22

/** Throws a RangeError if the bytes are malformed. */
export function uncompress(bytes: Buffer): Buffer {
  const reader = new ByteReader(bytes)
  const size = reader.varint()
  if (!(size <= bytes.length * RATIO_MAX)) throw new RangeError('the size is impossible')
  const output = Buffer.alloc(size)
  let at = 0
  while (!reader.isDone) {
    const tag = reader.uint(1)
    const [type, rest] = [tag & 3, tag >>> 2]
    if (type === 0) {
      const literal = reader.take((rest < 60 ? rest : reader.uint(rest - 59)) + 1)
      output.set(literal, at)
      at += literal.length
      continue
    }
    const length = type === 1 ? (rest & 7) + 4 : rest + 1
    const offset = type === 1 ? ((rest >>> 3) << 8) | reader.uint(1) : reader.uint(type === 2 ? 2 : 4)
    if (offset === 0 || offset > at) throw new RangeError('a copy begins outside the data')
    // Byte by byte, because a copy may overlap its own output.
    for (const end = at + length; at < end; at++) output[at] = output[at - offset]!
  }
  if (at !== size) throw new RangeError('the size is wrong')
  return output
}
