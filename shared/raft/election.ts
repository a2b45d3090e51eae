/** Leader election (5.2, 5.4.1), pre-vote and stickiness (dissertation 4.2.3, 9.6). */
import { newFlow } from './flow-control.ts'
import type { RequestVote, RequestVoteReply, VoteReason } from './messages.ts'
import {
  configurationOf,
  mayCampaign,
  paced,
  NO_READS,
  NOT_IDLE,
  type Progress,
  type RaftNode,
  type Settings,
} from './node.ts'
import { checkQuorumTime, handleVoteLatency, LATE_MS, recordCampaign } from './adaptive-timeout.ts'
import { isQuorum } from './quorum.ts'
import { leaveIdle } from './idle.ts'
import { appendAsLeader, becomeFollower, freshDeadline, others, send, sendWhenDurable } from './step-context.ts'
import type { StepContext } from './step-context.ts'
import type { Index, Millis, NodeId, Term } from './types.ts'

/**
 * When the election timeout expires a follower becomes a candidate (5.2). With pre-vote it first asks whether it could
 * win (9.6).
 */
export function campaignIfDue(ctx: StepContext): void {
  const { node, moment } = ctx
  const { role } = node
  if (role.name === 'leader' || moment.now < role.deadline) return
  if (!role.graced && moment.now - role.deadline > LATE_MS) {
    node.role = { ...role, deadline: freshDeadline(ctx), graced: true }
    return
  }
  // Leave idle mode first: other members may need the leader too, and one normal timeout shows whether it is alive.
  if (node.rests) return leaveIdle(ctx)
  if (!mayCampaign(node)) return forgetLeader(ctx)
  // The reason `leader-gone` bypasses leader stickiness for one election only; the next one uses `timeout`.
  const reason = role.name === 'follower' ? role.reason : 'timeout'
  if (node.settings.preVote) startPreVote(ctx, reason)
  else campaignNow(ctx, reason)
}

/**
 * Makes a node that knows no leader campaign in this step. The usual election rules apply, including pre-vote (E33).
 */
export function expireElectionTimeout({ node, moment }: StepContext): void {
  const { role } = node
  if (role.name === 'pre-candidate' || (role.name === 'follower' && role.leader === null)) {
    node.role = { ...role, deadline: moment.now }
  }
}

/** Increments the term, votes for this node, and requests votes once the term and vote are durable (5.2). */
export function campaignNow(ctx: StepContext, reason: VoteReason): void {
  const { node } = ctx
  if (!mayCampaign(node) || node.role.name === 'leader') return
  node.rests = false
  node.currentTerm++
  node.votedFor = node.id
  recordCampaign(ctx)
  node.role = { name: 'candidate', granted: new Set(), deadline: freshDeadline(ctx), graced: false }
  for (const to of others(ctx)) {
    sendWhenDurable(ctx, { ...voteRequest(ctx, to, node.currentTerm), preVote: false, reason, from: node.id })
  }
}

/** Bars this node from leading. A leader or candidate becomes a follower. */
export function abstain(ctx: StepContext): void {
  const { node } = ctx
  node.abstains = true
  if (node.role.name !== 'follower') becomeFollower(ctx, node.currentTerm, null)
}

/**
 * Restarts a candidate's election timeout once its own vote is durable. Its requests are only sent then, so a slow disk
 * would otherwise use up the timeout.
 */
export function restartCandidateTimeout(ctx: StepContext): void {
  const { role, saves, currentTerm, id } = ctx.node
  const isOwnVoteDurable = saves.durable.term === currentTerm && saves.durable.votedFor === id
  if (role.name === 'candidate' && isOwnVoteDurable) ctx.node.role = { ...role, deadline: freshDeadline(ctx) }
}

