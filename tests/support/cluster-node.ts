/** One node of a scene: a bare server whose state machine is a list of texts, and what its clients were told. */
import { farewells } from '../../shared/raft/farewell.ts'
import type { Farewell, ReadId } from '../../shared/raft/messages.ts'
import type { RaftNode, Settings } from '../../shared/raft/node.ts'
import { start } from '../../shared/raft/node.ts'
import type { RefusedProposal } from '../../shared/raft/step-context.ts'
import type { Configuration, Entry, Index, Millis, Moment, NodeId, Snapshot } from '../../shared/raft/types.ts'
import { BareServer } from '../sim/core/server.ts'
import { configuration, draw, parse } from './cluster-diagram.ts'
import { NOTHING_DURABLE } from './settings.ts'

export type SceneServer = BareServer<AppliedTexts>

export interface Life {
  readonly server: SceneServer
  /** The configuration before the log begins. Null for a node that is no member. */
  readonly initial: Configuration | null
  /** What the disk has, as a node. It is shown while the server is down. */
  stored: RaftNode
  isSlow: boolean
  refused: RefusedProposal[]
  /** Own reads: the index that must be applied, or null if nobody could serve them. */
  reads: Map<ReadId, Index | null>
}

export interface Options {
  readonly learners?: readonly NodeId[]
  readonly settings?: Partial<Settings>
  /** Nodes that are running but are no members and know of nobody. */
  readonly strangers?: readonly NodeId[]
  readonly seed?: number
}

export interface Leaving {
  /** Other nodes of the same tab. */
  readonly with?: readonly NodeId[]
  /** The largest frame that is sent. */
  readonly bytes?: number
  /** The save under way still reaches the disk. */
  readonly landed?: boolean
}

/** A new node with nothing stored. `initial` is its configuration before the log begins. */
export function lifeOf(id: NodeId, settings: Settings, initial: Configuration | null, moment: Moment): Life {
  return livedBy(withInitial(start(id, NOTHING_DURABLE, settings, moment), initial), initial)
}

/** Everything that is drawn is also durable. */
export function drawnLife(line: string, voters: readonly NodeId[]): Life {
  const client = livedBy(draw(line, voters), configuration(voters))
  if (parse(line).role === 'down') client.server.crash()
  return client
}

/** A running server that has all of this node on its disk. */
export function serverOf(node: RaftNode): SceneServer {
  const { id, currentTerm: term, votedFor, log, commitIndex, role } = node
  const first = { number: 0, term, votedFor, commitIndex, from: 1, entries: log.slice(1), compaction: null }
  const server = new BareServer(id, first, (snapshot) => new AppliedTexts(snapshot))
  server.core = node
  server.wake = role.name === 'leader' ? role.heartbeatDue : role.deadline
  return server
}

export const nodeOf = ({ server, stored }: Life): RaftNode => server.core ?? stored

/** `landed`: the write under way reaches the disk. */
export function crash(client: Life, landed: boolean, moment: Moment): void {
  const { server, stored, initial } = client
  if (landed && server.writing !== null) server.store(server.writing)
  server.crash()
  client.stored = withInitial(start(server.id, server.durable, stored.settings, moment), initial)
}

export function restart(client: Life, moment: Moment): void {
  client.server.core = withInitial(client.server.start(client.stored.settings, moment), client.initial)
  client.refused = []
  client.reads = new Map()
}

/** The farewells of a tab's nodes when it closes, as far as they fit into frames of this many characters. */
export function farewellsOf(lives: readonly Life[], moment: Moment, bytes: number): readonly Farewell[] {
  const leavers = lives.map(({ server }) => ({ node: server.id, incarnation: server.starts }))
  return lives.flatMap((client) => farewells(nodeOf(client), leavers, moment, (farewell) => JSON.stringify(farewell).length <= bytes))
}

/** If the election timeout has passed by now, pretend that a longer one had been drawn. */
export function postpone({ server }: Life, now: Millis): void {
  const { core } = server
  if (core === null || core.role.name === 'leader' || core.role.deadline > now) return
  server.wake = now + LATER_MS
  server.core = { ...core, role: { ...core.role, deadline: server.wake } }
}

const LATER_MS = 100
const DECODER = new TextDecoder()

class AppliedTexts {
  /** The texts of all applied commands, applied singly or in a snapshot. */
  readonly texts: string[]
  /** Those that were applied singly. */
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

function livedBy(node: RaftNode, initial: Configuration | null): Life {
  return { server: serverOf(node), initial, stored: node, isSlow: false, refused: [], reads: new Map() }
}

function withInitial(node: RaftNode, initial: Configuration | null): RaftNode {
  return initial === null ? node : { ...node, configurations: [{ index: 0, configuration: initial }, ...node.configurations] }
}
