/**
 * Persists each list's latest Keep or Stop decision in the keeper's folder (K11). A record contains the list's id, never
 * its secret.
 */
import type { Millis } from '../../shared/host/ports.ts'
import { isDecisionNumber } from '../../shared/signaling.ts'
import type { StoredDecision } from './store.ts'
import type { KeeperStorage } from './leveldb/storage.ts'

export const DECISION_PREFIX = 'decision/'

export class DecisionStore {
  readonly #storage: KeeperStorage
  readonly #decisions = new Map<string, StoredDecision>()
  /** The ids of the Stops by what remains of their lists, oldest first. `deleted` has the finished ones of rooms. */
  readonly #stops = {
    pending: new Set<string>(),
    erased: new Set<string>(),
    none: new Set<string>(),
    deleted: new Set<string>(),
  }

  constructor(storage: KeeperStorage) {
    this.#storage = storage
  }

  /** By id. */
  get all(): ReadonlyMap<string, StoredDecision> {
    return this.#decisions
  }

  get pending(): ReadonlySet<string> {
    return this.#stops.pending
  }

  get stopCount(): number {
    return Object.values(this.#stops).reduce((sum, ids) => sum + ids.size, 0)
  }

  get(id: string): StoredDecision | null {
    return this.#decisions.get(id) ?? null
  }

  /** A damaged record counts as missing. */
  async load(): Promise<void> {
    const stored = (await this.#storage.under(DECISION_PREFIX)).map(([id, value]) => [id, readDecision(value)] as const)
    for (const [id, one] of stored.toSorted(([, a], [, b]) => (a?.storedAt ?? 0) - (b?.storedAt ?? 0))) {
      this.#set(id, one)
    }
  }

  /** Assumes a Keep for a list that has no decision record. Nothing is written. */
  assumeKept(id: string, at: number): void {
    this.#set(id, { on: true, at, storedAt: at })
  }

  /** Takes effect only once it is durable. Null removes the decision. */
  async save(id: string, decision: StoredDecision | null): Promise<void> {
    const key = DECISION_PREFIX + id
    if (decision !== null) await this.#storage.write([{ type: 'put', key, value: encodeDecision(decision) }])
    else if (this.#decisions.has(id)) await this.#storage.write([{ type: 'del', key }])
    this.#set(id, decision)
  }

  /** See `Catalog.surplusStops`. */
  surplus(max: number, storedBy: Millis): readonly (readonly [id: string, at: number])[] {
    const { none, erased } = this.#stops
    const found: (readonly [string, number])[] = []
    for (const ids of [none, erased]) {
      for (const id of ids) {
        const { at, storedAt } = this.#decisions.get(id)!
        if (none.size + erased.size - found.length <= max && storedAt > storedBy) break
        found.push([id, at])
      }
    }
    return found
  }

  #set(id: string, decision: StoredDecision | null): void {
    for (const ids of Object.values(this.#stops)) ids.delete(id)
    if (decision === null) this.#decisions.delete(id)
    else this.#decisions.set(id, decision)
    if (decision?.remains === undefined) return
    const { remains, isRoomDeleted } = decision
    this.#stops[isRoomDeleted && remains !== 'pending' ? 'deleted' : remains].add(id)
  }
}

export const encodeDecision = (decision: StoredDecision): Uint8Array => Buffer.from(JSON.stringify(decision))

/** Null if the record is damaged. */
export function readDecision(value: Uint8Array): StoredDecision | null {
  try {
    const record = JSON.parse(new TextDecoder().decode(value)) as Record<string, unknown>
    const { on, at, storedAt, remains, hadLink, isRoomDeleted, vacatedBytes } = record
    if (!isDecisionNumber(at) || typeof storedAt !== 'number') return null
    const common = {
      at,
      storedAt,
      ...(hadLink === true && { hadLink: true as const }),
      ...(isRoomDeleted === true && { isRoomDeleted: true as const }),
    }
    if (on === true) return { on, ...common }
    return on === false && (remains === 'pending' || remains === 'erased' || remains === 'none')
      ? { on, ...common, remains, ...(typeof vacatedBytes === 'number' && { vacatedBytes }) }
      : null
  } catch {
    return null
  }
}
