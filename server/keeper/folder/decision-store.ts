/**
 * Persists each list's latest Keep or Stop decision in the keeper's folder (K11). A record contains the room id, never
 * the secret.
 */
import type { Millis } from '../../../shared/host/ports.ts'
import type { KeepDecision } from '../../../shared/keeper/decision.ts'
import { isDecisionNumber } from '../../../shared/signaling.ts'
import { STOP_TTL } from '../../signaling/virtual-peers.ts'
import type { KeyChange } from '../../../shared/keeper/key-value.ts'
import type { KeeperStorage } from './storage.ts'

/**
 * The state of a stopped list's data on this server. `pending`: it may still be in the folder. `erased`: it is gone.
 * `none`: this server never had the list, and only forwards the Stop.
 */
type DataState = 'pending' | 'erased' | 'none'

interface StoredDecision extends KeepDecision {
  /** When the decision was stored, by this server's wall clock. */
  readonly storedAt: Millis
  /** Absent for a Keep decision. */
  readonly remains?: DataState
  /** A Stop has ended a readable Keep of this list. Later decisions inherit this (K50). */
  readonly hadLink?: true
}

const PREFIX = 'decision/'

export class DecisionStore {
  readonly #storage: KeeperStorage
  readonly #stopsMax: number
  readonly #decisions = new Map<string, StoredDecision>()

  constructor(storage: KeeperStorage, stopsMax: number) {
    this.#storage = storage
    this.#stopsMax = stopsMax
  }

  /** All decisions, by room id. */
  get all(): ReadonlyMap<string, StoredDecision> {
    return this.#decisions
  }

  get(room: string): StoredDecision | null {
    return this.#decisions.get(room) ?? null
  }

  /** A damaged record counts as missing. */
  async load(): Promise<void> {
    for (const [room, value] of await this.#storage.under(PREFIX)) {
      const decision = parse(value)
      if (decision !== null) this.#decisions.set(room, decision)
    }
  }

  /** Assumes a Keep for a list that has no decision record. Nothing is written. */
  assumeKept(room: string, at: number): void {
    this.#decisions.set(room, { on: true, at, storedAt: at })
  }

  /** Stores a decision. It takes effect only once it is durable. */
  async put(room: string, { on, at }: KeepDecision, remains?: DataState, wasReadable = false): Promise<void> {
    const hadLink = wasReadable || this.get(room)?.hadLink === true
    const decision: StoredDecision = {
      on,
      at,
      storedAt: Date.now(),
      ...(remains === undefined ? {} : { remains }),
      ...(hadLink && { hadLink }),
    }
    await this.#storage.write([
      { type: 'put', key: PREFIX + room, value: new TextEncoder().encode(JSON.stringify(decision)) },
    ])
    this.#decisions.set(room, decision)
  }

  async remove(room: string): Promise<void> {
    const change: KeyChange = { type: 'del', key: PREFIX + room }
    await this.#storage.write([change])
    this.#decisions.delete(room)
  }

  /**
   * The Stop records to evict because they are too old or too many. Those for lists that this server never had go
   * first, because any client can invent them. A Stop whose deletion is pending is never evicted.
   */
  surplus(): readonly (readonly [room: string, stop: StoredDecision])[] {
    const stops = [...this.#decisions]
      .filter(([, { on, remains }]) => !on && remains !== 'pending')
      .toSorted(
        ([, a], [, b]) => Number(b.remains === 'erased') - Number(a.remains === 'erased') || b.storedAt - a.storedAt,
      )
    return stops.filter(([, { storedAt }], place) => place >= this.#stopsMax || Date.now() - storedAt >= STOP_TTL)
  }
}

function parse(value: Uint8Array): StoredDecision | null {
  try {
    const { on, at, storedAt, remains, hadLink } = JSON.parse(new TextDecoder().decode(value)) as Record<
      string,
      unknown
    >
    if (!isDecisionNumber(at) || typeof storedAt !== 'number') return null
    const common = { at, storedAt, ...(hadLink === true && { hadLink: true as const }) }
    if (on === true) return { on, ...common }
    return on === false && (remains === 'pending' || remains === 'erased' || remains === 'none')
      ? { on, ...common, remains }
      : null
  } catch {
    return null
  }
}
