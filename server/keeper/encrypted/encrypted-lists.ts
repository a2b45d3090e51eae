/**
 * The kept lists and rooms that the server cannot read. It stores their logs, and grants each to one tab at a time (K41).
 */
import { randomBytes } from 'node:crypto'
import { systemClock } from '../../../shared/adapters/clock.ts'
import type { Millis, TabId } from '../../../shared/host/ports.ts'
import type { KeepDecision } from '../../../shared/keeper/decision.ts'
import type { PeekedPart, PeekRequest } from '../../../shared/keeper/encrypted/peek-protocol.ts'
import {
  LOG_BYTES_MAX,
  type AcquireRequest,
  type AppendRequest,
  type DecisionRequest,
  type LogGrant,
} from '../../../shared/keeper/encrypted/protocol.ts'
import type { Answer, ServerToClient, SignalingRefusal } from '../../../shared/signaling.ts'
import { reasonOf, type Logger } from '../../log.ts'
import type { EncryptedLogs, StoreClient, TakeSeat, VirtualPeerSlot } from '../../signaling/virtual-peers.ts'
import type { ListKind, LoadedList, RequestedList } from '../list-kind.ts'
import type { ListQuota } from '../readable/list-quota.ts'
import type { LimitRefusal } from '../readable/open-list-limits.ts'
import type { KeeperStorage } from '../folder/storage.ts'
import { hashToken, matchesHash } from '../token-hash.ts'
import type { OpenLog } from './hold.ts'
import { LogLock } from './log-lock.ts'
import {
  deleteLog,
  discardUnfinished,
  extentOf,
  PagedLog,
  pageWrites,
  peekLog,
  UNFINISHED_PREFIX,
} from './paged-log.ts'
import { encodeStoreRecord, readStoreRecord, STORE_PREFIX, type StoreRecord } from '../folder/store-record.ts'

interface EncryptedListsOptions {
  readonly storage: KeeperStorage
  readonly quota: ListQuota
  readonly roomQuota: ListQuota
  /** False as soon as a list is stopped, although its records are still there. */
  readonly isKept: (room: string) => boolean
  readonly onHolderChanged: (room: string) => void
  readonly takeSeat: TakeSeat
  readonly log: Logger
  readonly count: (event: string) => void
}

export class EncryptedLists implements ListKind, EncryptedLogs {
  readonly #options: EncryptedListsOptions
  readonly #clock = systemClock()
  /** By room id. Null stands for a damaged record. */
  readonly #records = new Map<string, StoreRecord | null>()
  readonly #locks = new Map<string, LogLock>()
  /** The quota in which each open log has its slot. */
  readonly #open = new Map<string, ListQuota>()
  #isClosed = false

  constructor(options: EncryptedListsOptions) {
    this.#options = options
  }

  async load(): Promise<readonly LoadedList[]> {
    const { storage } = this.#options
    for (const room of await storage.keysUnder(UNFINISHED_PREFIX)) await this.#discardUnfinished(room)
    return (await storage.under(STORE_PREFIX)).flatMap(([room, value]) => {
      const record = readStoreRecord(value)
      this.#records.set(room, record)
      if (record !== null) return { ...record, kind: this, secret: null, room, isRoom: 'roomUse' in record }
      storage.problems.report('damaged-list', 'its token is lost, until somebody asks to keep it again', room)
      return []
    })
  }

  requested(room: string, { token, markerId, checkpoint, isRoom }: DecisionRequest & { type: 'keep' }): RequestedList {
    const { storage } = this.#options
    const tokenHash = hashToken(token)
    const save = async ({ at }: KeepDecision): Promise<void> => {
      const { start, end } = await extentOf(storage, room)
      const initial = end === 0 ? checkpoint : new Uint8Array()
      const roomUse = { at, bytes: end - start + initial.length }
      const record = { tokenHash, markerId, keptAt: at, initialBytes: initial.length, ...(isRoom && { roomUse }) }
      await storage.write([
        { type: 'put', key: STORE_PREFIX + room, value: encodeStoreRecord(record) },
        ...pageWrites(room, 0, initial),
      ])
      this.#records.set(room, record)
      storage.problems.resolve('damaged-list', room)
    }
    return { list: { kind: this, secret: null, tokenHash, markerId, isRoom: isRoom === true }, save }
  }

