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
export function campaignIfDue(turn: StepContext): void {
  const { node, moment } = turn
  const { role } = node
  if (role.name === 'leader' || moment.now < role.deadline) return
  if (!role.graced && moment.now - role.deadline > LATE_MS) {
    node.role = { ...role, deadline: freshDeadline(turn), graced: true }
    return
  }
  // Leave idle mode first: other members may need the leader too, and one normal timeout shows whether it is alive.
  if (node.rests) return leaveIdle(turn)
  if (!mayCampaign(node)) return forgetLeader(turn)
  // The reason `leader-gone` bypasses leader stickiness for one election only; the next one uses `timeout`.
  const reason = role.name === 'follower' ? role.reason : 'timeout'
  if (node.settings.preVote) startPreVote(turn, reason)
  else campaignNow(turn, reason)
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
export function campaignNow(turn: StepContext, reason: VoteReason): void {
  const { node } = turn
  if (!mayCampaign(node) || node.role.name === 'leader') return
  node.rests = false
  node.currentTerm++
  node.votedFor = node.id
  recordCampaign(turn)
  node.role = { name: 'candidate', granted: new Set(), deadline: freshDeadline(turn), graced: false }
  for (const to of others(turn)) {
    sendWhenDurable(turn, { ...request(turn, to, node.currentTerm), preVote: false, reason, from: node.id })
  }
}

/** Bars this node from leading. A leader or candidate becomes a follower. */
export function abstain(turn: StepContext): void {
  const { node } = turn
  node.abstains = true
  if (node.role.name !== 'follower') becomeFollower(turn, node.currentTerm, null)
}

/**
 * Restarts a candidate's election timeout once its own vote is durable. Its requests are only sent then, so a slow disk
 * would otherwise use up the timeout.
 */
export function restartCandidateTimeout(turn: StepContext): void {
  const { role, saves, currentTerm, id } = turn.node
  const isDurable = saves.durable.term === currentTerm && saves.durable.votedFor === id
  if (role.name === 'candidate' && isDurable) turn.node.role = { ...role, deadline: freshDeadline(turn) }
}

/** Receiver of RequestVote (Figure 2) and of its pre-vote form. */
export function handleRequestVote(turn: StepContext, asked: RequestVote): void {
  const { node } = turn
  // A vote request means that the sender has no contact with a leader, which may be idle like this node.
  leaveIdle(turn, true)
  if (isSticky(turn, asked)) {
    if (asked.preVote) reply(turn, asked, false)
    return
  }
  if (!asked.preVote && asked.term > node.currentTerm) becomeFollower(turn, asked.term, null)
  const granted = mayGrant(node, asked) && isUpToDate(asked, node)
  // Where pre-vote is on, a real request means that a majority already granted the pre-vote.
  if (asked.preVote ? granted : node.settings.preVote) deferToCandidate(turn, asked)
  if (granted && !asked.preVote) {
    node.votedFor = asked.from
    // A node that grants its vote stops its own pre-vote and starts a new election timeout, so that the candidate has
    // time to win.
    if (node.role.name === 'pre-candidate') becomeFollower(turn, node.currentTerm, null)
    if (node.role.name !== 'leader') node.role = { ...node.role, deadline: freshDeadline(turn), graced: false }
  }
  reply(turn, asked, granted)
}

/**
 * Delays this node's own election by one heartbeat, once per timeout, because the requester could win (E27). If both
 * are in pre-vote, the one with the longer log continues; with equal logs, the one with the lower id. This reduces
 * split votes.
 */
function deferToCandidate(turn: StepContext, asked: RequestVote): void {
  const { node, moment } = turn
  const isEven = asked.lastLogTerm === node.log.lastTerm && asked.lastLogIndex === node.log.lastIndex
  if (node.role.name === 'pre-candidate' && (!isEven || asked.from < node.id)) {
    becomeFollower(turn, node.currentTerm, null)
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
export function handleVoteReply(turn: StepContext, answer: RequestVoteReply): void {
  const { node } = turn
  handleVoteLatency(turn, answer)
  if (answer.term > node.currentTerm && !(answer.preVote && answer.granted)) {
    becomeFollower(turn, answer.term, null)
    return
  }
  const { role } = node
  if (!answer.granted) return
  if (role.name === 'candidate' && !answer.preVote && answer.asked === node.currentTerm) {
    node.role = { ...role, granted: new Set(role.granted).add(answer.from) }
  }
  if (role.name === 'pre-candidate' && answer.preVote && answer.asked === node.currentTerm + 1) {
    const granted = new Set(role.granted).add(answer.from)
    node.role = { ...role, granted }
    if (couldWin(node, granted)) campaignNow(turn, role.reason)
  }
}

/**
 * True once a majority of the current voters granted their vote. The candidate's own vote counts only when it is
 * durable (S4).
 */
export function hasWon({ node }: StepContext): boolean {
  const { role, currentTerm, id, saves } = node
  if (role.name !== 'candidate') return false
  const ownVote = saves.durable.term === currentTerm && saves.durable.votedFor === id
  return isQuorum(configurationOf(node), (voter) => (voter === id ? ownVote : role.granted.has(voter)))
}

/**
 * A new leader does not know the others' logs yet. It appends an entry of its own term, because only such an entry can
 * be committed (5.4.2, 8).
 */
export function becomeLeader(turn: StepContext): void {
  const { node, moment } = turn
  const next = node.log.lastIndex + 1
  const progress = new Map(others(turn).map((member) => [member, newProgress(node.settings, next, moment.now)]))
  const deadline = moment.now + checkQuorumTime(node)
  node.role = {
    name: 'leader',
    progress,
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
  appendAsLeader(turn, [{ type: 'noop' }])
}

export function newProgress(settings: Settings, nextIndex: Index, since: Millis): Progress {
  const unheard = {
    state: 'probe',
    flow: newFlow(settings),
    ackedSentAt: -Infinity,
    commitSent: 0,
    overtaken: 0,
  } as const
  return {
    matchIndex: 0,
    matchedAt: since,
    nextIndex,
    ...unheard,
    since,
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

function startPreVote(turn: StepContext, reason: VoteReason): void {
  const { node } = turn
  node.role = { name: 'pre-candidate', granted: new Set(), reason, deadline: freshDeadline(turn), graced: false }
  if (couldWin(node, new Set())) return campaignNow(turn, reason)
  for (const to of others(turn)) {
    send(turn, { ...request(turn, to, node.currentTerm + 1), preVote: true, reason, from: node.id })
  }
}

function couldWin(node: RaftNode, granted: ReadonlySet<NodeId>): boolean {
  return isQuorum(configurationOf(node), (voter) => voter === node.id || granted.has(voter))
}

/** On an election timeout, a node that may not campaign (a learner or a removed node) only forgets its leader. */
function forgetLeader(turn: StepContext): void {
  becomeFollower(turn, turn.node.currentTerm, null)
  turn.node.role = { ...turn.node.role, deadline: freshDeadline(turn), graced: false }
}

/**
 * Leader stickiness: a node in recent contact with its leader refuses to vote, unless the leader is leaving
 * (dissertation 4.2.3).
 */
function isSticky({ node, moment }: StepContext, asked: RequestVote): boolean {
  if (asked.term < node.currentTerm || !node.settings.preVote) return false
  // A leader refuses pre-votes but not real requests: those mean that a majority granted the pre-vote and so has lost
  // contact with it.
  if (node.role.name === 'leader') return asked.preVote
  if (asked.reason !== 'timeout') return false
  return node.role.name === 'follower' && moment.now - node.role.heardAt < paced(node, node.settings.electionMin)
}

/**
 * One vote per term, first come first served; the same candidate may ask again. Pre-votes are not binding, so several
 * nodes may get one.
 */
function mayGrant(node: RaftNode, asked: RequestVote): boolean {
  if (asked.term < node.currentTerm) return false
  if (asked.preVote && asked.term > node.currentTerm) return true
  return (node.votedFor === null && node.role.name !== 'leader') || node.votedFor === asked.from
}

function request(turn: StepContext, to: NodeId, term: Term): Omit<RequestVote, 'from' | 'preVote' | 'reason'> {
  const { log } = turn.node
  return { type: 'RequestVote', to, term, lastLogIndex: log.lastIndex, lastLogTerm: log.lastTerm }
}

function reply(turn: StepContext, asked: RequestVote, granted: boolean): void {
  const { id: from, currentTerm: term } = turn.node
  const answer = {
    type: 'RequestVoteReply',
    to: asked.from,
    term,
    asked: asked.term,
    granted,
    preVote: asked.preVote,
    from,
  } as const
  if (asked.preVote) send(turn, answer)
  else sendWhenDurable(turn, answer)
}
