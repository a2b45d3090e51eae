/**
 * A cluster of Raft cores that a test drives step by step. The clock stands still, messages wait in one queue until
 * they are delivered, and saves on slow disks finish when the test says so. The invariants of the paper's Figure 3 are
 * checked after every step.
 */
import type { Message } from '../../shared/raft/messages.ts'
import { configurationIndex, type RaftNode } from '../../shared/raft/node.ts'
import type { Save } from '../../shared/raft/persistence.ts'
import type { Input } from '../../shared/raft/step.ts'
import type { RefusedProposal } from '../../shared/raft/step-context.ts'
import type { Command, Entry, Index, Millis, Moment, NodeId } from '../../shared/raft/types.ts'
import { Invariants } from './cluster-invariants.ts'
import * as nodes from './cluster-node.ts'
import type { LeaveOptions, ScriptedNode, Options, ScriptedServer } from './cluster-node.ts'
import { Network } from './cluster-network.ts'
import type { Filter } from './cluster-network.ts'
import { SETTINGS, configuration, parse, diagramOf } from './cluster-diagram.ts'
import { prngOf } from './prng.ts'
import { NOTHING_DURABLE } from './settings.ts'

export { SETTINGS, configuration, draw, lines, member } from './cluster-diagram.ts'

const DELIVERIES_MAX = 20_000
const WAKES_MAX = 20_000

export class Cluster {
  now: Millis = 0
  readonly network = new Network()
  /** All saves that were ever issued. */
  readonly saves: { readonly id: NodeId; readonly save: Save }[] = []
  readonly #nodes = new Map<NodeId, ScriptedNode>()
  readonly #invariants = new Invariants()
  readonly #seqs = new Map<NodeId, number>()
  readonly #prng: () => number

  private constructor(seed: number) {
    this.#prng = prngOf(seed)
  }

  /** Voters that have just started and have stored nothing. Their configuration precedes the log. */
  static of(...voters: readonly NodeId[]): Cluster {
    return Cluster.with(voters)
  }

  static with(
    voters: readonly NodeId[],
    { learners = [], settings = {}, strangers = [], seed = 1 }: Options = {},
  ): Cluster {
    const cluster = new Cluster(seed)
    const initial = configuration(voters, learners)
    for (const id of [...voters, ...learners, ...strangers]) {
      const known = strangers.includes(id) ? null : initial
      cluster.#nodes.set(id, nodes.emptyNode(id, { ...SETTINGS, ...settings }, known, cluster.#moment()))
    }
    return cluster
  }

  /** Creates a cluster from diagram lines (see cluster-diagram.ts). Each line is a voter. */
  static draw(...drawn: readonly string[]): Cluster {
    const cluster = new Cluster(1)
    const voters = drawn.map((line) => parse(line).id)
    for (const scripted of drawn.map((line) => nodes.drawnNode(line, voters))) {
      cluster.#nodes.set(scripted.server.id, scripted)
      cluster.#invariants.register(scripted.stored)
    }
    return cluster
  }

