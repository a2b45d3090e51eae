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
export function handleLeaderContact(ctx: StepContext, { term, from: leader }: Request, matchIndexes: Matches): void {
  const { node, moment } = ctx
  const leaderDurable = node.role.name === 'follower' && term === node.currentTerm ? node.role.leaderDurable : 0
  becomeFollower(ctx, term, leader)
  const deadline = freshDeadline(ctx)
  node.role = {
    name: 'follower',
    leader,
    heardAt: moment.now,
    reason: 'timeout',
    matches: matchIndexes,
    leaderDurable,
    deadline,
    graced: false,
  }
}

/** Acknowledges that the logs match up to `matchIndex`. The reply is held until those entries are durable. */
export function acknowledge(ctx: StepContext, request: Request, matchIndex: Index): void {
  respond(ctx, request, { success: true, matchIndex })
}

/** Sends an AppendEntriesReply. An ack waits for the save, and a rejection does not. */
export function respond(ctx: StepContext, { from: to, sentAt }: Request, result: AppendResult): void {
  const { id: from, currentTerm: term, commitIndex, pace, rests: isIdle, settings } = ctx.node
  const flags = { ...(isIdle ? { rests: isIdle } : {}), ...(settings.followerCommit === true ? { counts: true } : {}) }
  const reply = { type: 'AppendEntriesReply', to, term, sentAt, commitIndex, result, pace, ...flags, from } as const
  if (result.success) sendWhenDurable(ctx, reply)
  else send(ctx, reply)
}
