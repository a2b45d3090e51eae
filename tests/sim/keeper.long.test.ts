import { expect, test } from 'vitest'
import { searchKept } from './keeper.ts'
import { COUNTS } from './full-stack.ts'

const SEEDS = COUNTS.kept

test('A17: beside a keeper nobody waits, whoever sleeps, vanishes or returns, and nothing that was agreed is lost', async () => {
  const { broken, looked, paired } = await searchKept([], 1, SEEDS)
  expect(broken).toEqual([])
  expect(looked).toBeGreaterThan(2 * SEEDS)
  expect(paired).toBeGreaterThan(5 * SEEDS)
})
