/** The flow-control window on slow, high-latency, fast and changing links. */
import { describe, expect, test } from 'vitest'
import { LIMITS } from '../../shared/limits.ts'
import type { Progress, Role, Settings } from '../../shared/raft/node.ts'
import type { Millis } from '../../shared/raft/types.ts'
import { Cluster, SETTINGS } from '../support/cluster.ts'
import { limitedBandwidth, DelayedNetwork, twoLanes } from '../support/cluster-latency.ts'

const { heartbeat } = SETTINGS
/** The sizes used in production. */
const PRODUCTION: Partial<Settings> = {
  appendBytes: LIMITS.appendBytes,
  appendsInFlight: LIMITS.appendsInFlight,
  windowMin: LIMITS.windowMin,
  chunkBytes: LIMITS.chunkBytes,
  uncommittedMax: Infinity,
}
const progress = (cluster: Cluster): Progress | undefined =>
  (cluster.node('A').role as Partial<Extract<Role, { name: 'leader' }>>).progress?.get('B')
const windowOf = (cluster: Cluster): number => progress(cluster)!.flow.window

describe('flow control on simulated links', () => {
  const texts = (count: number, length: number): readonly string[] =>
    Array.from({ length: count }, () => 'x'.repeat(length))

  /**
   * Connects the cluster by identical bandwidth-limited links. `waits` collects how long each heartbeat was queued
   * behind earlier messages.
   */
  function linksOf(
    cluster: Cluster,
    bytesPerMs: number,
    oneWay: Millis,
  ): { readonly roads: DelayedNetwork; readonly waits: readonly Millis[] } {
    const waits: Millis[] = []
    const takes = limitedBandwidth(cluster, bytesPerMs, oneWay)
    const roads = new DelayedNetwork(cluster, (message) => {
      const took = takes(message)!
      if (message.type === 'AppendEntries' && message.entries.length === 0) waits.push(took - oneWay)
      return took
    })
    return { roads, waits }
  }

  function withLeader(
    bytesPerMs: number,
    oneWay: Millis,
    settings = PRODUCTION,
  ): ReturnType<typeof linksOf> & { readonly cluster: Cluster } {
    const cluster = Cluster.with(['A', 'B'], { settings }).timeout('A')
    const { roads, waits } = linksOf(cluster, bytesPerMs, oneWay)
    roads.pass(1_000)
    return { cluster, roads, waits }
  }

  test('R18: sending 4 MB at 125 kB/s delays no heartbeat by four intervals', () => {
    const { cluster, roads, waits } = withLeader(125, 10)
    cluster.propose('A', ...texts(500, 8_000))
    roads.pass(40_000)
    expect(cluster.applied('B').length).toBe(500)
    expect(cluster.node('A').currentTerm).toBe(1)
    expect(Math.max(...waits)).toBeLessThan(4 * heartbeat)
  })

  test('R18: with the window fixed at its maximum, heartbeats queue behind nearly all of a 4 MB backlog', () => {
    const windowMin = LIMITS.appendBytes * LIMITS.appendsInFlight
    const { cluster, roads, waits } = withLeader(125, 10, { ...PRODUCTION, windowMin })
    cluster.propose('A', ...texts(500, 8_000))
    roads.pass(500)
    expect(Math.max(...waits)).toBeGreaterThan((0.8 * 4_000_000) / 125)
  })

  test('R18: on a fast, high-latency link the window exceeds 1 MB within ten round trips', () => {
    const { cluster, roads } = withLeader(12_500, 100)
    cluster.propose('A', ...texts(60, 50_000))
    roads.pass(2_000)
    expect(windowOf(cluster)).toBeGreaterThan(1_000_000)
  })

  test('R20: no entry is sent twice when small messages overtake large ones', () => {
    const cluster = Cluster.with(['A', 'B'], { settings: PRODUCTION }).timeout('A')
    const roads = new DelayedNetwork(cluster, twoLanes(cluster, 12_500, 100)).pass(1_000)
    for (let k = 0; k < 200; k++) {
      cluster.propose('A', ...texts(20, 1_000))
      roads.pass(20)
    }
    roads.pass(3_000)
    const carried = cluster.network.sent.flatMap((message) =>
      message.type === 'AppendEntries' ? message.entries.map(({ index }) => index) : [],
    )
    expect(cluster.applied('B').length).toBe(4_000)
    expect(carried.length).toBe(new Set(carried).size)
  })

  test('R18: on a low-latency link, a burst of 2,000 edits is agreed within ten round trips', () => {
    const { cluster, roads } = withLeader(50_000, 2)
    cluster.propose('A', ...texts(2_000, 200))
    roads.pass(40)
    expect(cluster.applied('A').length).toBe(2_000)
  })

  test('R19: the base ack time is measured again after latency rises sharply', () => {
    const { cluster, roads } = withLeader(12_500, 2)
    roads.way = limitedBandwidth(cluster, 12_500, 100)
    cluster.propose('A', ...texts(20, 50_000))
    roads.pass(5_000)
    expect(cluster.applied('A').length).toBe(20)
    expect(progress(cluster)!.flow.leastTook).toBeGreaterThanOrEqual(200)
  })

  test('I8: sending a 2 MB snapshot at 125 kB/s delays no heartbeat by three intervals', () => {
    const cluster = Cluster.with(['A', 'B', 'C'], { settings: { ...PRODUCTION, logTail: 0 } }).cut(['A', 'B'], ['C'])
    cluster.timeout('A').settle()
    for (const text of texts(20, 100_000)) cluster.propose('A', text).settle()
    cluster.snapshot('A').heal()
    const { roads, waits } = linksOf(cluster, 125, 10)
    roads.pass(30_000)
    expect(cluster.applied('C').length).toBe(20)
    expect(cluster.node('C').snapshot).not.toBe(null)
    expect(Math.max(...waits)).toBeLessThan(3 * heartbeat)
  })
})
