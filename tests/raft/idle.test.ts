/** Idle mode: heartbeats become rare in an unused cluster, without delaying work when it resumes. */
import { describe, expect, test } from 'vitest'
import type { AppendEntries } from '../../shared/raft/messages.ts'
import { IDLE_HEARTBEAT } from '../../shared/raft/node.ts'
import { Cluster, SETTINGS } from '../support/cluster.ts'
import { requestVote } from '../support/cluster-messages.ts'
import { DelayedNetwork } from '../support/cluster-latency.ts'

const ABC = ['A', 'B', 'C']
const { electionMin, electionMax, heartbeat, checkQuorum } = SETTINGS

/** A leads, and all nodes are idle. */
function idleCluster(voters: readonly string[] = ABC): Cluster {
  return Cluster.with(voters, {})
    .timeout('A')
    .settle()
    .heartbeat('A')
    .settle()
    .act('A', { type: 'rest' })
    .settle()
    .pass(100)
}

const idleFlags = (cluster: Cluster): readonly boolean[] => cluster.ids.map((id) => cluster.node(id).rests)
const terms = (cluster: Cluster): readonly number[] => cluster.ids.map((id) => cluster.node(id).currentTerm)
const timeToDeadline = (cluster: Cluster, id: string): number =>
  (cluster.node(id).role as { deadline: number }).deadline - cluster.now
const appendsSince = (cluster: Cluster, since: number): readonly AppendEntries[] =>
  cluster.network.sent.filter((message) => message.type === 'AppendEntries').filter(({ sentAt }) => sentAt > since)

/** Wakes these nodes, as their tabs do when another tab reports activity. */
function wakeAll(cluster: Cluster, ...ids: readonly string[]): Cluster {
  return ids.reduce((all, id) => all.act(id, { type: 'rouse' }), cluster)
}

describe('an idle cluster', () => {
  test('E28: an idle leader sends a heartbeat every five seconds, and no election starts', () => {
    const cluster = idleCluster()
    const since = cluster.now
    expect(idleFlags(cluster)).toEqual([true, true, true])
    cluster.pass(60_000)
    expect(appendsSince(cluster, since)).toHaveLength((2 * 60_000) / IDLE_HEARTBEAT)
    expect(terms(cluster)).toEqual([1, 1, 1])
  })

  test('E28: a leader goes idle only when everything is committed, and a proposal ends idle mode', () => {
    const cluster = Cluster.of(...ABC)
      .timeout('A')
      .settle()
    cluster.cut(['A'], ['B', 'C']).propose('A', 'x').act('A', { type: 'rest' })
    expect(cluster.node('A').rests).toBe(false)
    const wasIdle = idleCluster().propose('A', 'x').settle()
    expect(idleFlags(wasIdle)).toEqual([false, false, false])
    expect(ABC.map((id) => wasIdle.applied(id))).toEqual([['x'], ['x'], ['x']])
  })

  test('E28: a follower with a leader ignores the input to go idle', () => {
    const cluster = Cluster.of(...ABC)
      .timeout('A')
      .settle()
      .act('B', { type: 'rest' })
    expect(idleFlags(cluster)).toEqual([false, false, false])
  })

  test('E28: a cluster goes idle despite a silent member, which catches up when it returns', () => {
    const cluster = Cluster.of(...ABC)
      .timeout('A')
      .settle()
      .crash('C')
      .propose('A', 'x')
      .settle()
      .pass(1_000)
    cluster.act('A', { type: 'rest' }).settle().pass(20_000)
    expect(cluster.node('B').rests).toBe(true)
    cluster.restart('C').pass(IDLE_HEARTBEAT + 1_000)
    expect(cluster.applied('C')).toEqual(['x'])
    expect(terms(cluster)).toEqual([1, 1, 1])
  })

  test('E28: only a member whose build lacks idle mode keeps getting frequent heartbeats', () => {
    const cluster = Cluster.of(...ABC)
      .timeout('A')
      .settle()
      .heartbeat('A')
      .settle()
    // Simulates an old build, which ignores the `rests` field.
    const old = (): void => {
      for (const message of cluster.messages({ to: 'C', type: 'AppendEntries' })) {
        const { rests: _, ...known } = message as AppendEntries
        cluster.drop({ to: 'C', type: 'AppendEntries' }).receive(known)
      }
      cluster.settle()
    }
    cluster.act('A', { type: 'rest' })
    old()
    const since = cluster.now
    for (let k = 0; k < 100; k++) {
      cluster.heartbeat('A')
      old()
    }
    const to = (id: string): number => appendsSince(cluster, since).filter((one) => one.to === id).length
    expect(cluster.now - since).toBe(100 * heartbeat)
    expect([to('B'), to('C')]).toEqual([1, 100])
    expect(idleFlags(cluster)).toEqual([true, true, false])
  })
})

