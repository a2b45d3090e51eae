/** Where nobody does anything heartbeats become rare, and nobody waits for it. */
import { describe, expect, test } from 'vitest'
import type { AppendEntries } from '../../shared/raft/messages.ts'
import { REST_HEARTBEAT } from '../../shared/raft/node.ts'
import { Cluster, SETTINGS } from '../support/cluster.ts'
import { requestVote } from '../support/cluster-messages.ts'
import { Roads } from '../support/cluster-latency.ts'

const ABC = ['A', 'B', 'C']
const { electionMin, electionMax, heartbeat, checkQuorum } = SETTINGS

/** A leads, and all rest. */
function atRest(voters: readonly string[] = ABC): Cluster {
  return Cluster.with(voters, {}).timeout('A').settle().heartbeat('A').settle().act('A', { type: 'rest' }).settle().pass(100)
}

const rests = (cluster: Cluster): readonly boolean[] => cluster.ids.map((id) => cluster.node(id).rests)
const terms = (cluster: Cluster): readonly number[] => cluster.ids.map((id) => cluster.node(id).currentTerm)
const waits = (cluster: Cluster, id: string): number => (cluster.node(id).role as { deadline: number }).deadline - cluster.now
const appendsSince = (cluster: Cluster, since: number): readonly AppendEntries[] =>
  cluster.network.sent.filter((message) => message.type === 'AppendEntries').filter(({ sentAt }) => sentAt > since)

/** What a tab does that hears that another one rests no more. */
function rouseAll(cluster: Cluster, ...ids: readonly string[]): Cluster {
  return ids.reduce((all, id) => all.act(id, { type: 'rouse' }), cluster)
}

describe('a cluster in which nobody does anything', () => {
  test('E28: hears its leader every five seconds, and elects no other', () => {
    const cluster = atRest()
    const since = cluster.now
    expect(rests(cluster)).toEqual([true, true, true])
    cluster.pass(60_000)
    expect(appendsSince(cluster, since)).toHaveLength((2 * 60_000) / REST_HEARTBEAT)
    expect(terms(cluster)).toEqual([1, 1, 1])
  })

  test('E28: rests only where everything is committed, and a leader that is given something to do ends it', () => {
    const cluster = Cluster.of(...ABC)
      .timeout('A')
      .settle()
    cluster.cut(['A'], ['B', 'C']).propose('A', 'x').act('A', { type: 'rest' })
    expect(cluster.node('A').rests).toBe(false)
    const rested = atRest().propose('A', 'x').settle()
    expect(rests(rested)).toEqual([false, false, false])
    expect(ABC.map((id) => rested.applied(id))).toEqual([['x'], ['x'], ['x']])
  })

  test('E28: a follower does not begin it', () => {
    const cluster = Cluster.of(...ABC)
      .timeout('A')
      .settle()
      .act('B', { type: 'rest' })
    expect(rests(cluster)).toEqual([false, false, false])
  })

  test('E28: a member that fell silent keeps nobody awake, and one that answers and lags does', () => {
    const cluster = Cluster.of(...ABC)
      .timeout('A')
      .settle()
      .crash('C')
      .propose('A', 'x')
      .settle()
      .pass(1_000)
    cluster.act('A', { type: 'rest' }).settle().pass(20_000)
    expect(cluster.node('B').rests).toBe(true)
    cluster.restart('C').pass(REST_HEARTBEAT + 1_000)
    expect(cluster.applied('C')).toEqual(['x'])
    expect(terms(cluster)).toEqual([1, 1, 1])
  })

  test('E28: a member of a build that knows no rest is sent heartbeats as ever, and the others are not', () => {
    const cluster = Cluster.of(...ABC)
      .timeout('A')
      .settle()
      .heartbeat('A')
      .settle()
    // Its build passes over what it does not know.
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
    expect(rests(cluster)).toEqual([true, true, false])
  })
})

describe('whoever has something to do', () => {
  test('E29: misses a leader that is gone an ordinary timeout later', () => {
    const cluster = atRest().pass(3_000).crash('A')
    rouseAll(cluster, 'B', 'C')
    for (const id of ['B', 'C']) expect(waits(cluster, id)).toBeLessThan(electionMax + electionMin)
    cluster.pass(2 * electionMax)
    expect(['B', 'C']).toContain(cluster.leader)
  })

  test('E29: the others are asked, and wake by that', () => {
    const cluster = atRest().pass(3_000).crash('A')
    rouseAll(cluster, 'B').pass(2 * electionMax)
    expect(cluster.leader).toBe('B')
  })

  test('E29: a leader that rests sends heartbeats at once when it is asked for a vote, and stays the leader', () => {
    const cluster = atRest().pass(3_000)
    const since = cluster.now
    cluster.advance(1).receive(requestVote({ preVote: true, term: 2, from: 'B', to: 'A', lastLogIndex: 9, lastLogTerm: 1 }))
    expect(appendsSince(cluster, since).map(({ to }) => to)).toEqual(['B', 'C'])
    cluster.settle().pass(10_000)
    expect(terms(cluster)).toEqual([1, 1, 1])
  })

  test('E29: a command at a follower ends its rest, and is agreed without an election', () => {
    const cluster = atRest().pass(3_000)
    const { now } = cluster
    cluster.propose('B', 'x').settle()
    expect(cluster.now).toBe(now)
    expect(ABC.map((id) => cluster.applied(id))).toEqual([['x'], ['x'], ['x']])
    expect(rests(cluster)).toEqual([false, false, false])
  })

  test('E29: the first entry after a rest streams, as if there had been none', () => {
    const cluster = atRest().pass(REST_HEARTBEAT - 200)
    const since = cluster.now
    cluster.advance(1).propose('A', 'x')
    expect(appendsSince(cluster, since).map(({ entries }) => entries.length)).toEqual([1, 1])
  })

  test('E28: a leader that falls silent during a rest is missed, first by an ordinary timeout', () => {
    const cluster = atRest().crash('A').pass(40_000)
    expect(['B', 'C']).toContain(cluster.leader)
    expect(terms(cluster).slice(1)).toEqual([2, 2])
  })

  test('E19 E28: a leader that was cut off during a rest steps down an ordinary time after it was roused', () => {
    const cluster = atRest().pass(1_000).cut(['A'], ['B', 'C']).pass(10_000)
    expect(cluster.node('A').role.name).toBe('leader')
    rouseAll(cluster, 'A').pass(2 * checkQuorum)
    expect(cluster.node('A').role.name).not.toBe('leader')
  })
})

