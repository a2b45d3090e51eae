import { describe, expect, test } from 'vitest'
import type { RequestVote, VoteReason } from '../../shared/raft/messages.ts'
import type { RaftNode } from '../../shared/raft/node.ts'
import { step } from '../../shared/raft/step.ts'
import type { Input } from '../../shared/raft/step.ts'
import { appendEntries, requestVote, vote } from '../support/cluster-messages.ts'
import { Cluster, draw, lines, SETTINGS } from '../support/cluster.ts'

const ABC = ['A', 'B', 'C']
const NOW = { now: 1, random: 0 }
const terms = (cluster: Cluster): number[] => cluster.ids.map((id) => cluster.node(id).currentTerm)
const deadline = (cluster: Cluster, id: string): number => (cluster.node(id).role as { deadline: number }).deadline

describe('thesis 9.6 pre-vote', () => {
  test('E10: a pre-vote changes no term or vote, and needs no save on either side', () => {
    const cluster = Cluster.of(...ABC).timeout('A')
    const { votedFor, currentTerm } = cluster.node('A')
    expect({ votedFor, currentTerm }).toEqual({ votedFor: null, currentTerm: 0 })
    const before = deadline(cluster, 'B')
    cluster.deliver()
    expect(cluster.messages()).toMatchObject([
      { from: 'B', preVote: true, granted: true, asked: 1, term: 0 },
      { from: 'C', preVote: true, granted: true, asked: 1, term: 0 },
    ])
    expect(cluster.node('B').votedFor).toBe(null)
    expect(deadline(cluster, 'B'), 'and gives nobody time').toBe(before)
    expect(cluster.saves).toEqual([])
    cluster.deliver({ from: 'B' })
    expect(cluster.node('A')).toMatchObject({ currentTerm: 1, votedFor: 'A', role: { name: 'candidate' } })
  })

  test('E10 E5: a node with an outdated log gets no pre-votes and raises no term', () => {
    const cluster = Cluster.draw('A follower t4  1 |', 'B follower t4  1 | 4', 'C follower t4  1 | 4')
      .timeout('A')
      .settle()
    expect(terms(cluster)).toEqual([4, 4, 4])
    expect(cluster.node('A').role.name).toBe('pre-candidate')
  })

  test('E10: with pre-vote, a node rejoins after a long partition without an election', () => {
    const cluster = Cluster.of(...ABC)
      .timeout('A')
      .settle()
      .cut(['A', 'B'], ['C'])
      .pass(10_000)
    expect(terms(cluster)).toEqual([1, 1, 1])
    cluster.heal().pass(1_000)
    expect(cluster.picture).toBe(lines('A leader    t1  1 |', 'B follower  t1  1 |', 'C follower  t1  1 |'))
  })

  test('E10: without pre-vote, a partitioned node raises its term, and the cluster re-elects when it rejoins', () => {
    const cluster = Cluster.with(ABC, { settings: { preVote: false } })
      .timeout('A')
      .settle()
      .cut(['A', 'B'], ['C'])
      .pass(3_000)
    expect(cluster.node('C').currentTerm).toBeGreaterThan(3)
    cluster.heal().pass(2_000)
    expect(new Set(terms(cluster)).size).toBe(1)
    expect(cluster.leader).not.toBe(null)
  })

  test('E11: neither pre-votes nor replies from an earlier round count as votes', () => {
    const cluster = Cluster.with(['A', 'B', 'C', 'D', 'E']).timeout('A').deliver({ to: 'B' }).deliver({ to: 'C' })
    cluster.repeat({ from: 'B' }).repeat({ from: 'C' })
    expect(cluster.node('A').role).toMatchObject({ name: 'candidate', granted: new Set() })
    cluster.deliver({ from: 'B' }).deliver({ from: 'C' })
    expect(cluster.node('A').role).toMatchObject({ name: 'candidate', granted: new Set() })

    cluster.drop().timeout('A')
    expect(cluster.node('A').role).toMatchObject({ name: 'pre-candidate', granted: new Set() })
    for (const from of ['B', 'C']) {
      cluster.receive(vote(from, 1, { preVote: true }))
      cluster.receive(vote(from, 1, { preVote: false }))
    }
    expect(cluster.node('A').role).toMatchObject({ name: 'pre-candidate', granted: new Set() })
  })

  test('E11: pre-votes from different rounds are not added up', () => {
    const cluster = Cluster.with(['A', 'B', 'C', 'D', 'E'])
      .timeout('A')
      .deliver({ to: 'B' })
      .deliver({ from: 'B' })
      .drop()
      .timeout('A')
    cluster.deliver({ to: 'C' }).deliver({ from: 'C' })
    expect(cluster.node('A').role, 'two in two rounds are no majority of five').toMatchObject({
      name: 'pre-candidate',
      granted: new Set(['C']),
    })
  })

  test('E7: a pre-candidate adopts the higher term from a refusal, so that it can win later', () => {
    const cluster = Cluster.draw('A follower t2  1 2 |', 'B follower t7  1 2 |', 'C down t2  1 2 |')
      .timeout('A')
      .settle()
    expect(cluster.node('A')).toMatchObject({ currentTerm: 7, role: { name: 'follower' } })
    cluster.timeout('A').settle()
    expect(cluster.node('A')).toMatchObject({ currentTerm: 8, role: { name: 'leader' } })
  })

  test("E7: a pre-vote request with a higher term does not raise the receiver's term", () => {
    const { node } = step(
      draw('A leader t4  1 |', ABC),
      [
        {
          type: 'message',
          message: requestVote({ term: 9, preVote: true, lastLogTerm: 8 }),
        },
      ],
      { now: 1, random: 0 },
    )
    expect(node).toMatchObject({ currentTerm: 4, role: { name: 'leader' } })
  })

  test('E10: nodes with widely different terms still elect a leader with pre-vote', () => {
    const cluster = Cluster.draw('A follower t9  1 |', 'B follower t1  1 |', 'C follower t1  1 |')
      .timeout('B')
      .settle()
      .pass(2_000)
    expect(cluster.leader).not.toBe(null)
  })

  test('E9: a pre-vote is refused for a term in which the node has voted for another candidate', () => {
    const voted = step(
      draw('A follower t5 |', ABC),
      [{ type: 'message', message: requestVote({ from: 'C' }) }],
      NOW,
    ).node
    const { output } = step(voted, [{ type: 'message', message: requestVote({ preVote: true }) }], NOW)
    expect(output.send).toMatchObject([{ message: { preVote: true, granted: false } }])
  })

  test('E9: a granted pre-vote counts even if the voter is already in the requested term', () => {
    const cluster = Cluster.of(...ABC).timeout('A')
    const { term } = cluster.messages({ to: 'B' })[0]!
    cluster.receive(vote('B', term, { preVote: true }))
    expect(cluster.node('A')).toMatchObject({ currentTerm: term, role: { name: 'candidate' } })
  })
})

