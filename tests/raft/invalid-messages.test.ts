import { describe, expect, test } from 'vitest'
import { newProgress } from '../../shared/raft/election.ts'
import type { AppendEntries, Message } from '../../shared/raft/messages.ts'
import { start, NO_READS, NOT_IDLE, type RaftNode } from '../../shared/raft/node.ts'
import { step } from '../../shared/raft/step.ts'
import type { Entry, Member } from '../../shared/raft/types.ts'
import { ROOMY } from '../support/settings.ts'

const member = (node: string): Member => ({ node, machine: node, levels: { min: 1, max: 1 }, votes: true })
const ENTRIES: readonly Entry[] = [
  {
    index: 1,
    term: 1,
    time: 0,
    body: { type: 'configuration', configuration: { voters: [member('A'), member('B')], learners: [] } },
  },
  { index: 2, term: 1, time: 0, body: { type: 'noop' } },
]

function follower(): RaftNode {
  return start('A', { currentTerm: 1, votedFor: null, entries: ENTRIES, commitIndex: 2 }, ROOMY, { now: 0, random: 0 })
}

const receive = (node: RaftNode, message: Message): ReturnType<typeof step> =>
  step(node, [{ type: 'message', message }], { now: 10, random: 0 })

const append = {
  type: 'AppendEntries',
  from: 'B',
  to: 'A',
  term: 3,
  prevLogIndex: 1,
  prevLogTerm: 1,
  entries: [],
  leaderCommit: 2,
  sentAt: 0,
  matches: [],
  pace: 0,
  quiet: false,
} as const
const noop = (index: number, term: number, time: number): Entry => ({ index, term, time, body: { type: 'noop' } })

describe('R17 R22: a leader whose log contradicts the committed log of a follower', () => {
  test.each<[string, Partial<AppendEntries>]>([
    ['flags and does not answer an entry whose term differs from the committed one', { entries: [noop(2, 2, 0)] }],
    ['flags and does not answer an entry whose log time differs from the committed one', { entries: [noop(2, 1, 1)] }],
    [
      'flags and does not answer a prevLogTerm that differs from the committed entry',
      { prevLogIndex: 2, prevLogTerm: 2 },
    ],
    [
      'R22: flags and does not answer a probe whose previous entry has the same term but another log time',
      { prevLogIndex: 2, prevLogTerm: 1, prevLogTime: 1, entries: [] },
    ],
  ])('%s', (_, more) => {
    const { node, output } = receive(follower(), { ...append, ...more })
    expect([node.log.at(2), node.isContradicted]).toEqual([ENTRIES[1], true])
    expect(output.send).toEqual([])
  })

  test('flags and does not answer an entry that the snapshot covers but whose term is later than the snapshot', () => {
    const configuration = { index: 1, configuration: { voters: [member('A'), member('B')], learners: [] } }
    const base = { index: 5, term: 2, time: 0 }
    const compaction = { base, snapshot: { ...base, configuration, bytes: new Uint8Array(1), hash: 0 } }
    const durable = { currentTerm: 2, votedFor: null, entries: [], commitIndex: 5, compaction }
    const node = start('A', durable, ROOMY, { now: 0, random: 0 })
    expect(receive(node, { ...append, entries: [noop(2, 2, 0)] }).node.isContradicted).toBe(false)
    const contradicted = receive(node, { ...append, entries: [noop(2, 3, 0)] })
    expect([contradicted.node.isContradicted, contradicted.output.send]).toEqual([true, []])
  })
})

function leader(): RaftNode {
  const progress = new Map([
    ['B', { ...newProgress(ROOMY, 3, 0), matchIndex: 1, state: 'stream', ackedSentAt: 0, commitSent: 2 } as const],
  ])
  const times = { heartbeatDue: 1_000, beats: [], asksSince: 0, stampedAt: 0, deadline: 2_000, graced: false }
  return {
    ...follower(),
    role: { name: 'leader', progress, transfer: null, reads: NO_READS, rest: NOT_IDLE, ...times },
  }
}

test('R17, G10a: a node flags a second leader in the same term as a contradiction', () => {
  const following = receive(follower(), append).node
  expect(receive(following, append).node.isContradicted).toBe(false)
  expect(receive(following, { ...append, from: 'C' }).node.isContradicted).toBe(true)
  expect(receive(leader(), append).node.isContradicted).toBe(false)
  expect(receive(leader(), { ...append, term: 1 }).node.isContradicted).toBe(true)
})

test("R17: an ack beyond the end of the leader's log does not move the match index", () => {
  const ack = {
    type: 'AppendEntriesReply',
    from: 'B',
    to: 'A',
    term: 1,
    sentAt: 5,
    commitIndex: 2,
    result: { success: true, matchIndex: 99 },
    pace: 0,
  } as const
  const { node } = receive(leader(), ack)
  expect(node.role.name === 'leader' && node.role.progress.get('B')?.matchIndex).toBe(1)
})
