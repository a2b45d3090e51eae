import { describe, expect, test } from 'vitest'
import type { Message } from '../../shared/raft/messages.ts'
import { isUpToDate } from '../../shared/raft/election.ts'
import { step } from '../../shared/raft/step.ts'
import { appendEntries, appendReply, requestVote, vote } from '../support/cluster-messages.ts'
import { Cluster, draw, lines } from '../support/cluster.ts'

const PAPER = { settings: { preVote: false } }
const ABC = ['A', 'B', 'C']
const NOW = { now: 1, random: 0 }
const role = (cluster: Cluster, id: string): string => cluster.node(id).role.name
const deadline = (cluster: Cluster, id: string): number => (cluster.node(id).role as { deadline: number }).deadline

describe('§5.1 terms', () => {
  const higher: readonly (readonly [string, Message])[] = [
    ['RequestVote', requestVote({ term: 9, from: 'C' })],
    ['RequestVoteReply', vote('C', 9, { asked: 4, granted: false })],
    [
      'AppendEntriesReply',
      appendReply('C', { term: 9, result: { success: false, prevLogIndex: 2, hintIndex: 0, hintTerm: 0 } }),
    ],
  ]
  test.each(
    higher.flatMap(([type, message]) =>
      ['follower', 'candidate', 'leader'].map((name) => [name, type, message] as const),
    ),
  )('E7: a %s that sees a higher term in a %s becomes a follower with no known leader', (name, _type, message) => {
    const { node } = step(draw(`A ${name} t4  1 | 2`, ABC), [{ type: 'message', message }], { now: 1, random: 0 })
    expect(node.currentTerm).toBe(9)
    expect(node.role).toMatchObject({ name: 'follower', leader: null })
  })

  test.each(['follower', 'candidate', 'leader'])(
    'E7: a %s follows a leader that sends AppendEntries with a higher term',
    (name) => {
      const message = appendEntries({ from: 'C', term: 9 })
      const { node } = step(draw(`A ${name} t4  1 | 2`, ABC), [{ type: 'message', message }], { now: 1, random: 0 })
      expect(node).toMatchObject({ currentTerm: 9, role: { name: 'follower', leader: 'C' } })
    },
  )

  test('E8: a stale leader learns the newer term from a rejection and steps down', () => {
    const cluster = Cluster.draw('A leader t1  1 |', 'B leader t2  1 | 2', 'C follower t2  1 | 2')
    cluster.heartbeat('A').drop({ to: 'B' }).deliver({ from: 'A', to: 'C' })
    expect(cluster.messages({ from: 'C' })).toMatchObject([{ to: 'A', term: 2, result: { success: false } }])
    expect(cluster.node('C').role).toMatchObject({ leader: null })
    expect(deadline(cluster, 'C'), 'a stale leader resets no timeout').toBe(225)
    cluster.deliver({ to: 'A' })
    expect(cluster.picture).toBe(lines('A follower  t2  1 |', 'B leader    t2  1 | 2', 'C follower  t2  1 | 2'))
  })

  test('E8: a stale candidate gets no vote and learns the newer term from the reply', () => {
    const cluster = Cluster.draw('A candidate t3  1 |', 'B follower t7  1 |', 'C follower t7  1 |')
    cluster.receive(requestVote({ from: 'A', to: 'B', term: 3, lastLogIndex: 1, lastLogTerm: 1 })).settle()
    expect(cluster.node('B').votedFor).toBe(null)
    expect(cluster.node('A')).toMatchObject({ currentTerm: 7, role: { name: 'follower' } })
  })

  test('E8: votes and acks from an older term are ignored', () => {
    const { node: candidate } = step(draw('A candidate t4 |', ABC), [{ type: 'message', message: vote('B', 3) }], {
      now: 1,
      random: 0,
    })
    expect(candidate.role).toMatchObject({ name: 'candidate', granted: new Set() })

    const message = appendReply('B', { term: 3, matchIndex: 1 })
    const { node: leader } = step(draw('A leader t4 | 4', ABC), [{ type: 'message', message }], { now: 1, random: 0 })
    expect(leader.commitIndex).toBe(0)
  })

  test('E8 E12: a follower with a live leader still rejects a stale candidate with the newer term', () => {
    const { node: follower } = step(draw('A follower t5 |', ABC), [{ type: 'message', message: appendEntries() }], NOW)
    const asked = requestVote({ term: 3 })
    const { output } = step(follower, [{ type: 'message', message: asked }], NOW)
    expect(output.send).toMatchObject([
      { message: { type: 'RequestVoteReply', to: 'B', term: 5, asked: 3, granted: false } },
    ])
  })
})

