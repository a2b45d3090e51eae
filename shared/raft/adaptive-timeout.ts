/**
 * How long to wait on a slow network. The leader measures round trips and losses by the answers to its heartbeats. From them it computes
 * the pace: the least election timeout that suits its slowest voter. It tells everybody, and all election times are scaled by it. Safety
 * does not depend on it. (RFC 6298 for the measures; Dynatune, arXiv 2507.15154, for the idea.)
 *
 * Example, with timeouts from 150 to 300 ms and a heartbeat every 50 ms. The slowest voter answers in 100 ms, varying by 25:
 *   the pace is 100 + 4 x 25 = 200 ms, so timeouts are drawn from 200 to 400 ms.
 * If it also loses one heartbeat in five, five in a row are lost less than once in a thousand times, but four are not:
 *   the pace is 5 x 50 = 250 ms, so timeouts are drawn from 250 to 500 ms.
 */
import type { Hearing } from './flow-control.ts'
import type { AppendEntries, RequestVoteReply } from './messages.ts'
import { configurationOf, paced, REST_HEARTBEAT, type Beat, type Measured, type Progress, type RaftNode } from './node.ts'
import { otherMembers, patient, thereUntil } from './silence-timeouts.ts'
import { nextRoundAt } from './reads.ts'
import type { Leader, Turn } from './step-context.ts'
import type { Millis, Timing } from './types.ts'

/** If a wake comes later than this, this node itself was stalled, and answers may be waiting in its inbox. */
export const LATE_MS = 50
/** The pace never gets slower than this, so no election timeout exceeds twice this time. */
export const PACE_MAX: Millis = 2_000
/** The accepted probability that all heartbeats within one election timeout are lost. */
const RARELY = 0.001
/** The weight of the newest heartbeat in the measured loss rate. */
const LOSS_WEIGHT = 1 / 32
/** With each heartbeat the pace goes back by this part of the difference. It widens at once. */
const NARROWING = 1 / 16
/** More heartbeats than can be under way to a member at the slowest pace. */
const BEATS_MAX = 100
/** A longer gap between heartbeats means that the page was suspended. At the slowest pace they are 600 ms apart. */
const GAP_MS: Millis = 2_500
/** From this many other members on, the pace is at least a heartbeat interval for each of them. */
const MANY_MEMBERS = 8
/** Without pre-vote, this many campaigns may end before the first answer arrives. */
const CAMPAIGNS_MAX = 20

/** When a node wants to be woken at the latest. */
export function wakeAt({ role }: RaftNode): Millis {
  if (role.name !== 'leader') return role.deadline
  return Math.min(role.heartbeatDue, role.transfer?.until ?? Infinity, nextRoundAt(role.reads))
}

/** A leader steps down after this long without answers of a majority. It is never less than the longest election timeout. */
export function checkQuorumTime(node: RaftNode): Millis {
  return Math.max(node.settings.checkQuorum, patient(node, node.settings.electionMax))
}

/**
 * A member that has not answered for this long counts as silent. The time grows with the member's own round trip, which may be longer
 * than any voter's.
 */
export function silentAfter({ settings, pace, rests }: RaftNode, { measured, pace: told }: Progress): Millis {
  const own = measured === null ? 0 : needs(settings, measured)
  const ordinary = paced({ settings, pace: Math.max(pace, told, within(settings, own)) }, settings.electionMax)
  return rests ? ordinary + 2 * REST_HEARTBEAT : ordinary
}

/** Whether a leader's member said something lately. */
export function isHeard(node: RaftNode, role: Leader, known: Progress, now: Millis): boolean {
  return now - thereUntil(role, known) < silentAfter(node, known)
}

/** A follower uses the pace that its leader sends, and rests if its leader says so. */
export function keepPace({ node }: Turn, { pace, rests }: Pick<AppendEntries, 'pace' | 'rests'>): void {
  node.pace = within(node.settings, pace)
  node.rests = rests === true
}

export function noteCampaign({ node, moment }: Turn): void {
  node.campaigns = [...node.campaigns.slice(1 - CAMPAIGNS_MAX), { term: node.currentTerm, since: moment.now }]
}

/** The answer to a campaign, even to one that is over, shows how long the next one must wait for answers. */
export function hearVoter(turn: Turn, { preVote, asked }: RequestVoteReply): void {
  const { node, moment } = turn
  const campaign = preVote ? undefined : node.campaigns.find(({ term }) => term === asked)
  if (campaign === undefined || node.role.name === 'leader' || isLate(turn)) return
  node.pace = within(node.settings, Math.max(node.pace, moment.now - campaign.since))
}

/** The quickest pace for a cluster of this size. Up to forty members, its leader sends sixty heartbeats a second in all (E31). */
export function leastPace(node: RaftNode): Millis {
  const others = otherMembers(node)
  return within(node.settings, others < MANY_MEMBERS ? 0 : others * node.settings.heartbeat)
}

