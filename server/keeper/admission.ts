/** Decides whether a new list or room gets a place (K52, K54), and reports when the places run out (K55). */
import type { Millis } from '../../shared/host/ports.ts'
import { KeyedQueue } from '../../shared/keeper/keyed-queue.ts'
import { AddressRate, MEGABYTE } from '../signaling/limits.ts'
import type { KeeperContext, KeepOutcome } from './context.ts'
import { evictionCutoff, forgetIf, isEvictable } from './forget.ts'
import { capacityOf, HOUR, type Pool } from './limits.ts'
import { poolOf, type CatalogTransaction, type NewList, type StoredDecision } from './store.ts'

const FULL_FROM = 0.9
/** Refused pages keep asking. */
const LOG_REFUSAL_EVERY: Millis = HOUR
/** A Keep on another server of the same database may take the place that an eviction has freed. */
const ATTEMPTS_MAX = 5

interface Applicant {
  readonly tx: CatalogTransaction
  readonly list: NewList
  readonly decision: StoredDecision
  readonly address: string | null
}

/** `short`: the limits may not allow it. `lost`: it has counted against its address's rate, but the place was taken. */
type UnqueuedOutcome = Awaited<KeepOutcome> | 'short' | 'lost'

interface PendingAdmission {
  readonly list: NewList
  readonly unqueued: Promise<UnqueuedOutcome>
}

export const hourlyRate = (name: string, burst: number, redis: object | null): AddressRate =>
  new AddressRate(name, { perSecond: (1_000 * burst) / HOUR, burst }, redis)

export class AdmissionControl {
  readonly #context: KeeperContext
  readonly #rates: Readonly<Record<Pool | 'successors' | 'deletions', AddressRate>>
  /** By id, whether running or queued. */
  readonly #pending = new Map<string, PendingAdmission>()
  /** The ids that are chosen for eviction. */
  readonly #evicting = new Set<string>()
  /** Near a pool's limits, one admission runs at a time, so that a Keep gets the place that it has freed. */
  readonly #queue = new KeyedQueue()
  /** The limits that were last reported as nearly reached. */
  #reported: readonly string[] = []
  readonly #refusalLoggedAt: Record<Pool, Millis> = { lists: -Infinity, rooms: -Infinity }

