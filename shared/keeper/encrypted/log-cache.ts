/**
 * A tab's copy of the encrypted log, so that the next run downloads only what is new (K44a). The server compares it with
 * its own bytes, so a copy may be lost, outdated or damaged.
 */
import type { Clock, Millis } from '../../host/ports.ts'
import { LOG_BYTES_MAX } from './protocol.ts'
import type { OutgoingRecord } from './store.ts'

export interface LogPart {
  readonly offset: number
  readonly bytes: Uint8Array
}

/** The storage for one log. */
export interface LogCache {
  /** In the order of their offsets. */
  load(): Promise<readonly LogPart[]>
  /** Stores a part, and deletes those at or after its offset. Never throws. */
  write(part: LogPart): void
}

/** A run starts without the cache if the browser's storage hangs. */
const LOAD_TIMEOUT: Millis = 1_000
/** Writes are batched, so that they do not compete with the save of each edit. */
const WRITE_DELAY: Millis = 500
/** More stored parts are rewritten as one. */
const PARTS_MAX = 100

/** One run's use of the cache. */
export class CachedLog {
  readonly #cache: LogCache | undefined
  readonly #clock: Pick<Clock, 'now' | 'wake'>
  #unwritten: LogPart[] = []
  #size = 0
  #cancelTimer: (() => void) | null = null
  #isClosed = false

  constructor(cache: LogCache | undefined, clock: Pick<Clock, 'now' | 'wake'>) {
    this.#cache = cache
    this.#clock = clock
  }

  /** The cached bytes up to the first gap. Never rejects. */
  async load(): Promise<Uint8Array> {
    const [cache, clock] = [this.#cache, this.#clock]
    if (cache === undefined) return new Uint8Array()
    return new Promise((resolve) => {
      const cancel = clock.wake(clock.now() + LOAD_TIMEOUT, () => resolve(new Uint8Array()))
      void cache
        .load()
        .then((parts) => {
          const bytes = join(0, parts)
          if (parts.length > PARTS_MAX && this.#size === 0) this.write({ offset: 0, bytes })
          return bytes
        })
        .then(resolve, () => resolve(new Uint8Array()))
        .finally(cancel)
    })
  }

  /** Replaces everything from the part's offset on with bytes that the server has. */
  write(part: LogPart): void {
    if (this.#isClosed) return
    if (part.offset !== this.#size) this.#unwritten = []
    this.#unwritten.push(part)
    this.#size = part.offset + part.bytes.length
    this.#cancelTimer ??= this.#clock.wake(this.#clock.now() + WRITE_DELAY, () => this.flush())
  }

  /** Call once the server has stored the record. */
  append({ bytes, isCheckpoint }: OutgoingRecord): void {
    this.write({ offset: isCheckpoint ? 0 : this.#size, bytes })
  }

  flush(): void {
    this.#cancelTimer?.()
    this.#cancelTimer = null
    const parts = this.#unwritten.splice(0)
    const offset = parts[0]?.offset
    if (offset !== undefined) this.#cache?.write({ offset, bytes: join(offset, parts) })
  }

  close(): void {
    this.flush()
    this.#isClosed = true
  }
}

/** The bytes from `start` up to the first gap. Where parts overlap, the later one counts. */
function join(start: number, parts: readonly LogPart[]): Uint8Array {
  let [count, end] = [0, start]
  for (const { offset, bytes } of parts) {
    if (offset > end || offset + bytes.length > LOG_BYTES_MAX) break
    end = offset + bytes.length
    count++
  }
  const joined = new Uint8Array(end - start)
  for (const { offset, bytes } of parts.slice(0, count)) joined.set(bytes.subarray(0, end - offset), offset - start)
  return joined
}
