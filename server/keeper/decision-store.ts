/** The newest Keep or Stop of each list, in the keeper's folder (K11). A record names the room, and never the secret. */
import type { Millis } from '../../shared/host/ports.ts'
import type { KeepDecision } from '../../shared/keeper/decision.ts'
import { isDecisionNumber } from '../../shared/signaling.ts'
import { STOP_LASTS } from '../signaling/virtual-peers.ts'
import type { KeeperStorage, KeyChange } from './storage.ts'

/**
 * What is left of a stopped list on this server. `pending`: its bytes may still be in the folder. `erased`: they are gone. `none`: this
 * server never had it, and only passes the Stop on.
 */
type Remains = 'pending' | 'erased' | 'none'

interface StoredDecision extends KeepDecision {
  /** By this server's wall clock. */
  readonly storedAt: Millis
  /** Missing for a Keep. */
  readonly remains?: Remains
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

  /** By room. */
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

  /** For a list that was kept without a record. Nothing is written. */
  assumeKept(room: string, at: number): void {
    this.#decisions.set(room, { on: true, at, storedAt: at })
  }

  /** The decision counts only once it is durable. */
  async put(room: string, { on, at }: KeepDecision, remains?: Remains): Promise<void> {
    const decision: StoredDecision = { on, at, storedAt: Date.now(), ...(remains === undefined ? {} : { remains }) }
    await this.#storage.write([{ type: 'put', key: PREFIX + room, value: new TextEncoder().encode(JSON.stringify(decision)) }])
    this.#decisions.set(room, decision)
  }

  async remove(room: string): Promise<void> {
    const change: KeyChange = { type: 'del', key: PREFIX + room }
    await this.#storage.write([change])
    this.#decisions.delete(room)
  }

  /**
   * The Stops that are too old or too many. Those of lists that this server never had go first, because anybody can invent them. One whose
   * deletion is pending stays.
   */
  surplus(): readonly (readonly [room: string, stop: StoredDecision])[] {
    const stops = [...this.#decisions]
      .filter(([, { on, remains }]) => !on && remains !== 'pending')
      .toSorted(([, a], [, b]) => Number(b.remains === 'erased') - Number(a.remains === 'erased') || b.storedAt - a.storedAt)
    return stops.filter(([, { storedAt }], place) => place >= this.#stopsMax || Date.now() - storedAt >= STOP_LASTS)
  }
}

function parse(value: Uint8Array): StoredDecision | null {
  try {
    const { on, at, storedAt, remains } = JSON.parse(new TextDecoder().decode(value)) as Record<string, unknown>
    if (!isDecisionNumber(at) || typeof storedAt !== 'number') return null
    if (on === true) return { on, at, storedAt }
    return on === false && (remains === 'pending' || remains === 'erased' || remains === 'none') ? { on, at, storedAt, remains } : null
  } catch {
    return null
  }
}