  constructor(context: KeeperContext) {
    const { limits, redis } = context
    this.#context = context
    this.#rates = {
      lists: hourlyRate('new-lists', limits.newAnHour, redis),
      rooms: hourlyRate('new-rooms', limits.newRoomsAnHour, redis),
      successors: hourlyRate('successors', limits.successorsAnHour, redis),
      deletions: hourlyRate('unknown-deletions', limits.newRoomsAnHour, redis),
    }
  }

  /** Stores a new list if the limits allow it. A null address is not rate-limited. */
  async admit(tx: CatalogTransaction, list: NewList, decision: StoredDecision, address: string | null): KeepOutcome {
    const applicant = { tx, list, decision, address }
    if (list.isSuccessor === true && (await this.#admitSuccessor(applicant))) return null
    const isBlocked = list.kind === 'room' && this.#hasTooManyDeletions
    const refusal = isBlocked ? 'too-many-lists' : await this.#admitWithinLimits(applicant)
    if (refusal === 'too-many-lists') this.#logRefusal(poolOf(list.kind))
    return refusal
  }

  /** Whether the deletion of a room that the store does not have may be stored. Any client can invent those. */
  async admitDeletion(address: string | null): KeepOutcome {
    if (this.#hasTooManyDeletions) return 'too-many-lists'
    return address === null || (await this.#rates.deletions.take(address)) ? null : 'too-fast'
  }

  /** Reports or clears the problem `full`. */
  checkCapacity(): void {
    const { problems, log } = this.#context
    const near = [...this.#limitsReached('lists', FULL_FROM), ...this.#limitsReached('rooms', FULL_FROM)]
    const isNews = near.some((limit) => !this.#reported.includes(limit))
    const why = `the server has reached ${100 * FULL_FROM} % of its limit of ${near.join(', and of ')}`
    if (near.length === 0) problems.resolve('full')
    else if (this.#reported.length === 0) problems.report('full', why)
    else if (isNews) log('full', { why })
    this.#reported = near
  }

  get #hasTooManyDeletions(): boolean {
    const { store, limits } = this.#context
    return store.catalog.stopCount >= limits.deletedRooms
  }

  /** Describes each of the pool's limits of which this share is used, with the setting that raises it. */
  #limitsReached(pool: Pool, share: number): readonly string[] {
    const { store, limits } = this.#context
    const [used, max] = [store.catalog.usage[pool], capacityOf(limits, pool)]
    const setting = pool === 'lists' ? 'KEEP_MAX_LISTS' : 'KEEP_MAX_ROOMS or `keepMaxRooms`'
    const rows: readonly (readonly [used: number, max: number, description: string])[] = [
      [used.count, max.count, `${max.count} ${pool} (${setting})`],
      [used.bytes, max.bytes, `${Math.round(max.bytes / MEGABYTE)} MB of ${pool} (KEEP_MAX_MB or \`keepMaxMb\`)`],
      pool === 'lists'
        ? [store.readable?.openCount ?? 0, limits.openLists, `${limits.openLists} open readable lists`]
        : [store.catalog.stopCount, limits.deletedRooms, `${limits.deletedRooms} deleted rooms (${setting})`],
    ]
    return rows.flatMap(([count, limit, description]) => (count >= share * limit ? description : []))
  }

  #logRefusal(pool: Pool): void {
    const [reached, now] = [this.#limitsReached(pool, 1), performance.now()]
    if (reached.length === 0 || now - this.#refusalLoggedAt[pool] < LOG_REFUSAL_EVERY) return
    this.#refusalLoggedAt[pool] = now
    const why = `the server refuses new ${pool}, because it has reached its limit of ${reached.join(', and of ')}`
    this.#context.log('full', { why })
  }

  /**
   * The limits on new lists do not apply, because the predecessor is erased already (K22b). Others may have taken its
   * place since, so the pool can exceed its capacity, but never twice that.
   */
  async #admitSuccessor(applicant: Applicant): Promise<boolean> {
    const { address } = applicant
    if (!this.#hasSlot(applicant) || (address !== null && !(await this.#rates.successors.take(address)))) return false
    return this.#create(applicant, 2 * this.#context.limits.lists)
  }

  async #admitWithinLimits(applicant: Applicant): KeepOutcome {
    const { tx, list } = applicant
    const pool = poolOf(list.kind)
    const earlier = [...this.#pending.values()].filter((other) => poolOf(other.list.kind) === pool)
    const unqueued = this.#admitUnqueued(applicant, earlier)
    this.#pending.set(tx.id, { list, unqueued })
    try {
      const outcome = await unqueued
      if (outcome !== 'short' && outcome !== 'lost') return outcome
      const admit = (): KeepOutcome => this.#admitNearLimits(applicant, outcome === 'lost')
      // A running admission has chosen this id for eviction and waits for `tx`, so queueing behind it would deadlock.
      if (this.#evicting.has(tx.id)) return await admit()
      // Earlier Keeps count on the places and bytes that were free. Later ones have left room for this one.
      await Promise.allSettled(earlier.map((other) => other.unqueued))
      return await this.#queue.run(pool, admit)
    } finally {
      this.#pending.delete(tx.id)
    }
  }

  /** Stores the list at once if the limits allow it together with all `earlier` ones. Never evicts. */
  async #admitUnqueued(applicant: Applicant, earlier: readonly PendingAdmission[]): Promise<UnqueuedOutcome> {
    const { list, address } = applicant
    const { store, limits, growth } = this.#context
    const pool = poolOf(list.kind)
    const capacity = capacityOf(limits, pool)
    const earlierBytes = earlier.reduce((sum, other) => sum + other.list.checkpoint.length, 0)
    await store.catalog.measure()
    const { count, bytes } = store.catalog.usage[pool]
    const fits =
      count + earlier.length < capacity.count &&
      bytes + earlierBytes < capacity.bytes &&
      earlierBytes + list.checkpoint.length <= growth[pool].leftFor(address)
    if (!fits || !this.#hasSlot(applicant)) return 'short'
    if (!(await this.#mayAdd(applicant))) return 'too-many-new-lists'
    return (await this.#create(applicant, capacity.count)) ? null : 'lost'
  }

  /** `isCounted`: the Keep has counted against its address's rate already. */
  async #admitNearLimits(applicant: Applicant, isCounted: boolean): KeepOutcome {
    const { list, address } = applicant
    const { store, limits } = this.#context
    const { catalog } = store
    const pool = poolOf(list.kind)
    const capacity = capacityOf(limits, pool)
    // Only a room from this computer has no address.
    const max = list.kind === 'room' && address === null ? Infinity : capacity.count
    if (!this.#hasSlot(applicant)) return 'too-many-lists'
    for (let attempt = 1; attempt <= ATTEMPTS_MAX; attempt++) {
      await catalog.measure()
      const { count, bytes } = catalog.usage[pool]
      if (bytes >= capacity.bytes) break
      // Beyond the limit, as after it was lowered, an eviction would free no place.
      const unused = count === capacity.count ? await this.#reserveUnused(pool) : null
      if (unused === null && count >= max) break
      try {
        if (attempt === 1 && !isCounted && !(await this.#mayAdd(applicant))) return 'too-many-new-lists'
        if (unused !== null) await this.#evict(unused)
      } finally {
        if (unused !== null) this.#evicting.delete(unused)
      }
      if (await this.#create(applicant, max)) return null
    }
    return 'too-many-lists'
  }

  #hasSlot({ list, address }: Applicant): boolean {
    return list.kind !== 'readable' || this.#context.store.readable!.hasSlot(address)
  }

  async #mayAdd({ list, address }: Applicant): Promise<boolean> {
    const pool = poolOf(list.kind)
    if (list.checkpoint.length > this.#context.growth[pool].leftFor(address)) return false
    return address === null || this.#rates[pool].take(address)
  }

  async #create({ tx, list, decision, address }: Applicant, max: number): Promise<boolean> {
    const isCreated = await tx.create(list, decision, max)
    if (isCreated) this.#context.growth[poolOf(list.kind)].add(address, list.checkpoint.length)
    return isCreated
  }

  /** The caller removes the result from `#evicting`. */
  async #reserveUnused(pool: Pool): Promise<string | null> {
    // Waiting for the transactions of these ids could deadlock.
    const busyIds = (): Set<string> => new Set([...this.#pending.keys(), ...this.#evicting])
    for (;;) {
      const id = await this.#context.store.catalog.oldestUnused(pool, busyIds(), evictionCutoff(this.#context))
      if (id === null) return null
      // Its own Keep may have begun meanwhile.
      if (busyIds().has(id)) continue
      this.#evicting.add(id)
      return id
    }
  }

  async #evict(id: string): Promise<void> {
    const context = this.#context
    await context.store.catalog.transact(id, (tx) =>
      forgetIf(context, tx, 'it was unused, and another needed its place', () => isEvictable(context, tx)),
    )
  }
}
