/** Runs one `.scene` file: wraps a cluster and produces the lines that describe what each command changed. */
import type { Message } from '../../shared/raft/messages.ts'
import type { RaftNode } from '../../shared/raft/node.ts'
import type { Index, NodeId } from '../../shared/raft/types.ts'
import { Cluster } from '../support/cluster.ts'
import type { Filter } from '../support/cluster-network.ts'
import { DelayedNetwork } from '../support/cluster-latency.ts'
import { entryText, messageLine, nodeLine, saveLine } from './trace.ts'

const DELIVERIES_MAX = 2_000

type Answers = ReadonlyMap<number, Index | null>

interface Observed {
  readonly lines: ReadonlyMap<NodeId, string>
  readonly applied: ReadonlyMap<NodeId, number>
  readonly refused: ReadonlyMap<NodeId, number>
  readonly answered: ReadonlyMap<NodeId, Answers>
  readonly sent: number
  readonly saves: number
}

const NOTHING: Observed = {
  lines: new Map(),
  applied: new Map(),
  refused: new Map(),
  answered: new Map(),
  sent: 0,
  saves: 0,
}

export class SceneEnvironment {
  readonly cluster: Cluster
  readonly #slow = new Set<NodeId>()
  #observed: Observed = NOTHING
  #output: string[] = []
  #reads = 0
  /** True during `settle`, when messages are printed on arrival and not when sent. */
  #isSettling = false

  constructor(cluster: Cluster) {
    this.cluster = cluster
    this.#printChanges()
  }

  /** The lines since the last call. */
  take(): readonly string[] {
    this.#printChanges()
    const output = this.#output
    this.#output = []
    return output
  }

  deliver(filter: Filter): void {
    const chosen = this.cluster.messages(filter)
    if (chosen.length === 0) throw new Error('no message in flight matches the filter')
    this.cluster.drop(filter)
    for (const message of chosen) this.#receive(message)
  }

  repeat(filter: Filter): void {
    for (const message of this.cluster.messages(filter)) this.#receive(message)
  }

  drop(filter: Filter): void {
    for (const message of this.cluster.messages(filter)) this.#output.push(`lost: ${messageLine(message)}`)
    this.cluster.drop(filter)
  }

  settle(among: readonly NodeId[]): void {
    const { network } = this.cluster
    this.#isSettling = true
    let lost = 0
    for (let count = 0; network.queue.length > 0; count++) {
      if (count > DELIVERIES_MAX) throw new Error('the cluster never settles')
      const message = network.take(0)
      if (among.length === 0 || (among.includes(message.from) && among.includes(message.to))) this.#receive(message)
      else lost++
    }
    this.#isSettling = false
    if (lost > 0) this.#output.push(`lost: ${lost} to or from others`)
  }

  /** Elects the node and lets all others learn of it. Prints only the resulting node states. */
  leads(id: NodeId): void {
    this.#summarize(() => this.cluster.timeout(id).settle().heartbeat(id).settle())
  }

  /** Lets time pass. Messages arrive immediately, or after `latency` milliseconds. */
  pass(ms: number, latency = 0): void {
    const terms = new Map(this.cluster.ids.map((id) => [id, this.cluster.node(id).currentTerm]))
    this.#summarize(() =>
      latency === 0 ? this.cluster.pass(ms) : new DelayedNetwork(this.cluster, () => latency).pass(ms),
    )
    if (this.cluster.ids.every((id) => this.cluster.node(id).currentTerm === terms.get(id))) {
      this.#output.push('  no term has changed')
    }
  }

  reads(id: NodeId): void {
    this.cluster.act(id, { type: 'read', id: ++this.#reads })
  }

  slow(id: NodeId): void {
    this.#slow.add(id)
    this.cluster.slow(id)
  }

  fast(id: NodeId): void {
    this.#slow.delete(id)
    this.cluster.fast(id)
  }

  all(): void {
    for (const id of this.cluster.ids) this.#output.push(this.#line(id))
  }

  /** Runs the action and prints only the resulting node states. */
  #summarize(action: () => unknown): void {
    action()
    const { lines } = this.#observed
    this.#observed = this.#observe()
    for (const [id, line] of this.#observed.lines) if (line !== lines.get(id)) this.#print(line)
  }

  #receive(message: Message): void {
    this.#printChanges()
    if (this.cluster.isDown(message.to)) {
      this.#output.push(`lost: ${messageLine(message)}`)
      return
    }
    this.#output.push(messageLine(message))
    this.cluster.receive(message)
    this.#printChanges()
  }

  /** Prints the changes since the last call. */
  #printChanges(): void {
    const { cluster } = this
    const now = this.#observe()
    const before = this.#observed
    this.#observed = now
    if (before === NOTHING) return
    for (const [id, line] of now.lines) if (line !== before.lines.get(id)) this.#print(line)
    for (const { id, save } of cluster.saves.slice(before.saves)) {
      if (this.#slow.has(id)) this.#print(saveLine(id, save))
    }
    for (const id of cluster.ids) this.#printClientEvents(id, before)
    for (const message of cluster.network.sent.slice(before.sent)) {
      if (!cluster.network.queue.includes(message)) this.#print(`cut off: ${messageLine(message)}`)
      else if (!this.#isSettling) this.#print(`sends ${messageLine(message)}`)
    }
  }

  #observe(): Observed {
    const { cluster } = this
    return {
      lines: new Map(cluster.ids.map((id) => [id, this.#line(id)])),
      applied: new Map(cluster.ids.map((id) => [id, cluster.appliedEntries(id).length])),
      refused: new Map(cluster.ids.map((id) => [id, cluster.refused(id).length])),
      answered: new Map(cluster.ids.map((id) => [id, new Map(cluster.reads(id))])),
      sent: cluster.network.sent.length,
      saves: cluster.saves.length,
    }
  }

  #printClientEvents(id: NodeId, before: Observed): void {
    const applied = this.cluster.appliedEntries(id).slice(before.applied.get(id))
    if (applied.length > 0) this.#print(`${id} applies ${applied.map(entryText).join(', ')}`)
    for (const { seq, reason } of this.cluster.refused(id).slice(before.refused.get(id))) {
      this.#print(`${id} refuses its ${seq}: ${reason}`)
    }
    const known = before.answered.get(id) ?? new Map<number, Index | null>()
    for (const [read, index] of this.cluster.reads(id)) {
      if (known.get(read) !== index) {
        this.#print(index === null ? `${id} serves read ${read} not now` : `${id} answers read ${read} as of ${index}`)
      }
    }
  }

  #print(line: string): void {
    this.#output.push(`  ${line}`)
  }

  #line(id: NodeId): string {
    const node: RaftNode = this.cluster.node(id)
    return nodeLine(node, this.cluster.isDown(id))
  }
}
