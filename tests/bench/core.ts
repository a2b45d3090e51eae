/** The core alone: three nodes in memory, with saves and messages that take no time. Compiled like the page. */
import { SETTINGS } from '../../shared/host/settings.ts'
import { start } from '../../shared/raft/node.ts'
import type { RaftNode } from '../../shared/raft/node.ts'
import type { Input, Outgoing } from '../../shared/raft/step.ts'
import { step } from '../../shared/raft/step.ts'
import type { Command, Configuration, Entry, Index, NodeId } from '../../shared/raft/types.ts'

const IDS: readonly NodeId[] = ['A', 'B', 'C']
/** The clock stands still, so there are no heartbeats or timeouts. */
const MOMENT = { now: 0, random: 0.5 }

interface Server {
  node: RaftNode
  inbox: Input[]
}

/** A leader with two followers whose logs began with `entries`. */
export class CoreCluster {
  readonly #servers: ReadonlyMap<NodeId, Server>
  readonly #leader: Server
  /** The number of steps that all nodes have taken. */
  steps = 0

  constructor(entries: number) {
    const log = logOf(entries)
    const durable = { currentTerm: 1, votedFor: null, entries: log, commitIndex: log.length }
    this.#servers = new Map(IDS.map((id) => [id, { node: start(id, durable, SETTINGS, MOMENT), inbox: [] }]))
    this.#leader = this.#servers.get('A')!
    for (const { inbox } of this.#servers.values()) inbox.push({ type: 'applied', index: log.length })
    this.#leader.inbox.push({ type: 'message', message: { type: 'TimeoutNow', from: 'B', to: 'A', term: 1 } })
    this.#settle()
    if (this.#leader.node.role.name !== 'leader') throw new Error('A was not elected')
  }

  get commitIndex(): Index {
    return this.#leader.node.commitIndex
  }

  /** Proposes these commands in one step, and runs until no node has any input left. */
  commit(commands: readonly Command[]): void {
    this.#leader.inbox.push({ type: 'proposal', commands })
    this.#settle()
  }

  #settle(): void {
    for (let isBusy = true; isBusy;) {
      isBusy = false
      for (const server of this.#servers.values()) {
        if (server.inbox.length === 0) continue
        isBusy = true
        this.#step(server)
      }
    }
  }

  /** Like `NodeRunner`, but saves complete instantly. */
  #step(server: Server): void {
    const { inbox } = server
    server.inbox = []
    const { node, output } = step(server.node, inbox, MOMENT)
    this.steps++
    server.node = node
    // No save is in flight at the start of a step, so every message may be sent now.
    this.#send(output.send)
    if (output.save !== null) server.inbox.push({ type: 'saved', number: output.save.number })
    if (output.apply.length > 0) server.inbox.push({ type: 'applied', index: output.apply.at(-1)!.index })
    if (output.refused.length > 0) throw new Error(`refused: ${output.refused[0]!.reason}`)
  }

  #send(outgoing: readonly Outgoing[]): void {
    for (const { message } of outgoing) this.#servers.get(message.to)!.inbox.push({ type: 'message', message })
  }
}

export function commandsOf(session: string, count: number): readonly Command[] {
  return Array.from({ length: count }, (_, k) => ({ header: { session, seq: k + 1, settled: 0 }, bytes: BYTES }))
}

/** About the size of an added item. */
const BYTES = new Uint8Array(60)

function logOf(length: number): readonly Entry[] {
  const configuration: Configuration = {
    voters: IDS.map((node) => ({ node, machine: `machine-of-${node}`, levels: { min: 1, max: 1 }, votes: true })),
    learners: [],
  }
  const first: Entry = { index: 1, term: 1, time: 0, body: { type: 'configuration', configuration } }
  const commands = commandsOf('before', length - 1)
  return [
    first,
    ...commands.map((command, k): Entry => ({ index: k + 2, term: 1, time: 0, body: { type: 'command', command } })),
  ]
}
