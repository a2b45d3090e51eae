import { describe, expect, test } from 'vitest'
import type { RaftNode } from '../../shared/raft/node.ts'
import { step } from '../../shared/raft/step.ts'
import { Cluster, SETTINGS, draw } from '../support/cluster.ts'

const ABC = ['A', 'B', 'C']
const { checkQuorum, heartbeat } = SETTINGS
const role = (cluster: Cluster, id: string): string => cluster.node(id).role.name
const withLeader = (voters = ABC): Cluster =>
  Cluster.of(...voters)
    .timeout('A')
    .settle()

/** Sends heartbeats on schedule for `ms`, and delivers only the replies from `responders`. */
function beat(cluster: Cluster, ms: number, responders: readonly string[] = []): void {
  for (const end = cluster.now + ms; cluster.now < end && role(cluster, 'A') === 'leader';) {
    cluster.heartbeat('A').deliver({ from: 'A' })
    for (const from of responders) cluster.deliver({ from, to: 'A' })
    cluster.drop({ to: 'A' })
  }
}

/** Wakes the leader only at this interval, as throttled timers would. Messages arrive immediately. */
function throttled(cluster: Cluster, every: number, times: number, isAnswered: boolean): void {
  for (let k = 0; k < times && role(cluster, 'A') === 'leader'; k++) {
    cluster.advance(every).act('A', { type: 'wake' })
    if (isAnswered) cluster.settle()
    else cluster.drop()
  }
}

describe('thesis 6.2 check-quorum', () => {
  test('E19: a leader that gets no replies steps down in the same term, with no known leader', () => {
    const cluster = withLeader()
    beat(cluster, checkQuorum - heartbeat)
    expect(role(cluster, 'A'), 'not before').toBe('leader')
    beat(cluster, 2 * heartbeat)
    expect(cluster.node('A')).toMatchObject({ currentTerm: 1, votedFor: 'A', role: { name: 'follower', leader: null } })
  })

  test('E19: a leader that can send but not receive steps down, so that another is elected', () => {
    const cluster = withLeader()
    beat(cluster, 2 * checkQuorum)
    expect(cluster.node('B').role).toMatchObject({ leader: 'A' })
    cluster.cut(['A'], ['B', 'C']).pass(2_000)
    expect(['B', 'C']).toContain(cluster.leader)
    cluster.propose(cluster.leader!, 'x').settle()
    expect(cluster.applied('B')).toEqual(['x'])
  })

  test.each([
    [ABC, ['B'], 'leader'],
    [['A', 'B', 'C', 'D', 'E'], ['B'], 'follower'],
    [['A', 'B', 'C', 'D', 'E'], ['B', 'D'], 'leader'],
  ] as const)('E19: with voters %j and replies only from %j, the leader ends up as %s', (voters, responders, name) => {
    const cluster = withLeader([...voters])
    beat(cluster, 3 * checkQuorum, responders)
    expect(role(cluster, 'A')).toBe(name)
  })

  test('E19: check-quorum counts only voters, and a sole voter needs no replies', () => {
    const cluster = Cluster.with(['A'], { learners: ['B', 'C'] })
      .timeout('A')
      .settle()
    beat(cluster, 3 * checkQuorum)
    expect(role(cluster, 'A')).toBe('leader')

    const withLearners = Cluster.with(ABC, { learners: ['D', 'E'] })
      .timeout('A')
      .settle()
    beat(withLearners, 3 * checkQuorum, ['D', 'E'])
    expect(role(withLearners, 'A')).toBe('follower')
  })

  test('E19: a newly added voter gets a full check-quorum period to reply', () => {
    const cluster = Cluster.with(['A', 'B']).timeout('A').settle()
    beat(cluster, 5 * checkQuorum + heartbeat, ['B'])
    cluster.change('A', ['A', 'B'], ['C']).settle().change('A', ['A', 'B', 'C']).drop()
    beat(cluster, checkQuorum - heartbeat)
    expect(role(cluster, 'A')).toBe('leader')
    beat(cluster, checkQuorum)
    expect(role(cluster, 'A')).toBe('follower')
  })

  test('E19: the period of a new voter begins with its addition, although it has never replied', () => {
    const cluster = Cluster.with(ABC, { strangers: ['D'] })
      .timeout('A')
      .settle()
    beat(cluster, 3.5 * checkQuorum, ['C'])
    beat(cluster.change('A', ABC, ['D']), heartbeat, ['C'])
    cluster.change('A', [...ABC, 'D']).drop()
    beat(cluster, checkQuorum - 2 * heartbeat, ['C'])
    expect(role(cluster, 'A')).toBe('leader')
    beat(cluster, checkQuorum, ['C'])
    expect(role(cluster, 'A')).toBe('follower')
  })

  test('E19: with two voters, a leader without replies stays, since the other could not be elected', () => {
    const cluster = withLeader(['A', 'B'])
    beat(cluster, 3 * checkQuorum)
    expect(role(cluster, 'A')).toBe('leader')
    cluster.heartbeat('A').settle().propose('A', 'x').settle()
    expect(cluster.applied('B')).toEqual(['x'])
  })

  test('E19b: with two voters, a leader without replies steps down if it has not committed in its term', () => {
    const cluster = Cluster.of('A', 'B').timeout('A')
    while (role(cluster, 'A') !== 'leader') cluster.deliver()
    cluster.drop()
    beat(cluster, 3 * checkQuorum)
    expect(role(cluster, 'A')).toBe('follower')
  })

  test('E19: a leader without replies steps down while a change from three voters to two is uncommitted', () => {
    const cluster = withLeader().settle()
    cluster.change('A', ['A', 'B']).drop()
    beat(cluster, 3 * checkQuorum)
    expect(role(cluster, 'A')).toBe('follower')
  })

  test('E19: a partial partition (A-B cut, both reach C) causes no election', () => {
    const cluster = withLeader()
    const end = cluster.now + 3 * checkQuorum
    while (cluster.now < end) {
      const wake = Math.min(
        ...ABC.map((id) => (cluster.node(id).role.name === 'leader' ? cluster.now + heartbeat : deadline(cluster, id))),
      )
      cluster.advance(Math.max(wake - cluster.now, 1))
      for (const id of ABC) cluster.act(id, { type: 'wake' })
      for (let k = 0; k < 4; k++) {
        cluster.drop({ from: 'A', to: 'B' }).drop({ from: 'B', to: 'A' }).deliver()
      }
    }
    expect(ABC.map((id) => cluster.node(id).currentTerm)).toEqual([1, 1, 1])
    expect(role(cluster, 'A')).toBe('leader')
  })

  test('E20: a leader that was stalled past its check-quorum deadline waits once more for replies', () => {
    const cluster = withLeader()
    beat(cluster, heartbeat)
    cluster.advance(checkQuorum + 1_000).act('A', { type: 'wake' })
    expect(role(cluster, 'A')).toBe('leader')
    cluster.settle()
    beat(cluster, 3 * checkQuorum, ['B'])
    expect(role(cluster, 'A')).toBe('leader')
  })

  test.each([1_000, 60_000])(
    'E20: a leader throttled to one wake per %i ms stays if followers reply, and steps down if not',
    (every) => {
      const answered = withLeader()
      throttled(answered, every, 10, true)
      expect(role(answered, 'A')).toBe('leader')

      const alone = withLeader()
      throttled(alone, every, 10, false)
      expect(role(alone, 'A')).toBe('follower')
    },
  )
})

