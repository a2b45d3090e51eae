/** The encrypted logs in a folder, and their `store/` records, which are all in memory too. */
import type { Millis } from '../../../shared/host/ports.ts'
import type { PeekedPart } from '../../../shared/keeper/encrypted/peek-protocol.ts'
import { reasonOf, type Logger } from '../../log.ts'
import {
  deleteLog,
  discardUnfinished,
  extentOf,
  PagedLog,
  pageWrites,
  peekLog,
  UNFINISHED_PREFIX,
} from '../encrypted/paged-log.ts'
import type { ExpiryClock } from '../expiry-clock.ts'
import { HOUR, type Pool } from '../limits.ts'
import type { Kept, LogStorage, NewList, HeldLog } from '../store.ts'
import type { KeeperStorage } from '../leveldb/storage.ts'
import { encodeStoreRecord, keptOf, readStoreRecord, STORE_PREFIX, type StoreRecord } from '../store-record.ts'

const sizeOf = ({ roomUse, bytes = 0 }: StoreRecord): number => roomUse?.bytes ?? bytes

export class FolderLogs implements LogStorage {
  /** The size of all logs together. */
  readonly bytes: Record<Pool, number> = { lists: 0, rooms: 0 }
  readonly #storage: KeeperStorage
  readonly #clock: ExpiryClock
  readonly #log: Logger
  /** Null stands for a damaged record. */
  readonly #records = new Map<string, StoreRecord | null>()
  /** The least recently used first. */
  readonly #rooms = new Set<string>()
  /** The rooms that are not open and may be unused, in the same order. */
  readonly #unusedRooms = new Set<string>()
  readonly #open = new Set<string>()

  constructor(storage: KeeperStorage, clock: ExpiryClock, log: Logger) {
    this.#storage = storage
    this.#clock = clock
    this.#log = log
  }

  /** Reports damaged records, and leaves them out. */
  async load(): Promise<readonly (readonly [id: string, kept: Kept])[]> {
    const storage = this.#storage
    for (const id of await storage.keysUnder(UNFINISHED_PREFIX)) await this.#discardUnfinished(id)
    const records = (await storage.under(STORE_PREFIX))
      .map(([id, value]) => [id, readStoreRecord(value)] as const)
      .toSorted(([, a], [, b]) => (a?.roomUse?.at ?? 0) - (b?.roomUse?.at ?? 0))
    for (const [id, record] of records) {
      // Releases up to 0.6.0 do not record the size of a list.
      const isMeasured = record === null || record.roomUse !== undefined || record.bytes !== undefined
      this.#set(id, isMeasured ? record : { ...record, bytes: await this.#measure(id) })
      if (record === null) {
        storage.problems.report('damaged-list', 'its token is lost, until somebody asks to keep it again', id)
      }
    }
    return records.flatMap(([id, record]) => (record === null ? [] : [[id, keptOf(record)] as const]))
  }

