/** The quorum-loss simulation with headings, conversions, section moves, sorts and clears. */
import { expect, test } from 'vitest'
import { searchQuorumLossSeeds } from './recovery.ts'
import { COUNTS } from './seed-counts.ts'

const SEEDS = COUNTS.sections

test('G15a: across lost quorums nothing is lost or duplicated, and no item changes section unless someone moved it', async () => {
  const { broken, clusters, unions, sectionCommands } = await searchQuorumLossSeeds([], 18, SEEDS, false, {
    hasSections: true,
  })
  expect(broken).toEqual([])
  expect(clusters).toBeGreaterThan(2 * SEEDS)
  expect(unions).toBeGreaterThan(SEEDS)
  expect(sectionCommands).toBeGreaterThan(5 * SEEDS)
})
