/**
 * Adaptive election timeout. The leader measures round-trip time and loss from heartbeat replies, and derives the
 * `pace`: the minimum election timeout that suits its slowest voter. It sends the pace to all members, which scale
 * their election timers by it. Safety does not depend on it. (Estimators from RFC 6298; idea from Dynatune, arXiv
 * 2507.15154.)
 *
 * Example, with timeouts of 150 to 300 ms and a 50 ms heartbeat. The slowest voter replies in 100 ms, varying by 25:
 *   the pace is 100 + 4 x 25 = 200 ms, so timeouts are drawn from 200 to 400 ms.
 * If it also loses one heartbeat in five, it takes five in a row for the chance of losing all to fall below 0.1%:
 *   the pace is 5 x 50 = 250 ms, so timeouts are drawn from 250 to 500 ms.
 */
import { bytesUnderWay, type ReplyTiming } from './flow-control.ts'
import type { AppendEntries, RequestVoteReply } from './messages.ts'
import {
  configurationOf,
  paced,
  IDLE_HEARTBEAT,
  type HeartbeatRound,
  type ConnectionEstimate,
  type Progress,
  type RaftNode,
} from './node.ts'
import { otherMembers, scaledTimeout, aliveUntil } from './silence-timeouts.ts'
import { isVoter } from './quorum.ts'
import { nextRoundAt } from './reads.ts'
import type { Leader, StepContext } from './step-context.ts'
import type { Millis, NodeId, Timing } from './types.ts'

/**
 * A timer that fires later than this means that this node itself was stalled, and replies may be waiting in its inbox.
 */
export const LATE_MS = 50
/** Upper bound of the adaptive minimum election timeout. No election timeout exceeds twice this value. */
export const PACE_MAX: Millis = 2_000
/** The accepted probability that all heartbeats within one election timeout are lost. */
const ALL_LOST_PROBABILITY = 0.001
/** The weight of the newest heartbeat in the measured loss rate. */
const LOSS_WEIGHT = 1 / 32
/** Each heartbeat lowers the adaptive timeout by this fraction of its excess. Increases apply immediately. */
const PACE_DECAY = 1 / 16
/** How many heartbeat send times are retained: more than can be in flight to a member at `PACE_MAX`. */
const HEARTBEAT_ROUNDS_MAX = 100
/** With more bytes than this in flight, entries may arrive too slowly to replace a heartbeat. */
const IMPLICIT_HEARTBEAT_BYTES = 2_048
/** A longer gap between heartbeats means that the page was suspended. At `PACE_MAX` they are 600 ms apart. */
const SUSPENSION_GAP_MS: Millis = 2_500
/**
 * With at least this many other members, the minimum election timeout is at least one heartbeat interval per member.
 */
const MANY_MEMBERS = 8
/** A longer round trip is more than distance explains, so messages are probably queued. */
const SLOW_ROUND_TRIP: Millis = 500
/** Without pre-vote, this many elections may time out before the first vote reply arrives. */
const CAMPAIGNS_MAX = 20

/** The node's next timer deadline. */
export function wakeAt({ role }: RaftNode): Millis {
  if (role.name !== 'leader') return role.deadline
  return Math.min(role.heartbeatDue, role.transfer?.until ?? Infinity, nextRoundAt(role.reads))
}

/**
 * A leader steps down after this long without replies from a majority. Never less than the longest election timeout.
 */
export function checkQuorumTime(node: RaftNode): Millis {
  return Math.max(node.settings.checkQuorum, scaledTimeout(node, node.settings.electionMax))
}

/**
 * A member's failure-detection timeout. A member that has not replied for this long counts as silent. The limit grows
 * with the member's own round trip, which may be longer than any voter's.
 */
export function silentAfter(
  { settings, pace, rests: isIdle }: RaftNode,
  { measured: estimate, pace: reportedPace }: Progress,
): Millis {
  const memberTimeout = estimate === null ? 0 : requiredTimeout(settings, estimate)
  const activeLimit = paced(
    { settings, pace: Math.max(pace, reportedPace, clampPace(settings, memberTimeout)) },
    settings.electionMax,
  )
  return isIdle ? activeLimit + 2 * IDLE_HEARTBEAT : activeLimit
}

