import { expect, test } from 'vitest'
import { searchKeeperSeeds } from './keeper.ts'
import { COUNTS } from './seed-counts.ts'

const SEEDS = COUNTS.kept

test('A17: with a keeper, edits never stall and no agreed edit is lost while phones sleep, vanish and return', async () => {
  const { broken, looked, paired } = await searchKeeperSeeds([], 1, SEEDS)
  expect(broken).toEqual([])
  expect(looked).toBeGreaterThan(2 * SEEDS)
  expect(paired).toBeGreaterThan(5 * SEEDS)
})
