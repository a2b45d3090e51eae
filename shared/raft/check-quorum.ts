/**
 * Check-quorum (dissertation 6.2): a leader without replies from a majority steps down, so that a better connected node
 * can be elected.
 */
import { isInEveryMajority } from './membership.ts'
import { configurationOf } from './node.ts'
import type { RaftNode } from './node.ts'
import { checkQuorumTime, LATE_MS } from './adaptive-timeout.ts'
import { quorumIndex } from './quorum.ts'
import { becomeFollower } from './step-context.ts'
import type { StepContext } from './step-context.ts'
import type { Millis } from './types.ts'

/** Without this, a leader that can send but not receive would keep its followers from electing another. */
export function stepDownIfUnanswered(ctx: StepContext): void {
  const { node, moment } = ctx
  const { role } = node
  if (role.name !== 'leader' || moment.now < role.deadline) return
  // A leader that is in every majority stays, because no other node could be elected, and removes the silent voter.
  // Before its first commit it cannot do that, and would only keep its user from forcing a new cluster.
  const isIrreplaceable = isInEveryMajority(node) && node.log.termAt(node.commitIndex) === node.currentTerm
  const deadline = (isIrreplaceable ? moment.now : quorumContactAt(node, moment.now)) + checkQuorumTime(node)
  if (deadline > moment.now) {
    node.role = { ...role, deadline, graced: false }
  } else if (!role.graced && moment.now - role.deadline > LATE_MS) {
    // This node was stalled, so replies may still be waiting in its inbox. Extend the deadline once.
    node.role = { ...role, deadline: moment.now + checkQuorumTime(node), graced: true }
  } else {
    becomeFollower(ctx, node.currentTerm, null)
  }
}

/**
 * The latest time T such that a majority of voters acknowledged a message sent at or after T. Returns `now` if they
 * acknowledged the last heartbeat.
 */
function quorumContactAt(node: RaftNode, now: Millis): Millis {
  const { role } = node
  if (role.name !== 'leader') return now
  const quorumAckedSentAt = quorumIndex(configurationOf(node), (voter) => {
    const progress = role.progress.get(voter)
    return progress === undefined ? now : Math.max(progress.ackedSentAt, progress.since)
  })
  const lastHeartbeatAt = role.beats.at(-1)?.sentAt ?? -Infinity
  return quorumAckedSentAt >= lastHeartbeatAt ? now : quorumAckedSentAt
}
