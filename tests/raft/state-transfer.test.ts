/** I9: how a node handles a snapshot transferred from another tab while it has no leader. */
import { expect, test } from 'vitest'
import { hashOf } from '../../shared/raft/hash.ts'
import { start } from '../../shared/raft/node.ts'
import type { RaftNode } from '../../shared/raft/node.ts'
import { step } from '../../shared/raft/step.ts'
import type { Entry, Snapshot, Term } from '../../shared/raft/types.ts'
import { appendEntries } from '../support/cluster-messages.ts'
import { SETTINGS, configuration } from '../support/cluster.ts'

const MOMENT = { now: 10, random: 0.5 }
const STATE = Uint8Array.of(1, 2, 3)

const lent = (index: number, term: Term): Snapshot => {
  const placed = { index: 1, configuration: configuration(['A', 'B']) }
  return { index, term, time: 7, configuration: placed, bytes: STATE, hash: hashOf(STATE) }
}

const members = (index: number, term: Term, ...ids: readonly string[]): Entry => ({
  index,
  term,
  time: 0,
  body: { type: 'configuration', configuration: configuration([...ids]) },
})

const noop = (index: number, term: Term): Entry => ({ index, term, time: 0, body: { type: 'noop' } })

const node = (entries: readonly Entry[], currentTerm: Term, votedFor: string | null = null): RaftNode =>
  start('D', { currentTerm, votedFor, entries, commitIndex: Math.min(1, entries.length) }, SETTINGS, {
    now: 0,
    random: 0.5,
  })

const after = (before: RaftNode, snapshot: Snapshot) => step(before, [{ type: 'lent', snapshot }], MOMENT)

test('I9: a new node installs a transferred snapshot and adopts the term of its last entry', () => {
  const { node: now, output } = after(node([], 0), lent(6, 4))
  expect(now).toMatchObject({
    currentTerm: 4,
    votedFor: null,
    commitIndex: 6,
    log: { lastIndex: 6, lastTerm: 4, lastTime: 7 },
  })
  expect([output.restore?.index, output.save?.compaction?.snapshot.index]).toEqual([6, 6])
})

test("I9: a transferred snapshot clears the node's vote only if it raises the term", () => {
  expect(after(node([], 4, 'A'), lent(6, 4)).node.votedFor).toBe('A')
  expect(after(node([], 5, 'A'), lent(6, 4)).node).toMatchObject({ currentTerm: 5, votedFor: 'A' })
  expect(after(node([], 3, 'A'), lent(6, 4)).node.votedFor).toBe(null)
})

test('I9, I5: a voter removed only by an uncommitted entry keeps its log when given a transferred snapshot', () => {
  const before = node([members(1, 1, 'A', 'B', 'D'), noop(2, 1), noop(3, 1), members(4, 1, 'A', 'B')], 1)
  const { node: now, output } = after(before, lent(2, 1))
  expect(now).toMatchObject({ commitIndex: 2, log: { lastIndex: 4 } })
  expect(output.restore).toBe(null)
})

test("I9: a transferred snapshot older than the node's state is ignored", () => {
  const newer = after(node([], 0), lent(6, 4)).node
  expect(after(newer, lent(5, 4)).node).toMatchObject({ commitIndex: 6, log: { lastIndex: 6 } })
})

test('I9: members, and nodes that know a leader, ignore a transferred snapshot', () => {
  const member = node([members(1, 1, 'A', 'D')], 1)
  expect(after(member, lent(6, 4)).node).toMatchObject({ currentTerm: 1, log: { lastIndex: 1 } })
  const withLeader = step(node([], 0), [{ type: 'message', message: appendEntries({ to: 'D' }) }], MOMENT).node
  expect(after(withLeader, lent(6, 4)).node.log.lastIndex).toBe(0)
})

test("I10a: a node that starts from a fetched log never campaigns, and matches the leader's first probe", () => {
  const entries = [members(1, 1, 'A', 'B'), noop(2, 4)]
  const created = start('D', { currentTerm: 4, votedFor: null, entries, commitIndex: 2 }, SETTINGS, {
    now: 0,
    random: 0.5,
  })
  const later = { now: 60_000, random: 0.5 }
  const waiting = step(created, [{ type: 'wake' }], later)
  expect([waiting.node.role.name, waiting.output.send, waiting.output.apply]).toEqual(['follower', [], entries])
  const probe = appendEntries({ from: 'A', to: 'D', term: 4, prevLogIndex: 2, prevLogTerm: 4, leaderCommit: 2 })
  const { output } = step(waiting.node, [{ type: 'message', message: probe }], later)
  expect(output.send).toMatchObject([{ message: { result: { success: true, matchIndex: 2 } } }])
})
