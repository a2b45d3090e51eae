/** Derives the visualizer's view of a node from its Raft state. */
import { configurationOf, leaderOf } from '../raft/node.ts'
import type { RaftNode } from '../raft/node.ts'
import type { Entry, Index, Millis, NodeId } from '../raft/types.ts'
import type { Cell, Event, NodeView } from './types.ts'

/** How many of the newest log entries are drawn. */
export const CELLS_MAX = 50

/** Placeholder for a node whose log has not been reported. A known empty log has `first` 1. */
export const UNKNOWN_LOG: NodeView['log'] = { first: 0, cells: [] }

/** Describes the bytes of a command in a word or two. */
export type CommandLabeler = (bytes: Uint8Array) => string

/** The full view of a node. `deadline` is by the node's own clock. */
export function nodeViewOf(node: RaftNode, label: CommandLabeler): NodeView {
  const first = firstDrawn(node)
  return {
    role: node.role.name,
    term: node.currentTerm,
    votedFor: node.votedFor,
    leader: leaderOf(node),
    votes: votesOf(node),
    deadline: deadlineOf(node),
    log: { first, cells: cellsFrom(node, first, label) },
    commitIndex: node.commitIndex,
    voters: votersOf(node),
  }
}

/**
 * The view fields that a step changed; empty if none. `log` holds the entries from the first changed one on.
 * `isLogAnew` is set if displayed entries were compacted, in which case the whole log is replaced.
 */
export function changesOf(
  before: RaftNode,
  after: RaftNode,
  label: CommandLabeler,
): { now: Partial<NodeView>; isLogAnew: boolean } {
  const now: { -readonly [K in keyof NodeView]?: NodeView[K] } = {}
  if (after.role.name !== before.role.name) now.role = after.role.name
  if (after.currentTerm !== before.currentTerm) now.term = after.currentTerm
  if (after.votedFor !== before.votedFor) now.votedFor = after.votedFor
  if (leaderOf(after) !== leaderOf(before)) now.leader = leaderOf(after)
  if (votesOf(after).join() !== votesOf(before).join()) now.votes = votesOf(after)
  if (deadlineOf(after) !== deadlineOf(before)) now.deadline = deadlineOf(after)
  if (after.commitIndex !== before.commitIndex) now.commitIndex = after.commitIndex
  if (after.configurations !== before.configurations && votersOf(after).join() !== votersOf(before).join()) {
    now.voters = votersOf(after)
  }
  if (after.log === before.log) return { now, isLogAnew: false }
  const [was, first] = [firstDrawn(before), firstDrawn(after)]
  const isLogAnew = first < was || after.log.base.index >= was
  const from = isLogAnew ? first : Math.max(first, after.log.divergence(before.log))
  if (isLogAnew || from <= after.log.lastIndex || after.log.lastIndex < before.log.lastIndex) {
    now.log = { first: from, cells: cellsFrom(after, from, label) }
  }
  return { now, isLogAnew }
}

/** True if the event is a node's full state, sent to a new subscriber, and not the record of a step. */
export function isFullState({
  heard,
  said,
  now,
}: Pick<Extract<Event, { is: 'turn' }>, 'heard' | 'said' | 'now'>): boolean {
  return heard.length + said.length === 0 && now.role !== undefined && now.voters !== undefined && now.log !== undefined
}

function firstDrawn({ log }: RaftNode): Index {
  return Math.max(log.base.index, log.lastIndex - CELLS_MAX) + 1
}

function cellsFrom({ log }: RaftNode, first: Index, label: CommandLabeler): readonly Cell[] {
  return log.slice(first).map((entry) => cellOf(entry, label))
}

export function cellOf({ term, body }: Entry, label: CommandLabeler): Cell {
  if (body.type !== 'command') return { term, kind: body.type, edit: null, text: '' }
  const { header, bytes } = body.command
  return { term, kind: body.type, edit: `${header.session}.${header.seq}`, text: label(bytes) }
}

/**
 * The votes that a candidate has and that count; its own counts once it is stored. For a pre-candidate, the nodes that
 * would vote for it.
 */
function votesOf(node: RaftNode): readonly NodeId[] {
  const { role, id, saves, currentTerm } = node
  if (role.name !== 'candidate' && role.name !== 'pre-candidate') return []
  const isOwnStored =
    role.name === 'pre-candidate' || (saves.durable.term === currentTerm && saves.durable.votedFor === id)
  const voters = votersOf(node)
  return [...(isOwnStored ? [id] : []), ...role.granted].filter((voter) => voters.includes(voter))
}

function deadlineOf({ role }: RaftNode): Millis | null {
  return role.name === 'leader' ? null : role.deadline
}

function votersOf(node: RaftNode): readonly NodeId[] {
  return configurationOf(node).voters.map((voter) => voter.node)
}
