/** Hints that the leader is gone: how soon followers react, and that the election rules still hold. */
import { describe, expect, test } from 'vitest'
import type { AppendEntries } from '../../shared/raft/messages.ts'
import { Cluster, SETTINGS } from '../support/cluster.ts'
import { appendEntries, requestVote } from '../support/cluster-messages.ts'

const ABCD = ['A', 'B', 'C', 'D']
const { heartbeat, electionMin } = SETTINGS
const STEP = 50
const gone = (isCertain: boolean, ...nodes: readonly string[]) => ({ type: 'gone', nodes, isCertain }) as const
const deadline = (cluster: Cluster, id: string): number => (cluster.node(id).role as { deadline: number }).deadline
/** A leads, and its last heartbeat arrived 10 ms ago. */
const withLeader = (): Cluster =>
  Cluster.of(...ABCD)
    .timeout('A')
    .settle()
    .heartbeat('A')
    .settle()
    .advance(10)

describe('certain failure hints', () => {
  test('E25: a follower told that its leader is dead wins an election immediately, despite leader stickiness', () => {
    const cluster = withLeader().crash('A')
    const diedAt = cluster.now
    cluster.act('C', gone(true, 'A'))
    expect(cluster.node('C').role).toMatchObject({ name: 'follower', leader: null, reason: 'leader-gone' })
    cluster.act('B', gone(true, 'A')).settle()
    expect(cluster.leader).toBe('B')
    expect(cluster.now).toBe(diedAt)
  })

  test("E25: after the leader's death, voters campaign in configuration order, skipping other dead nodes", () => {
    const cluster = withLeader().act('C', gone(true, 'A')).act('D', gone(true, 'A'))
    expect(['C', 'D'].map((id) => deadline(cluster, id) - cluster.now)).toEqual([STEP, 2 * STEP])
    const both = withLeader()
      .act('C', gone(true, 'A', 'B'))
      .act('D', gone(true, 'A', 'B'))
    expect(both.node('C').role.name).toBe('pre-candidate')
    expect(deadline(both, 'D') - both.now).toBe(STEP)
  })

  test('E22 E25: the delay between successors scales with the adaptive timeout', () => {
    const cluster = withLeader()
    const [beat] = cluster.heartbeat('A').messages({ type: 'AppendEntries', to: 'C' })
    cluster.receive({ ...beat, pace: 3 * electionMin } as AppendEntries).act('C', gone(true, 'A'))
    expect(deadline(cluster, 'C') - cluster.now).toBe(3 * STEP)
  })

  test('E25: a learner told that its leader is dead forgets the leader and does not campaign', () => {
    const cluster = Cluster.with(ABCD, { learners: ['L'] })
      .timeout('A')
      .settle()
      .heartbeat('A')
      .settle()
      .advance(10)
    const before = cluster.node('L')
    cluster.act('L', gone(true, 'A'))
    expect(cluster.node('L')).toMatchObject({
      currentTerm: before.currentTerm,
      role: { name: 'follower', leader: null },
    })
    expect(cluster.messages({ from: 'L' })).toEqual([])
  })

  test('E25: a follower told that its leader is dead grants an ordinary pre-vote', () => {
    const asked = requestVote({ preVote: true, term: 2, from: 'D', to: 'C', lastLogIndex: 9, lastLogTerm: 2 })
    const cluster = withLeader().act('C', gone(true, 'A')).receive(asked)
    expect(cluster.messages({ from: 'C', type: 'RequestVoteReply' })).toMatchObject([{ granted: true }])
  })

  test('E25: a failure hint changes nothing at the leader, or if it names only a follower', () => {
    const cluster = withLeader()
    const before = [cluster.node('A'), cluster.node('B')]
    cluster.act('B', gone(true, 'C')).act('A', gone(true, 'A', 'B'))
    expect([cluster.node('A').role, cluster.node('B').role]).toMatchObject(
      before.map(({ role: { name, deadline } }) => ({ name, deadline })),
    )
    expect(cluster.node('B').role).toMatchObject({ leader: 'A', reason: 'timeout' })
  })

  test("E25: after a false hint, the leader's next heartbeat restores it in the same term", () => {
    const cluster = withLeader().act('B', gone(true, 'A')).act('C', gone(true, 'A')).heartbeat('A').settle()
    expect(cluster.node('B').role).toMatchObject({ leader: 'A', reason: 'timeout' })
    cluster.pass(1_000)
    expect(cluster.leader).toBe('A')
    expect(cluster.node('C').currentTerm).toBe(1)
  })

  test('E25: a failure hint never postpones an election deadline', () => {
    const cluster = withLeader()
    cluster.now = deadline(cluster, 'D') - 1
    const before = deadline(cluster, 'D')
    cluster.act('D', gone(true, 'A'))
    expect(deadline(cluster, 'D')).toBe(before)
  })
})

describe('uncertain failure hints from the signaling server', () => {
  test('E26: after an uncertain hint, a follower keeps its leader until two heartbeats are missing', () => {
    const cluster = withLeader()
    const heardAt = cluster.now - 10
    cluster.act('B', gone(false, 'A'))
    expect(cluster.node('B').role).toMatchObject({ leader: 'A', heardAt, reason: 'leader-gone' })
    expect(deadline(cluster, 'B')).toBe(heardAt + 2 * heartbeat)
    cluster.crash('A').timeout('B').settle()
    expect(cluster.leader).toBe('B')
  })

  test('E26: a heartbeat cancels an uncertain hint about the leader', () => {
    const cluster = withLeader().act('B', gone(false, 'A')).heartbeat('A').settle()
    expect(cluster.node('B').role).toMatchObject({ leader: 'A', reason: 'timeout' })
    expect(deadline(cluster, 'B')).toBeGreaterThanOrEqual(cluster.now + electionMin)
  })

  test('E26: the two-heartbeat wait after an uncertain hint scales with the adaptive timeout', () => {
    const cluster = Cluster.of('A', 'B', 'L').receive(appendEntries({ pace: 4 * electionMin }))
    cluster.act('A', gone(false, 'L'))
    expect(deadline(cluster, 'A')).toBe(cluster.now + 8 * heartbeat)
  })

  test('E26: an uncertain hint starts staggered elections immediately if two heartbeats are already missing', () => {
    const cluster = withLeader().advance(2 * heartbeat + 30)
    cluster.act('C', gone(false, 'A')).act('B', gone(false, 'A'))
    expect(deadline(cluster, 'C')).toBe(cluster.now + STEP)
    expect(cluster.node('B').role).toMatchObject({ name: 'pre-candidate', reason: 'leader-gone' })
  })
})

describe('a hint that there is no leader to wait for', () => {
  test('E33: a node without a leader starts a pre-vote at once, and wins before any election timeout', () => {
    const cluster = Cluster.of(...ABCD)
    const startedAt = cluster.now
    cluster.act('B', { type: 'campaign' })
    expect(cluster.node('B').role.name).toBe('pre-candidate')
    expect([cluster.settle().leader, cluster.now]).toEqual(['B', startedAt])
  })

  test('E33: a follower that knows its leader does not campaign', () => {
    const cluster = withLeader().act('B', { type: 'campaign' })
    expect(cluster.node('B').role).toMatchObject({ name: 'follower', leader: 'A' })
    expect(cluster.messages({ from: 'B' })).toEqual([])
  })
})
