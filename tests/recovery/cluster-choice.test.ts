import fc from '../support/fast-check.ts'
import { describe, expect, test } from 'vitest'
import { nextCluster } from '../../shared/recovery/new-cluster.ts'
import { ClustersWithLeader, UNLED_MS, whereTo } from '../../shared/recovery/cluster-choice.ts'
import type { PeerTab } from '../../shared/host/routes.ts'

const LED = { unledFor: 0, isAdmitted: true }

describe('where to move', () => {
  test('G6: of several clusters with a leader, all tabs move to the one with the least id', () => {
    expect(whereTo({ cluster: 'b', ...LED }, ['c', 'a', 'b'])).toBe('a')
    expect(whereTo({ cluster: 'a', ...LED }, ['c', 'b'])).toBe(null)
    expect(whereTo({ cluster: 'b', ...LED }, ['b'])).toBe(null)
  })

  test('G5: a tab without a leader for ten seconds moves to a cluster that has one, and at once if it has no copy', () => {
    expect(whereTo({ cluster: 'a', unledFor: UNLED_MS - 1, isAdmitted: true }, ['b'])).toBe(null)
    expect(whereTo({ cluster: 'a', unledFor: UNLED_MS, isAdmitted: true }, ['c', 'b'])).toBe('b')
    expect(whereTo({ cluster: 'a', unledFor: 1, isAdmitted: false }, ['b'])).toBe('b')
    expect(whereTo({ cluster: 'a', unledFor: UNLED_MS, isAdmitted: true }, [])).toBe(null)
  })
})

test('G6: a cluster comes before the one that it leaves, or after it where most machines are elsewhere', () => {
  const id = fc.integer({ min: 0x1000, max: 0xffffefff }).map((digits) => digits.toString(16).padStart(8, '0') + '7'.repeat(24))
  fc.assert(
    fc.property(id, fc.double({ min: 0, max: 0.999, noNaN: true }), (left, prng) => {
      const [before, after] = [false, true].map((isMinority) => nextCluster(left, isMinority, () => prng))
      expect(before! < left && left < after!).toBe(true)
      expect([before, after].every((one) => /^[0-9a-f]{32}$/.test(one!))).toBe(true)
    }),
  )
  expect(nextCluster('0'.repeat(32), false, () => 0)).toBe('0'.repeat(32))
})

test('G5: a tab that found no leader somewhere ignores those who reported one, and believes all others', () => {
  const peer = (tab: string, led: boolean, cluster = 'a'): PeerTab => ({ tab, since: 0, hello: { cluster, led } }) as PeerTab
  const clusters = new ClustersWithLeader()
  clusters.leftInVain('a', [peer('one', true), peer('other', false), peer('elsewhere', true, 'b')], 0)
  const looks = (tab: string): readonly string[] => [1_000, 3_000].map((now) => clusters.look([peer(tab, true)], now)).at(-1)!
  expect(looks('one')).toEqual([])
  expect(looks('other')).toEqual(['a'])
  expect(looks('elsewhere')).toEqual(['a'])
})

test('G5: a leader that is reported only just now may still be heard, so its cluster is not left yet', () => {
  const reporter = { tab: 'one', since: 0, hello: { cluster: 'a', led: true } } as PeerTab
  const clusters = new ClustersWithLeader()
  const isFresh = (peers: readonly PeerTab[], now: number): boolean => {
    clusters.look(peers, now)
    return clusters.isFresh('a', now)
  }
  expect(isFresh([], 0)).toBe(false)
  expect(isFresh([reporter], 1)).toBe(true)
  expect(isFresh([reporter], UNLED_MS)).toBe(true)
  expect(isFresh([reporter], UNLED_MS + 1)).toBe(false)
})
