/**
 * The invariants for every state of a model: Figure 3 of the Raft paper across restarts, and that nothing is promised
 * before it is durable.
 */
import type { Message } from '../../shared/raft/messages.ts'
import { configurationOf } from '../../shared/raft/node.ts'
import type { RaftNode } from '../../shared/raft/node.ts'
import { isQuorum } from '../../shared/raft/quorum.ts'
import type { Entry, NodeId } from '../../shared/raft/types.ts'
import type { Journal } from './journal.ts'
import type { Agreed, StateHistory, Place } from './state.ts'

/** Thrown when an invariant is violated. */
export class InvariantViolation extends Error {}

/**
 * Checks that what an outgoing message promises is on disk. Together with `checkJournalUpdate`, this ensures one vote
 * per term across restarts.
 */
export function checkPromise(message: Message, { id, core, disk }: Place): void {
  const { durable } = disk
  if ('preVote' in message && message.preVote) return
  if (message.type === 'RequestVoteReply' && message.granted) {
    const isStored =
      durable.currentTerm > message.term || (durable.currentTerm === message.term && durable.votedFor === message.to)
    if (!isStored) {
      throw new InvariantViolation(`${id} gives its vote of term ${message.term} away before that is durable`)
    }
  }
  if (message.type === 'RequestVote' && (durable.currentTerm < message.term || durable.votedFor !== id)) {
    throw new InvariantViolation(`${id} asks for votes of term ${message.term} before its own is durable`)
  }
  if (message.type === 'AppendEntriesReply' && message.result.success && core !== null) {
    const { matchIndex } = message.result
    const isThere = matchIndex === 0 || durable.entries[matchIndex - 1]?.term === core.log.termAt(matchIndex)
    if (durable.currentTerm < message.term || !isThere) {
      throw new InvariantViolation(`${id} acknowledges entry ${matchIndex} before it is durable`)
    }
  }
}

/** Checks that a journal's term never falls, and that its vote within a term never changes. */
export function checkJournalUpdate(id: NodeId, before: Journal, after: Journal): void {
  const [was, is] = [before.durable, after.durable]
  if (is.currentTerm < was.currentTerm) throw new InvariantViolation(`the term on ${id}'s disk falls`)
  if (is.currentTerm === was.currentTerm && was.votedFor !== null && is.votedFor !== was.votedFor) {
    throw new InvariantViolation(`${id} has two votes on its disk in term ${is.currentTerm}`)
  }
}

/** Checks Log Matching: two logs that share an entry are equal up to it. */
export function checkLogMatching(node: RaftNode, places: readonly Place[]): void {
  for (const { id, core } of places) {
    if (core === null || id === node.id) continue
    let last = Math.min(core.log.lastIndex, node.log.lastIndex)
    while (last > 0 && core.log.termAt(last) !== node.log.termAt(last)) last--
    for (; last > 0; last--) {
      if (!isSame(core.log.at(last)!, node.log.at(last)!)) {
        throw new InvariantViolation(`Log Matching: entry ${last} of ${id} and ${node.id}`)
      }
    }
  }
}

/** Checks a step against the history and returns the updated history. The core itself checks Leader Append-Only. */
export function observeStep(before: RaftNode, after: RaftNode, past: StateHistory): StateHistory {
  const agreed =
    after.commitIndex > before.commitIndex ? checkCommitted(after, before.commitIndex + 1, past.agreed) : past.agreed
  const leads =
    after.role.name === 'leader' && (before.role.name !== 'leader' || before.currentTerm !== after.currentTerm)
  return leads
    ? { agreed, led: checkNewLeader(after, { ...past, agreed }) }
    : agreed === past.agreed
      ? past
      : { ...past, agreed }
}

/** Checks State Machine Safety for a node's newly committed entries, and returns the extended committed log. */
export function checkCommitted(
  { id, log, commitIndex, currentTerm }: RaftNode,
  from: number,
  agreed: readonly Agreed[],
): readonly Agreed[] {
  let all = agreed
  for (let index = from; index <= commitIndex; index++) {
    const entry = log.at(index)!
    const known = all[index - 1]
    if (known === undefined) all = [...all, { entry, since: currentTerm }]
    else if (!isSame(known.entry, entry)) {
      throw new InvariantViolation(`State Machine Safety: ${id} takes another entry ${index} for committed`)
    }
  }
  return all
}

/**
 * Checks Election Safety and Leader Completeness for a new leader. Returns the updated bit set of terms that had a
 * leader.
 */
function checkNewLeader({ id, currentTerm, log }: RaftNode, { led, agreed }: StateHistory): number {
  if ((led & (1 << currentTerm)) !== 0) {
    throw new InvariantViolation(`Election Safety: ${id} is the second to lead term ${currentTerm}`)
  }
  for (const [at, { entry, since }] of agreed.entries()) {
    if (since >= currentTerm) continue
    const own = log.at(at + 1)
    if (own === null || !isSame(own, entry)) {
      throw new InvariantViolation(`Leader Completeness: ${id} leads term ${currentTerm} without entry ${at + 1}`)
    }
  }
  return led | (1 << currentTerm)
}

/**
 * Checks that what a leader commits, or a follower before anybody else (R23), is on the disks of a majority of its
 * configuration.
 */
export function checkCommitQuorum(
  before: RaftNode,
  after: RaftNode,
  places: readonly Place[],
  { agreed }: StateHistory,
): void {
  const leads = after.role.name === 'leader'
  if (after.commitIndex <= (leads ? before.commitIndex : agreed.length)) return
  const configuration = leads ? configurationOf(after) : after.configurations[0]!.configuration
  const term = after.log.termAt(after.commitIndex)
  const has = (id: NodeId): boolean =>
    places.find((place) => place.id === id)!.disk.durable.entries[after.commitIndex - 1]?.term === term
  if (!isQuorum(configuration, has)) {
    throw new InvariantViolation(`${after.id} commits entry ${after.commitIndex}, which no majority has stored`)
  }
}

/** Compares two entries by term and body. */
function isSame(a: Entry, b: Entry): boolean {
  if (a === b || (a.term === b.term && a.body === b.body)) return true
  if (a.term !== b.term || a.body.type !== b.body.type) return false
  return JSON.stringify(a.body) === JSON.stringify(b.body)
}