/** True if the leader had contact with the member within its silence limit. */
export function isResponsive(node: RaftNode, role: Leader, progress: Progress, now: Millis): boolean {
  return now - aliveUntil(role, progress) < silentAfter(node, progress)
}

/** A follower adopts the adaptive timeout and idle flag from its leader's AppendEntries. */
export function adoptLeaderTiming(
  { node }: StepContext,
  { pace, rests: isIdle }: Pick<AppendEntries, 'pace' | 'rests'>,
): void {
  node.pace = clampPace(node.settings, pace)
  node.rests = isIdle === true
}

/** Records when this node's election began, so that `handleVoteLatency` can time the replies. */
export function recordCampaign({ node, moment }: StepContext): void {
  node.campaigns = [...node.campaigns.slice(1 - CAMPAIGNS_MAX), { term: node.currentTerm, since: moment.now }]
}

/**
 * Raises the adaptive timeout to the round trip of a vote request, even one from a past election, so that the next
 * election waits long enough.
 */
export function handleVoteLatency(ctx: StepContext, { preVote, asked: requestTerm }: RequestVoteReply): void {
  const { node, moment } = ctx
  const campaign = preVote ? undefined : node.campaigns.find(({ term }) => term === requestTerm)
  if (campaign === undefined || node.role.name === 'leader' || isStepLate(ctx)) return
  node.pace = clampPace(node.settings, Math.max(node.pace, moment.now - campaign.since))
}

/**
 * Lower bound of the adaptive election timeout for this cluster size. Up to forty members, the leader sends sixty
 * heartbeats per second in total (E31).
 */
export function minPace(node: RaftNode): Millis {
  const otherMemberCount = otherMembers(node)
  const minForClusterSize = otherMemberCount < MANY_MEMBERS ? 0 : otherMemberCount * node.settings.heartbeat
  return clampPace(node.settings, Math.max(minForClusterSize, soleVoterPace(node)))
}

/**
 * The lower bound of the adaptive election timeout for a sole voter. 0 as soon as the node shares its vote or gives it
 * away, so that its successors do not inherit the long timeout.
 */
function soleVoterPace(node: RaftNode): Millis {
  const { voters } = configurationOf(node)
  return voters.length === 1 && voters[0]!.node === node.id ? (node.settings.soleVoterPace ?? 0) : 0
}

/** Updates a member's round-trip and loss estimates from its reply to a message sent at `sentAt`. */
export function measure(ctx: StepContext, progress: Progress, sentAt: Millis): ConnectionEstimate | null {
  const { node, moment } = ctx
  const { measured: estimate } = progress
  // Skip the sample if the reply may have waited in this node's inbox, or if a newer message was already measured.
  if (isStepLate(ctx) || sentAt <= progress.ackedSentAt) return estimate
  const rtt = Math.max(moment.now - sentAt, 0)
  // While idle the radio may sleep, so slow replies are ignored. A fast one corrects a member that was slow only while
  // its page loaded.
  if (node.rests) return estimate === null || rtt >= estimate.roundTrip ? estimate : { ...estimate, roundTrip: rtt }
  if (estimate === null) return { roundTrip: rtt, variation: rtt / 2, loss: 0 }
  const { roundTrip, variation, loss } = estimate
  const lostHeartbeats = countLostHeartbeats(node, progress, sentAt)
  return {
    roundTrip: roundTrip + (rtt - roundTrip) / 8,
    variation: variation + (Math.abs(rtt - roundTrip) - variation) / 4,
    loss: (1 - (1 - loss) * (1 - LOSS_WEIGHT) ** lostHeartbeats) * (1 - LOSS_WEIGHT),
  }
}

/** When the current reply is being processed, for flow-control.ts. */
export function replyTiming(ctx: StepContext): ReplyTiming {
  return { now: ctx.moment.now, isLate: isStepLate(ctx) }
}