  recordOf(room: string): StoreRecord | null {
    return this.#records.get(room) ?? null
  }

  /** The size of all rooms' logs together. */
  get roomBytes(): number {
    return [...this.#records.values()].reduce((sum, record) => sum + (record?.roomUse?.bytes ?? 0), 0)
  }

  /** True for a room whose log nobody has held or asked for since this wall time. */
  isUnusedSince(room: string, time: Millis): boolean {
    return !this.#open.has(room) && (this.recordOf(room)?.roomUse?.at ?? Infinity) <= time
  }

  /** Stores that the held rooms are in use, so that a crash after a long hold does not expire them. */
  saveUseOfHeld(): void {
    for (const room of this.#open.keys()) this.#saveUse(room)
  }

  isDamaged(room: string): boolean {
    return this.#records.get(room) === null
  }

  async acquire(room: string, client: StoreClient, request: AcquireRequest): Promise<Answer<LogGrant>> {
    const record = this.recordOf(room)
    if (record === null || this.#isClosed || !this.#options.isKept(room)) return { ok: false, refusal: 'not-here' }
    if (!matchesHash(request.token, record.tokenHash)) return { ok: false, refusal: 'malformed' }
    return (this.lockOf(room) ?? this.#createLock(room)).acquire(client, request)
  }

  /** This is no use of the room (K53). A list, and a room with another token, count as missing. */
  async peek({ room, token, offset, length }: PeekRequest): Promise<Answer<PeekedPart>> {
    const { storage, isKept } = this.#options
    const record = this.recordOf(room)
    if (this.#isClosed || this.isDamaged(room)) return { ok: false, refusal: 'not-stored' }
    if (record?.roomUse === undefined || !isKept(room) || !matchesHash(token, record.tokenHash)) {
      return { ok: false, refusal: 'not-here' }
    }
    const part = await this.#attempt('not-opened', () => peekLog(storage, room, offset, length))
    return part === 'not-stored' ? { ok: false, refusal: part } : { ok: true, ...part }
  }

  lockOf(room: string): LogLock | undefined {
    return this.#locks.get(room)
  }

  /** Only checks that a tab could acquire the log. */
  async open(): Promise<boolean> {
    return (await this.#attempt('not-opened', () => this.#options.quota.checkSpace())) !== 'not-stored'
  }

  isReceiving(room: string): boolean {
    return this.#open.has(room)
  }

  async hasData(room: string): Promise<boolean> {
    const record = this.recordOf(room)
    // Saves two reads for each room at every start.
    if (record?.roomUse !== undefined && record.roomUse.bytes !== record.initialBytes) return true
    return extentOf(this.#options.storage, room).then(
      ({ end }) => end !== this.#records.get(room)?.initialBytes,
      () => true,
    )
  }

  async hasRecords(room: string): Promise<boolean> {
    return this.#records.has(room) || (await extentOf(this.#options.storage, room)).end > 0
  }

  async close(room: string, timeout: Millis): Promise<void> {
    await this.lockOf(room)?.close(timeout)
    this.#locks.delete(room)
  }

  /** Hands nothing over. A tab that became the only voter and then closed would make the other devices wait. */
  async closeAll(): Promise<void> {
    this.#isClosed = true
    await Promise.all([...this.#locks.keys()].map((room) => this.close(room, 0)))
    this.#clock.close()
  }

  async delete(room: string): Promise<void> {
    const { storage } = this.#options
    await storage.serialized(STORE_PREFIX + room, async () => {
      await deleteLog(storage, room, STORE_PREFIX + room)
      this.#records.delete(room)
    })
    storage.problems.resolve('damaged-list', room)
  }

  #createLock(room: string): LogLock {
    const lock = new LogLock({
      clock: this.#clock,
      wallTime: () => Date.now(),
      openLog: (client) => this.#openLog(room, client),
      takeSeat: (keeper, listener) => this.#takeSeat(room, keeper, listener),
      changed: () => this.#options.onHolderChanged(room),
    })
    this.#locks.set(room, lock)
    return lock
  }

  #takeSeat(room: string, tab: TabId, listener: ServerToClient): VirtualPeerSlot {
    if (!this.#open.has(room)) throw new Error('the log was evicted while it was being opened')
    // With a token that nobody knows, the keeper neither replaces a tab nor can be replaced.
    return this.#options.takeSeat({ room, tab, token: randomBytes(16).toString('base64url') }, listener)
  }

  async #openLog(room: string, client: StoreClient): Promise<OpenLog | SignalingRefusal> {
    const { storage, count } = this.#options
    const quota = this.recordOf(room)?.roomUse === undefined ? this.#options.quota : this.#options.roomQuota
    if (!this.#takeSlot(room, client, quota)) {
      count('refused:too-many-open-lists')
      this.#saveUse(room)
      return 'too-many-lists'
    }
    const log = await this.#attempt('not-opened', async () => {
      await quota.checkSpace()
      const opened = await PagedLog.open(storage, room)
      if (opened.size <= bytesMax(quota)) return opened
      this.#reportLimit('list-too-large')
      return 'too-large' as const
    })
    if (typeof log === 'string') {
      this.#releaseSlot(room)
      // A room must not expire while its players are being turned away (K53a).
      this.#saveUse(room)
      return log
    }
    this.#saveUse(room, log.size)
    return {
      size: log.size,
      maxSize: bytesMax(quota),
      read: (offset, length) => log.read(offset, length),
      append: (parts) => this.#append(room, log, parts, bytesMax(quota)),
      close: () => {
        this.#saveUse(room, log.size)
        this.#releaseSlot(room)
        void this.#discardUnfinished(room)
      },
    }
  }

  async #append(
    room: string,
    log: PagedLog,
    parts: readonly AppendRequest[],
    maxSize: number,
  ): Promise<SignalingRefusal | null> {
    const refusal = await this.#attempt('not-stored', () => log.append(parts, maxSize))
    if (refusal === null) this.#noteUse(room, log.storedBytes)
    if (refusal === 'too-large') this.#reportLimit('list-too-large')
    return refusal
  }

  /** Returns false for a list, whose use is not recorded. */
  #noteUse(room: string, bytes?: number): boolean {
    const record = this.recordOf(room)
    if (record?.roomUse === undefined) return false
    this.#records.set(room, { ...record, roomUse: { at: Date.now(), bytes: bytes ?? record.roomUse.bytes } })
    return true
  }

  /** No grant waits for this write. It is serialized with `delete`, so that it cannot bring a record back. */
  #saveUse(room: string, bytes?: number): void {
    if (!this.#noteUse(room, bytes)) return
    const [{ storage }, key] = [this.#options, STORE_PREFIX + room]
    const save = async (): Promise<void> => {
      const record = this.recordOf(room)
      if (record !== null) await storage.write([{ type: 'put', key, value: encodeStoreRecord(record) }])
    }
    void this.#attempt('not-stored', () => storage.serialized(key, save))
  }

  /** After a failure, the log's next opening tries again. */
  async #discardUnfinished(room: string): Promise<void> {
    await this.#attempt('not-stored', () => discardUnfinished(this.#options.storage, room))
  }

  #takeSlot(room: string, client: StoreClient, quota: ListQuota): boolean {
    const { address } = client
    const isTaken = quota.takeSlot(room, address, {
      usage: () => ({ room, address, bytes: 0, isIdle: false, isEmpty: false }),
      evict: () => {
        this.#reportLimit('too-many-open-lists')
        this.#releaseSlot(room)
        this.lockOf(room)?.fence(client, 'too-many-lists')
      },
    })
    if (isTaken) this.#open.set(room, quota)
    return isTaken
  }

  #releaseSlot(room: string): void {
    this.#open.get(room)?.releaseSlot(room)
    this.#open.delete(room)
  }

  #reportLimit(refusal: LimitRefusal): void {
    this.#options.count(`refused:${refusal}`)
    this.#options.log('over-limit', { why: refusal })
  }

  /** Logs a failure as `event`. */
  #attempt<T>(event: 'not-opened' | 'not-stored', action: () => Promise<T>): Promise<T | 'not-stored'> {
    return action().catch((error: unknown) => {
      this.#options.log(event, { why: reasonOf(error) })
      return 'not-stored'
    })
  }
}

const bytesMax = (quota: ListQuota): number => Math.min(quota.listBytes(), LOG_BYTES_MAX)
