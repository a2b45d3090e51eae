/** The stored data of one browser profile: journals, registry and outbox. It outlives every page. */
import type { Millis, NodeId } from '../host/ports.ts'
import type { KeepDecision } from '../keeper/decision.ts'
import type { RememberedStop } from '../keeper/keep-requests.ts'
import type { ListRecord, RegistryRecord } from '../supervisor/ports.ts'

export type Records = Map<number, Uint8Array>

interface StoredSession {
  settled: number
  readonly commands: Map<number, Uint8Array>
}

export class Storage {
  readonly journals = new Map<NodeId, Records>()
  readonly lists = new Map<string, ListRecord>()
  readonly nodes = new Map<NodeId, RegistryRecord>()
  /** By room, then by session. */
  readonly outbox = new Map<string, Map<string, StoredSession>>()
  personName = ''
  /** On a keeper's server: the newest Keep or Stop decision. */
  decision: KeepDecision | null = null
  /** In a browser: the Stop request that its user made. */
  stop: RememberedStop | null = null
  /** In a browser: the keepers that its user's Keep has given up. */
  readonly lostKeepers: { value: readonly NodeId[] } = { value: [] }

  /** The sessions of all rooms. */
  get sessions(): ReadonlyMap<string, StoredSession> {
    return new Map([...this.outbox.values()].flatMap((sessions) => [...sessions]))
  }

  /** How many commands in the outbox have no known result. */
  get unsettled(): number {
    const sessions = [...this.outbox.values()].flatMap((ofRoom) => [...ofRoom.values()])
    return sessions.reduce((sum, { commands }) => sum + commands.size, 0)
  }

  /** Suffix that distinguishes a cloned disk from the original. Empty for all others. */
  readonly mark: string
  readonly #busy = new Map<string, Millis>()

  constructor(mark = '') {
    this.mark = mark
  }

  /** The name of this node's journal on this disk. */
  placeOf(node: NodeId): string {
    return node + this.mark
  }

  /** A copy of the current contents. */
  copy(mark: string): Storage {
    const copy = new Storage(mark)
    for (const [node, records] of this.journals) copy.journals.set(node, new Map(records))
    for (const [room, list] of this.lists) copy.lists.set(room, list)
    for (const [node, record] of this.nodes) copy.nodes.set(node, record)
    for (const [room, sessions] of this.outbox) {
      for (const [name, { settled, commands }] of sessions) {
        Object.assign(copy.session(room, name), { settled, commands: new Map(commands) })
      }
    }
    copy.personName = this.personName
    copy.decision = this.decision
    copy.stop = this.stop
    copy.lostKeepers.value = this.lostKeepers.value
    return copy
  }

  /** Returns when a write to `place` lands: at `at`, or later if needed to keep that place's writes in order. */
  queue(place: string, at: Millis): Millis {
    const due = Math.max(at, this.#busy.get(place) ?? 0)
    this.#busy.set(place, due)
    return due
  }

  session(room: string, name: string): StoredSession {
    const sessions = this.outbox.get(room) ?? new Map<string, StoredSession>()
    const known = sessions.get(name) ?? { settled: 0, commands: new Map<number, Uint8Array>() }
    this.outbox.set(room, sessions.set(name, known))
    return known
  }
}
