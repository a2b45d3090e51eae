/** What a folder keeps. One process has the folder, so its entries are all in memory, with an index for each search. */
import type { Millis } from '../../../shared/host/ports.ts'
import { KeyedQueue } from '../../../shared/keeper/keyed-queue.ts'
import type { Logger } from '../../log.ts'
import type { ExpiryClock } from '../expiry-clock.ts'
import { DAY, type Pool, type Usage } from '../limits.ts'
import type { ReadableLists } from '../readable/readable-lists.ts'
import {
  poolOf,
  type Catalog,
  type CatalogEntry,
  type CatalogTransaction,
  type Kept,
  type NewList,
  type StoredDecision,
} from '../store.ts'
import type { DecisionStore } from '../decision-store.ts'
import type { FolderLogs } from './folder-logs.ts'
import type { PurgeSchedule } from './purge-schedule.ts'
import type { KeeperStorage } from '../leveldb/storage.ts'
import { isStopped } from '../store-record.ts'

interface FolderCatalogOptions {
  readonly storage: KeeperStorage
  readonly decisions: DecisionStore
  readonly logs: FolderLogs
  readonly readable: ReadableLists
  readonly purges: PurgeSchedule
  readonly clock: ExpiryClock
  readonly log: Logger
  readonly changed: (id: string) => void
}

export class FolderCatalog implements Catalog {
  readonly #options: FolderCatalogOptions
  readonly #transactions = new KeyedQueue()
  readonly #kept = new Map<string, Kept>()
  /** Includes the entries that are being created. */
  readonly #counts: Record<Pool, number> = { lists: 0, rooms: 0 }
  readonly #idsByMarker = new Map<string, readonly string[]>()
  /** The entries whose data is not known to have arrived, oldest first. */
  readonly #awaited: Record<Pool, Set<string>> = { lists: new Set(), rooms: new Set() }
  /** Stopped lists whose link may be in the folder's files although their records are gone. */
  readonly #unpurged = new Set<string>()
  #readableBytes = 0

  constructor(options: FolderCatalogOptions) {
    this.#options = options
  }