  get ids(): readonly NodeId[] {
    return [...this.#nodes.keys()]
  }

  get picture(): string {
    return diagramOf(this.ids.map((id) => ({ node: this.node(id), isDown: this.isDown(id) })))
  }

  /** The leader of the newest term. Null if there is none. */
  get leader(): NodeId | null {
    const leaders = this.#running().filter(({ role }) => role.name === 'leader')
    return leaders.toSorted((a, b) => b.currentTerm - a.currentTerm)[0]?.id ?? null
  }

  node(id: NodeId): RaftNode {
    return nodes.nodeOf(this.#scripted(id))
  }

  isDown(id: NodeId): boolean {
    return this.#server(id).core === null
  }

  /** The save in flight on a slow disk. */
  saving(id: NodeId): Save | null {
    return this.#server(id).writing?.save ?? null
  }

  /** The texts of the applied commands, in order. */
  applied(id: NodeId): readonly string[] {
    return [...this.#server(id).machine.texts]
  }

  snapshot(id: NodeId): this {
    return this.act(id, { type: 'snapshot', index: this.node(id).handedOut, bytes: this.#server(id).machine.bytes })
  }

  appliedEntries(id: NodeId): readonly Entry[] {
    return this.#server(id).machine.entries
  }

  refused(id: NodeId): readonly RefusedProposal[] {
    return this.#scripted(id).refused
  }

  /** The node's finished reads: the index that had to be applied, or null if the read could not be served. */
  reads(id: NodeId): ReadonlyMap<number, Index | null> {
    return this.#scripted(id).reads
  }

  messages(filter: Filter = {}): readonly Message[] {
    return this.network.matching(filter)
  }

  act(id: NodeId, ...inputs: readonly Input[]): this {
    const { server, refused, reads, isSlow } = this.#scripted(id)
    const { core: before, writing } = server
    if (before === null) throw new Error(`${id} is down`)
    const { output, leaving } = server.step(inputs, this.#moment())
    if (output.save !== null && writing !== null) {
      throw new Error(`${id} issued save ${output.save.number} while one is in flight`)
    }
    if (output.save !== null) this.saves.push({ id, save: output.save })
    server.apply(output)
    refused.push(...output.refused)
    for (const read of output.unanswered) reads.set(read, null)
    for (const answer of output.answer) reads.set(answer.id, answer.index)
    this.#send(leaving)
    const node = this.node(id)
    this.#invariants.checkReads(id, inputs, output.answer)
    this.#invariants.checkStep(
      before,
      node,
      server.starts,
      this.#running(),
      (of) => this.#nodes.get(of)?.server.durable ?? NOTHING_DURABLE,
    )
    if (server.writing !== null && !isSlow) return this.saved(id)
    return node.lastApplied < node.handedOut ? this.act(id, { type: 'applied', index: node.handedOut }) : this
  }

  /**
   * Fires this node's election timeout. Other nodes whose timeouts would have expired are treated as if they had drawn
   * longer ones.
   */
  timeout(id: NodeId): this {
    const { role } = this.node(id)
    if (role.name === 'leader') throw new Error(`${id} leads`)
    this.now = Math.max(this.now, role.deadline)
    for (const scripted of this.#nodes.values()) if (scripted.server.id !== id) nodes.postpone(scripted, this.now)
    return this.act(id, { type: 'wake' })
  }

  heartbeat(id: NodeId): this {
    const { role } = this.node(id)
    if (role.name !== 'leader') throw new Error(`${id} does not lead`)
    this.now = Math.max(this.now, role.heartbeatDue)
    return this.act(id, { type: 'wake' })
  }

  propose(id: NodeId, ...texts: readonly string[]): this {
    return this.act(id, { type: 'proposal', commands: texts.map((text) => this.command(id, text)) })
  }

  command(session: NodeId, text: string): Command {
    const seq = (this.#seqs.get(session) ?? 0) + 1
    this.#seqs.set(session, seq)
    return { header: { session, seq, settled: 0 }, bytes: new TextEncoder().encode(text) }
  }

  change(id: NodeId, voters: readonly NodeId[], learners: readonly NodeId[] = []): this {
    return this.act(id, {
      type: 'change',
      at: configurationIndex(this.node(id)),
      configuration: configuration(voters, learners),
    })
  }

  transfer(from: NodeId, to: NodeId): this {
    return this.act(from, { type: 'transfer', to })
  }

  /** Advances the clock without firing timers. */
  advance(ms: Millis): this {
    this.now += ms
    return this
  }

  /** Lets time pass for all nodes. Timers fire on time, and messages arrive at once. */
  pass(ms: Millis): this {
    const end = this.now + ms
    this.settle()
    for (let count = 0; ; count++) {
      if (count > WAKES_MAX) throw new Error('too many timer events: a node keeps asking to be woken')
      const running = this.ids.map((id) => this.#server(id)).filter(({ core }) => core !== null)
      const next = running.toSorted((a, b) => a.wake - b.wake)[0]
      if (next === undefined || next.wake > end) break
      this.now = Math.max(this.now, next.wake)
      this.act(next.id, { type: 'wake' }).settle()
    }
    this.now = end
    return this
  }

  /** Delivers messages until none are in flight. If nodes are given, messages to or from any other node are dropped. */
  settle(...among: readonly NodeId[]): this {
    for (let count = 0; this.network.queue.length > 0; count++) {
      if (count > DELIVERIES_MAX) throw new Error('the cluster never settles')
      const message = this.network.take(0)
      if (among.length > 0 && !(among.includes(message.from) && among.includes(message.to))) continue
      this.receive(message)
    }
    return this
  }

  /** Delivers the matching messages that are in flight now, once each, in the order they were sent. */
  deliver(filter: Filter = {}): this {
    const chosen = this.messages(filter)
    return chosen.reduce((cluster, message) => cluster.receive(message), this.drop(filter))
  }

  /** Delivers a duplicate of each matching message. The original stays in flight. */
  repeat(filter: Filter = {}): this {
    return this.messages(filter).reduce((cluster, message) => cluster.receive(message), this)
  }

  drop(filter: Filter = {}): this {
    this.network.drop(filter)
    return this
  }

  /** Delivers this message regardless of partitions. A node that is down does not receive it. */
  receive(message: Message): this {
    return this.#nodes.get(message.to)?.server.core ? this.act(message.to, { type: 'message', message }) : this
  }

  /** Partitions the network into groups and drops the messages in flight between groups. */
  cut(...groups: readonly (readonly NodeId[])[]): this {
    this.network.cut(groups)
    return this
  }

  heal(): this {
    this.network.cut([])
    return this
  }

  /** Makes these nodes' saves finish only when `saved` is called. */
  slow(...ids: readonly NodeId[]): this {
    for (const id of ids) this.#scripted(id).isSlow = true
    return this
  }

  fast(...ids: readonly NodeId[]): this {
    for (const id of ids) this.#scripted(id).isSlow = false
    for (const id of ids) if (this.saving(id) !== null) this.saved(id)
    return this
  }

  /**
   * Finishes the save in flight and sends all messages that waited for it, including those of an older term, which the
   * host would drop.
   */
  saved(id: NodeId): this {
    const save = this.saving(id)
    if (save === null) throw new Error(`${id} saves nothing`)
    this.#send(this.#server(id).finish(save) ?? [])
    return this.act(id, { type: 'saved', number: save.number })
  }

  /**
   * Stops the node, which loses unsaved state. With `landed`, the save in flight reached the disk but was never
   * acknowledged.
   */
  crash(id: NodeId, { landed = false } = {}): this {
    nodes.crash(this.#scripted(id), landed, this.#moment())
    return this
  }

  /** Closes the node's tab: the node sends its farewell, saves nothing, and takes no step until a restart. */
  leave(id: NodeId, { with: mates = [], bytes = Infinity, landed = false }: LeaveOptions = {}): this {
    const all = [id, ...mates].map((node) => this.#scripted(node))
    for (const farewell of nodes.farewellsOf(all, this.#moment(), bytes)) this.network.send(farewell)
    for (const { server } of all) this.crash(server.id, { landed })
    return this
  }

  restart(id: NodeId): this {
    nodes.restart(this.#scripted(id), this.#moment())
    return this
  }

  #send(messages: readonly Message[]): void {
    for (const message of messages) {
      this.#invariants.checkSent(message)
      this.network.send(message)
    }
  }

  #moment(): Moment {
    return { now: this.now, random: this.#prng() }
  }

  #running(): readonly RaftNode[] {
    return [...this.#nodes.values()].map(({ server }) => server.core).filter((core) => core !== null)
  }

  #server(id: NodeId): ScriptedServer {
    return this.#scripted(id).server
  }

  #scripted(id: NodeId): ScriptedNode {
    const scripted = this.#nodes.get(id)
    if (scripted === undefined) throw new Error(`unknown node ${id}`)
    return scripted
  }
}
