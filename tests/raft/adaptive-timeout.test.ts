/** The adaptive election timeout: it follows round trips as in RFC 6298, and never drops below 150-300 ms. */
import { describe, expect, test } from 'vitest'
import type { AppendEntries } from '../../shared/raft/messages.ts'
import type { Progress } from '../../shared/raft/node.ts'
import { LATE_MS, PACE_MAX } from '../../shared/raft/adaptive-timeout.ts'
import { Cluster, SETTINGS } from '../support/cluster.ts'
import { appendEntries, requestVote } from '../support/cluster-messages.ts'
import { DelayedNetwork } from '../support/cluster-latency.ts'
import type { LatencyModel } from '../support/cluster-latency.ts'
import { prngOf } from '../support/prng.ts'

const ABC = ['A', 'B', 'C']
const FIVE = ['A', 'B', 'C', 'D', 'E']
const { electionMin, electionMax, heartbeat, checkQuorum } = SETTINGS

const withLeader = (voters = ABC, learners: readonly string[] = []): Cluster =>
  Cluster.with(voters, { learners }).timeout('A').settle()
const latencyOf =
  (oneWay: number): LatencyModel =>
  () =>
    oneWay
const paces = (cluster: Cluster): readonly number[] => cluster.ids.map((id) => cluster.node(id).pace)
const appends = (cluster: Cluster): readonly AppendEntries[] =>
  cluster.network.sent.filter((message) => message.type === 'AppendEntries')
const progressOf = (cluster: Cluster, member: string): Progress =>
  (cluster.node('A').role as { progress: ReadonlyMap<string, Progress> }).progress.get(member)!

/** A has won the election, and the replies to its first AppendEntries are still in flight. */
const justElected = (): Cluster =>
  (['RequestVote', 'RequestVoteReply', 'RequestVote', 'RequestVoteReply', 'AppendEntries'] as const).reduce(
    (cluster, type) => cluster.deliver({ type }),
    Cluster.of(...ABC).timeout('A'),
  )

/** The times between the heartbeats to a member in the last two seconds. */
function intervals(cluster: Cluster, to = 'B'): readonly number[] {
  const times = appends(cluster)
    .filter((one) => one.to === to && one.sentAt > cluster.now - 2_000)
    .map(({ sentAt }) => sentAt)
  return times.slice(1).map((time, k) => time - times[k]!)
}