describe('deferring to another candidate', () => {
  const asked = { term: 2, preVote: true, lastLogTerm: 1, lastLogIndex: 1 } as const
  const preVoteFrom = (from: string, more: Partial<RequestVote> = {}): Input => ({
    type: 'message',
    message: requestVote({ from, to: 'B', ...asked, ...more }),
  })
  const after = (node: RaftNode, now: number, ...inputs: readonly Input[]): RaftNode =>
    step(node, inputs, { now, random: 0 }).node
  const due = ({ role }: RaftNode): number => role.deadline
  const follower = draw('B follower t1  1 |', ABC)
  const shortlyBefore = due(follower) - 10

  test('E27: a follower that grants a pre-vote delays its own election by one heartbeat', () => {
    const deferred = after(follower, shortlyBefore, preVoteFrom('C'))
    expect(due(deferred)).toBe(shortlyBefore + SETTINGS.heartbeat)
    expect(due(after(follower, 1, preVoteFrom('C'))), 'and never asks the sooner for it').toBe(due(follower))
    expect(after(deferred, due(deferred), { type: 'wake' }).role.name).toBe('pre-candidate')
  })

  test('E27: a node defers to other candidates only once per election timeout', () => {
    const deferred = after(follower, shortlyBefore, preVoteFrom('C'))
    expect(due(after(deferred, due(deferred) - 1, preVoteFrom('A'), preVoteFrom('C')))).toBe(due(deferred))
    const again = after(after(deferred, due(deferred), { type: 'wake' }), due(deferred) + 1, preVoteFrom('A'))
    const later = due(again) - 1
    expect(due(after(again, later, preVoteFrom('C'))), 'it gave way as it asked').toBe(due(again))
  })

  test('E27: a node defers to a candidate with an outdated log only if that candidate has passed a pre-vote', () => {
    const longer = draw('B follower t1  1 1 |', ABC)
    expect(due(after(longer, shortlyBefore, preVoteFrom('C')))).toBe(due(longer))
    const real = preVoteFrom('C', { preVote: false })
    expect(after(longer, shortlyBefore, real)).toMatchObject({
      votedFor: null,
      role: { deadline: shortlyBefore + SETTINGS.heartbeat },
    })
    const withoutPreVote = { ...longer, settings: { ...longer.settings, preVote: false } }
    expect(due(after(withoutPreVote, shortlyBefore, real))).toBe(due(longer))
  })

  test('E27: of two simultaneous pre-candidates, the one with the longer log continues, or on a tie the one with the lower id', () => {
    const asking = after(follower, due(follower), { type: 'wake' })
    const met = (from: string, lastLogIndex: number): string =>
      after(asking, due(follower), preVoteFrom(from, { lastLogIndex })).role.name
    expect([met('A', 1), met('C', 1)]).toEqual(['follower', 'pre-candidate'])
    expect([met('A', 2), met('C', 2)]).toEqual(['follower', 'follower'])
    expect([met('A', 0), met('C', 0)]).toEqual(['pre-candidate', 'pre-candidate'])
  })

  test('E27: two simultaneous pre-candidates do not split the vote', () => {
    const cluster = Cluster.with(['A', 'B', 'C', 'D', 'E']).cut(['A', 'B', 'C', 'D'], ['E']).timeout('A').timeout('B')
    cluster.deliver({ type: 'RequestVote', preVote: true }).deliver({ type: 'RequestVoteReply' })
    cluster.deliver({ from: 'A', to: 'C' }).deliver({ from: 'B', to: 'D' }).settle()
    expect(cluster.leader).toBe('A')
    expect(terms(cluster)).toEqual([1, 1, 1, 1, 0])
  })
})

