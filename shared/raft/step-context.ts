/**
 * The working state of one step: a mutable copy of the node, and the outputs collected so far. Internal to the core.
 */
import type { Message, ProposeRefused, ReadId } from './messages.ts'
import {
  configurationOf,
  electionTimeout,
  type Progress,
  type RaftNode,
  type Role,
  type PendingRaftRead,
} from './node.ts'
import { scaledTimeout } from './silence-timeouts.ts'
import { membersOf } from './quorum.ts'
import type { Entry, Index, Millis, Moment, NodeId, Snapshot, Term } from './types.ts'

export type RefusedProposal = Pick<ProposeRefused, 'session' | 'seq' | 'reason' | 'expected'>

type Mutable<T> = { -readonly [K in keyof T]: T[K] }

export interface StepContext {
  readonly before: RaftNode
  readonly node: Mutable<RaftNode>
  readonly moment: Moment
  readonly sent: { readonly message: Message; readonly durable: boolean }[]
  readonly refused: RefusedProposal[]
  /** Local and remote reads that cannot be served now. `answerReads` notifies their senders. */
  readonly refusedReads: PendingRaftRead[]
  readonly answer: { readonly id: ReadId; readonly index: Index }[]
  readonly unanswered: ReadId[]
  /** The snapshot from which the state machine has to start. */
  restore: Snapshot | null
}

export type Leader = Extract<Role, { name: 'leader' }>

export function begin(before: RaftNode, moment: Moment): StepContext {
  return {
    before,
    node: { ...before },
    moment,
    sent: [],
    refused: [],
    refusedReads: [],
    answer: [],
    unanswered: [],
    restore: null,
  }
}

/** Sends a message that need not wait for a save. */
export function send(turn: StepContext, message: Message): void {
  turn.sent.push({ message, durable: false })
}

/** Sends a message once the node's current term, vote and log are durable (S3). */
export function sendWhenDurable(turn: StepContext, message: Message): void {
  turn.sent.push({ message, durable: true })
}

/** A new election deadline. */
export function freshDeadline(turn: StepContext): Millis {
  return turn.moment.now + scaledTimeout(turn.node, electionTimeout(turn.node.settings, turn.moment))
}

export function others(turn: StepContext): NodeId[] {
  return membersOf(configurationOf(turn.node))
    .map((member) => member.node)
    .filter((node) => node !== turn.node.id)
}

/**
 * Becomes a follower in this term, which is not older than the current one. The vote is kept unless the term is new. A
 * leader's open reads are refused.
 */
export function becomeFollower(turn: StepContext, term: Term, leader: NodeId | null): void {
  const { node } = turn
  if (node.role.name === 'leader') {
    turn.refusedReads.push(...(node.role.reads.round?.reads ?? []), ...node.role.reads.gathering)
  }
  if (term > node.currentTerm) {
    node.currentTerm = term
    node.votedFor = null
  }
  const isAnew = node.role.name === 'leader' || (node.rests && leader === null)
  // Losing the leader ends idle mode immediately.
  if (leader === null) node.rests = false
  const waits = isAnew ? freshDeadline(turn) : node.role.deadline
  node.role = {
    name: 'follower',
    leader,
    heardAt: -Infinity,
    reason: 'timeout',
    matches: [],
    leaderDurable: 0,
    deadline: waits,
    graced: false,
  }
}

/**
 * Appends entries with the next index, the current term and a log time. Log time moves only with this leader's own
 * clock (T1).
 */
export function appendAsLeader(turn: StepContext, bodies: readonly Entry['body'][]): void {
  const { node, moment } = turn
  if (bodies.length === 0) return
  const role = node.role as Leader
  const advance = Math.floor(Math.min(moment.now - role.stampedAt, LOG_TIME_STEP_MAX))
  const time = node.log.lastTime + advance
  const entries = bodies.map((body, offset) => ({
    index: node.log.lastIndex + 1 + offset,
    term: node.currentTerm,
    time,
    body,
  }))
  // Fractions of a millisecond are kept for the next entry. Time beyond the largest step, during which the leader
  // slept, is dropped.
  node.role = { ...role, stampedAt: advance === LOG_TIME_STEP_MAX ? moment.now : role.stampedAt + advance }
  extendLog(turn, entries)
}

/** Appends entries. A configuration is in force as soon as its entry is appended (dissertation 4.1). */
export function extendLog(turn: StepContext, entries: readonly Entry[]): void {
  turn.node.log = turn.node.log.append(entries)
  for (const { index, body } of entries) {
    if (body.type !== 'configuration') continue
    turn.node.configurations = [...turn.node.configurations, { index, configuration: body.configuration }]
  }
}

/** Replaces what the leader knows about a member. */
export function setProgress(turn: StepContext, member: NodeId, known: Progress): void {
  const role = turn.node.role as Leader
  // Copy-on-write: the map is copied once per step and can then be mutated.
  if (turn.before.role.name === 'leader' && turn.before.role.progress === role.progress) {
    turn.node.role = { ...role, progress: new Map(role.progress) }
  }
  const progress = (turn.node.role as Leader).progress as Map<NodeId, Progress>
  progress.set(member, known)
}

const LOG_TIME_STEP_MAX = 10_000
