/**
 * One node of a scripted cluster: a core-only server whose state machine is a list of texts, plus the results of its
 * proposals and reads.
 */
import { farewells } from '../../shared/raft/farewell.ts'
import type { Farewell, ReadId } from '../../shared/raft/messages.ts'
import type { RaftNode, Settings } from '../../shared/raft/node.ts'
import { start } from '../../shared/raft/node.ts'
import type { RefusedProposal } from '../../shared/raft/step-context.ts'
import type { Configuration, Entry, Index, Millis, Moment, NodeId, Snapshot } from '../../shared/raft/types.ts'
import { CoreServer } from '../sim/core/server.ts'
import { configuration, draw, parse } from './cluster-diagram.ts'
import { NOTHING_DURABLE } from './settings.ts'

export type ScriptedServer = CoreServer<AppliedTexts>

export interface ScriptedNode {
  readonly server: ScriptedServer
  /** The configuration before the log begins. Null for a non-member. */
  readonly initial: Configuration | null
  /** The node as restored from its disk. Stands in for the core while the server is down. */
  stored: RaftNode
  isSlow: boolean
  refused: RefusedProposal[]
  /** Results of this node's reads: the index that must be applied, or null if the read could not be served. */
  reads: Map<ReadId, Index | null>
}

export interface Options {
  readonly learners?: readonly NodeId[]
  readonly settings?: Partial<Settings>
  /** Running nodes that are not members and have no configuration. */
  readonly strangers?: readonly NodeId[]
  readonly seed?: number
}

export interface LeaveOptions {
  /** Other nodes of the same tab. */
  readonly with?: readonly NodeId[]
  /** The largest frame that is sent. */
  readonly bytes?: number
  /** The save in flight still reaches the disk. */
  readonly landed?: boolean
}

/** A new node with nothing stored. `initial` is its configuration before the log begins. */
export function emptyNode(id: NodeId, settings: Settings, initial: Configuration | null, moment: Moment): ScriptedNode {
  return wrapNode(withInitial(start(id, NOTHING_DURABLE, settings, moment), initial), initial)
}

/** Creates a node from a diagram line. Its whole log is durable. */
export function drawnNode(line: string, voters: readonly NodeId[]): ScriptedNode {
  const scripted = wrapNode(draw(line, voters), configuration(voters))
  if (parse(line).role === 'down') scripted.server.crash()
  return scripted
}

/** A running server whose disk holds the full state of `node`. */
export function serverOf(node: RaftNode): ScriptedServer {
  const { id, currentTerm: term, votedFor, log, commitIndex, role } = node
  const first = { number: 0, term, votedFor, commitIndex, from: 1, entries: log.slice(1), compaction: null }
  const server = new CoreServer(id, first, (snapshot) => new AppliedTexts(snapshot))
  server.core = node
  server.wake = role.name === 'leader' ? role.heartbeatDue : role.deadline
  return server
}

export const nodeOf = ({ server, stored }: ScriptedNode): RaftNode => server.core ?? stored

/** With `landed`, the write in flight still reaches the disk. */
export function crash(scripted: ScriptedNode, landed: boolean, moment: Moment): void {
  const { server, stored, initial } = scripted
  if (landed && server.writing !== null) server.store(server.writing)
  server.crash()
  scripted.stored = withInitial(start(server.id, server.durable, stored.settings, moment), initial)
}

export function restart(scripted: ScriptedNode, moment: Moment): void {
  scripted.server.core = withInitial(scripted.server.start(scripted.stored.settings, moment), scripted.initial)
  scripted.refused = []
  scripted.reads = new Map()
}

/** The farewells that a closing tab's nodes send, limited to frames of `bytes` JSON characters. */
export function farewellsOf(nodes: readonly ScriptedNode[], moment: Moment, bytes: number): readonly Farewell[] {
  const leavers = nodes.map(({ server }) => ({ node: server.id, incarnation: server.starts }))
  return nodes.flatMap((scripted) =>
    farewells(nodeOf(scripted), leavers, moment, (farewell) => JSON.stringify(farewell).length <= bytes),
  )
}

/** If the node's election timeout has expired, extends it as if a longer one had been drawn. */
export function postpone({ server }: ScriptedNode, now: Millis): void {
  const { core } = server
  if (core === null || core.role.name === 'leader' || core.role.deadline > now) return
  server.wake = now + LATER_MS
  server.core = { ...core, role: { ...core.role, deadline: server.wake } }
}

const LATER_MS = 100
const DECODER = new TextDecoder()

class AppliedTexts {
  /** The texts of all applied commands, including those from a snapshot. */
  readonly texts: string[]
  /** The entries that were applied one by one, not through a snapshot. */
  readonly entries: Entry[] = []

  constructor(snapshot: Snapshot | null) {
    this.texts = snapshot === null || snapshot.bytes.length === 0 ? [] : DECODER.decode(snapshot.bytes).split('\n')
  }

  apply(entry: Entry): void {
    this.entries.push(entry)
    if (entry.body.type === 'command') this.texts.push(DECODER.decode(entry.body.command.bytes))
  }

  get bytes(): Uint8Array {
    return new TextEncoder().encode(this.texts.join('\n'))
  }
}

function wrapNode(node: RaftNode, initial: Configuration | null): ScriptedNode {
  return { server: serverOf(node), initial, stored: node, isSlow: false, refused: [], reads: new Map() }
}

function withInitial(node: RaftNode, initial: Configuration | null): RaftNode {
  return initial === null
    ? node
    : { ...node, configurations: [{ index: 0, configuration: initial }, ...node.configurations] }
}