describe('adaptive election timeout', () => {
  test('E21: keeps the default timeout and heartbeat interval on a fast network', () => {
    const cluster = withLeader()
    new DelayedNetwork(cluster, latencyOf(5)).pass(10_000)
    expect(paces(cluster)).toEqual([electionMin, electionMin, electionMin])
    expect(new Set(appends(cluster).map(({ pace }) => pace))).toEqual(new Set([electionMin]))
    expect(new Set(intervals(cluster))).toEqual(new Set([heartbeat]))
  })

  test.each([400, 1_000, 2_000])(
    'E21 E23: a new cluster elects a stable leader with round trips of %i ms',
    (roundTrip) => {
      const cluster = Cluster.of(...ABC)
      const links = new DelayedNetwork(cluster, latencyOf(roundTrip / 2)).pass(30_000)
      const { leader } = cluster
      expect(leader).not.toBe(null)
      const { currentTerm } = cluster.node(leader!)
      links.pass(60_000)
      expect(ABC.map((id) => cluster.node(id).currentTerm)).toEqual([currentTerm, currentTerm, currentTerm])
      cluster.propose(leader!, 'x')
      links.pass(2 * roundTrip)
      expect(ABC.map((id) => cluster.applied(id))).toEqual([['x'], ['x'], ['x']])
      for (const pace of paces(cluster)) expect(pace).toBeGreaterThanOrEqual(Math.min(roundTrip, PACE_MAX))
    },
  )

  test('E23: elects a stable leader without pre-vote when the first elections time out before their replies arrive', () => {
    const cluster = Cluster.with(ABC, { settings: { preVote: false } })
    const links = new DelayedNetwork(cluster, latencyOf(400)).pass(30_000)
    const { leader } = cluster
    const { currentTerm } = cluster.node(leader!)
    links.pass(20_000)
    expect(cluster.node(leader!)).toMatchObject({ currentTerm, role: { name: 'leader' } })
  })

  test('E21: the timeout rises with the first slow replies and decays gradually once the network is fast again', () => {
    const cluster = withLeader()
    const links = new DelayedNetwork(cluster, latencyOf(5)).pass(2_000)
    links.way = latencyOf(200)
    links.pass(800)
    const [wide] = paces(cluster)
    expect(wide).toBeGreaterThanOrEqual(400)
    links.way = latencyOf(5)
    const before = appends(cluster).length
    links.pass(20_000)
    expect(paces(cluster)).toEqual([electionMin, electionMin, electionMin])
    const sentPaces = appends(cluster)
      .slice(before)
      .filter(({ to }) => to === 'B')
      .map(({ pace }) => pace)
    for (const [k, pace] of sentPaces.slice(1).entries()) {
      expect(pace, 'one step back').toBeGreaterThanOrEqual(Math.floor(sentPaces[k]! * 0.9))
    }
    expect(cluster.node('A')).toMatchObject({ currentTerm: 1, role: { name: 'leader' } })
  })

  test('E21: the slowest responsive voter sets the timeout for all; learners and silent voters do not', () => {
    const slowTo =
      (slow: string): LatencyModel =>
      ({ from, to }) =>
        from === slow || to === slow ? 300 : 5
    const cluster = withLeader(ABC, ['D'])
    const links = new DelayedNetwork(cluster, slowTo('C')).pass(5_000)
    for (const pace of paces(cluster)) expect(pace).toBeGreaterThanOrEqual(600)
    links.way = slowTo('D')
    links.pass(20_000)
    expect(paces(cluster).slice(0, 3)).toEqual([electionMin, electionMin, electionMin])
    links.way = slowTo('C')
    links.pass(5_000)
    cluster.crash('C')
    links.pass(30_000)
    expect(cluster.node('A').pace).toBe(electionMin)
  })

  test('E21: packet loss lengthens the timeout, and an outage does not count as loss', () => {
    const cluster = withLeader()
    const prng = prngOf(2)
    const links = new DelayedNetwork(cluster, ({ type }) => (type === 'AppendEntries' && prng() < 0.5 ? null : 5)).pass(
      10_000,
    )
    // With 50% loss, ten consecutive heartbeats are lost one time in a thousand.
    expect(progressOf(cluster, 'B').measured!.loss).toBeGreaterThan(0.3)
    for (const pace of paces(cluster)) expect(pace).toBeGreaterThan(5 * heartbeat)
    expect(Math.max(...intervals(cluster))).toBeLessThan(1.5 * heartbeat)
    links.way = latencyOf(5)
    links.pass(20_000)
    expect(paces(cluster)).toEqual([electionMin, electionMin, electionMin])
    links.way = ({ from, to }) => (from === 'C' || to === 'C' ? null : 5)
    links.pass(1_000)
    links.way = latencyOf(5)
    links.pass(1_000)
    expect(progressOf(cluster, 'C').measured!.loss).toBeLessThan(0.01)
  })

  test('E21: a reordered or duplicate reply does not change the round-trip estimate', () => {
    const cluster = withLeader().heartbeat('A').deliver({ from: 'A' })
    const [late] = cluster.messages({ from: 'B', to: 'A' })
    cluster.settle()
    const { measured } = progressOf(cluster, 'B')
    cluster.advance(2 * heartbeat - 1).receive(late!)
    expect(progressOf(cluster, 'B').measured).toEqual(measured)
  })

  test('E21: the first round-trip sample sets the timeout to three times its value', () => {
    const roundTrip = heartbeat + LATE_MS
    const cluster = justElected().advance(roundTrip).deliver({ type: 'AppendEntriesReply', from: 'B' })
    expect(progressOf(cluster, 'B').measured).toEqual({ roundTrip, variation: roundTrip / 2, loss: 0 })
    expect(cluster.node('A').pace).toBe(3 * roundTrip)
  })

  test('E21: each of several consecutive lost heartbeats counts as loss while below the silence limit', () => {
    const cluster = withLeader().heartbeat('A').settle()
    const count = electionMax / heartbeat - 1
    for (let lost = 0; lost < count; lost++) cluster.heartbeat('A').drop({ to: 'B' }).settle()
    cluster.heartbeat('A').settle()
    expect(progressOf(cluster, 'B').measured!.loss).toBeCloseTo((1 - (31 / 32) ** count) * (31 / 32))
    expect(progressOf(cluster, 'C').measured!.loss).toBe(0)
  })

  test('E23: a late vote reply is timed from the start of the election that it answers', () => {
    const cluster = Cluster.with(FIVE, { settings: { preVote: false } })
      .timeout('A')
      .drop()
      .timeout('A')
      .deliver({ to: 'B' })
    cluster.advance(electionMin + 40).deliver({ from: 'B' })
    expect(cluster.node('A').pace).toBe(electionMin + 40)
  })

  test('E21 E23: a node retains only its last 20 campaigns and 100 heartbeat rounds', () => {
    const cluster = Cluster.with(ABC, { settings: { preVote: false } })
    for (let k = 0; k < 30; k++) cluster.timeout('A').drop()
    expect(cluster.node('A').campaigns.map(({ term }) => term)).toEqual(Array.from({ length: 20 }, (_, k) => 11 + k))
    cluster.timeout('A').settle()
    for (let k = 0; k < 150; k++) cluster.heartbeat('A').settle()
    expect(cluster.node('A').role).toMatchObject({ beats: { length: 100, 99: { sentAt: cluster.now } } })
  })

  test('E23: a late vote reply does not change the timeout of an elected leader', () => {
    const cluster = Cluster.with(ABC, { settings: { preVote: false } })
      .timeout('A')
      .deliver()
    const [late] = cluster.messages({ from: 'C', to: 'A' })
    cluster.drop({ from: 'C' }).settle()
    for (const end = cluster.now + 2 * electionMin; cluster.now < end;) cluster.heartbeat('A').settle()
    expect(cluster.receive(late!).node('A').pace).toBe(electionMin)
  })

  test('E22: heartbeats slow down as the timeout grows, unless a member has not reported its timeout', () => {
    const cluster = withLeader()
    new DelayedNetwork(cluster, latencyOf(200)).pass(5_000)
    for (const interval of intervals(cluster)) expect(interval).toBeGreaterThan(2 * heartbeat)

    const mixed = withLeader()
    const links = new DelayedNetwork(mixed, latencyOf(200))
    links.way = (message) => {
      if (message.from === 'C' && message.type === 'AppendEntriesReply') Object.assign(message, { pace: 0 })
      return 200
    }
    links.pass(5_000)
    expect(mixed.node('A').pace).toBeGreaterThan(400)
    expect(new Set(intervals(mixed))).toEqual(new Set([heartbeat]))
  })

  test('E22: a leader without replies steps down only after the longest adaptive election timeout', () => {
    const cluster = withLeader()
    const links = new DelayedNetwork(cluster, latencyOf(400)).pass(5_000)
    links.way = latencyOf(1_000)
    links.pass(10_000)
    expect(cluster.node('A')).toMatchObject({ pace: PACE_MAX, role: { name: 'leader' } })
    links.way = ({ to }) => (to === 'A' ? null : 5)
    links.pass(checkQuorum + 500)
    expect(cluster.node('A').role.name).toBe('leader')
    links.pass(2 * PACE_MAX)
    expect(cluster.node('A').role.name).not.toBe('leader')
  })

  test('E22 E12: leader stickiness lasts for the adaptive timeout', () => {
    const asked = requestVote({ preVote: true, term: 6, lastLogIndex: 9, lastLogTerm: 5 })
    const granted = (pace: number): boolean => {
      const cluster = Cluster.of('A', 'B', 'L')
      cluster
        .receive(appendEntries({ pace }))
        .advance(electionMin + 50)
        .receive(asked)
      return cluster.messages({ type: 'RequestVoteReply' }).some((message) => 'granted' in message && message.granted)
    }
    expect([granted(electionMin), granted(600)]).toEqual([true, false])
  })

  // Only the slower one is sent a longer timeout of its own (E21).
  test.each([400, 800])(
    'E22 I2: a learner with a round trip of %i ms does not count as silent and receives its snapshot',
    (roundTrip) => {
      const cluster = Cluster.with(['A'], { learners: ['B'] }).timeout('A')
      cluster.drop()
      const texts = Array.from({ length: 20 }, (_, k) => `${k}`)
      for (const text of texts) cluster.propose('A', text).drop()
      cluster.snapshot('A').drop()
      new DelayedNetwork(cluster, latencyOf(roundTrip / 2)).pass(20_000)
      expect(cluster.node('A').log.base.index).toBeGreaterThan(0)
      expect(cluster.node('B').snapshot).toMatchObject({ index: cluster.node('A').snapshot!.index })
      expect(cluster.node('B').commitIndex).toBe(cluster.node('A').commitIndex)
    },
  )

  test('E22 L2: the deadline of a leadership transfer scales with the adaptive timeout', () => {
    const cluster = withLeader()
    new DelayedNetwork(cluster, latencyOf(200)).pass(5_000)
    cluster.transfer('A', 'B')
    const { pace, role } = cluster.node('A')
    expect(role).toMatchObject({ transfer: { until: cluster.now + 2 * pace } })
  })

  test.each([
    [0, electionMin],
    [700, 700],
    [2 ** 50, PACE_MAX],
  ])('E23: a follower sent a timeout of %j ms uses %i ms until another leader sends a new one', (pace, expected) => {
    const cluster = Cluster.of('A', 'B', 'L').receive(appendEntries({ pace }))
    const { role } = cluster.node('A')
    expect(role.deadline).toBeGreaterThanOrEqual(cluster.now + expected)
    expect(role.deadline).toBeLessThan(cluster.now + expected * (electionMax / electionMin))
    cluster.timeout('A')
    expect(cluster.node('A').pace).toBe(expected)
    expect(cluster.receive(appendEntries({ from: 'B', term: 7, pace: 300 })).node('A').pace).toBe(300)
  })

  test('E24: round trips measured while the leader itself was stalled are discarded', () => {
    const cluster = withLeader()
    new DelayedNetwork(cluster, latencyOf(5)).pass(1_000)
    for (let k = 0; k < 20; k++) {
      cluster.heartbeat('A').deliver({ from: 'A' })
      const answers = cluster.messages({ to: 'A' })
      cluster.drop().advance(600)
      cluster.act('A', ...answers.map((message) => ({ type: 'message', message }) as const)).settle()
    }
    expect(progressOf(cluster, 'B').measured!.roundTrip).toBeLessThan(50)
  })

  test('E24: the first round-trip sample is discarded if the leader was stalled', () => {
    const cluster = justElected()
    const [first] = cluster.messages({ from: 'B', to: 'A' })
    cluster.drop().advance(600).receive(first!)
    expect(progressOf(cluster, 'B')).toMatchObject({ measured: null, matchIndex: 1 })
    expect(cluster.node('A').pace).toBe(electionMin)
  })

  test('E32: recurring leader stalls lengthen the timeout, but a single stall or a suspension does not', () => {
    const stalled = (...times: readonly number[]): Cluster =>
      times.reduce(
        (cluster, time) => cluster.advance(time).heartbeat('A').settle().heartbeat('A').settle(),
        withLeader().heartbeat('A').settle(),
      )
    expect(paces(stalled(400))).toEqual([electionMin, electionMin, electionMin])
    expect(paces(stalled(10_000, 10_000, 10_000))).toEqual([electionMin, electionMin, electionMin])
    const busy = stalled(400, 300, 250)
    expect(paces(busy)).toEqual([300, 300, 300])
    new DelayedNetwork(busy, latencyOf(5)).pass(20_000)
    expect(paces(busy)).toEqual([electionMin, electionMin, electionMin])
  })

  test('E24: a vote reply processed after the candidate stalled does not lengthen the timeout', () => {
    const cluster = Cluster.of(...ABC)
      .timeout('A')
      .deliver()
    cluster.deliver({ to: 'A' }).deliver()
    const answers = cluster.messages({ to: 'A', type: 'RequestVoteReply' })
    expect(answers).toHaveLength(2)
    cluster.drop().advance(1_000)
    cluster.act('A', ...answers.map((message) => ({ type: 'message', message }) as const))
    expect(cluster.node('A').pace).toBe(electionMin)
  })
})