/** Updates the measurement of a member's connection with its answer to a message sent at `sentAt`. */
export function measure(turn: Turn, known: Progress, sentAt: Millis): Measured | null {
  const { node, moment } = turn
  const { measured } = known
  // The answer may have waited in this node's inbox, or an answer to a newer message was measured already.
  if (isLate(turn) || sentAt <= known.ackedSentAt) return measured
  const took = Math.max(moment.now - sentAt, 0)
  // At rest a radio may sleep, so a slow answer shows nothing. A quick one corrects a member that was slow only while its page loaded.
  if (node.rests) return measured === null || took >= measured.roundTrip ? measured : { ...measured, roundTrip: took }
  if (measured === null) return { roundTrip: took, variation: took / 2, loss: 0 }
  const { roundTrip, variation, loss } = measured
  const lost = lostBetween(node, known, sentAt)
  return {
    roundTrip: roundTrip + (took - roundTrip) / 8,
    variation: variation + (Math.abs(took - roundTrip) - variation) / 4,
    loss: (1 - (1 - loss) * (1 - LOSS_WEIGHT) ** lost) * (1 - LOSS_WEIGHT),
  }
}

/** The time of an answer, for the window in flow.ts. */
export function hearing(turn: Turn): Hearing {
  return { now: turn.moment.now, isLate: isLate(turn) }
}

/** Sets the pace that the slowest answering voter needs, or this leader itself if it stalls again and again. */
export function setPace({ node, moment }: Turn): void {
  const needed = Math.max(...ways(node, moment.now).map((way) => needs(node.settings, way)), stallToBear(node))
  const narrower = node.pace - Math.ceil(Math.max(node.pace - needed, 0) * NARROWING)
  node.pace = within(node.settings, Math.max(needed, narrower, leastPace(node)))
}

/** The time until the next heartbeat. Enough heartbeats fit into the shortest election timeout in use that they are rarely all lost. */
export function heartbeatInterval({ node, moment }: Turn, { progress }: Leader): Millis {
  const least = Math.min(node.pace, ...[...progress.values()].map(({ pace }) => pace))
  const count = Math.max(...ways(node, moment.now).map((way) => beatsNeeded(node.settings, way)), beatsAtLeast(node.settings))
  return Math.max(node.settings.heartbeat, Math.max(least, leastPace(node)) / count)
}

export function noteBeat({ beats, heartbeatDue }: Leader, now: Millis): readonly Beat[] {
  const stalled = now - heartbeatDue > LATE_MS ? now - (beats.at(-1)?.sentAt ?? now) : 0
  return [...beats.slice(1 - BEATS_MAX), { sentAt: now, stalled }]
}

/** After a long gap, such as a suspended laptop, silence is counted anew, because nobody was asked during the gap. */
export function asksSince({ rests }: RaftNode, { beats, asksSince: since, rest }: Leader, now: Millis): Millis {
  const gap = GAP_MS + (rests || rest.endedAt === now ? REST_HEARTBEAT : 0)
  return now - (beats.at(-1)?.sentAt ?? now) > gap ? now : since
}

/**
 * The silence that followers must bear because this leader's processor is busy (E32): the second longest of the last stalls. One alone
 * shows nothing, and neither does a suspended page.
 */
function stallToBear({ role }: RaftNode): Millis {
  if (role.name !== 'leader') return 0
  const stalls = role.beats.flatMap(({ stalled }) => (stalled > 0 && stalled <= GAP_MS ? [stalled] : []))
  return stalls.toSorted((a, b) => b - a)[1] ?? 0
}

/** True if this turn comes later than planned, so that its inputs may have waited. */
function isLate({ before, moment }: Turn): boolean {
  return moment.now - wakeAt(before) > LATE_MS
}

/**
 * The number of unanswered heartbeats between two answered ones. After a silence it is 0: the member was away, which is not packet loss.
 */
function lostBetween(node: RaftNode, known: Progress, next: Millis): number {
  const { role } = node
  if (role.name !== 'leader' || next - known.ackedSentAt > silentAfter(node, known)) return 0
  return role.beats.filter(({ sentAt }) => sentAt > known.ackedSentAt && sentAt < next).length
}

/** The connections to the voters that answer. Silent voters do not slow the others down. */
function ways(node: RaftNode, now: Millis): readonly Measured[] {
  const { role } = node
  if (role.name !== 'leader') return []
  const heardSince = now - checkQuorumTime(node)
  const known = configurationOf(node).voters.map((voter) => role.progress.get(voter.node))
  return known.flatMap((one) => (one === undefined || one.measured === null || thereUntil(role, one) < heardSince ? [] : [one.measured]))
}

function needs(settings: Timing, way: Measured): Millis {
  return Math.max(way.roundTrip + 4 * way.variation, beatsNeeded(settings, way) * settings.heartbeat)
}

function beatsNeeded(settings: Timing, { loss }: Measured): number {
  return Math.max(Math.ceil(Math.log(RARELY) / Math.log(loss)), beatsAtLeast(settings))
}

function beatsAtLeast({ electionMin, heartbeat }: Timing): number {
  return electionMin / heartbeat
}

/** Rounds up to whole milliseconds and keeps the pace between its limits. */
function within({ electionMin }: Timing, pace: Millis): Millis {
  return Math.max(electionMin, Math.min(Math.ceil(pace), PACE_MAX))
}
