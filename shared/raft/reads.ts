/**
 * Linearizable reads without a log entry (8; ReadIndex, dissertation 6.4). They see everything that was agreed before they were asked.
 * The leader confirms that it still leads by a round of heartbeats that a majority answers. One round runs at a time; reads that arrive
 * meanwhile share the next one.
 */
import type { AppendEntriesReply, ReadId, ReadIndex, ReadIndexReply } from './messages.ts'
import { configurationOf, leaderOf, type AskedRead, type OpenReads, type Round } from './node.ts'
import { isQuorum } from './quorum.ts'
import { send } from './step-context.ts'
import type { Leader, Turn } from './step-context.ts'
import type { Millis } from './types.ts'

/** With this many reads waiting, a leader refuses more. */
const READS_MAX = 1_000

/** A read of this node's own clients. The leader is asked for the index. */
export function askToRead(turn: Turn, id: ReadId): void {
  const { node } = turn
  const leader = leaderOf(node)
  if (leader === null) turn.refusedReads.push({ node: node.id, id })
  else if (leader === node.id) gather(turn, { node: node.id, id })
  else send(turn, { type: 'ReadIndex', to: leader, term: node.currentTerm, id, from: node.id })
}

/** Another node's read. It is not forwarded again, so that it cannot travel in circles. */
export function hearReadIndex(turn: Turn, { from, id }: ReadIndex): void {
  if (turn.node.role.name === 'leader') gather(turn, { node: from, id })
  else turn.refusedReads.push({ node: from, id })
}

/** An answer is valid however late it comes: the index covers everything that was agreed before the question. */
export function hearReadIndexReply({ node, refusedReads }: Turn, { id, index }: ReadIndexReply): void {
  if (index === null) refusedReads.push({ node: node.id, id })
  else node.confirmedReads = [...node.confirmedReads, { id, index }]
}

/** Counts a success in this term, to a message of this round or later. A refusal does not count, because it may come from an older term. */
export function confirmRound({ node }: Turn, { from, sentAt, result }: AppendEntriesReply): void {
  const { reads } = node.role as Leader
  const { round } = reads
  if (!result.success || round === null || sentAt < round.sentAt || round.confirmedBy.has(from)) return
  const confirmedBy = new Set(round.confirmedBy).add(from)
  node.role = { ...(node.role as Leader), reads: { ...reads, round: { ...round, confirmedBy } } }
}

/** Ends the round if a majority confirmed it, then begins the next with the reads that arrived meanwhile. */
export function serveReads(turn: Turn): void {
  const { node, moment } = turn
  if (node.role.name !== 'leader') return
  if (node.role.transfer !== null) return refuseAll(turn)
  endRound(turn)
  if (!beginRound(turn)) return
  endRound(turn)
  // A sole voter needs no confirmation. In any other case heartbeats are sent at once.
  if (node.role.reads.round !== null) node.role = { ...node.role, heartbeatDue: moment.now }
}

/** When the next round can begin, if it waits only for the clock to advance. */
export function nextRoundAt({ gathering, round, sentAt }: OpenReads): Millis {
  return round === null && gathering.length > 0 ? sentAt + 1 : Infinity
}

/**
 * Notes when AppendEntries were last sent. A round must begin at a later reading of the clock, so that older messages cannot count for
 * it.
 */
export function noteSent({ node, moment, sent }: Turn): void {
  if (node.role.name !== 'leader' || node.role.reads.sentAt === moment.now) return
  if (!sent.some(({ message }) => message.type === 'AppendEntries')) return
  node.role = { ...node.role, reads: { ...node.role.reads, sentAt: moment.now } }
}

/** Answers own reads once the state machine has applied their index. Returns the reads that nobody can serve now. */
export function answerReads(turn: Turn): void {
  const { node } = turn
  for (const { node: from, id } of turn.refusedReads) {
    if (from === node.id) turn.unanswered.push(id)
    else send(turn, { type: 'ReadIndexReply', to: from, term: node.currentTerm, id, index: null, from: node.id })
  }
  if (node.confirmedReads.length === 0) return
  turn.answer.push(...node.confirmedReads.filter(({ index }) => index <= node.lastApplied))
  node.confirmedReads = node.confirmedReads.filter(({ index }) => index > node.lastApplied)
}

/** Adds a read to the next round. A repeated question is ignored, since the first is still open. */
function gather(turn: Turn, read: AskedRead): void {
  const { node } = turn
  const role = node.role as Leader
  const { gathering, round } = role.reads
  const isSame = (other: AskedRead): boolean => other.node === read.node && other.id === read.id
  if (gathering.some(isSame) || round?.reads.some(isSame) === true) return
  if (gathering.length >= READS_MAX) turn.refusedReads.push(read)
  else node.role = { ...role, reads: { ...role.reads, gathering: [...gathering, read] } }
}

/** A leader knows what is committed only after it has committed an entry of its own term (8). */
function endRound(turn: Turn): void {
  const { node } = turn
  const role = node.role as Leader
  const { round } = role.reads
  if (round === null || node.log.termAt(node.commitIndex) !== node.currentTerm || !isConfirmed(turn, round)) return
  for (const { node: to, id } of round.reads) {
    const index = node.commitIndex
    if (to === node.id) node.confirmedReads = [...node.confirmedReads, { id, index }]
    else send(turn, { type: 'ReadIndexReply', to, term: node.currentTerm, id, index, from: node.id })
  }
  node.role = { ...role, reads: { ...role.reads, round: null } }
}

function isConfirmed({ node }: Turn, { confirmedBy }: Round): boolean {
  return isQuorum(configurationOf(node), (voter) => voter === node.id || confirmedBy.has(voter))
}

/**
 * Does not begin while the clock still shows the time of the last AppendEntries: those were sent before the question, and their answers
 * could not be told apart.
 */
function beginRound({ node, moment }: Turn): boolean {
  const role = node.role as Leader
  const { gathering, round, sentAt } = role.reads
  if (round !== null || gathering.length === 0 || moment.now <= sentAt) return false
  const next: Round = { sentAt: moment.now, confirmedBy: new Set(), reads: gathering }
  node.role = { ...role, reads: { sentAt, gathering: [], round: next } }
  return true
}

/** Refuses all reads, because another node is about to lead (dissertation 3.10). */
function refuseAll(turn: Turn): void {
  const role = turn.node.role as Leader
  const { gathering, round, sentAt } = role.reads
  turn.refusedReads.push(...(round?.reads ?? []), ...gathering)
  turn.node.role = { ...role, reads: { sentAt, gathering: [], round: null } }
}
