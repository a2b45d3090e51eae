/** Downloads an encrypted log in parts, without its lock (O31). */
import { TAG_BYTES } from '../../mesh/encryption.ts'
import type { PeekedPart } from './peek-protocol.ts'
import { PART_BYTES } from './protocol.ts'

/** Resolves to null if the server has no such log. */
type ReadPart = (offset: number, length: number) => Promise<PeekedPart | null>

/** Small, so that the first parts of twenty logs fit into one window. */
const FIRST_PART = 8 * 1024
/** A download starts again when a checkpoint replaces the log. */
const ATTEMPTS = 5

/**
 * Null if the server has no such log, and `changing` if checkpoints kept replacing it. The bytes after the records that
 * were complete at the start may be anything. If the log still begins with `cached`,
 * only the rest is downloaded.
 */
export async function peekDownload(
  read: ReadPart,
  cached: Uint8Array = new Uint8Array(),
): Promise<Uint8Array | 'changing' | null> {
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    // Ciphertext never repeats, so its last bytes identify a prefix.
    const tag = attempt === 0 ? cached.subarray(-TAG_BYTES) : new Uint8Array()
    const start = attempt === 0 ? cached.length - tag.length : 0
    const first = await read(start, FIRST_PART)
    if (first === null || first.size === 0) return null
    if (first.size < start + tag.length || tag.some((byte, at) => byte !== first.bytes[at])) continue
    const log = new Uint8Array(first.size)
    log.set(cached.subarray(0, start))
    const offsets: number[] = []
    for (let offset = start + FIRST_PART; offset < log.length; offset += PART_BYTES) offsets.push(offset)
    const rest = await Promise.all(offsets.map((offset) => read(offset, Math.min(PART_BYTES, log.length - offset))))
    if (rest.some((part) => part?.generation !== first.generation)) continue
    for (const [k, part] of [first, ...rest].entries()) {
      const offset = offsets[k - 1] ?? start
      log.set(part!.bytes.subarray(0, log.length - offset), offset)
    }
    return log
  }
  return 'changing'
}