describe('a node without a leader', () => {
  /** C asked for votes in vain, and rests. */
  const alone = (): Cluster =>
    Cluster.of(...ABC)
      .cut(['A', 'B'], ['C'])
      .timeout('C')
      .act('C', { type: 'rest' })
  const asked = (cluster: Cluster): number => cluster.network.sent.filter(({ type, to }) => type === 'RequestVote' && to === 'A').length

  test('E30: asks for votes only every 15 to 30 s while nobody uses the list', () => {
    const cluster = alone()
    expect(cluster.node('C').rests).toBe(true)
    const before = asked(cluster)
    // Its host wants it to rest all the time.
    while (asked(cluster) < before + 5) cluster.pass(10).act('C', { type: 'rest' })
    expect(cluster.now).toBeGreaterThan(5 * 15_000)
    expect(cluster.now).toBeLessThan(5 * 31_000)
  })

  test('E30: asks as soon as if it had not rested when somebody uses it, and when it is asked itself', () => {
    const roused = alone().pass(3_000).act('C', { type: 'rouse' })
    expect(waits(roused, 'C')).toBeLessThan(electionMax - electionMin)
    const resting = alone().pass(3_000)
    const [leader, other] = resting.leader === 'A' ? ['A', 'B'] : ['B', 'A']
    expect(resting.crash(leader).heal().timeout(other).settle().leader).toBe(other)
  })

  test('E30: does not rest before it has asked, and wins if the answers come during the rest', () => {
    const fresh = Cluster.of(...ABC).act('C', { type: 'rest' })
    expect(fresh.node('C').rests).toBe(false)
    const late = Cluster.of(...ABC)
      .timeout('C')
      .act('C', { type: 'rest' })
      .settle()
    expect([late.leader, late.node('C').rests]).toEqual(['C', false])
  })
})

describe('word from outside during a rest', () => {
  test('E25 E29: that the leader is no more begins an election at once', () => {
    const cluster = atRest().pass(3_000).crash('A')
    const { now } = cluster
    cluster.act('B', { type: 'gone', nodes: ['A'], isCertain: true }).settle()
    expect([cluster.leader, cluster.now]).toEqual(['B', now])
  })

  test('E26 E29: that somebody lost sight of it gives it time for two heartbeats', () => {
    const cluster = atRest().pass(3_000)
    cluster.act('B', { type: 'gone', nodes: ['A'], isCertain: false })
    expect(waits(cluster, 'B')).toBe(2 * heartbeat)
  })

  test('L5 L6 E28: a leader that leaves names its successors, and the first campaigns at once', () => {
    const cluster = atRest().pass(REST_HEARTBEAT - 200)
    const { now } = cluster
    cluster.leave('A').settle()
    expect(cluster.leader).not.toBe(null)
    expect(cluster.now).toBe(now)
  })
})

test('E21 E28: a rest changes no pace, and what answers slowly then is not measured', () => {
  const cluster = Cluster.of(...ABC)
  const roads = new Roads(cluster, () => 50)
  roads.pass(10_000)
  const leader = cluster.leader!
  const { pace } = cluster.node(leader)
  const before = cluster.node(leader)
  cluster.act(leader, { type: 'rest' })
  roads.pass(300)
  roads.way = () => 400
  roads.pass(60_000)
  expect(cluster.node(leader)).toMatchObject({ pace, rests: true, currentTerm: before.currentTerm })
  roads.way = () => 50
  rouseAll(cluster, ...ABC)
  roads.pass(5_000)
  expect(cluster.node(leader)).toMatchObject({ pace: expect.closeTo(pace, -1.5), currentTerm: before.currentTerm })
  expect(pace).toBeGreaterThan(electionMin - 1)
})

test('E21 E28: a member that answered slowly before a rest is near once it answers quickly during the rest', () => {
  const cluster = Cluster.of(...ABC)
  let [way, slow] = [5, 'C']
  const roads = new Roads(cluster, ({ from, to }) => (from === slow || to === slow ? way : 5))
  roads.pass(5_000)
  const leader = cluster.leader!
  slow = ABC.find((id) => id !== leader)!
  way = 300
  roads.pass(3_000)
  const roundTrip = (): number | undefined => {
    const { role } = cluster.node(leader)
    return role.name === 'leader' ? role.progress.get(slow)?.measured?.roundTrip : undefined
  }
  expect(roundTrip()).toBeGreaterThan(electionMin)
  cluster.act(leader, { type: 'rest' })
  roads.pass(1_000)
  way = 5
  roads.pass(2 * REST_HEARTBEAT)
  expect(cluster.node(leader).rests).toBe(true)
  expect(roundTrip()).toBe(10)
})
