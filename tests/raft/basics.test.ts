/** The basic behaviour of Raft, one statement per test. */
import { describe, expect, test } from 'vitest'
import { Cluster, lines } from '../support/cluster.ts'

const roles = (cluster: Cluster): string[] => cluster.ids.map((id) => cluster.node(id).role.name)

describe('basic statements about Raft', () => {
  test('E1: all nodes start as followers without a leader, and an election passes through all three roles', () => {
    const cluster = Cluster.with(['A', 'B', 'C'], { settings: { preVote: false } })
    expect(roles(cluster)).toEqual(['follower', 'follower', 'follower'])
    expect(cluster.leader).toBe(null)

    const seen = new Set(roles(cluster))
    cluster.timeout('A')
    roles(cluster).forEach((role) => seen.add(role))
    cluster.settle()
    roles(cluster).forEach((role) => seen.add(role))
    expect([...seen].toSorted()).toEqual(['candidate', 'follower', 'leader'])
  })

  test('E2: each heartbeat resets the election timeout to a random value of 150-300 ms', () => {
    const cluster = Cluster.of('A', 'B', 'C').timeout('A').settle()
    const drawn: number[] = []
    for (let count = 0; count < 400; count++) {
      cluster.heartbeat('A').settle()
      const { role } = cluster.node('B')
      if (role.name === 'follower') drawn.push(role.deadline - cluster.now)
    }
    expect(drawn.length).toBe(400)
    expect(Math.min(...drawn)).toBeGreaterThanOrEqual(150)
    expect(Math.min(...drawn)).toBeLessThan(160)
    expect(Math.max(...drawn)).toBeLessThan(300)
    expect(Math.max(...drawn)).toBeGreaterThan(290)
  })

  test('E3: a follower whose election timeout expires becomes a candidate, votes for itself and requests all other votes', () => {
    const cluster = Cluster.with(['A', 'B', 'C', 'D'], { settings: { preVote: false } }).timeout('B')
    expect(cluster.node('B')).toMatchObject({ currentTerm: 1, votedFor: 'B', role: { name: 'candidate' } })
    expect(cluster.messages({ type: 'RequestVote' }).map(({ to }) => to)).toEqual(['A', 'C', 'D'])
  })

  test('E4 E2: a node votes once per term, and granting a vote resets its election timeout', () => {
    const cluster = Cluster.with(['A', 'B', 'C'], { settings: { preVote: false } })
      .timeout('A')
      .timeout('B')
    const deadline = (): number => (cluster.node('C').role as { deadline: number }).deadline
    const before = deadline()
    cluster.deliver({ from: 'A', to: 'C' })
    expect(cluster.node('C').votedFor).toBe('A')
    expect(deadline()).toBeGreaterThan(before)
    expect(deadline()).toBeGreaterThanOrEqual(cluster.now + 150)

    const after = deadline()
    cluster.deliver({ from: 'B', to: 'C' })
    expect(cluster.messages({ from: 'C', to: 'B' })).toMatchObject([{ granted: false }])
    expect(cluster.node('C').votedFor).toBe('A')
    expect(deadline(), 'a vote refused resets nothing').toBe(after)
  })

  test('E6: a candidate becomes leader once a majority has voted for it', () => {
    const cluster = Cluster.with(['A', 'B', 'C', 'D', 'E'], { settings: { preVote: false } }).timeout('A')
    cluster.deliver({ to: 'B' }).deliver({ from: 'B' })
    expect(cluster.node('A').role.name).toBe('candidate')
    cluster.deliver({ to: 'C' }).deliver({ from: 'C' })
    expect(cluster.node('A').role.name).toBe('leader')
  })

  test('R1: heartbeats are empty AppendEntries, and followers reply to each', () => {
    const cluster = Cluster.of('A', 'B', 'C').timeout('A').settle().heartbeat('A')
    expect(cluster.messages()).toMatchObject([
      { type: 'AppendEntries', from: 'A', to: 'B', entries: [] },
      { type: 'AppendEntries', from: 'A', to: 'C', entries: [] },
    ])
    cluster.deliver()
    expect(cluster.messages()).toMatchObject([
      { type: 'AppendEntriesReply', from: 'B', to: 'A', result: { success: true } },
      { type: 'AppendEntriesReply', from: 'C', to: 'A', result: { success: true } },
    ])
  })

  test('P1: a follower forwards a proposal to the leader instead of appending it', () => {
    const cluster = Cluster.of('A', 'B', 'C').timeout('A').settle().propose('C', 'milk')
    expect(cluster.node('C').log.lastIndex).toBe(1)
    expect(cluster.messages()).toMatchObject([{ type: 'Propose', from: 'C', to: 'A' }])
    cluster.settle()
    expect(cluster.ids.map((id) => cluster.applied(id))).toEqual([['milk'], ['milk'], ['milk']])
  })

  test('P6 R5: without R23, an entry is applied once a majority has it, first by the leader and then by the followers', () => {
    const cluster = Cluster.with(['A', 'B', 'C'], { settings: { followerCommit: false } })
      .timeout('A')
      .settle()
      .propose('A', 'milk')
    const applied = (): readonly (readonly string[])[] => cluster.ids.map((id) => cluster.applied(id))
    expect(applied()).toEqual([[], [], []])
    cluster.deliver({ to: 'B' })
    expect(applied(), 'two have it, and nobody knows yet').toEqual([[], [], []])
    cluster.deliver({ from: 'B' })
    expect(applied(), 'the leader knows, and its client reads the outcome there').toEqual([['milk'], [], []])
    cluster.settle()
    expect(applied()).toEqual([['milk'], ['milk'], ['milk']])
  })

  test('E2: a term lasts until the followers stop receiving heartbeats', () => {
    const cluster = Cluster.of('A', 'B', 'C').timeout('A').settle().pass(60_000)
    expect(cluster.ids.map((id) => cluster.node(id).currentTerm)).toEqual([1, 1, 1])
    cluster.crash('A').pass(2_000)
    expect(cluster.node(cluster.leader!).currentTerm).toBeGreaterThan(1)
  })

  test('E6: a two-two split vote elects no leader, and the next election does', () => {
    const cluster = Cluster.with(['A', 'B', 'C', 'D'], { settings: { preVote: false } })
      .timeout('A')
      .timeout('D')
    cluster.deliver({ from: 'A', to: 'B' }).deliver({ from: 'D', to: 'C' }).settle()
    expect(cluster.picture).toBe(
      lines('A candidate  t1  |', 'B follower   t1  |', 'C follower   t1  |', 'D candidate  t1  |'),
    )

    cluster.timeout('D').settle()
    expect(cluster.picture).toBe(
      lines('A follower  t2  2 |', 'B follower  t2  2 |', 'C follower  t2  2 |', 'D leader    t2  2 |'),
    )
  })

  test('P6 R3: in a three-two partition only the majority commits, and healing overwrites the uncommitted entries of the minority', () => {
    const cluster = Cluster.of('A', 'B', 'C', 'D', 'E').timeout('A').settle().propose('A', 'before').settle()
    cluster.cut(['A', 'B'], ['C', 'D', 'E']).timeout('D').settle()
    cluster.propose('B', 'lost').propose('A', 'lost too').settle()
    cluster.propose('C', 'kept').settle()
    expect(cluster.picture).toBe(
      lines(
        'A leader    t1  1 1 | 1 1',
        'B follower  t1  1 1 | 1 1',
        'C follower  t2  1 1 2 2 |',
        'D leader    t2  1 1 2 2 |',
        'E follower  t2  1 1 2 2 |',
      ),
    )

    cluster.heal().heartbeat('D').settle()
    expect(cluster.picture).toBe(
      lines(
        'A follower  t2  1 1 2 2 |',
        'B follower  t2  1 1 2 2 |',
        'C follower  t2  1 1 2 2 |',
        'D leader    t2  1 1 2 2 |',
        'E follower  t2  1 1 2 2 |',
      ),
    )
    expect(cluster.applied('A')).toEqual(['before', 'kept'])
    expect(cluster.applied('B')).toEqual(['before', 'kept'])
  })
})
