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

test('K44 K45: edits never stall and no agreed edit is lost while an encrypted keeper moves between phones', async () => {
  const { broken, looked, starts } = await searchKeeperSeeds([], 1, SEEDS, { isEncrypted: true })
  expect(broken).toEqual([])
  expect(looked).toBeGreaterThan(2 * SEEDS)
  expect(starts).toBeGreaterThan(3 * SEEDS)
})