/** Adapts the election timeout to the slowest responsive voter, or to the leader's own stalls if they recur. */
export function setPace({ node, moment }: StepContext): void {
  const targetTimeout = Math.max(
    ...voterEstimates(node, moment.now).map((estimate) => requiredTimeout(node.settings, estimate)),
    toleratedStall(node),
  )
  const decayedTimeout = node.pace - Math.ceil(Math.max(node.pace - targetTimeout, 0) * PACE_DECAY)
  node.pace = clampPace(node.settings, Math.max(targetTimeout, decayedTimeout, minPace(node)))
}

/**
 * The time until the next heartbeat. Enough heartbeats fit into the shortest election timeout in use that losing all of
 * them is rare.
 */
export function heartbeatInterval({ node, moment }: StepContext, { progress: progressMap }: Leader): Millis {
  const shortestTimeout = Math.min(node.pace, ...[...progressMap.values()].map(({ pace }) => pace))
  const heartbeatCount = Math.max(
    ...voterEstimates(node, moment.now).map((estimate) => heartbeatsPerTimeout(node.settings, estimate)),
    minHeartbeatsPerTimeout(node.settings),
  )
  return Math.max(node.settings.heartbeat, Math.max(shortestTimeout, minPace(node)) / heartbeatCount)
}

/**
 * The minimum election timeout to send to a member. The pace suits only the voters, and its heartbeats alone can fill a
 * learner's slow line. So a slow learner gets its own round trip instead, and fewer heartbeats (E21).
 */
export function paceFor({ node, moment }: StepContext, member: NodeId, progress: Progress): Millis {
  const { measured: estimate, departing, ackedSentAt } = progress
  if (estimate === null || departing !== null || node.rests || isVoter(configurationOf(node), member)) return node.pace
  // One prompt reply ends it, although the smoothed round trip takes many to follow.
  const roundTrip = Math.min(estimate.roundTrip, moment.now - ackedSentAt)
  // At a long pace heartbeats are rare already, and an encrypted keeper's tabs rely on getting each (K40b).
  return roundTrip > SLOW_ROUND_TRIP && node.pace < SLOW_ROUND_TRIP ? clampPace(node.settings, roundTrip) : node.pace
}

/** Records that a member was sent `pace`. It may miss the rounds that fit into the excess over the cluster's pace. */
export function paceSent({ node, moment }: StepContext, progress: Progress, pace: Millis): Progress {
  const pause = (pace - node.pace) / minHeartbeatsPerTimeout(node.settings)
  return pause > 0 || isSkipped(progress, moment.now) ? { ...progress, skippedUntil: moment.now + pause } : progress
}

/** True if a heartbeat round at this time may leave the member out. */
export function isSkipped({ skippedUntil = -Infinity }: Progress, time: Millis): boolean {
  return time < skippedUntil
}

export function recordHeartbeat(
  { beats: heartbeatRounds, heartbeatDue }: Leader,
  now: Millis,
): readonly HeartbeatRound[] {
  const stall = now - heartbeatDue > LATE_MS ? now - (heartbeatRounds.at(-1)?.sentAt ?? now) : 0
  return [...heartbeatRounds.slice(1 - HEARTBEAT_ROUNDS_MAX), { sentAt: now, stalled: stall }]
}

/**
 * Counts entries that were sent to all members at once as a heartbeat round, so that the next one is due an interval
 * after them (E34). Reads and idle mode need a new round.
 */
export function postponeHeartbeat(ctx: StepContext): void {
  const { node, moment } = ctx
  const { role } = node
  if (role.name !== 'leader' || moment.now < role.heartbeatDue) return
  if (role.reads.round !== null || node.rests || role.rest.endedAt === moment.now) return
  const sendTimes = new Set(
    [...role.progress.values()].map((progress) => lastImplicitHeartbeatAt(node, role, progress, moment.now)),
  )
  const [sentAt = -Infinity] = sendTimes
  const isNewRound =
    sendTimes.size === 1 && sentAt > (role.beats.at(-1)?.sentAt ?? Infinity) && sentAt <= role.heartbeatDue
  const heartbeatDue = isNewRound ? sentAt + heartbeatInterval(ctx, role) : -Infinity
  if (heartbeatDue <= moment.now) return
  setPace(ctx)
  node.role = { ...role, heartbeatDue, beats: recordHeartbeat(role, sentAt) }
}