describe('§5.2 leader election', () => {
  test('E1 S11: a restarted leader comes back as a follower with a full election timeout', () => {
    const cluster = Cluster.of(...ABC)
      .timeout('A')
      .settle()
      .crash('A')
      .advance(5_000)
      .restart('A')
    expect(cluster.node('A')).toMatchObject({ currentTerm: 1, votedFor: 'A', role: { name: 'follower', leader: null } })
    expect(deadline(cluster, 'A')).toBeGreaterThanOrEqual(cluster.now + 150)
  })

  test("E3: RequestVote carries the last index and term of the candidate's log", () => {
    const cluster = Cluster.draw('A follower t4  1 1 | 3', 'B follower t4  1 |')
    cluster.timeout('A')
    expect(cluster.messages()).toMatchObject([{ type: 'RequestVote', term: 5, lastLogIndex: 3, lastLogTerm: 3 }])
  })

  test.each([1, 2, 3, 4, 5, 6, 7])(
    'E6: with %i voters, a candidate wins with a majority and not with fewer votes',
    (size) => {
      const ids = Array.from({ length: size }, (_, at) => `N${at + 1}`)
      for (let votes = 1; votes <= size; votes++) {
        const cluster = Cluster.with(ids, PAPER).timeout('N1')
        for (const voter of ids.slice(1, votes)) cluster.deliver({ to: voter, type: 'RequestVote' })
        cluster.drop({ type: 'RequestVote' }).settle()
        expect(role(cluster, 'N1'), `${votes} of ${size}`).toBe(votes > size / 2 ? 'leader' : 'candidate')
      }
    },
  )

  test('E6: duplicate votes count once, and votes from non-members do not count', () => {
    const cluster = Cluster.with(['A', 'B', 'C', 'D', 'E'], PAPER).timeout('A')
    for (const from of ['B', 'B', 'B', 'X', 'Y']) cluster.receive(vote(from, 1))
    expect(role(cluster, 'A')).toBe('candidate')
    cluster.receive(vote('C', 1))
    expect(role(cluster, 'A')).toBe('leader')
  })

  test('E9: a candidate follows the leader of its own term', () => {
    const cluster = Cluster.with(ABC, PAPER).timeout('A').timeout('B')
    cluster.deliver({ from: 'A', to: 'C' }).deliver({ from: 'C' })
    expect(role(cluster, 'B')).toBe('candidate')
    cluster.deliver({ from: 'A', to: 'B', type: 'AppendEntries' })
    expect(cluster.node('B').role).toMatchObject({ name: 'follower', leader: 'A' })
  })

  test('E4: a pre-candidate that votes for another node stops its own campaign', () => {
    const cluster = Cluster.draw('A follower t4  1 |', 'B follower t4  1 |', 'C candidate t4  1 |')
      .timeout('A')
      .deliver({ to: 'B' })
    cluster.receive(requestVote({ from: 'C', term: 4, lastLogIndex: 1, lastLogTerm: 1 })).deliver({ to: 'C' })
    expect(role(cluster, 'C')).toBe('leader')
    cluster.deliver({ from: 'B', to: 'A' }).settle()
    expect(cluster.picture).toBe(lines('A follower  t4  1 4 |', 'B follower  t4  1 4 |', 'C leader    t4  1 4 |'))
  })

  test('E4: a voter grants a repeated request from the same candidate and refuses another candidate', () => {
    const cluster = Cluster.with(ABC, PAPER)
      .timeout('A')
      .repeat({ to: 'C' })
      .repeat({ to: 'C' })
      .timeout('B')
      .deliver({ to: 'C' })
    expect(cluster.messages({ from: 'C', to: 'A' })).toMatchObject([
      { granted: true },
      { granted: true },
      { granted: true },
    ])
    expect(cluster.messages({ from: 'C', to: 'B' })).toMatchObject([{ granted: false }])
  })

  test('E4: a vote survives a crash and restart', () => {
    const cluster = Cluster.with(ABC, PAPER)
      .timeout('A')
      .timeout('B')
      .deliver({ from: 'A', to: 'C' })
      .crash('C')
      .restart('C')
    cluster.deliver({ from: 'B', to: 'C' })
    expect(cluster.messages({ from: 'C', to: 'B' })).toMatchObject([{ granted: false }])
  })

  test('E4 E7: a node may vote again once the term rises', () => {
    const cluster = Cluster.with(ABC, PAPER).timeout('A').deliver({ to: 'C' }).drop().timeout('B').timeout('B')
    expect(cluster.node('B').currentTerm).toBe(2)
    cluster.deliver({ to: 'C' })
    expect(cluster.node('C')).toMatchObject({ currentTerm: 2, votedFor: 'B' })
  })

  test('E6: votes from a lost election do not count in the next', () => {
    const cluster = Cluster.with(['A', 'B', 'C', 'D', 'E'], PAPER)
      .timeout('A')
      .deliver({ to: 'B' })
      .deliver({ from: 'B' })
      .drop()
    cluster.timeout('A').deliver({ to: 'C' }).deliver({ from: 'C' })
    expect(cluster.picture.split('\n')[0]).toBe('A candidate  t2  |')
  })

  test('E16: a new leader appends a no-op immediately, which commits the entries of earlier terms', () => {
    const cluster = Cluster.draw('A follower t2  1 | 2', 'B follower t2  1 | 2', 'C follower t2  1 |')
    cluster.timeout('A').settle()
    expect(cluster.picture).toBe(lines('A leader    t3  1 2 3 |', 'B follower  t3  1 2 3 |', 'C follower  t3  1 2 3 |'))
    expect(cluster.node('A').log.at(3)?.body).toEqual({ type: 'noop' })
  })

  test('E6 E16: a cluster of one elects itself as soon as its vote is durable, and commits alone', () => {
    const cluster = Cluster.of('A').timeout('A')
    expect(cluster.picture).toBe('A leader    t1  1 |')
  })

  test("E2 S5: a candidate's election timeout restarts when its requests are sent, however long its save took", () => {
    const cluster = Cluster.with(ABC, PAPER).slow('A').timeout('A')
    cluster.now = deadline(cluster, 'A') - 5
    cluster.saved('A')
    expect(cluster.node('A').role.name).toBe('candidate')
    expect(deadline(cluster, 'A')).toBeGreaterThanOrEqual(cluster.now + 150)
  })

  test("E2: a vote from an older term becoming durable does not restart a candidate's election timeout", () => {
    const cluster = Cluster.with(ABC, PAPER).slow('A').timeout('A').timeout('A')
    const before = deadline(cluster, 'A')
    cluster.advance(5).saved('A')
    expect(cluster.node('A')).toMatchObject({ currentTerm: 2, saves: { durable: { term: 1, votedFor: 'A' } } })
    expect(deadline(cluster, 'A')).toBe(before)
  })

  test("E2: a node's own vote becoming durable does not restart its timeout once another node has won", () => {
    const cluster = Cluster.with(ABC, PAPER)
      .slow('A')
      .timeout('A')
      .receive(appendEntries({ from: 'B', term: 1 }))
    const before = deadline(cluster, 'A')
    cluster.advance(5).saved('A')
    expect(cluster.node('A')).toMatchObject({
      role: { name: 'follower' },
      saves: { durable: { term: 1, votedFor: 'A' } },
    })
    expect(deadline(cluster, 'A')).toBe(before)
  })

  test('E4: a follower that grants a vote in the current term keeps following its leader', () => {
    const follower = step(
      draw('A follower t5 |', ABC),
      [{ type: 'message', message: appendEntries({ from: 'C' }) }],
      NOW,
    ).node
    const voted = step(follower, [{ type: 'message', message: requestVote({ reason: 'transfer' }) }], NOW).node
    expect(voted).toMatchObject({ votedFor: 'B', role: { name: 'follower', leader: 'C' } })
  })
})

