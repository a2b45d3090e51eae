import { expect, test } from 'vitest'
import { searchQuorumLossSeeds } from './recovery.ts'
import { COUNTS } from './seed-counts.ts'

const SEEDS = COUNTS.parted

test('G4 to G9: a list that was forced into several clusters merges into one, with every edit that any tab showed as agreed', async () => {
  const { broken, clusters, survivors, steps, unions, listed, borrowed, hiddenTransfers, offers } =
    await searchQuorumLossSeeds([], 1, SEEDS)
  expect(broken).toEqual([])
  expect(clusters).toBeGreaterThan(2 * SEEDS)
  expect(survivors).toBeGreaterThan(20 * SEEDS)
  expect(steps).toBeGreaterThan(10_000 * SEEDS)
  expect([unions, listed, borrowed].every((count) => count > 0)).toBe(true)
  expect(hiddenTransfers, 'transfers away from a hidden browser (L13)').toBeGreaterThan(0)
  expect(offers, 'refused texts (C39)').toBeGreaterThan(0)
})