describe('thesis 4.2.3 stickiness', () => {
  const refused = (cluster: Cluster): boolean =>
    cluster.messages({ from: 'B', to: 'C' }).every((reply) => !('granted' in reply && reply.granted))

  test('E12: the leader and a follower in contact with it refuse pre-votes', () => {
    const cluster = Cluster.of(...ABC)
      .timeout('A')
      .settle()
      .timeout('C')
      .heartbeat('A')
      .deliver({ to: 'B', type: 'AppendEntries' })
    cluster.deliver({ from: 'C', to: 'B' }).deliver({ from: 'C', to: 'A' })
    expect(cluster.messages({ to: 'C', type: 'RequestVoteReply' })).toMatchObject([
      { from: 'B', granted: false, preVote: true },
      { from: 'A', granted: false, preVote: true },
    ])
    expect(terms(cluster)).toEqual([1, 1, 1])
  })

  test('E12: a follower in contact with its leader drops a real vote request and ignores its term', () => {
    const cluster = Cluster.of(...ABC)
      .timeout('A')
      .settle()
    cluster.receive(requestVote({ from: 'C', to: 'B', term: 9, lastLogIndex: 9, lastLogTerm: 8 }))
    expect(cluster.node('B').currentTerm).toBe(1)
    expect(cluster.messages({ from: 'B' })).toEqual([])
  })

  test('E12: leader stickiness ends after the minimum election timeout without contact', () => {
    const cluster = Cluster.of(...ABC)
      .timeout('A')
      .settle()
    const request = requestVote({ from: 'C', to: 'B', term: 2, preVote: true, lastLogIndex: 1, lastLogTerm: 1 })
    cluster.advance(149).receive(request)
    expect(refused(cluster)).toBe(true)
    cluster.drop().advance(1).receive(request)
    expect(refused(cluster)).toBe(false)
  })

  test.each<VoteReason>(['transfer', 'leader-gone'])(
    'E13: the reason "%s" bypasses leader stickiness, but not the other voting rules',
    (reason) => {
      const request = { type: 'RequestVote', from: 'C', to: 'B', term: 2, preVote: false, reason } as const
      const cluster = Cluster.of(...ABC)
        .timeout('A')
        .settle()
      cluster.receive({ ...request, lastLogIndex: 0, lastLogTerm: 0 })
      expect(cluster.messages({ from: 'B' })).toMatchObject([{ granted: false, term: 2 }])
      cluster.drop().receive({ ...request, lastLogIndex: 1, lastLogTerm: 1 })
      expect(cluster.messages({ from: 'B' })).toMatchObject([{ granted: true, term: 2 }])
      cluster.drop().receive({ ...request, from: 'A', lastLogIndex: 1, lastLogTerm: 1 })
      expect(cluster.messages({ from: 'B' })).toMatchObject([{ granted: false }])
    },
  )

  test('E12: the leader stays when it is cut off from one follower and both can reach the third node', () => {
    const cluster = Cluster.of(...ABC)
      .timeout('A')
      .settle()
      .propose('A', 'one')
      .settle()
    for (let round = 0; round < 100; round++) {
      cluster.pass(40)
      // A and B can only reach C.
      cluster.cut(['A', 'C'], ['B', 'C'])
    }
    expect(cluster.leader).toBe('A')
    expect(terms(cluster)).toEqual([1, 1, 1])
  })

  test('E13: a leader steps down on a real vote request with a newer term', () => {
    const cluster = Cluster.of(...ABC)
      .timeout('A')
      .settle()
      .cut(['A'], ['B', 'C'])
      .timeout('B')
      .deliver()
      .deliver()
    cluster
      .heal()
      .receive(
        cluster.network.sent.find(
          (sent) => sent.type === 'RequestVote' && !sent.preVote && sent.from === 'B' && sent.to === 'A',
        )!,
      )
    expect(cluster.node('A')).toMatchObject({ currentTerm: 2, role: { name: 'follower' } })
  })

  test('E12: a follower in contact with its leader drops a vote request for the same term', () => {
    const follower = step(
      draw('A follower t5 |', ABC),
      [{ type: 'message', message: appendEntries({ from: 'C' }) }],
      NOW,
    ).node
    const { node, output } = step(follower, [{ type: 'message', message: requestVote() }], NOW)
    expect(node.votedFor).toBe(null)
    expect(output.send).toEqual([])
  })
})