describe('leaving idle mode', () => {
  test('E29: followers that leave idle mode detect a dead leader within a normal timeout', () => {
    const cluster = idleCluster().pass(3_000).crash('A')
    wakeAll(cluster, 'B', 'C')
    for (const id of ['B', 'C']) expect(timeToDeadline(cluster, id)).toBeLessThan(electionMax + electionMin)
    cluster.pass(2 * electionMax)
    expect(['B', 'C']).toContain(cluster.leader)
  })

  test('E29: a vote request wakes the other idle followers, so that the election succeeds', () => {
    const cluster = idleCluster().pass(3_000).crash('A')
    wakeAll(cluster, 'B').pass(2 * electionMax)
    expect(cluster.leader).toBe('B')
  })

  test('E29: an idle leader that gets a pre-vote request sends heartbeats immediately and stays leader', () => {
    const cluster = idleCluster().pass(3_000)
    const since = cluster.now
    cluster
      .advance(1)
      .receive(requestVote({ preVote: true, term: 2, from: 'B', to: 'A', lastLogIndex: 9, lastLogTerm: 1 }))
    expect(appendsSince(cluster, since).map(({ to }) => to)).toEqual(['B', 'C'])
    cluster.settle().pass(10_000)
    expect(terms(cluster)).toEqual([1, 1, 1])
  })

  test('E29: a proposal at an idle follower wakes the cluster and is agreed without an election', () => {
    const cluster = idleCluster().pass(3_000)
    const { now } = cluster
    cluster.propose('B', 'x').settle()
    expect(cluster.now).toBe(now)
    expect(ABC.map((id) => cluster.applied(id))).toEqual([['x'], ['x'], ['x']])
    expect(idleFlags(cluster)).toEqual([false, false, false])
  })

  test('E29: the first entry after an idle period is streamed without a probe', () => {
    const cluster = idleCluster().pass(IDLE_HEARTBEAT - 200)
    const since = cluster.now
    cluster.advance(1).slow('A').propose('A', 'x')
    expect(appendsSince(cluster, since).map(({ entries }) => entries.length)).toEqual([1, 1])
  })

  test('E28: followers replace a leader that crashed while idle in a single election', () => {
    const cluster = idleCluster().crash('A').pass(40_000)
    expect(['B', 'C']).toContain(cluster.leader)
    expect(terms(cluster).slice(1)).toEqual([2, 2])
  })

  test('E19 E28: a leader partitioned while idle steps down within the normal check-quorum time after waking', () => {
    const cluster = idleCluster().pass(1_000).cut(['A'], ['B', 'C']).pass(10_000)
    expect(cluster.node('A').role.name).toBe('leader')
    wakeAll(cluster, 'A').pass(2 * checkQuorum)
    expect(cluster.node('A').role.name).not.toBe('leader')
  })
})

