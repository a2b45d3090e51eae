/** Downloads the part of the encrypted log that this tab has not cached (K44a), in parts that suit the network (K44b). */
import type { Millis } from '../../host/ports.ts'
import { checksum } from '../../wire/hash.ts'
import { toBase64url } from '../../wire/base64url.ts'
import type { CachedLog } from './log-cache.ts'
import { WINDOW_MIN, type LogStream } from './log-stream.ts'
import type { FirstPartRequest, LogGrant } from './protocol.ts'

interface Granted {
  readonly cached: Uint8Array
  /** The answer to `firstPartAfter(cached)`. */
  readonly grant: LogGrant
  /** How long that answer took. */
  readonly duration: Millis
}

export function firstPartAfter(cached: Uint8Array): FirstPartRequest {
  return { cached: { size: cached.length, sum: toBase64url(checksum(cached)) }, length: WINDOW_MIN }
}

/** Resolves to the whole log, or to null if the stream has ended. What has arrived until then is cached. */
export async function downloadLog(
  stream: LogStream,
  cache: CachedLog,
  { cached, grant, duration }: Granted,
): Promise<Uint8Array | null> {
  const { size, offset: start } = grant
  if (start !== 0 && start !== cached.length) stream.fail('malformed')
  if (stream.isClosed) return null
  const log = new Uint8Array(size)
  const receive = (offset: number, bytes: Uint8Array | null): void => {
    if (bytes === null) return
    log.set(bytes, offset)
    cache.write({ offset, bytes })
  }
  log.set(cached.subarray(0, start))
  receive(start, grant.bytes)
  let next = start + grant.bytes.length
  if (next < size) stream.measured(grant.bytes.length, duration)
  const reads: Promise<void>[] = []
  while (next < size && !stream.isClosed) {
    const [offset, length] = [next, Math.min(stream.partBytes, size - next)]
    const reading = stream.read({ type: 'read', offset, length }, length)
    reads.push(reading.then((bytes) => receive(offset, bytes)))
    next += length
    // The next part's size depends on the answers until then.
    if (stream.backlog > 0) await stream.drained()
  }
  await Promise.all(reads)
  return stream.isClosed ? null : log
}
