/**
 * Rest: while nobody uses the list, a heartbeat every 50 ms serves nobody. The leader announces rest in its AppendEntries and then sends
 * one heartbeat in five seconds, and its followers wait as much longer for it. A node rests no more as soon as it is given anything to do
 * or is asked for a vote. A leader then sends heartbeats at once. A follower campaigns only if it hears none within an election timeout and
 * the least such timeout. A node without a leader that has asked for votes in vain rests, too: it asks again every 15 to 30 s. Safety does
 * not depend on rest. It is a field beside the pace: members need the measured pace as soon as the rest ends, and protocol 6 has both.
 */
import { leaderOf, mayCampaign, paced, NO_REST, REST_HEARTBEAT, type Progress, type RaftNode } from './node.ts'
import { checkQuorumTime } from './adaptive-timeout.ts'
import { becomeFollower, freshDeadline } from './step-context.ts'
import type { Leader, Turn } from './step-context.ts'
import type { Millis } from './types.ts'

/** A leader announces rest, unless it has something to do. */
export function beginRest(turn: Turn): void {
  const { node, moment } = turn
  const { role } = node
  if (node.rests) return
  if (role.name !== 'leader') return restAlone(turn)
  if (isBusy(node, role, moment.now)) return
  node.rests = true
  node.role = { ...role, heartbeatDue: moment.now, rest: NO_REST, deadline: moment.now + checkQuorumTime(node), graced: false }
}

/** Without a leader a node rests only after it has asked for votes. Answers that come now still count. */
function restAlone(turn: Turn): void {
  const { before, node } = turn
  const { role } = node
  const hasAsked = role.name === 'pre-candidate' || (role.name === 'follower' && !mayCampaign(node))
  if (!hasAsked || leaderOf(before) !== null || leaderOf(node) !== null) return
  node.rests = true
  node.role = { ...role, deadline: freshDeadline(turn), graced: false }
}

/** All deadlines are ordinary ones from now on. Whoever was there during the rest counts as heard just now, unless somebody misses the leader. */
export function rouse(turn: Turn, isMissed = false): void {
  const { node, moment } = turn
  const { now } = moment
  if (!node.rests) return
  node.rests = false
  const { role } = node
  if (role.name !== 'leader' && leaderOf(node) === null) {
    becomeFollower(turn, node.currentTerm, null)
    // As if it had asked for votes all the time, so that nobody waits longer because of the rest.
    node.role = { ...node.role, deadline: freshDeadline(turn) - paced(node, node.settings.electionMin) }
  } else if (role.name === 'follower') {
    // Radios sleep when nothing is sent, so the first heartbeat may take longer.
    const deadline = freshDeadline(turn) + paced(node, node.settings.electionMin)
    node.role = { ...role, heardAt: isMissed ? role.heardAt : now, deadline, graced: false }
  }
  if (role.name !== 'leader') return
  // There may have been no time yet to answer the last heartbeat. The one before it counts, too.
  const answered = now - REST_HEARTBEAT - paced(node, node.settings.electionMax)
  node.role = {
    ...role,
    heartbeatDue: now,
    rest: { due: now, answered, endedAt: now },
    deadline: now + checkQuorumTime(node),
    graced: false,
  }
}

/** Whatever a leader is given to do ends the rest. */
export function rouseIfBusy(turn: Turn): void {
  const { node, moment } = turn
  if (node.rests && node.role.name === 'leader' && isBusy(node, node.role, moment.now)) rouse(turn)
}

/** Something is uncommitted, asked for or not yet sent to a member that answers. A silent member keeps nobody awake. */
function isBusy(node: RaftNode, { progress, transfer, reads }: Leader, now: Millis): boolean {
  const { lastIndex } = node.log
  const isHeard = ({ ackedSentAt }: Progress): boolean => now - ackedSentAt < paced(node, node.settings.electionMax)
  return (
    node.commitIndex < lastIndex ||
    transfer !== null ||
    reads.round !== null ||
    reads.gathering.length > 0 ||
    [...progress.values()].some((known) => known.departing !== null || (known.matchIndex < lastIndex && isHeard(known)))
  )
}