describe('which nodes may campaign', () => {
  test('E14: a learner never campaigns, but grants votes', () => {
    const cluster = Cluster.with(['A', 'B'], { learners: ['L'] })
      .pass(100)
      .cut(['L'], ['A', 'B'])
      .pass(5_000)
    expect(cluster.node('L')).toMatchObject({ currentTerm: 0, role: { name: 'follower' } })
    cluster.act('L', { type: 'message', message: { type: 'TimeoutNow', from: 'A', to: 'L', term: 1 } })
    expect(cluster.node('L').role.name).toBe('follower')
    cluster.heal()
    cluster.receive(requestVote({ from: 'A', to: 'L', term: 5, lastLogIndex: 0, lastLogTerm: 0 }))
    expect(cluster.messages({ from: 'L' })).toMatchObject([{ granted: true, term: 5 }])
  })

  test('E14 P3: a learner forgets a leader that has gone silent', () => {
    const cluster = Cluster.with(['A', 'B'], { learners: ['L'] })
      .timeout('A')
      .settle()
      .heartbeat('A')
      .settle()
    expect(cluster.node('L').role).toMatchObject({ leader: 'A' })
    cluster.cut(['L'], ['A', 'B']).pass(1_000).propose('L', 'milk')
    expect(cluster.node('L').role).toMatchObject({ name: 'follower', leader: null })
    expect(cluster.refused('L')).toMatchObject([{ reason: 'not-leader' }])
  })

  test('E14: a non-member never campaigns, and a vote request from one is judged by term and log alone', () => {
    const cluster = Cluster.with(ABC, { strangers: ['X'] }).pass(3_000)
    expect(cluster.node('X')).toMatchObject({ currentTerm: 0, role: { name: 'follower' } })
    const request = requestVote({ from: 'X', to: 'B', term: 9, reason: 'leader-gone' })
    cluster.receive(request)
    expect(cluster.messages({ from: 'B', to: 'X' })).toMatchObject([{ granted: true }])
  })
})
