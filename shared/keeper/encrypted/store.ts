/**
 * A keeper's key-value store in memory, which turns its changes into records of the encrypted log. A write resolves
 * before the server has it. That is safe if the owner sends `takeRecord()` ahead of every message of the keeper,
 * because the server forwards a message only once the records before it are durable (output commit, K43).
 */
import type { SaveError } from '../../host/ports.ts'
import type { DamageReports, KeyChange, KeyValueStore } from '../key-value.ts'
import { KeyedQueue } from '../keyed-queue.ts'
import { encodeLogRecord, tagOf, type DecodedLog, type LogChanges } from './records.ts'

export interface OutgoingRecord {
  readonly bytes: Uint8Array
  readonly isCheckpoint: boolean
}

/** A checkpoint is due once the log is twice as long as its contents, and longer than them by this many bytes. */
const GARBAGE_MIN = 16 * 1024

export class EncryptedStore implements KeyValueStore {
  /** A tab has no operator to report to. */
  readonly problems: DamageReports = { report() {}, resolve() {}, warn() {} }
  readonly #key: Uint8Array
  readonly #onWrite: () => Promise<void>
  readonly #queues = new KeyedQueue()
  readonly #values = new Map<string, Uint8Array>()
  readonly #unsent = new Map<string, Uint8Array | null>()
  /** The tag of the log's last record. Null if the next record must be a checkpoint. */
  #lastTag: Uint8Array | null
  readonly #maxSize: number
  #logBytes = 0
  #liveBytes = 0

  /**
   * A null `log` starts a new one. `onWrite` is called after each write, and may delay it for backpressure. A record
   * that would take the log beyond `maxSize` bytes becomes a checkpoint.
   */
  constructor(key: Uint8Array, log: DecodedLog | null, onWrite: () => Promise<void>, maxSize = Infinity) {
    this.#maxSize = maxSize
    this.#key = key
    this.#onWrite = onWrite
    for (const { bytes, changes } of log?.records ?? []) {
      this.#apply(changes)
      this.#logBytes += bytes.length
    }
    this.#lastTag = log?.isWhole === true ? tagOf(log.records.at(-1)!.bytes) : null
  }

  async get(key: string): Promise<Uint8Array | undefined> {
    return this.#values.get(key)?.slice()
  }

  async under(prefix: string): Promise<readonly (readonly [key: string, value: Uint8Array])[]> {
    return this.#keysUnder(prefix).map((key) => [key, this.#values.get(prefix + key)!.slice()])
  }

  async keysUnder(prefix: string, limit = Infinity): Promise<readonly string[]> {
    return this.#keysUnder(prefix).slice(0, limit)
  }

  /** The keys as they are now, for a caller that cannot wait. */
  get keys(): readonly string[] {
    return [...this.#values.keys()]
  }

  write(given: readonly KeyChange[]): Promise<void> {
    const changes: LogChanges = given.map((one) => [one.key, one.type === 'put' ? new Uint8Array(one.value) : null])
    this.#apply(changes)
    for (const [key, value] of changes) this.#unsent.set(key, value)
    return this.#onWrite()
  }

  serialized<T>(key: string, run: () => Promise<T>): Promise<T> {
    return this.#queues.run(key, run)
  }

  saveErrorOf(): SaveError {
    return { type: 'lost' }
  }

  /** All writes since the last call as one record, which the caller must append. Null if there were none. */
  takeRecord(): OutgoingRecord | null {
    if (this.#unsent.size === 0) return null
    const mayAppend =
      this.#lastTag !== null && this.#logBytes - this.#liveBytes <= Math.max(GARBAGE_MIN, this.#liveBytes)
    const appended = mayAppend ? encodeLogRecord(this.#key, this.#lastTag, [...this.#unsent]) : null
    const isCheckpoint = appended === null || this.#logBytes + appended.length > this.#maxSize
    const bytes = isCheckpoint ? encodeLogRecord(this.#key, null, [...this.#values]) : appended
    this.#unsent.clear()
    this.#lastTag = tagOf(bytes)
    this.#logBytes = (isCheckpoint ? 0 : this.#logBytes) + bytes.length
    return { bytes, isCheckpoint }
  }

  #keysUnder(prefix: string): readonly string[] {
    return this.keys
      .filter((key) => key.startsWith(prefix))
      .map((key) => key.slice(prefix.length))
      .toSorted()
  }

  #apply(changes: LogChanges): void {
    for (const [key, value] of changes) {
      this.#liveBytes += sizeOf(key, value) - sizeOf(key, this.#values.get(key) ?? null)
      if (value === null) this.#values.delete(key)
      else this.#values.set(key, value)
    }
  }
}

const sizeOf = (key: string, value: Uint8Array | null): number => (value === null ? 0 : key.length + value.length)