/** Receiver of RequestVote (Figure 2) and of its pre-vote form. */
export function handleRequestVote(ctx: StepContext, request: RequestVote): void {
  const { node } = ctx
  // A vote request means that the sender has no contact with a leader, which may be idle like this node.
  leaveIdle(ctx, true)
  if (isRefusedByStickiness(ctx, request)) {
    if (request.preVote) sendVoteReply(ctx, request, false)
    return
  }
  if (!request.preVote && request.term > node.currentTerm) becomeFollower(ctx, request.term, null)
  const isGranted = mayGrantVote(node, request) && isUpToDate(request, node)
  // Where pre-vote is on, a real request means that a majority already granted the pre-vote.
  if (request.preVote ? isGranted : node.settings.preVote) deferToCandidate(ctx, request)
  if (isGranted && !request.preVote) {
    node.votedFor = request.from
    // A node that grants its vote stops its own pre-vote and starts a new election timeout, so that the candidate has
    // time to win.
    if (node.role.name === 'pre-candidate') becomeFollower(ctx, node.currentTerm, null)
    if (node.role.name !== 'leader') node.role = { ...node.role, deadline: freshDeadline(ctx), graced: false }
  }
  sendVoteReply(ctx, request, isGranted)
}

/**
 * Delays this node's own election by one heartbeat, once per timeout, because the requester could win (E27). If both
 * are in pre-vote, the one with the longer log continues; with equal logs, the one with the lower id. This reduces
 * split votes.
 */
function deferToCandidate(ctx: StepContext, request: RequestVote): void {
  const { node, moment } = ctx
  const areLogsEqual = request.lastLogTerm === node.log.lastTerm && request.lastLogIndex === node.log.lastIndex
  if (node.role.name === 'pre-candidate' && (!areLogsEqual || request.from < node.id)) {
    becomeFollower(ctx, node.currentTerm, null)
  }
  const { role } = node
  if (role.name !== 'follower' || role.graced) return
  node.role = {
    ...role,
    deadline: Math.max(role.deadline, moment.now + paced(node, node.settings.heartbeat)),
    graced: true,
  }
}

/** Handles a vote reply. Replies from earlier rounds are ignored (E11). */
export function handleVoteReply(ctx: StepContext, reply: RequestVoteReply): void {
  const { node } = ctx
  handleVoteLatency(ctx, reply)
  if (reply.term > node.currentTerm && !(reply.preVote && reply.granted)) {
    becomeFollower(ctx, reply.term, null)
    return
  }
  const { role } = node
  if (!reply.granted) return
  if (role.name === 'candidate' && !reply.preVote && reply.asked === node.currentTerm) {
    node.role = { ...role, granted: new Set(role.granted).add(reply.from) }
  }
  if (role.name === 'pre-candidate' && reply.preVote && reply.asked === node.currentTerm + 1) {
    const grantedBy = new Set(role.granted).add(reply.from)
    node.role = { ...role, granted: grantedBy }
    if (couldWin(node, grantedBy)) campaignNow(ctx, role.reason)
  }
}

/**
 * True once a majority of the current voters granted their vote. The candidate's own vote counts only when it is
 * durable (S4).
 */
export function hasWon({ node }: StepContext): boolean {
  const { role, currentTerm, id, saves } = node
  if (role.name !== 'candidate') return false
  const isOwnVoteDurable = saves.durable.term === currentTerm && saves.durable.votedFor === id
  return isQuorum(configurationOf(node), (voter) => (voter === id ? isOwnVoteDurable : role.granted.has(voter)))
}

/**
 * A new leader does not know the others' logs yet. It appends an entry of its own term, because only such an entry can
 * be committed (5.4.2, 8).
 */
export function becomeLeader(ctx: StepContext): void {
  const { node, moment } = ctx
  const nextIndex = node.log.lastIndex + 1
  const progressMap = new Map(others(ctx).map((member) => [member, newProgress(node.settings, nextIndex, moment.now)]))
  const deadline = moment.now + checkQuorumTime(node)
  node.role = {
    name: 'leader',
    progress: progressMap,
    heartbeatDue: moment.now,
    beats: [],
    asksSince: moment.now,
    stampedAt: moment.now,
    transfer: null,
    reads: NO_READS,
    rest: NOT_IDLE,
    deadline,
    graced: false,
  }
  appendAsLeader(ctx, [{ type: 'noop' }])
}

