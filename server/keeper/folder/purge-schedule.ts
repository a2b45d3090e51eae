/**
 * Decides when deleted bytes leave the folder's files (K11c). A purge rewrites the whole folder, so deletions that
 * expose neither a link nor an item share one.
 */
import type { Millis } from '../../../shared/host/ports.ts'
import { DAY } from '../limits.ts'
import type { KeeperStorage } from '../leveldb/storage.ts'

/** Its value is the wall time at which a purge is due. It is stored, so that restarts do not put the purge off. */
const KEY = 'purge'

export class PurgeSchedule {
  readonly #storage: KeeperStorage
  #dueAt: Millis = Infinity
  #running: Promise<void> = Promise.resolve()

  constructor(storage: KeeperStorage) {
    this.#storage = storage
  }

  /** A time that is too far ahead comes from a clock that was wrong. */
  get isDue(): boolean {
    return this.#dueAt !== Infinity && !(this.#dueAt > Date.now() && this.#dueAt <= Date.now() + DAY)
  }

  async load(): Promise<void> {
    const stored = await this.#storage.get(KEY)
    if (stored !== undefined) this.#dueAt = Number(Buffer.from(stored).toString()) || 0
  }

  /** The first sweep after this much time purges. */
  async request(within: Millis): Promise<void> {
    if (Date.now() + within >= this.#dueAt) return
    this.#dueAt = Date.now() + within
    await this.#save()
  }

  /** Resolves once all deletions so far are purged. */
  async flush(): Promise<void> {
    await (this.#dueAt === Infinity ? this.#running : this.purge())
  }

  async purge(): Promise<void> {
    const dueAt = this.#dueAt
    this.#dueAt = Infinity
    try {
      await (this.#running = this.#storage.purge())
    } catch (error) {
      this.#dueAt = Math.min(dueAt, this.#dueAt)
      throw error
    }
    if (dueAt !== Infinity) await this.#save()
  }

  #save(): Promise<void> {
    const value = Buffer.from(String(this.#dueAt))
    return this.#storage.write([
      this.#dueAt === Infinity ? { type: 'del', key: KEY } : { type: 'put', key: KEY, value },
    ])
  }
}
