/** One node of a cluster with its disk: what is stored, what is being stored, and what waits for that. */
import { farewells } from '../../shared/raft/farewell.ts'
import type { Farewell, Message, ReadId } from '../../shared/raft/messages.ts'
import type { RaftNode, Settings } from '../../shared/raft/node.ts'
import { start } from '../../shared/raft/node.ts'
import type { Save } from '../../shared/raft/saves.ts'
import type { Outgoing, Output } from '../../shared/raft/step.ts'
import type { RefusedProposal } from '../../shared/raft/turn.ts'
import type { Configuration, Entry, Index, Millis, Moment, NodeId, SaveNumber, Snapshot } from '../../shared/raft/types.ts'
import { BareDisk } from '../../shared/sim/bare/disk.ts'
import { configuration, draw, parse } from './cluster-picture.ts'
import { NOTHING_DURABLE } from './settings.ts'

export interface Life {
  /** The configuration before the log begins. Null for a node that is no member. */
  readonly initial: Configuration | null
  node: RaftNode
  isDown: boolean
  isSlow: boolean
  starts: number
  readonly disk: BareDisk
  /** The one save in flight. */
  save: Save | null
  lastSaved: SaveNumber
  held: Outgoing[]
  /** The state that the state machine took from a snapshot. The applied entries follow. */
  restored: readonly string[]
  applied: Entry[]
  refused: RefusedProposal[]
  /** Own reads: the index that must be applied, or null if nobody could serve them. */
  reads: Map<ReadId, Index | null>
  wake: Millis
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

/** Takes over the result of a step. The cluster carries out the save. */
export function live(life: Life, node: RaftNode, output: Output): void {
  life.node = node
  life.wake = output.wake
  if (output.save !== null && life.save !== null) throw new Error(`${node.id} issued save ${output.save.number} while one is in flight`)
  life.save ??= output.save
  if (output.restore !== null) Object.assign(life, { restored: textsIn(output.restore), applied: [] })
  life.applied.push(...output.apply)
  life.refused.push(...output.refused)
  life.held.push(...output.send)
  for (const read of output.unanswered) life.reads.set(read, null)
  for (const { id, index } of output.answer) life.reads.set(id, index)
}

/** Everything that is drawn is also durable. */
export function drawnLife(line: string, voters: readonly NodeId[]): Life {
  return { ...livedBy(draw(line, voters), configuration(voters)), isDown: parse(line).role === 'down' }
}

/** Completes the save in flight. */
export function store(life: Life): void {
  life.disk.add(life.disk.number + 1, life.save!)
  life.lastSaved = life.save!.number
  life.save = null
}

/** Returns the messages that may be sent now. */
export function takeReady(life: Life): readonly Message[] {
  const isReady = ({ after }: Outgoing): boolean => after === null || after <= life.lastSaved
  const ready = life.held.filter(isReady)
  life.held = life.held.filter((outgoing) => !isReady(outgoing))
  return ready.map(({ message }) => message)
}

/** Loses everything that was not on the disk. Until the restart, `node` shows what the disk has. */
export function crash(life: Life, moment: Moment): void {
  Object.assign(life, { isDown: true, save: null, held: [], node: fromDisk(life, moment) })
}

export function restart(life: Life, moment: Moment): void {
  const node = fromDisk(life, moment)
  Object.assign(life, {
    node,
    isDown: false,
    starts: life.starts + 1,
    lastSaved: 0,
    restored: node.snapshot === null ? [] : textsIn(node.snapshot),
    applied: [],
    refused: [],
    reads: new Map(),
    wake: moment.now,
  })
}

/** The farewells of a tab's nodes when it closes, as far as they fit into frames of this many characters. */
export function farewellsOf(lives: readonly Life[], moment: Moment, bytes: number): readonly Farewell[] {
  const leavers = lives.map(({ node, starts }) => ({ node: node.id, incarnation: starts }))
  return lives.flatMap(({ node }) => farewells(node, leavers, moment, (farewell) => JSON.stringify(farewell).length <= bytes))
}

export function newestLeader(nodes: readonly RaftNode[]): NodeId | null {
  const leaders = nodes.filter((node) => node.role.name === 'leader')
  return leaders.toSorted((a, b) => b.currentTerm - a.currentTerm)[0]?.id ?? null
}

/** If the election timeout has passed by now, pretend that a longer one had been drawn. */
export function postpone(life: Life, now: Millis): void {
  const { role } = life.node
  if (role.name === 'leader' || role.deadline > now) return
  life.wake = now + LATER_MS
  life.node = { ...life.node, role: { ...role, deadline: life.wake } }
}

/** The texts of all applied commands, applied singly or in a snapshot. The state machine is a list of texts. */
export function textsOf({ restored, applied }: Life): readonly string[] {
  return [...restored, ...applied.flatMap(({ body }) => (body.type === 'command' ? [new TextDecoder().decode(body.command.bytes)] : []))]
}

export function stateOf(life: Life): Uint8Array {
  return new TextEncoder().encode(textsOf(life).join('\n'))
}

function textsIn({ bytes }: Snapshot): readonly string[] {
  return bytes.length === 0 ? [] : new TextDecoder().decode(bytes).split('\n')
}

const LATER_MS = 100

/** All that the node has is also on its disk. */
export function livedBy(node: RaftNode, initial: Configuration | null): Life {
  const { currentTerm, votedFor, log, commitIndex, role } = node
  const disk = new BareDisk()
  disk.add(1, { number: 0, term: currentTerm, votedFor, commitIndex, from: 1, entries: log.slice(1), compaction: null })
  const wake = role.name === 'leader' ? role.heartbeatDue : role.deadline
  const nothing = {
    starts: 0,
    save: null,
    lastSaved: 0,
    held: [],
    restored: [],
    applied: [],
    refused: [],
    reads: new Map<ReadId, Index | null>(),
  }
  return { ...nothing, initial, node, disk, wake, isDown: false, isSlow: false }
}

function fromDisk({ node: { id, settings }, disk, initial }: Life, moment: Moment): RaftNode {
  return withInitial(start(id, disk.durable, settings, moment), initial)
}

function withInitial(node: RaftNode, initial: Configuration | null): RaftNode {
  return initial === null ? node : { ...node, configurations: [{ index: 0, configuration: initial }, ...node.configurations] }
}
