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
  /** The node as it was before this step. */
  readonly before: RaftNode
  /** The working copy, which becomes the next state. */
  readonly node: Mutable<RaftNode>
  /** The clock reading and the random number of this step. */
  readonly moment: Moment
  /** The outgoing messages. One with `durable` waits until the current term, vote and log are saved. */
  readonly sent: { readonly message: Message; readonly durable: boolean }[]
  /** Local proposals that were refused. */
  readonly refused: RefusedProposal[]
  /** Local and remote reads that cannot be served now. `answerReads` notifies their senders. */
  readonly refusedReads: PendingRaftRead[]
  /** Local reads that are ready to be answered, like etcd's ReadStates. */
  readonly answer: { readonly id: ReadId; readonly index: Index }[]
  /** Local reads that were refused and should be retried. */
  readonly unanswered: ReadId[]
  /** The snapshot from which the state machine has to start. */
  restore: Snapshot | null
}

export type Leader = Extract<Role, { name: 'leader' }>

/** Creates the context of one step. */
export function begin(nodeBefore: RaftNode, moment: Moment): StepContext {
  return {
    before: nodeBefore,
    node: { ...nodeBefore },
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
export function send(ctx: StepContext, message: Message): void {
  ctx.sent.push({ message, durable: false })
}

/** Sends a message once the node's current term, vote and log are durable (S3). */
export function sendWhenDurable(ctx: StepContext, message: Message): void {
  ctx.sent.push({ message, durable: true })
}

/** A new election deadline. */
export function freshDeadline(ctx: StepContext): Millis {
  return ctx.moment.now + scaledTimeout(ctx.node, electionTimeout(ctx.node.settings, ctx.moment))
}

/** The node's peers: the ids of all other voters and learners. */
export function others(ctx: StepContext): NodeId[] {
  return membersOf(configurationOf(ctx.node))
    .map((member) => member.node)
    .filter((id) => id !== ctx.node.id)
}

/**
 * Becomes a follower in this term, which is not older than the current one. The vote is kept unless the term is new. A
 * leader's open reads are refused.
 */
export function becomeFollower(ctx: StepContext, term: Term, leader: NodeId | null): void {
  const { node } = ctx
  if (node.role.name === 'leader') {
    ctx.refusedReads.push(...(node.role.reads.round?.reads ?? []), ...node.role.reads.gathering)
  }
  if (term > node.currentTerm) {
    node.currentTerm = term
    node.votedFor = null
  }
  const needsNewDeadline = node.role.name === 'leader' || (node.rests && leader === null)
  // Losing the leader ends idle mode immediately.
  if (leader === null) node.rests = false
  const deadline = needsNewDeadline ? freshDeadline(ctx) : node.role.deadline
  node.role = {
    name: 'follower',
    leader,
    heardAt: -Infinity,
    reason: 'timeout',
    matches: [],
    leaderDurable: 0,
    deadline,
    graced: false,
  }
}

/**
 * Appends entries with the next index, the current term and a log time. Log time moves only with this leader's own
 * clock (T1).
 */
export function appendAsLeader(ctx: StepContext, bodies: readonly Entry['body'][]): void {
  const { node, moment } = ctx
  if (bodies.length === 0) return
  const role = node.role as Leader
  const elapsedTime = Math.floor(Math.min(moment.now - role.stampedAt, LOG_TIME_STEP_MAX))
  const logTime = node.log.lastTime + elapsedTime
  const entries = bodies.map((body, offset) => ({
    index: node.log.lastIndex + 1 + offset,
    term: node.currentTerm,
    time: logTime,
    body,
  }))
  // Fractions of a millisecond are kept for the next entry. Time beyond the largest step, during which the leader
  // slept, is dropped.
  node.role = { ...role, stampedAt: elapsedTime === LOG_TIME_STEP_MAX ? moment.now : role.stampedAt + elapsedTime }
  extendLog(ctx, entries)
}

/** Appends entries. A configuration is in force as soon as its entry is appended (dissertation 4.1). */
export function extendLog(ctx: StepContext, entries: readonly Entry[]): void {
  ctx.node.log = ctx.node.log.append(entries)
  for (const { index, body } of entries) {
    if (body.type !== 'configuration') continue
    ctx.node.configurations = [...ctx.node.configurations, { index, configuration: body.configuration }]
  }
}

/** Replaces what the leader knows about a member. */
export function setProgress(ctx: StepContext, member: NodeId, progress: Progress): void {
  const role = ctx.node.role as Leader
  // Copy-on-write: the map is copied once per step and can then be mutated.
  if (ctx.before.role.name === 'leader' && ctx.before.role.progress === role.progress) {
    ctx.node.role = { ...role, progress: new Map(role.progress) }
  }
  const progressMap = (ctx.node.role as Leader).progress as Map<NodeId, Progress>
  progressMap.set(member, progress)
}

const LOG_TIME_STEP_MAX = 10_000
