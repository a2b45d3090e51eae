/**
 * The properties of Figure 3 that one node can check. They are checked after every step, in production too. The cost
 * grows with the number of members, not with the log.
 */
import { assert } from '../assert.ts'
import { configurationIndex, configurationOf, leaderOf } from './node.ts'
import type { RaftNode } from './node.ts'

/** Compares the states of one node before and after a step. */
export function checkStep(before: RaftNode, after: RaftNode): void {
  assert(after.currentTerm >= before.currentTerm, 'currentTerm increases monotonically')
  if (after.currentTerm === before.currentTerm && before.votedFor !== null) {
    assert(after.votedFor === before.votedFor, 'Election Safety: one vote per term')
  }
  assert(after.commitIndex >= before.commitIndex, 'commitIndex increases monotonically')
  assert(after.commitIndex <= after.log.lastIndex, 'only entries in the log are committed')
  assert(after.log.lastTerm <= after.currentTerm, 'no entry is newer than its node')
  assert(
    after.lastApplied <= after.handedOut && after.handedOut <= after.commitIndex,
    'only what is committed is applied',
  )
  assert(
    after.log === before.log || after.log.divergence(before.log) > before.commitIndex,
    'what is committed is never cut off',
  )
  assert(configurationIndex(after) <= after.log.lastIndex, 'the configuration in force is in the log')
  assert(after.saves.durable.lastIndex <= after.log.lastIndex, 'only what is in the log counts as durable')
  assert(!after.rests || after.role.name !== 'candidate', 'no candidate rests')
  assert(
    !after.rests || leaderOf(after) !== null || leaderOf(before) === null,
    'nobody rests who has just lost its leader',
  )
  checkSnapshot(before, after)
  if (before.role.name === 'leader' && after.role.name === 'leader' && before.currentTerm === after.currentTerm) {
    assert(after.log.divergence(before.log) > before.log.lastIndex, 'Leader Append-Only')
  }
  checkLeader(after)
}

function checkSnapshot(
  { snapshot: previousSnapshot }: RaftNode,
  { snapshot, log, handedOut: handedOutIndex }: RaftNode,
): void {
  const snapshotIndex = snapshot?.index ?? 0
  assert(snapshotIndex >= (previousSnapshot?.index ?? 0), 'a snapshot is never replaced by an older one')
  assert(snapshotIndex <= handedOutIndex, 'a snapshot holds only what was handed out')
  assert(log.base.index <= snapshotIndex, 'only what a snapshot covers is gone from the log')
}

function checkLeader(node: RaftNode): void {
  if (node.role.name !== 'leader') return
  for (const { matchIndex, nextIndex } of node.role.progress.values()) {
    assert(matchIndex < nextIndex && nextIndex <= node.log.lastIndex + 1, 'matchIndex < nextIndex <= lastIndex + 1')
  }
  const { durable } = node.saves
  assert(durable.term === node.currentTerm, 'a leader is durable in its term')
  for (const voter of configurationOf(node).voters) {
    assert(voter.node === node.id || node.role.progress.has(voter.node), 'a leader looks after every voter')
  }
}