  get usage(): Readonly<Record<Pool, Usage>> {
    const { bytes } = this.#options.logs
    return {
      lists: { count: this.#counts.lists, bytes: bytes.lists + this.#readableBytes },
      rooms: { count: this.#counts.rooms, bytes: bytes.rooms },
    }
  }

  get stopCount(): number {
    return this.#options.decisions.stopCount
  }

  async load(): Promise<void> {
    const { decisions, readable, logs, purges, log } = this.#options
    await purges.load()
    await decisions.load()
    const lists = new Map(await readable.load())
    for (const [id, kept] of await logs.load()) {
      if (!lists.has(id)) lists.set(id, kept)
      else {
        log('forgotten', { why: 'an older version has kept this encrypted list readable since' })
        await this.#deleteLog(id)
      }
    }
    for (const id of decisions.pending) this.#unpurged.add(id)
    for (const [id, kept] of [...lists].toSorted(([, a], [, b]) => a.keptAt - b.keptAt)) await this.#resume(id, kept)
    await this.measure()
  }

  async measure(): Promise<void> {
    const { readable } = this.#options
    this.#readableBytes = await readable.size().catch(() => this.#readableBytes)
  }

  entry(id: string): CatalogEntry {
    const { decisions, logs } = this.#options
    return { kept: this.#kept.get(id) ?? null, decision: decisions.get(id), isDamaged: logs.isDamaged(id) }
  }

  transact<T>(id: string, task: (transaction: CatalogTransaction) => Promise<T>): Promise<T> {
    return this.#transactions.run(id, () => task(this.#transactionOf(id)))
  }

  settled(): Promise<void> {
    return this.#transactions.settled()
  }

  async oldestUnused(pool: Pool, except: ReadonlySet<string>, usedBy: Millis): Promise<string | null> {
    const { logs, readable } = this.#options
    if (pool === 'rooms') return logs.oldestUnusedRoom(except, usedBy)
    for (const id of this.#awaited.lists) {
      const isBusy = (): boolean => except.has(id) || logs.isOpen(id) || readable.isReceiving(id)
      if (!isBusy() && !(await this.#hasData(id)) && !isBusy()) return id
    }
    return null
  }

  async withoutData(keptBy: Millis): Promise<readonly string[]> {
    const { lists, rooms } = this.#awaited
    return [...lists, ...rooms].filter((id) => this.#kept.get(id)!.keptAt <= keptBy)
  }

  async roomsUsedBy(time: Millis): Promise<readonly string[]> {
    return this.#options.logs.roomsUsedBy(time)
  }

  async withMarker(markerIds: readonly string[]): Promise<readonly (readonly [string, Kept])[]> {
    const ids = markerIds.flatMap((markerId) => this.#idsByMarker.get(markerId) ?? [])
    return ids.map((id) => [id, this.#kept.get(id)!])
  }

  async pendingStops(): Promise<readonly string[]> {
    return [...this.#options.decisions.pending]
  }

  async surplusStops(max: number, storedBy: Millis): Promise<readonly (readonly [string, number])[]> {
    return this.#options.decisions.surplus(max, storedBy)
  }

  #transactionOf(id: string): CatalogTransaction {
    const { logs } = this.#options
    const entry = (): CatalogEntry => this.entry(id)
    return {
      id,
      get entry() {
        return entry()
      },
      get usedAt() {
        return logs.usedAt(id)
      },
      get logBytes() {
        return logs.bytesOf(id)
      },
      isHeldElsewhere: false,
      hasRecords: () => this.#hasRecords(id),
      hasData: () => this.#hasData(id),
      isMarkedUnused: () => logs.isMarkedUnused(id),
      create: (list, decision, max) => this.#create(id, list, decision, max),
      saveDecision: (decision) => this.#saveDecision(id, decision),
      awaitRelease: () => Promise.resolve(),
      erase: () => this.#erase(id),
      forget: () => this.#forget(id),
    }
  }

  async #create(id: string, list: NewList, decision: StoredDecision, max: number): Promise<boolean> {
    const { kind, secret, tokenHash, markerId } = list
    const pool = poolOf(kind)
    if (this.#counts[pool] >= max) return false
    this.#counts[pool]++
    try {
      await this.#store(id, list, decision)
    } finally {
      this.#counts[pool]--
    }
    this.#add(id, {
      kind,
      secret,
      tokenHash,
      markerId,
      keptAt: kind === 'room' ? decision.at : this.#options.clock.now(),
    })
    this.#options.changed(id)
    return true
  }

  async #saveDecision(id: string, decision: StoredDecision | null): Promise<void> {
    await this.#options.decisions.save(id, decision)
    if (decision?.on === false) this.#remove(id)
    this.#options.changed(id)
  }

  async #erase(id: string): Promise<void> {
    const { decisions, readable, changed } = this.#options
    await this.#deleteLog(id)
    if (this.#unpurged.has(id) || (await readable.hasRecords(id))) await this.#purgeReadable(id)
    await decisions.save(id, { ...decisions.get(id)!, remains: 'erased' })
    changed(id)
  }

  async #forget(id: string): Promise<void> {
    const { decisions, readable, purges, changed } = this.#options
    const isReadable = this.#kept.get(id)?.kind === 'readable'
    await (isReadable ? readable.delete(id) : this.#deleteLog(id))
    this.#remove(id)
    try {
      if (isReadable) await purges.request(0)
      await decisions.save(id, null)
    } finally {
      changed(id)
    }
  }

  async #hasRecords(id: string): Promise<boolean> {
    const { storage, logs, readable } = this.#options
    return !storage.isNew && ((await readable.hasRecords(id)) || logs.hasRecords(id).catch(() => true))
  }

  async #hasData(id: string): Promise<boolean> {
    const { logs, readable } = this.#options
    const kept = this.#kept.get(id)
    if (kept === undefined) return true
    const awaited = this.#awaited[poolOf(kept.kind)]
    if (awaited.has(id) && (await (kept.kind === 'readable' ? readable : logs).hasData(id))) awaited.delete(id)
    return !awaited.has(id)
  }

  /** Keeps a list from the folder, unless it was stopped. */
  async #resume(id: string, kept: Kept): Promise<void> {
    const { decisions } = this.#options
    const { kind, keptAt } = kept
    const decision = decisions.get(id)
    if (decision?.remains === 'pending') return
    if (isStopped(kept, decision)) return decisions.save(id, { ...decision!, remains: 'pending' })
    // A server version that stores no decisions started keeping this list, perhaps after a Stop that is still stored.
    if (decision?.on !== true && kind !== 'room') {
      decisions.assumeKept(id, Math.max(Math.floor(keptAt), (decision?.at ?? 0) + 1))
    }
    this.#add(id, kept)
  }

  async #store(id: string, list: NewList, decision: StoredDecision): Promise<void> {
    const { storage, decisions, logs, readable, clock } = this.#options
    const { kind, secret } = list
    await storage.create()
    // The list may have been kept the other way until its record was damaged.
    if (secret === null) {
      await storage.checkSpace()
      if (await readable.hasRecords(id)) await this.#purgeReadable(id)
    } else if (await logs.hasRecords(id)) await this.#deleteLog(id)
    if (kind !== 'room') await decisions.save(id, decision)
    await (secret === null ? logs.create(id, list, decision.at) : readable.create(id, secret, clock.now()))
  }

  /** The log has neither link nor item, so its bytes may stay in the files for a day. */
  async #deleteLog(id: string): Promise<void> {
    const { logs, purges } = this.#options
    if (!(await logs.hasRecords(id))) return
    // The first request outlasts a crash, and the second a purge that starts in between.
    await purges.request(DAY)
    await logs.delete(id)
    await purges.request(DAY)
  }

  async #purgeReadable(id: string): Promise<void> {
    const { readable, purges } = this.#options
    this.#unpurged.add(id)
    // A node that was being created when the list closed is registered late, so repeat until no record is left.
    do {
      await readable.delete(id)
      await purges.purge()
    } while (await readable.hasRecords(id))
    this.#unpurged.delete(id)
    await this.measure()
  }

  #add(id: string, kept: Kept): void {
    const { logs, readable } = this.#options
    const pool = poolOf(kept.kind)
    this.#kept.set(id, kept)
    this.#counts[pool]++
    this.#idsByMarker.set(kept.markerId, [...(this.#idsByMarker.get(kept.markerId) ?? []), id])
    if (kept.secret !== null) readable.secrets.set(id, kept.secret)
    if (kept.secret !== null || logs.mayBeEmpty(id)) this.#awaited[pool].add(id)
  }

  #remove(id: string): void {
    const kept = this.#kept.get(id)
    if (kept === undefined) return
    const pool = poolOf(kept.kind)
    const others = this.#idsByMarker.get(kept.markerId)!.filter((other) => other !== id)
    this.#kept.delete(id)
    this.#counts[pool]--
    if (others.length === 0) this.#idsByMarker.delete(kept.markerId)
    else this.#idsByMarker.set(kept.markerId, others)
    this.#options.readable.secrets.delete(id)
    this.#awaited[pool].delete(id)
  }
}
