/** What a follower does for every request of its leader: it follows the sender, and answers unless the request is quiet. */
import type { AppendEntries, AppendResult, InstallSnapshot } from './messages.ts'
import { leaderOf } from './node.ts'
import type { Matches, RaftNode } from './node.ts'
import { becomeFollower, freshDeadline, send, sendWhenDurable } from './step-context.ts'
import type { Turn } from './step-context.ts'
import type { Index } from './types.ts'

type Request = AppendEntries | InstallSnapshot

/** True if this node knows another leader of the same term. Then one of their devices runs a copy of a node (K3). */
export function hasRival(node: RaftNode, { term, from }: Request): boolean {
  const leader = leaderOf(node)
  return term === node.currentTerm && leader !== null && leader !== from
}

/** Whoever sends these requests in the current term, or a later one, is its leader (5.2). */
export function hearLeader(turn: Turn, { term, from: leader }: Request, matches: Matches): void {
  const { node, moment } = turn
  becomeFollower(turn, term, leader)
  const deadline = freshDeadline(turn)
  node.role = { name: 'follower', leader, heardAt: moment.now, reason: 'timeout', matches, deadline, graced: false }
}

/** Tells the leader that the logs match up to `matchIndex`. The answer waits until that is durable. */
export function acknowledge(turn: Turn, asked: Request, matchIndex: Index): void {
  respond(turn, asked, { success: true, matchIndex })
}

export function respond(turn: Turn, { from: to, sentAt }: Request, result: AppendResult): void {
  const { id: from, currentTerm: term, commitIndex, pace, rests } = turn.node
  const message = { type: 'AppendEntriesReply', to, term, sentAt, commitIndex, result, pace, ...(rests ? { rests } : {}), from } as const
  if (result.success) sendWhenDurable(turn, message)
  else send(turn, message)
}
