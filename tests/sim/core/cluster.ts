/** The cluster of the core-only simulation: Raft servers without tabs, and the network between them. */
import type { Millis } from '../../../shared/host/ports.ts'
import type { Message } from '../../../shared/raft/messages.ts'
import type { Output } from '../../../shared/raft/step.ts'
import type { Entry, Index, Member, NodeId } from '../../../shared/raft/types.ts'
import type { Prng } from '../../../shared/sim/prng.ts'
import { SafetyChecker } from '../../../shared/sim/safety-checker.ts'
import type { Simulation } from '../../../shared/sim/simulation.ts'
import type { CoreProfile } from './parameters.ts'
import { TimedServer } from './timed-server.ts'
import type { ServerOwner } from './timed-server.ts'

const NO_BYTES = new Uint8Array()

export class CoreSimCluster implements ServerOwner {
  readonly simulation: Simulation
  readonly invariants: SafetyChecker
  readonly prng: Prng
  readonly servers: readonly TimedServer[]
  profile: CoreProfile
  /** Links that are cut, as `from>to`. */
  readonly cuts = new Set<string>()
  readonly #byId: ReadonlyMap<NodeId, TimedServer>
  /** Arrival time of each link's newest frame, because a data channel preserves order. */
  readonly #lastAt = new Map<string, Millis>()
  /** The commands that clients proposed, including refused ones. */
  readonly #proposed = new Set<string>()
  readonly #refused = new Set<string>()
  readonly #committed = new Set<string>()
  /** The highest committed index at the time that each read was requested. */
  readonly #readFloors = new Map<string, Index>()
  /** The network may duplicate requests, so a command may be both accepted and refused. */
  readonly #areRepeated: boolean
  #commands = 0
  #reads = 0
  answered = 0

  constructor(simulation: Simulation, profile: CoreProfile) {
    this.simulation = simulation
    this.profile = profile
    this.#areRepeated = profile.network.duplicate > 0
    this.prng = simulation.prng('bare')
    this.invariants = new SafetyChecker(simulation, (entry) => this.#onCommit(entry))
    const ids = Array.from({ length: profile.servers }, (_, k) => `s${k + 1}`)
    const configuration = { voters: ids.slice(0, profile.voters).map(memberOf), learners: [] }
    const initialEntry: Entry = { index: 1, term: 0, time: 0, body: { type: 'configuration', configuration } }
    this.servers = ids.map((id, k) => new TimedServer(this, id, k < profile.voters ? initialEntry : null))
    this.#byId = new Map(this.servers.map((server) => [server.id, server]))
    for (const server of this.servers) server.start()
  }

  get leaders(): readonly TimedServer[] {
    return this.servers.filter(({ core }) => core?.role.name === 'leader')
  }

  /** Proposes one to three new commands at a server, whatever its role. */
  propose(server: TimedServer): string | null {
    if (!server.isUp) return null
    const commands = Array.from({ length: 1 + this.prng.below(3) }, () => {
      const session = `c${++this.#commands}`
      this.#proposed.add(session)
      return { header: { session, seq: 1, settled: 0 }, bytes: NO_BYTES }
    })
    server.deliver({ type: 'proposal', commands })
    return `c${this.#commands}`
  }

  isCommitted(session: string): boolean {
    return this.#committed.has(session)
  }

  read(server: TimedServer): void {
    if (!server.isUp) return
    const id = ++this.#reads
    this.#readFloors.set(`${server.id} ${id}`, this.invariants.lastCommitted)
    server.deliver({ type: 'read', id })
  }

  send(message: Message): void {
    const { prng, profile, simulation } = this
    const { network } = profile
    const link = `${message.from}>${message.to}`
    if (this.cuts.has(link) || prng.chance(network.loss)) return
    const times = prng.chance(network.duplicate) ? 2 : 1
    for (let k = 0; k < times; k++) {
      const latency = prng.between(network.delay[0], network.delay[1])
      if (prng.chance(network.straggle)) {
        this.#arriveAt(simulation.now + latency + prng.between(0, network.straggleMax), link, message)
      } else {
        const at = Math.max(simulation.now + latency, this.#lastAt.get(link) ?? 0)
        this.#lastAt.set(link, at)
        this.#arriveAt(at, link, message)
      }
    }
  }

  reportToClients({ id }: TimedServer, { refused, answer }: Pick<Output, 'refused' | 'answer' | 'unanswered'>): void {
    if (!this.#areRepeated) for (const { session } of refused) this.#refuse(session)
    for (const { id: read, index } of answer) {
      this.answered++
      const floor = this.#readFloors.get(`${id} ${read}`)!
      if (index < floor) {
        this.simulation.fail(
          'reads see what was agreed',
          `${id} reads at ${index}, and ${floor} was committed when it asked`,
        )
      }
    }
  }

  #refuse(session: string): void {
    this.#refused.add(session)
    if (this.#committed.has(session)) {
      this.simulation.fail('one outcome a proposal', `${session} was committed, then refused`)
    }
  }

  #arriveAt(at: Millis, link: string, message: Message): void {
    this.simulation.at(at, () => {
      if (!this.cuts.has(link)) this.#byId.get(message.to)!.deliver({ type: 'message', message: copyMessage(message) })
    })
  }

  #onCommit({ index, body }: Entry): void {
    if (body.type !== 'command') return
    const { session } = body.command.header
    this.#committed.add(session)
    if (!this.#proposed.has(session)) this.simulation.fail('nothing from nowhere', `${session} at ${index}`)
    if (this.#refused.has(session)) {
      this.simulation.fail('one outcome a proposal', `${session} was refused, then committed`)
    }
  }
}

export function memberOf(node: NodeId): Member {
  return { node, machine: node, levels: { min: 1, max: 1 }, votes: true }
}

/** Copies the message, so that no two nodes share objects. */
function copyMessage(message: Message): Message {
  if (message.type === 'AppendEntries') {
    return message.entries.length === 0
      ? message
      : { ...message, entries: message.entries.map((entry) => ({ ...entry })) }
  }
  if (message.type !== 'Farewell' || message.append === null) return message
  return { ...message, append: copyMessage(message.append) as typeof message.append }
}