describe('check-quorum deadline', () => {
  /** A leader whose only reply is from B, to the message sent at `ackedSentAt`. */
  const silent = (ackedSentAt: number, more: { readonly graced?: boolean } = {}): RaftNode => {
    const node = draw('A leader t4  1 |', ABC)
    if (node.role.name !== 'leader') throw new Error('it leads')
    const progress = new Map(
      [...node.role.progress].map(([id, known]) => [id, id === 'B' ? { ...known, ackedSentAt } : known]),
    )
    return { ...node, role: { ...node.role, ...more, progress, beats: [{ sentAt: 1_900, stalled: 0 }] } }
  }
  const woken = (node: RaftNode, now: number): RaftNode['role'] =>
    step(node, [{ type: 'wake' }], { now, random: 0 }).node.role

  test('E19 E20: a leader without replies steps down exactly at the deadline, unless its timer is over 50 ms late', () => {
    expect([1_999, 2_000, 2_050, 2_051].map((now) => woken(silent(0), now).name)).toEqual([
      'leader',
      'follower',
      'follower',
      'leader',
    ])
  })

  test('E20: a late timer extends the check-quorum deadline once, and a reply makes another extension possible', () => {
    expect(woken(silent(0), 2_051)).toMatchObject({ deadline: 4_051, graced: true })
    expect(woken(silent(0, { graced: true }), 2_051).name).toBe('follower')
    expect(woken(silent(1_500, { graced: true }), 2_000)).toMatchObject({
      name: 'leader',
      deadline: 3_500,
      graced: false,
    })
  })
})

function deadline(cluster: Cluster, id: string): number {
  return cluster.node(id).role.deadline
}