describe('E21: a learner with a long round trip', () => {
  const ROUND_TRIP = 900

  function withSlowLearner(): { cluster: Cluster; links: DelayedNetwork } {
    const cluster = withLeader(ABC, ['D'])
    const links = new DelayedNetwork(cluster, ({ from, to }) => (from === 'D' || to === 'D' ? ROUND_TRIP / 2 : 5))
    return { cluster, links: links.pass(20_000) }
  }

  test('at 900 ms, it gets a longer timeout and fewer heartbeats, and the voters do not', () => {
    const { cluster } = withSlowLearner()
    expect(paces(cluster)).toEqual([electionMin, electionMin, electionMin, ROUND_TRIP])
    expect(new Set(intervals(cluster, 'D'))).toEqual(new Set([ROUND_TRIP / 3 - heartbeat]))
    expect(new Set(intervals(cluster, 'B'))).toEqual(new Set([heartbeat]))
  })

  test('at 400 ms, it still gets the pace and every heartbeat', () => {
    const cluster = withLeader(ABC, ['D'])
    new DelayedNetwork(cluster, ({ from, to }) => (from === 'D' || to === 'D' ? 200 : 5)).pass(20_000)
    expect(cluster.node('D').pace).toBe(electionMin)
    expect(new Set(intervals(cluster, 'D'))).toEqual(new Set([heartbeat]))
  })

  test('keeps its leader, and skipped heartbeats do not count as lost', () => {
    const { cluster, links } = withSlowLearner()
    for (let k = 0; k < 200; k++) {
      links.pass(10)
      expect(cluster.node('D').role).toMatchObject({ leader: 'A' })
    }
    expect(progressOf(cluster, 'D').measured!.loss).toBeCloseTo(0)
  })

  test('gets every heartbeat again soon after its line has become fast', () => {
    const { cluster, links } = withSlowLearner()
    links.way = latencyOf(5)
    links.pass(ROUND_TRIP)
    expect(cluster.node('D').pace).toBe(electionMin)
    links.pass(2_000)
    expect(new Set(intervals(cluster, 'D'))).toEqual(new Set([heartbeat]))
  })

  test('is not skipped once it is promoted', () => {
    const { cluster, links } = withSlowLearner()
    cluster.change('A', [...ABC, 'D'])
    links.pass(2_000)
    expect(intervals(cluster, 'D').length).toBeGreaterThan(2)
    expect(intervals(cluster, 'D')).toEqual(intervals(cluster, 'B'))
  })
})
