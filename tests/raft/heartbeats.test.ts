/** Entries replace heartbeats, as long as every member gets them promptly. */
import { describe, expect, test } from 'vitest'
import type { AppendEntries } from '../../shared/raft/messages.ts'
import { Cluster, SETTINGS } from '../support/cluster.ts'
import { DelayedNetwork, type LatencyModel } from '../support/cluster-latency.ts'

const { heartbeat, electionMin } = SETTINGS
const GAP = 0.8 * heartbeat

/** A has just sent a heartbeat round, which B and C have answered. */
const withLeader = (): Cluster => Cluster.of('A', 'B', 'C').timeout('A').settle().heartbeat('A').settle()

/** The AppendEntries to B that ask for a reply, sent after `since`. */
const appendsSince = (cluster: Cluster, since: number): readonly AppendEntries[] =>
  cluster.network.sent
    .filter((message) => message.type === 'AppendEntries')
    .filter(({ to, quiet, sentAt }) => to === 'B' && !quiet && sentAt > since)

const heartbeatsSince = (cluster: Cluster, since: number): readonly AppendEntries[] =>
  appendsSince(cluster, since).filter(({ entries }) => entries.length === 0)

function proposeSteadily(cluster: Cluster, latency: LatencyModel, count: number): DelayedNetwork {
  const network = new DelayedNetwork(cluster, latency)
  for (let k = 0; k < count; k++) {
    network.pass(GAP)
    cluster.propose('A', `edit ${k}`)
  }
  return network
}

describe('E34: heartbeats while entries flow', () => {
  test.each([1, 30])('none are sent between frequent entries, and no loss is measured, at %i ms one way', (oneWay) => {
    const cluster = withLeader()
    const start = cluster.now
    proposeSteadily(cluster, () => oneWay, 50)
    expect(heartbeatsSince(cluster, start)).toEqual([])
    expect(cluster.node('A').role).toMatchObject({
      progress: new Map(['B', 'C'].map((id) => [id, { measured: { loss: 0 } }])),
    })
  })

  test('the first heartbeat follows one interval after the last entries', () => {
    const cluster = withLeader()
    const start = cluster.now
    proposeSteadily(cluster, () => 1, 3).pass(2.5 * heartbeat)
    const times = appendsSince(cluster, start).map(({ sentAt }) => sentAt - start)
    expect(times).toEqual([GAP, 2 * GAP, 3 * GAP, 3 * GAP + heartbeat, 3 * GAP + 2 * heartbeat])
  })

  test('the election timeout still adapts to a slower network', () => {
    const cluster = withLeader()
    const start = cluster.now
    proposeSteadily(cluster, () => 55, 8)
    expect(heartbeatsSince(cluster, start)).toEqual([])
    expect(cluster.node('A').pace).toBeGreaterThan(electionMin)
  })

  test('large entries in flight do not replace a heartbeat, which may overtake them', () => {
    const cluster = withLeader()
    const start = cluster.now
    cluster.advance(GAP).propose('A', 'x'.repeat(4_000)).heartbeat('A')
    expect(heartbeatsSince(cluster, start).map(({ sentAt }) => sentAt - start)).toEqual([heartbeat])
  })

  test('a read starts its round at once, even just after entries', () => {
    const cluster = withLeader()
      .advance(GAP)
      .propose('A', 'one')
      .settle()
      .advance(1)
      .act('A', { type: 'read', id: 7 })
      .settle()
    expect(cluster.reads('A').get(7)).toBe(cluster.node('A').commitIndex)
  })

  test('a member that stops answering is probed again', () => {
    const cluster = withLeader()
    proposeSteadily(cluster, ({ from }) => (from === 'B' ? null : 1), 12)
    expect(cluster.node('A').role).toMatchObject({
      progress: new Map([
        ['B', { state: 'probe' }],
        ['C', { state: 'stream' }],
      ]),
    })
  })
})
