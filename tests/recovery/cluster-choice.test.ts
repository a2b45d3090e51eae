import fc from '../support/fast-check.ts'
import { describe, expect, test } from 'vitest'
import { nextClusterId } from '../../shared/recovery/new-cluster.ts'
import { ClustersWithLeader, LEADERLESS_MS, chooseCluster } from '../../shared/recovery/cluster-choice.ts'
import type { PeerTab } from '../../shared/host/routes.ts'

const HAS_LEADER = { leaderlessFor: 0, isAdmitted: true }

describe('choosing a cluster', () => {
  test('G6: among several clusters with a leader, a tab switches to the one with the lowest id', () => {
    expect(chooseCluster({ cluster: 'b', ...HAS_LEADER }, ['c', 'a', 'b'])).toBe('a')
    expect(chooseCluster({ cluster: 'a', ...HAS_LEADER }, ['c', 'b'])).toBe(null)
    expect(chooseCluster({ cluster: 'b', ...HAS_LEADER }, ['b'])).toBe(null)
  })

  test('G5a: a tab switches to a cluster with a leader after ten leaderless seconds, or at once if it was never admitted', () => {
    expect(chooseCluster({ cluster: 'a', leaderlessFor: LEADERLESS_MS - 1, isAdmitted: true }, ['b'])).toBe(null)
    expect(chooseCluster({ cluster: 'a', leaderlessFor: LEADERLESS_MS, isAdmitted: true }, ['c', 'b'])).toBe('b')
    expect(chooseCluster({ cluster: 'a', leaderlessFor: 1, isAdmitted: false }, ['b'])).toBe('b')
    expect(chooseCluster({ cluster: 'a', leaderlessFor: LEADERLESS_MS, isAdmitted: true }, [])).toBe(null)
  })
})

test("G6: a new cluster's id is lower than the old one, or higher if most machines are disconnected", async () => {
  const id = fc
    .integer({ min: 0x1000, max: 0xffffefff })
    .map((digits) => digits.toString(16).padStart(8, '0') + '7'.repeat(24))
  await fc.assert(
    fc.property(id, fc.double({ min: 0, max: 0.999, noNaN: true }), (left, prng) => {
      const [before, after] = [false, true].map((isMinority) => nextClusterId(left, isMinority, () => prng))
      expect(before! < left && left < after!).toBe(true)
      expect([before, after].every((one) => /^[0-9a-f]{32}$/.test(one!))).toBe(true)
    }),
  )
  expect(nextClusterId('0'.repeat(32), false, () => 0)).toBe('0'.repeat(32))
})

test("G5: after a failed switch, a tab ignores only the peers that reported that cluster's leader", () => {
  const peer = (tab: string, led: boolean, cluster = 'a'): PeerTab =>
    ({ tab, since: 0, hello: { cluster, led } }) as PeerTab
  const clusters = new ClustersWithLeader()
  clusters.recordFailedSwitch('a', [peer('one', true), peer('other', false), peer('elsewhere', true, 'b')], 0)
  const clustersVia = (tab: string): readonly string[] =>
    [1_000, 3_000].map((now) => clusters.update([peer(tab, true)], now)).at(-1)!
  expect(clustersVia('one')).toEqual([])
  expect(clustersVia('other')).toEqual(['a'])
  expect(clustersVia('elsewhere')).toEqual(['a'])
})

test('G5: a cluster counts as fresh for ten seconds after its leader is first reported', () => {
  const reporter = { tab: 'one', since: 0, hello: { cluster: 'a', led: true } } as PeerTab
  const clusters = new ClustersWithLeader()
  const isFresh = (peers: readonly PeerTab[], now: number): boolean => {
    clusters.update(peers, now)
    return clusters.isFresh('a', now)
  }
  expect(isFresh([], 0)).toBe(false)
  expect(isFresh([reporter], 1)).toBe(true)
  expect(isFresh([reporter], LEADERLESS_MS)).toBe(true)
  expect(isFresh([reporter], LEADERLESS_MS + 1)).toBe(false)
})