export function newProgress(settings: Settings, nextIndex: Index, trackedSince: Millis): Progress {
  const initialProbe = {
    state: 'probe',
    flow: newFlow(settings),
    ackedSentAt: -Infinity,
    commitSent: 0,
    overtaken: 0,
  } as const
  return {
    matchIndex: 0,
    matchedAt: trackedSince,
    nextIndex,
    ...initialProbe,
    since: trackedSince,
    departing: null,
    sending: null,
    measured: null,
    pace: 0,
    rests: false,
  }
}

/** 5.4.1: the later last term wins; of equal ones the longer log. */
export function isUpToDate(
  candidate: { readonly lastLogTerm: Term; readonly lastLogIndex: Index },
  { log }: Pick<RaftNode, 'log'>,
): boolean {
  if (candidate.lastLogTerm !== log.lastTerm) return candidate.lastLogTerm > log.lastTerm
  return candidate.lastLogIndex >= log.lastIndex
}

function startPreVote(ctx: StepContext, reason: VoteReason): void {
  const { node } = ctx
  node.role = { name: 'pre-candidate', granted: new Set(), reason, deadline: freshDeadline(ctx), graced: false }
  if (couldWin(node, new Set())) return campaignNow(ctx, reason)
  for (const to of others(ctx)) {
    send(ctx, { ...voteRequest(ctx, to, node.currentTerm + 1), preVote: true, reason, from: node.id })
  }
}

function couldWin(node: RaftNode, grantedBy: ReadonlySet<NodeId>): boolean {
  return isQuorum(configurationOf(node), (voter) => voter === node.id || grantedBy.has(voter))
}

/** On an election timeout, a node that may not campaign (a learner or a removed node) only forgets its leader. */
function forgetLeader(ctx: StepContext): void {
  becomeFollower(ctx, ctx.node.currentTerm, null)
  ctx.node.role = { ...ctx.node.role, deadline: freshDeadline(ctx), graced: false }
}

/**
 * Leader stickiness: a node in recent contact with its leader refuses to vote, unless the leader is leaving
 * (dissertation 4.2.3).
 */
function isRefusedByStickiness({ node, moment }: StepContext, request: RequestVote): boolean {
  if (request.term < node.currentTerm || !node.settings.preVote) return false
  // A leader refuses pre-votes but not real requests: those mean that a majority granted the pre-vote and so has lost
  // contact with it.
  if (node.role.name === 'leader') return request.preVote
  if (request.reason !== 'timeout') return false
  return node.role.name === 'follower' && moment.now - node.role.heardAt < paced(node, node.settings.electionMin)
}

/**
 * One vote per term, first come first served; the same candidate may ask again. Pre-votes are not binding, so several
 * nodes may get one.
 */
function mayGrantVote(node: RaftNode, request: RequestVote): boolean {
  if (request.term < node.currentTerm) return false
  if (request.preVote && request.term > node.currentTerm) return true
  return (node.votedFor === null && node.role.name !== 'leader') || node.votedFor === request.from
}

function voteRequest(ctx: StepContext, to: NodeId, term: Term): Omit<RequestVote, 'from' | 'preVote' | 'reason'> {
  const { log } = ctx.node
  return { type: 'RequestVote', to, term, lastLogIndex: log.lastIndex, lastLogTerm: log.lastTerm }
}

function sendVoteReply(ctx: StepContext, request: RequestVote, isGranted: boolean): void {
  const { id: from, currentTerm: term } = ctx.node
  const reply = {
    type: 'RequestVoteReply',
    to: request.from,
    term,
    asked: request.term,
    granted: isGranted,
    preVote: request.preVote,
    from,
  } as const
  if (request.preVote) send(ctx, reply)
  else sendWhenDurable(ctx, reply)
}
