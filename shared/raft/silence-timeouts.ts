/** Longer failure-detection timeouts for clusters that are idle (idle.ts) or have many members. */
import { configurationOf, paced, type Progress, type RaftNode, type LeaderIdleState } from './node.ts'
import type { Millis } from './types.ts'

/** The minimum election timeout of an idle member. It tolerates two lost heartbeats. */
const IDLE_ELECTION_MIN: Millis = 15_000
/**
 * Timeouts grow by one adaptive timeout per this many other members. Many tabs can keep a leader busy, and an election
 * adds to the load (E31).
 */
const MEMBERS_PER_TIMEOUT = 10

/**
 * Scales a configured failure-detection timeout for idle mode, or else for the adaptive timeout and the cluster size.
 */
export function scaledTimeout(node: RaftNode, duration: Millis): Millis {
  const { settings, pace, rests: isIdle } = node
  return paced(
    { settings, pace: isIdle ? IDLE_ELECTION_MIN : pace * Math.max(1, otherMembers(node) / MEMBERS_PER_TIMEOUT) },
    duration,
  )
}

/** How many members a leader of this configuration sends to. */
export function otherMembers(node: RaftNode): number {
  const { voters, learners } = configurationOf(node)
  return voters.length + learners.length - 1
}

/**
 * The last time a member was known to be alive. A member that answered the last idle heartbeat counts as alive until
 * the idle period ended.
 */
export function aliveUntil({ rest: idleState }: { readonly rest: LeaderIdleState }, { ackedSentAt }: Progress): Millis {
  return ackedSentAt >= idleState.answered ? Math.max(ackedSentAt, idleState.endedAt) : ackedSentAt
}