describe('§5.4.1 election restriction', () => {
  test('E5: isUpToDate compares the last term first and then the last index', () => {
    const own = { log: draw('A follower t9  1 1 3 3 |').log }
    for (const lastLogTerm of [0, 1, 2, 3, 4]) {
      for (const lastLogIndex of [0, 1, 3, 4, 5, 40]) {
        const upToDate = lastLogTerm === 3 ? lastLogIndex >= 4 : lastLogTerm > 3
        expect(isUpToDate({ lastLogTerm, lastLogIndex }, own), `${lastLogIndex} of term ${lastLogTerm}`).toBe(upToDate)
      }
    }
  })

  test.each([
    ['longer but ends in an older term', 9, 3, false],
    ['shorter but ends in a newer term', 1, 5, true],
    ['shorter and ends in the same term', 2, 4, false],
    ['identical', 3, 4, true],
  ])('E5: decides a vote request from a candidate whose log is %s', (_, lastLogIndex, lastLogTerm, granted) => {
    const cluster = Cluster.draw('A follower t4  1 | 1 4', 'B follower t4 |')
    cluster.advance(400).receive(requestVote({ lastLogIndex, lastLogTerm }))
    expect(cluster.messages({ from: 'A' })).toMatchObject([{ type: 'RequestVoteReply', term: 5, granted }])
    expect(cluster.node('A').votedFor).toBe(granted ? 'B' : null)
  })

  test('E5 E2: refusing a vote still raises the term, but does not reset the election timeout', () => {
    const cluster = Cluster.draw('A follower t4  1 | 1 4', 'B follower t4 |')
    const before = deadline(cluster, 'A')
    cluster.receive(requestVote({ lastLogIndex: 1, lastLogTerm: 1 }))
    expect(cluster.node('A').currentTerm).toBe(5)
    expect(deadline(cluster, 'A')).toBe(before)
  })

  test('E5: the election restriction compares the last index, not the commit index', () => {
    const cluster = Cluster.draw('A follower t4  1 | 1 1 1', 'B follower t4  1 1 |').timeout('B').deliver({ to: 'A' })
    expect(cluster.messages({ from: 'A' })).toMatchObject([{ granted: false }])
  })
})