/**
 * When a member was last sent a message that asks for a reply, and so can replace a heartbeat. -Infinity if the member
 * is behind, silent or has much in flight.
 */
function lastImplicitHeartbeatAt(node: RaftNode, role: Leader, progress: Progress, now: Millis): Millis {
  const { state, flow, ackedSentAt } = progress
  const isKeepingUp =
    state === 'stream' && bytesUnderWay(flow) <= IMPLICIT_HEARTBEAT_BYTES && isResponsive(node, role, progress, now)
  return isKeepingUp ? (flow.underWay.at(-1)?.sentAt ?? ackedSentAt) : -Infinity
}

/**
 * The start of failure detection: the time from which members' silence is counted. It resets after a long gap, such as
 * a suspended laptop, because no heartbeats were sent during the gap.
 */
export function asksSince(
  { rests: isIdle }: RaftNode,
  { beats: heartbeatRounds, asksSince: since, rest: idleState }: Leader,
  now: Millis,
): Millis {
  const gapMax = SUSPENSION_GAP_MS + (isIdle || idleState.endedAt === now ? IDLE_HEARTBEAT : 0)
  return now - (heartbeatRounds.at(-1)?.sentAt ?? now) > gapMax ? now : since
}

/**
 * The heartbeat gap that followers must tolerate because the leader's CPU is busy (E32): the second longest recent
 * stall. A single stall or a suspended page is ignored.
 */
function toleratedStall({ role }: RaftNode): Millis {
  if (role.name !== 'leader') return 0
  const stalls = role.beats.flatMap(({ stalled: stall }) => (stall > 0 && stall <= SUSPENSION_GAP_MS ? [stall] : []))
  return stalls.toSorted((a, b) => b - a)[1] ?? 0
}

/** True if this step runs later than scheduled, so its inputs may have been queued. */
function isStepLate({ before: nodeBefore, moment }: StepContext): boolean {
  return moment.now - wakeAt(nodeBefore) > LATE_MS
}

/**
 * The number of unanswered heartbeats between two answered ones. 0 after a long silence, which is an outage and not
 * packet loss, and if rounds may have skipped the member.
 */
function countLostHeartbeats(node: RaftNode, progress: Progress, newAckedSentAt: Millis): number {
  const { role } = node
  if (role.name !== 'leader' || newAckedSentAt - progress.ackedSentAt > silentAfter(node, progress)) return 0
  if (isSkipped(progress, progress.ackedSentAt)) return 0
  return role.beats.filter(({ sentAt }) => sentAt > progress.ackedSentAt && sentAt < newAckedSentAt).length
}

/**
 * Connection measurements of the responsive voters. Silent voters are excluded so that they do not slow down the rest.
 */
function voterEstimates(node: RaftNode, now: Millis): readonly ConnectionEstimate[] {
  const { role } = node
  if (role.name !== 'leader') return []
  const aliveCutoff = now - checkQuorumTime(node)
  const voterProgress = configurationOf(node).voters.map((voter) => role.progress.get(voter.node))
  return voterProgress.flatMap((progress) =>
    progress === undefined || progress.measured === null || aliveUntil(role, progress) < aliveCutoff
      ? []
      : [progress.measured],
  )
}

function requiredTimeout(settings: Timing, estimate: ConnectionEstimate): Millis {
  return Math.max(
    estimate.roundTrip + 4 * estimate.variation,
    heartbeatsPerTimeout(settings, estimate) * settings.heartbeat,
  )
}

function heartbeatsPerTimeout(settings: Timing, { loss }: ConnectionEstimate): number {
  return Math.max(Math.ceil(Math.log(ALL_LOST_PROBABILITY) / Math.log(loss)), minHeartbeatsPerTimeout(settings))
}

function minHeartbeatsPerTimeout({ electionMin, heartbeat }: Timing): number {
  return electionMin / heartbeat
}

/** Rounds up to whole milliseconds and clamps to the range of the adaptive timeout. */
function clampPace({ electionMin }: Timing, timeout: Millis): Millis {
  return Math.max(electionMin, Math.min(Math.ceil(timeout), PACE_MAX))
}
