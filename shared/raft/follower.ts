/**
 * Follower logic shared by AppendEntries and InstallSnapshot: accept the sender as leader, and reply unless the request
 * is quiet.
 */
import type { AppendEntries, AppendResult, InstallSnapshot } from './messages.ts'
import { leaderOf } from './node.ts'
import type { Matches, RaftNode } from './node.ts'
import { becomeFollower, freshDeadline, send, sendWhenDurable } from './step-context.ts'
import type { StepContext } from './step-context.ts'
import type { Index } from './types.ts'

type Request = AppendEntries | InstallSnapshot

/**
 * True if this node already knows a different leader for the request's term, which means that a node has been cloned
 * (K3).
 */
export function hasConflictingLeader(node: RaftNode, { term, from }: Request): boolean {
  const leader = leaderOf(node)
  return term === node.currentTerm && leader !== null && leader !== from
}

/**
 * Accepts the sender of a request from the current or a later term as leader (5.2), and resets the election timeout.
 */
export function handleLeaderContact(turn: StepContext, { term, from: leader }: Request, matches: Matches): void {
  const { node, moment } = turn
  const leaderDurable = node.role.name === 'follower' && term === node.currentTerm ? node.role.leaderDurable : 0
  becomeFollower(turn, term, leader)
  const deadline = freshDeadline(turn)
  node.role = {
    name: 'follower',
    leader,
    heardAt: moment.now,
    reason: 'timeout',
    matches,
    leaderDurable,
    deadline,
    graced: false,
  }
}

/** Acknowledges that the logs match up to `matchIndex`. The reply is held until those entries are durable. */
export function acknowledge(turn: StepContext, asked: Request, matchIndex: Index): void {
  respond(turn, asked, { success: true, matchIndex })
}

export function respond(turn: StepContext, { from: to, sentAt }: Request, result: AppendResult): void {
  const { id: from, currentTerm: term, commitIndex, pace, rests, settings } = turn.node
  const flags = { ...(rests ? { rests } : {}), ...(settings.followerCommit === true ? { counts: true } : {}) }
  const message = { type: 'AppendEntriesReply', to, term, sentAt, commitIndex, result, pace, ...flags, from } as const
  if (result.success) sendWhenDurable(turn, message)
  else send(turn, message)
}