  /** Stores a new record. A log that the folder already has stays. */
  async create(id: string, { kind, tokenHash, markerId, checkpoint }: NewList, keptAt: number): Promise<void> {
    const { start, end } = await extentOf(this.#storage, id)
    const initial = end === 0 ? checkpoint : new Uint8Array()
    const bytes = end - start + initial.length
    const use = kind === 'room' ? { roomUse: { at: keptAt, bytes } } : { bytes }
    const record = { tokenHash, markerId, keptAt, initialBytes: initial.length, ...use }
    await this.#storage.write([
      { type: 'put', key: STORE_PREFIX + id, value: encodeStoreRecord(record) },
      ...pageWrites(id, 0, initial),
    ])
    this.#set(id, record)
    this.#storage.problems.resolve('damaged-list', id)
  }

  async delete(id: string): Promise<void> {
    await this.#storage.serialized(STORE_PREFIX + id, async () => {
      await deleteLog(this.#storage, id, STORE_PREFIX + id)
      this.#set(id, undefined)
    })
    this.#storage.problems.resolve('damaged-list', id)
  }

  isDamaged(id: string): boolean {
    return this.#records.get(id) === null
  }

  isOpen(id: string): boolean {
    return this.#open.has(id)
  }

  async hasRecords(id: string): Promise<boolean> {
    return this.#records.has(id) || (await extentOf(this.#storage, id)).end > 0
  }

  /** False if the record alone shows that data has arrived. */
  mayBeEmpty(id: string): boolean {
    const record = this.#records.get(id) ?? null
    return record !== null && sizeOf(record) === record.initialBytes
  }

  async hasData(id: string): Promise<boolean> {
    return !this.mayBeEmpty(id) || (await extentOf(this.#storage, id)).end !== this.#records.get(id)?.initialBytes
  }

  async isMarkedUnused(id: string): Promise<boolean> {
    const use = this.#records.get(id)?.roomUse
    // A server of 0.5.0 appends to the log without touching its record.
    return use?.isUnused === true && (await this.#measure(id)) === use.bytes
  }

  async oldestUnusedRoom(except: ReadonlySet<string>, usedBy: Millis): Promise<string | null> {
    for (const id of this.#usedBy(this.#unusedRooms, usedBy)) {
      if (except.has(id)) continue
      if (!(await this.isMarkedUnused(id)) && (await this.hasData(id))) this.#unusedRooms.delete(id)
      else if (!except.has(id)) return id
    }
    return null
  }

  usedAt(id: string): Millis {
    return this.#records.get(id)?.roomUse?.at ?? Infinity
  }

  bytesOf(id: string): number {
    const record = this.#records.get(id) ?? null
    return record === null ? 0 : sizeOf(record)
  }

  roomsUsedBy(time: Millis): readonly string[] {
    return [...this.#usedBy(this.#rooms, time)]
  }

  async open(id: string): Promise<HeldLog> {
    const use = this.#records.get(id)?.roomUse
    this.#open.add(id)
    const log = await this.#openPages(id).catch((error: unknown) => {
      this.#open.delete(id)
      void this.#saveUse(id, use?.bytes, use?.isUnused)
      throw error
    })
    return {
      wasUnused: use?.isUnused === true && use.bytes === log.size,
      get storedBytes() {
        return log.storedBytes
      },
      get size() {
        return log.size
      },
      read: (offset, length) => log.read(offset, length),
      append: async (parts, maxSize) => {
        const refusal = await log.append(parts, maxSize)
        if (refusal === null) this.#resize(id, log.storedBytes)
        return refusal
      },
      close: async (isUnused) => {
        this.#open.delete(id)
        // The next grant need not wait for these writes, because its own come after them.
        void this.#saveUse(id, log.size, isUnused)
        void this.#discardUnfinished(id)
      },
    }
  }

  peek(id: string, offset: number, length: number): Promise<PeekedPart> {
    return peekLog(this.#storage, id, offset, length)
  }

  async saveRead(id: string): Promise<void> {
    if (this.#open.has(id) || this.#clock.now() - this.usedAt(id) < HOUR) return
    await this.#saveUse(id, undefined, this.#records.get(id)?.roomUse?.isUnused)
  }

  async saveUse(): Promise<void> {
    await Promise.all([...this.#open].map((id) => this.#saveUse(id)))
  }

  /** `rooms` has the least recently used first. */
  *#usedBy(rooms: ReadonlySet<string>, time: Millis): Generator<string> {
    for (const id of rooms) {
      if (this.usedAt(id) <= time) yield id
      // After the clock was set back, older rooms follow those that were used in the future.
      else if (this.usedAt(id) <= Date.now()) return
    }
  }

  async #openPages(id: string): Promise<PagedLog> {
    await this.#storage.checkSpace()
    const log = await PagedLog.open(this.#storage, id)
    const use = this.#records.get(id)?.roomUse
    // Otherwise a crash could leave a room with commands marked as unused.
    if (use?.isUnused === true) {
      this.#noteUse(id, log.size)
      await this.#write(id)
    } else if (use === undefined) this.#noteUse(id, log.size)
    else void this.#saveUse(id, log.size)
    return log
  }

  /** Keeps the totals and the orders in step with the record. Undefined removes it. */
  #set(id: string, record: StoreRecord | null | undefined): void {
    const count = (one: StoreRecord | null | undefined, sign: number): void => {
      if (one) this.bytes[one.roomUse === undefined ? 'lists' : 'rooms'] += sign * sizeOf(one)
    }
    count(this.#records.get(id), -1)
    count(record, 1)
    if (record === undefined) this.#records.delete(id)
    else this.#records.set(id, record)
    this.#rooms.delete(id)
    this.#unusedRooms.delete(id)
    if (record?.roomUse === undefined) return
    this.#rooms.add(id)
    if (!this.#open.has(id) && (record.roomUse.isUnused === true || this.mayBeEmpty(id))) this.#unusedRooms.add(id)
  }

  /** For each append, so it leaves the orders alone. */
  #resize(id: string, bytes: number): void {
    const record = this.#records.get(id)!
    const { roomUse } = record
    this.bytes[roomUse === undefined ? 'lists' : 'rooms'] += bytes - sizeOf(record)
    this.#records.set(id, { ...record, ...(roomUse === undefined ? { bytes } : { roomUse: { ...roomUse, bytes } }) })
  }

  #noteUse(id: string, size?: number, isUnused = false): void {
    const record = this.#records.get(id) ?? null
    if (record === null) return
    const bytes = size ?? sizeOf(record)
    const roomUse = { at: this.#clock.now(), bytes, ...(isUnused && { isUnused }) }
    this.#set(id, { ...record, ...(record.roomUse === undefined ? { bytes } : { roomUse }) })
  }

  /** Never rejects. */
  #saveUse(id: string, size?: number, isUnused?: boolean): Promise<void> {
    this.#noteUse(id, size, isUnused)
    return this.#write(id).catch(this.#logFailure)
  }

  /** Serialized with `delete`, so that it cannot bring a record back. */
  #write(id: string): Promise<void> {
    const key = STORE_PREFIX + id
    return this.#storage.serialized(key, async () => {
      const record = this.#records.get(id) ?? null
      if (record !== null) await this.#storage.write([{ type: 'put', key, value: encodeStoreRecord(record) }])
    })
  }

  async #measure(id: string): Promise<number> {
    const { start, end } = await extentOf(this.#storage, id)
    return end - start
  }

  /** After a failure, the log's next opening tries again. */
  #discardUnfinished(id: string): Promise<void> {
    return discardUnfinished(this.#storage, id).catch(this.#logFailure)
  }

  readonly #logFailure = (error: unknown): void => this.#log('not-stored', { why: reasonOf(error) })
}
