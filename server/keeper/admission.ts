/** Decides whether a new list or room gets a place (K52, K54), and reports when the places run out (K55). */
import { KeyedQueue } from '../../shared/keeper/keyed-queue.ts'
import { AddressRate, MEGABYTE } from '../signaling/limits.ts'
import type { KeeperContext, KeepOutcome } from './context.ts'
import { forgetIf, isUnused } from './forget.ts'
import { capacityOf, HOUR, type Pool } from './limits.ts'
import { poolOf, type CatalogTransaction, type NewList, type StoredDecision } from './store.ts'

const FULL_FROM = 0.9
/** A Keep on another server of the same database may take the place that an eviction has freed. */
const ATTEMPTS_MAX = 5

export const hourlyRate = (name: string, burst: number, redis: object | null): AddressRate =>
  new AddressRate(name, { perSecond: (1_000 * burst) / HOUR, burst }, redis)

export class AdmissionControl {
  readonly #context: KeeperContext
  readonly #rates: Readonly<Record<Pool, AddressRate>>
  /** The ids that are being admitted or evicted. Waiting for their transactions could deadlock. */
  readonly #busy = new Set<string>()
  /** One admission at a time for each pool, so that a Keep gets the place that it has freed. */
  readonly #admissions = new KeyedQueue()
  /** The limits that were last reported as nearly reached. */
  #reported: readonly string[] = []

  constructor(context: KeeperContext) {
    const { limits, redis } = context
    this.#context = context
    this.#rates = {
      lists: hourlyRate('new-lists', limits.newAnHour, redis),
      rooms: hourlyRate('new-rooms', limits.newRoomsAnHour, redis),
    }
  }

  /** Stores a new list if the limits allow it. A null address is not rate-limited. */
  async admit(tx: CatalogTransaction, list: NewList, decision: StoredDecision, address: string | null): KeepOutcome {
    const admit = (): KeepOutcome => this.#admit(tx, list, decision, address)
    // A running admission has chosen this id for eviction and waits for `tx`, so queueing behind it would deadlock.
    if (this.#busy.has(tx.id)) return admit()
    this.#busy.add(tx.id)
    try {
      return await this.#admissions.run(poolOf(list.kind), admit)
    } finally {
      this.#busy.delete(tx.id)
    }
  }

  /** Reports or clears the problem `full`. */
  checkCapacity(): void {
    const { store, limits, problems, log } = this.#context
    const near = (['lists', 'rooms'] as const).flatMap((pool) => {
      const [used, max] = [store.catalog.usage[pool], capacityOf(limits, pool)]
      return [
        ...(used.count >= FULL_FROM * max.count ? [`${max.count} ${pool}`] : []),
        ...(used.bytes >= FULL_FROM * max.bytes ? [`${Math.round(max.bytes / MEGABYTE)} MB of ${pool}`] : []),
      ]
    })
    if ((store.readable?.openCount ?? 0) >= FULL_FROM * limits.openLists) {
      near.push(`${limits.openLists} open readable lists`)
    }
    const isNews = near.some((limit) => !this.#reported.includes(limit))
    const why = `the server has reached ${100 * FULL_FROM} % of its limit of ${near.join(', and of ')}`
    if (near.length === 0) problems.resolve('full')
    else if (this.#reported.length === 0) problems.report('full', why)
    else if (isNews) log('full', { why })
    this.#reported = near
  }

  async #admit(tx: CatalogTransaction, list: NewList, decision: StoredDecision, address: string | null): KeepOutcome {
    const { store, limits, growth } = this.#context
    const { catalog, readable } = store
    const pool = poolOf(list.kind)
    const capacity = capacityOf(limits, pool)
    // Only a room from this computer has no address.
    const max = list.kind === 'room' && address === null ? Infinity : capacity.count
    if (list.kind === 'readable' && !readable!.hasSlot(address)) return 'too-many-lists'
    for (let attempt = 1; attempt <= ATTEMPTS_MAX; attempt++) {
      await catalog.measure()
      const { count, bytes } = catalog.usage[pool]
      if (bytes >= capacity.bytes) break
      // Beyond the limit, as after it was lowered, an eviction would free no place.
      const unused = count === capacity.count ? await this.#reserveUnused(pool) : null
      if (unused === null && count >= max) break
      try {
        if (attempt === 1 && !(await this.#mayAdd(list, address))) return 'too-many-new-lists'
        if (unused !== null) await this.#evict(unused)
      } finally {
        if (unused !== null) this.#busy.delete(unused)
      }
      if (!(await tx.create(list, decision, max))) continue
      growth[pool].add(address, list.checkpoint.length)
      return null
    }
    return 'too-many-lists'
  }

  async #mayAdd({ kind, checkpoint }: NewList, address: string | null): Promise<boolean> {
    const pool = poolOf(kind)
    if (checkpoint.length > this.#context.growth[pool].leftFor(address)) return false
    return address === null || this.#rates[pool].take(address)
  }

  /** The caller removes the result from `#busy`. */
  async #reserveUnused(pool: Pool): Promise<string | null> {
    for (;;) {
      const id = await this.#context.store.catalog.oldestUnused(pool, this.#busy)
      if (id === null) return null
      // Its own Keep may have begun meanwhile.
      if (this.#busy.has(id)) continue
      this.#busy.add(id)
      return id
    }
  }

  async #evict(id: string): Promise<void> {
    const context = this.#context
    await context.store.catalog.transact(id, (tx) =>
      forgetIf(context, tx, 'it was unused, and another needed its place', () => isUnused(context, tx)),
    )
  }
}
