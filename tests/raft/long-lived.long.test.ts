/**
 * Cases that arise only in long-running clusters: large clock values, compacted logs, and members that are far behind.
 */
import { describe, expect, test } from 'vitest'
import type { TabReport } from '../../shared/autopilot/member-health.ts'
import { autopilot } from '../../shared/autopilot/autopilot.ts'
import { step } from '../../shared/raft/step.ts'
import { requestVote } from '../support/cluster-messages.ts'
import { Cluster, draw, member } from '../support/cluster.ts'

const ABC = ['A', 'B', 'C']
const DAY = 24 * 60 * 60 * 1_000

describe('long page uptime', () => {
  // After 24.8 days the milliseconds of a clock need more than 31 bits, after 49.7 days more than 32.
  test.each([24.9, 49.8, 400])('A7: no healthy voter counts as silent after %d days of uptime', (days) => {
    const cluster = Cluster.of(...ABC)
    cluster.now = days * DAY
    cluster.timeout('A').settle().pass(2_000)
    const { leader } = cluster
    const { currentTerm } = cluster.node('A')
    const tabs = ABC.map((id): TabReport => ({ main: member(id), hosted: [id], since: cluster.now, late: false }))
    const advice: unknown[] = []
    for (let second = 0; second < 400; second++) {
      cluster.pass(1_000)
      const context = { now: cluster.now, tabs, farewells: new Map(), votersMax: 5, membersMax: 64, level: 1 }
      advice.push(...ABC.map((id) => autopilot(cluster.node(id), context)).filter((one) => one !== null))
    }
    expect(advice).toEqual([])
    expect([cluster.leader, cluster.node('A').currentTerm]).toEqual([leader, currentTerm])
  })
})

test('A7: a leader of two voters that slept for an hour contacts the other before removing it as silent', () => {
  const cluster = Cluster.of('A', 'B').timeout('A').settle().pass(2_000).advance(3_600_000)
  const tabs = ['A', 'B'].map((id): TabReport => ({ main: member(id), hosted: [id], since: 0, late: false }))
  const advice = (): unknown =>
    autopilot(cluster.node('A'), {
      now: cluster.now,
      tabs,
      farewells: new Map(),
      votersMax: 5,
      membersMax: 64,
      level: 1,
    })
  cluster.act('A', { type: 'wake' })
  expect(cluster.messages({ to: 'B' }).length).toBeGreaterThan(0)
  expect(advice()).toBe(null)
  cluster.drop().cut(['A'], ['B']).pass(11_000)
  expect(advice()).toMatchObject({ type: 'change', configuration: { voters: [{ node: 'A' }] } })
})

describe('votes after compaction', () => {
  /** A cluster in which the logs of A and B are fully compacted. */
  function compacted(): Cluster {
    const cluster = Cluster.with(ABC, { settings: { logTail: 0, preVote: false } }).cut(['A', 'B'], ['C'])
    cluster.timeout('A').settle().propose('A', 'milk', 'bread').settle().heartbeat('A').settle()
    cluster.snapshot('A').snapshot('B')
    expect(cluster.node('B').log).toMatchObject({ base: { index: 3, term: 1 }, lastIndex: 3 })
    return cluster
  }

  test('E5: a voter with a fully compacted log compares candidates against the end of its snapshot', () => {
    const behind = requestVote({ from: 'C', to: 'B', term: 9, lastLogIndex: 2, lastLogTerm: 1 })
    const level = { ...behind, lastLogIndex: 3 }
    const answers = [behind, level].map((message) => {
      const { output } = step(compacted().node('B'), [{ type: 'message', message }], { now: 10_000, random: 0 })
      return output.send.map((sent) => 'granted' in sent.message && sent.message.granted)
    })
    expect(answers).toEqual([[false], [true]])
  })

  test('E3: a candidate with a fully compacted log sends the last index and term of its snapshot', () => {
    const cluster = compacted().crash('A').heal().timeout('B')
    expect(cluster.messages({ from: 'B', to: 'C' })).toMatchObject([{ lastLogIndex: 3, lastLogTerm: 1 }])
    cluster.settle()
    expect(cluster.leader).toBe('B')
  })
})

test('R7: a new leader needs two probes to find that a member is missing a thousand entries, and sends them all', () => {
  const cluster = Cluster.with(ABC, { settings: { preVote: false } }).cut(['A', 'B'], ['C'])
  cluster.timeout('A').settle()
  const texts = Array.from({ length: 1_000 }, (_, k) => `item ${k}`)
  for (const text of texts) cluster.propose('A', text).settle()
  cluster.crash('A').heal().timeout('B').deliver({ type: 'RequestVote' }).deliver({ type: 'RequestVoteReply' })
  const probes: unknown[] = []
  while (cluster.node('C').log.lastIndex === 0) {
    probes.push(...cluster.messages({ to: 'C' }).map((message) => 'prevLogIndex' in message && message.prevLogIndex))
    cluster.deliver({ to: 'C' }).deliver({ to: 'B' })
  }
  expect(probes).toEqual([1_001, 0])
  cluster.settle()
  expect(cluster.applied('C')).toEqual(texts)
})

test('R7: logs that differ in many terms find their common entry in two probes, as in the example in replication.ts', () => {
  const cluster = Cluster.draw(
    'L leader t6  1 | 3 3 3 5 5 5 5 5 6',
    'F follower t5  1 | 1 1 1 2 2',
    'X follower t5  1 |',
  )
  cluster.heartbeat('L')
  const asked = (): unknown => cluster.messages({ to: 'F' })
  expect(asked()).toMatchObject([{ prevLogIndex: 10, prevLogTerm: 6 }])
  cluster.deliver({ to: 'F' })
  expect(cluster.messages({ from: 'F' })).toMatchObject([{ result: { success: false, hintIndex: 6, hintTerm: 2 } }])
  cluster.deliver({ from: 'F' })
  expect(asked()).toMatchObject([{ prevLogIndex: 1, prevLogTerm: 1 }])
})

test("E2: a local or forwarded proposal does not reset a follower's election timer", () => {
  const follower = draw('A follower t5  1 | 1', ABC)
  const command = { header: { session: 's', seq: 1, settled: 0 }, bytes: Uint8Array.of(1) }
  const passedOn = { type: 'Propose', from: 'B', to: 'A', term: 5, commands: [command] } as const
  const moment = { now: 100, random: 0.9 }
  for (const input of [
    { type: 'proposal', commands: [command] } as const,
    { type: 'message', message: passedOn } as const,
  ]) {
    const { node } = step(follower, [input], moment)
    expect(node.role).toEqual(follower.role)
  }
})