describe('a node without a leader', () => {
  /** C is partitioned, has failed a pre-vote, and is idle. */
  const alone = (): Cluster =>
    Cluster.of(...ABC)
      .cut(['A', 'B'], ['C'])
      .timeout('C')
      .act('C', { type: 'rest' })
  const asked = (cluster: Cluster): number =>
    cluster.network.sent.filter(({ type, to }) => type === 'RequestVote' && to === 'A').length

  test('E30: an idle leaderless node requests votes only every 15 to 30 s', () => {
    const cluster = alone()
    expect(cluster.node('C').rests).toBe(true)
    const before = asked(cluster)
    // The host keeps asking the node to go idle.
    while (asked(cluster) < before + 5) cluster.pass(10).act('C', { type: 'rest' })
    expect(cluster.now).toBeGreaterThan(5 * 15_000)
    expect(cluster.now).toBeLessThan(5 * 31_000)
  })

  test('E30: an idle leaderless node causes no election delay when woken by activity or a vote request', () => {
    const woken = alone().pass(3_000).act('C', { type: 'rouse' })
    expect(timeToDeadline(woken, 'C')).toBeLessThan(electionMax - electionMin)
    const idle = alone().pass(3_000)
    const [leader, other] = idle.leader === 'A' ? ['A', 'B'] : ['B', 'A']
    expect(idle.crash(leader).heal().timeout(other).settle().leader).toBe(other)
  })

  test('E30: a leaderless node goes idle only after requesting votes, and still wins if they arrive later', () => {
    const fresh = Cluster.of(...ABC).act('C', { type: 'rest' })
    expect(fresh.node('C').rests).toBe(false)
    const late = Cluster.of(...ABC)
      .timeout('C')
      .act('C', { type: 'rest' })
      .settle()
    expect([late.leader, late.node('C').rests]).toEqual(['C', false])
  })
})

describe('failure hints and farewells while idle', () => {
  test('E25 E29: a certain hint that the idle leader is dead starts an election immediately', () => {
    const cluster = idleCluster().pass(3_000).crash('A')
    const { now } = cluster
    cluster.act('B', { type: 'gone', nodes: ['A'], isCertain: true }).settle()
    expect([cluster.leader, cluster.now]).toEqual(['B', now])
  })

  test('E26 E29: an uncertain hint about an idle leader gives it two heartbeat intervals', () => {
    const cluster = idleCluster().pass(3_000)
    cluster.act('B', { type: 'gone', nodes: ['A'], isCertain: false })
    expect(timeToDeadline(cluster, 'B')).toBe(2 * heartbeat)
  })

  test("L5 L6 E28: an idle leader's farewell makes its first successor campaign immediately", () => {
    const cluster = idleCluster().pass(IDLE_HEARTBEAT - 200)
    const { now } = cluster
    cluster.leave('A').settle()
    expect(cluster.leader).not.toBe(null)
    expect(cluster.now).toBe(now)
  })
})

test('E21 E28: slow replies while idle do not change the adaptive timeout', () => {
  const cluster = Cluster.of(...ABC)
  const links = new DelayedNetwork(cluster, () => 50)
  links.pass(10_000)
  const leader = cluster.leader!
  const { pace } = cluster.node(leader)
  const before = cluster.node(leader)
  cluster.act(leader, { type: 'rest' })
  links.pass(300)
  links.way = () => 400
  links.pass(60_000)
  expect(cluster.node(leader)).toMatchObject({ pace, rests: true, currentTerm: before.currentTerm })
  links.way = () => 50
  wakeAll(cluster, ...ABC)
  links.pass(5_000)
  expect(cluster.node(leader)).toMatchObject({ pace: expect.closeTo(pace, -1.5), currentTerm: before.currentTerm })
  expect(pace).toBeGreaterThan(electionMin - 1)
})

test("E21 E28: a fast reply while idle lowers a member's high round-trip estimate", () => {
  const cluster = Cluster.of(...ABC)
  let [latency, slow] = [5, 'C']
  const links = new DelayedNetwork(cluster, ({ from, to }) => (from === slow || to === slow ? latency : 5))
  links.pass(5_000)
  const leader = cluster.leader!
  slow = ABC.find((id) => id !== leader)!
  latency = 300
  links.pass(3_000)
  const roundTrip = (): number | undefined => {
    const { role } = cluster.node(leader)
    return role.name === 'leader' ? role.progress.get(slow)?.measured?.roundTrip : undefined
  }
  expect(roundTrip()).toBeGreaterThan(electionMin)
  cluster.act(leader, { type: 'rest' })
  links.pass(1_000)
  latency = 5
  links.pass(2 * IDLE_HEARTBEAT)
  expect(cluster.node(leader).rests).toBe(true)
  expect(roundTrip()).toBe(10)
})
