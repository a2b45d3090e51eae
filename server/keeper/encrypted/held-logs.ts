/** Serves the encrypted logs of lists and rooms: grants each to one tab at a time (K41), and limits its size. */
import { randomBytes } from 'node:crypto'
import { systemClock } from '../../../shared/adapters/clock.ts'
import type { Millis } from '../../../shared/host/ports.ts'
import type { PeekedPart, PeekRequest } from '../../../shared/keeper/encrypted/peek-protocol.ts'
import type { AcquireRequest, LogGrant } from '../../../shared/keeper/encrypted/protocol.ts'
import type { Answer, SignalingRefusal } from '../../../shared/signaling.ts'
import { reasonOf } from '../../log.ts'
import type { EncryptedLogs, StoreClient } from '../../signaling/virtual-peers.ts'
import type { GrowthAllowance } from '../growth-allowance.ts'
import { logBytesMax, type Pool } from '../limits.ts'
import { poolOf, type KeeperStore, type Kept, type HeldLog, type LockRequest, type StoreOptions } from '../store.ts'
import { matchesHash } from '../token-hash.ts'
import { Fenced, refusalOf, type OpenLog } from './hold.ts'
import { LogLock } from './log-lock.ts'

interface HeldLogsOptions extends Pick<StoreOptions, 'limits' | 'takeSeat' | 'log' | 'count'> {
  readonly store: KeeperStore
  readonly growth: Readonly<Record<Pool, GrowthAllowance>>
  readonly onHolderChanged: (id: string) => void
}

const REPEAT_LOG_AFTER: Millis = 1_000

export class HeldLogs implements EncryptedLogs {
  /** The number of logs that are open on this server. */
  readonly openCounts: Record<Pool, number> = { lists: 0, rooms: 0 }
  readonly #options: HeldLogsOptions
  readonly #clock = systemClock()
  readonly #locks = new Map<string, LogLock>()
  readonly #suspended = new Set<string>()
  #lastLogged = { line: '', at: -Infinity }
  #isClosed = false

  constructor(options: HeldLogsOptions) {
    this.#options = options
  }

