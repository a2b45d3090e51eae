/**
 * Failure hints: the lock of a tab on this machine was released, or the signaling server lost its connection to a tab.
 * Hints only shorten timeouts. The election rules still apply, so a wrong hint costs at most one election (E25, E26).
 */
import { successorDelay } from './farewell.ts'
import { configurationOf, paced } from './node.ts'
import { leaveIdle } from './idle.ts'
import type { StepContext } from './step-context.ts'
import type { NodeId } from './types.ts'

/** A failure hint: these nodes are suspected or known to be down. */
export interface Gone {
  readonly nodes: readonly NodeId[]
  /**
   * True if the nodes' tab is known to be closed. False if only a connection to it was lost, so its node may still be
   * leading.
   */
  readonly isCertain: boolean
}

/** After an uncertain hint, a follower suspects its leader only once this many heartbeats are missing. */
const MISSED_HEARTBEATS = 2

/**
 * A follower whose leader is reported gone starts an election soon, unless a message from the leader arrives first. All
 * followers get the hint at about the same time, so their timeouts are staggered in configuration order.
 */
export function handleGone(ctx: StepContext, { nodes: goneNodes, isCertain }: Gone): void {
  const { node, moment } = ctx
  if (node.role.name !== 'follower' || node.role.leader === null || !goneNodes.includes(node.role.leader)) return
  // Leave idle mode first: an idle leader has not missed any heartbeat yet.
  leaveIdle(ctx)
  const { role } = node
  const suspectAt = isCertain
    ? moment.now
    : Math.max(moment.now, role.heardAt + MISSED_HEARTBEATS * paced(node, node.settings.heartbeat))
  const remainingVoters = configurationOf(node).voters.filter((voter) => !goneNodes.includes(voter.node))
  const rank = remainingVoters.findIndex((voter) => voter.node === node.id)
  const deadline = Math.min(role.deadline, suspectAt + successorDelay(node, rank))
  const leaderContact = isCertain ? { leader: null, heardAt: -Infinity } : role
  node.role = { ...role, leader: leaderContact.leader, heardAt: leaderContact.heardAt, reason: 'leader-gone', deadline }
}