describe('a node whose state machine has stopped', () => {
  const abstain = { type: 'abstain' } as const

  test('C13: an abstaining node never campaigns, even on TimeoutNow, but still votes and stores entries', () => {
    const cluster = Cluster.of('A', 'B', 'C').timeout('A').settle().heartbeat('A').settle().act('B', abstain)
    const { currentTerm } = cluster.node('B')
    cluster.timeout('B').receive({ type: 'TimeoutNow', from: 'A', to: 'B', term: currentTerm })
    expect([cluster.node('B').role.name, cluster.node('B').currentTerm]).toEqual(['follower', currentTerm])
    cluster.cut(['A'], ['B', 'C']).timeout('C').settle().propose('C', 'one').settle()
    expect([cluster.node('C').role.name, cluster.node('B').log.lastIndex, cluster.node('C').commitIndex]).toEqual([
      'leader',
      3,
      3,
    ])
  })

  test('C13: a leader or pre-candidate that abstains becomes a follower', () => {
    const cluster = Cluster.of('A', 'B', 'C').timeout('A').settle().timeout('B').act('B', abstain).act('A', abstain)
    expect(['A', 'B'].map((id) => cluster.node(id).role.name)).toEqual(['follower', 'follower'])
    expect(cluster.settle().pass(10_000).node('C').role.name).toBe('leader')
  })

  test('C13: an abstaining node can lead again after a restart', () => {
    const cluster = Cluster.of('A').timeout('A').act('A', abstain)
    expect(cluster.pass(1_000).node('A').role.name).toBe('follower')
    expect(cluster.crash('A').restart('A').pass(1_000).node('A').role.name).toBe('leader')
  })
})