  /** Must reach the lock without awaiting, or it would miss a release or a disconnect that follows. */
  async acquire(id: string, client: StoreClient, request: AcquireRequest): Promise<Answer<LogGrant>> {
    const kept = this.#keptEncrypted(id)
    if (kept === null || this.#isClosed || this.#suspended.has(id)) return { ok: false, refusal: 'not-here' }
    if (!matchesHash(request.token, kept.tokenHash)) return { ok: false, refusal: 'malformed' }
    return (this.lockOf(id) ?? this.#createLock(id)).acquire(client, request)
  }

  /** This counts as a visit of a room (K53a). A log of the other kind, or with another token, counts as missing. */
  async peek({ room: id, token, offset, length, isList }: PeekRequest): Promise<Answer<PeekedPart>> {
    const { catalog, logs, shared } = this.#options.store
    const part = await this.#attempt('not-opened', async () => {
      await shared?.read(id)
      const { kept, isDamaged } = catalog.entry(id)!
      if (this.#isClosed || isDamaged) return 'not-stored'
      const kind = isList ? 'encrypted' : 'room'
      if (kept?.kind !== kind || !matchesHash(token, kept.tokenHash)) return 'not-here'
      // Not awaited, because a store that cannot write can still be read.
      if (kind === 'room' && offset === 0) void this.#attempt('not-stored', () => logs.saveRead(id))
      return logs.peek(id, offset, length)
    })
    return typeof part === 'string' ? { ok: false, refusal: part } : { ok: true, ...part }
  }

  lockOf(id: string): LogLock | undefined {
    return this.#locks.get(id)
  }

  /** True while a tab of this server holds the log or is about to. */
  isInUse(id: string): boolean {
    return this.lockOf(id)?.isIdle === false
  }

  /** Gives the holder up to `timeout` to hand over (K48). A further call can only shorten that. */
  async close(id: string, timeout: Millis): Promise<void> {
    const lock = this.lockOf(id)
    await lock?.close(timeout)
    if (this.lockOf(id) === lock) this.#locks.delete(id)
  }

  /** Fences the holder, and grants the log to nobody while `task` runs. */
  async whileClosed<T>(id: string, task: () => Promise<T>): Promise<T> {
    this.#suspended.add(id)
    try {
      await this.close(id, 0)
      return await task()
    } finally {
      this.#suspended.delete(id)
    }
  }

  /** Call now and then, so that memory follows the open logs. */
  dropIdleLocks(): void {
    for (const [id, lock] of this.#locks) if (lock.isIdle) this.#locks.delete(id)
  }

  /** Hands nothing over. A tab that became the only voter and then closed would make the other devices wait. */
  async closeAll(): Promise<void> {
    this.#isClosed = true
    await Promise.all([...this.#locks.keys()].map((id) => this.close(id, 0)))
    this.#clock.close()
  }

  #keptEncrypted(id: string): Kept | null {
    const kept = this.#options.store.catalog.entry(id)?.kept ?? null
    return kept?.kind === 'readable' ? null : kept
  }

  #createLock(id: string): LogLock {
    const { takeSeat, onHolderChanged } = this.#options
    const lock = new LogLock({
      clock: this.#clock,
      wallTime: () => Date.now(),
      openLog: (request, address) => this.#open(id, request, address),
      // With a token that nobody knows, the keeper neither replaces a tab nor can be replaced.
      takeSeat: (tab, listener) => takeSeat({ room: id, tab, token: randomBytes(16).toString('base64url') }, listener),
      changed: () => onHolderChanged(id),
    })
    this.#locks.set(id, lock)
    return lock
  }

  async #open(id: string, request: LockRequest, address: string): Promise<OpenLog | SignalingRefusal> {
    const kept = this.#keptEncrypted(id)
    if (kept === null) return 'not-here'
    const pool = poolOf(kept.kind)
    const log = await this.#attempt('not-opened', () => this.#options.store.logs.open(id, request, kept.tokenHash))
    if (typeof log === 'string') return log
    if (log.size <= this.#maxSize(pool)) return this.#withinLimits(log, pool, address)
    this.#reportOverLimit('list-too-large')
    await log.close(log.wasUnused)
    return 'too-large'
  }

  #withinLimits(log: HeldLog, pool: Pool, address: string): OpenLog {
    const growth = this.#options.growth[pool]
    let isUnused = log.wasUnused
    /** The log's size as far as it was charged to an address. */
    let charged = log.size
    const charge = (bytes: number): void => {
      growth.add(address, bytes - charged)
      charged = bytes
    }
    this.openCounts[pool]++
    return {
      isShared: log.isShared === true,
      size: log.size,
      maxSize: this.#maxSize(pool),
      read: (offset, length) => log.read(offset, length),
      append: async (parts) => {
        // From the complete records, or else each part of a checkpoint would raise the limit for the next.
        const [maxSize, allowed] = [this.#maxSize(pool), log.size + growth.leftFor(address, charged - log.size)]
        // In advance, so that an address's concurrent appends cannot each spend the whole allowance.
        charge(parts.reduce((sum, { bytes }) => sum + bytes.length, charged))
        const refusal = await this.#attempt('not-stored', () => log.append(parts, Math.min(maxSize, allowed)))
        if (refusal === null) charge(log.storedBytes)
        const last = parts.at(-1)
        // After a failure, it is unknown which record is the last.
        if (last !== undefined) isUnused = pool === 'rooms' && refusal === null && last.isUnused === true && !last.more
        if (refusal === 'too-large') this.#reportOverLimit(allowed < maxSize ? 'daily-growth' : 'list-too-large')
        return refusal
      },
      close: () => {
        this.openCounts[pool]--
        charge(log.size)
        return log.close(isUnused)
      },
    }
  }

  #maxSize(pool: Pool): number {
    const { limits, store } = this.#options
    return logBytesMax(limits, pool, store.catalog.usage[pool])
  }

  #reportOverLimit(why: 'list-too-large' | 'daily-growth'): void {
    this.#options.count(`refused:${why}`)
    this.#options.log('over-limit', { why })
  }

  /** Every waiting tab meets the same failure again and again while the store is away. */
  #logFailure(event: string, why: string): void {
    const [line, at] = [`${event} ${why}`, this.#clock.now()]
    if (line === this.#lastLogged.line && at - this.#lastLogged.at < REPEAT_LOG_AFTER) return
    this.#lastLogged = { line, at }
    this.#options.log(event, { why })
  }

  /** Logs a failure as `event`. */
  #attempt<T>(event: 'not-opened' | 'not-stored', action: () => Promise<T>): Promise<T | SignalingRefusal> {
    return action().catch((error: unknown) => {
      if (!(error instanceof Fenced)) this.#logFailure(event, reasonOf(error))
      return refusalOf(error)
    })
  }
}
