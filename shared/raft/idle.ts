/**
 * Idle mode (`rests`), which avoids a heartbeat every 50 ms while the list is unused. The leader announces it in
 * AppendEntries and then sends one heartbeat every five seconds; followers extend their timeouts to match. A node
 * leaves idle mode as soon as it has work or receives a vote request. A leader then resumes heartbeats immediately, and
 * a follower campaigns only if none arrives within an election timeout plus the minimum one. A leaderless node whose
 * pre-vote failed also goes idle, and retries every 15 to 30 s. Safety does not depend on idle mode. It is a flag
 * separate from `pace`, because members need the measured timeout as soon as they wake; protocol 6 carries both.
 */
import { leaderOf, mayCampaign, paced, NOT_IDLE, IDLE_HEARTBEAT, type Progress, type RaftNode } from './node.ts'
import { checkQuorumTime } from './adaptive-timeout.ts'
import { becomeFollower, freshDeadline } from './step-context.ts'
import type { Leader, StepContext } from './step-context.ts'
import type { Millis } from './types.ts'

/** Enters idle mode. A leader does so only if it has no pending work, and announces it in an immediate heartbeat. */
export function enterIdle(ctx: StepContext): void {
  const { node, moment } = ctx
  const { role } = node
  if (node.rests) return
  if (role.name !== 'leader') return enterIdleWithoutLeader(ctx)
  if (isBusy(node, role, moment.now)) return
  node.rests = true
  node.role = {
    ...role,
    heartbeatDue: moment.now,
    rest: NOT_IDLE,
    deadline: moment.now + checkQuorumTime(node),
    graced: false,
  }
}

/** A leaderless node goes idle only after it has requested pre-votes. Replies that arrive later still count. */
function enterIdleWithoutLeader(ctx: StepContext): void {
  const { before: nodeBefore, node } = ctx
  const { role } = node
  const roleAllowsIdle = role.name === 'pre-candidate' || (role.name === 'follower' && !mayCampaign(node))
  if (!roleAllowsIdle || leaderOf(nodeBefore) !== null || leaderOf(node) !== null) return
  node.rests = true
  node.role = { ...role, deadline: freshDeadline(ctx), graced: false }
}

/**
 * Leaves idle mode and restores normal deadlines. Peers that were alive while idle count as contacted just now, except
 * for the leader if `isLeaderSuspected` says that another node has lost contact with it.
 */
export function leaveIdle(ctx: StepContext, isLeaderSuspected = false): void {
  const { node, moment } = ctx
  const { now } = moment
  if (!node.rests) return
  node.rests = false
  const { role } = node
  if (role.name !== 'leader' && leaderOf(node) === null) {
    becomeFollower(ctx, node.currentTerm, null)
    // Time out as if the node had been retrying all along, so that idle mode does not delay the election.
    node.role = { ...node.role, deadline: freshDeadline(ctx) - paced(node, node.settings.electionMin) }
  } else if (role.name === 'follower') {
    // Radios sleep when nothing is sent, so the first heartbeat may take longer.
    const deadline = freshDeadline(ctx) + paced(node, node.settings.electionMin)
    node.role = { ...role, heardAt: isLeaderSuspected ? role.heardAt : now, deadline, graced: false }
  }
  if (role.name !== 'leader') return
  // Members may not have had time to answer the last idle heartbeat, so the previous one counts too.
  const aliveCutoff = now - IDLE_HEARTBEAT - paced(node, node.settings.electionMax)
  node.role = {
    ...role,
    heartbeatDue: now,
    rest: { due: now, answered: aliveCutoff, endedAt: now },
    deadline: now + checkQuorumTime(node),
    graced: false,
  }
}

/** Takes the leader out of idle mode if it has pending work. */
export function leaveIdleIfBusy(ctx: StepContext): void {
  const { node, moment } = ctx
  if (node.rests && node.role.name === 'leader' && isBusy(node, node.role, moment.now)) leaveIdle(ctx)
}

/**
 * True if there are uncommitted entries, a transfer, reads, a departing member, or a responsive member that is behind.
 * A silent member does not prevent idle mode.
 */
function isBusy(node: RaftNode, { progress: progressMap, transfer, reads }: Leader, now: Millis): boolean {
  const { lastIndex } = node.log
  const hasRepliedRecently = ({ ackedSentAt }: Progress): boolean =>
    now - ackedSentAt < paced(node, node.settings.electionMax)
  return (
    node.commitIndex < lastIndex ||
    transfer !== null ||
    reads.round !== null ||
    reads.gathering.length > 0 ||
    [...progressMap.values()].some(
      (progress) => progress.departing !== null || (progress.matchIndex < lastIndex && hasRepliedRecently(progress)),
    )
  )
}
