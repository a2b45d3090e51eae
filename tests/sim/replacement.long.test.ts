import { expect, test } from 'vitest'
import { runReplacementSeed } from './replacement/run.ts'
import { COUNTS } from './seed-counts.ts'

const SEEDS = COUNTS.replacement

test('G20 to G24: despite crashes and partitions, a replaced list has a successor with every edit once, and newcomers get nothing', async () => {
  const results = []
  for (let seed = 1; seed <= SEEDS; seed++) results.push({ seed, ...(await runReplacementSeed(seed)) })
  expect(results.filter(({ violation }) => violation !== null)).toEqual([])
  expect(results.reduce((sum, { links }) => sum + links, 0)).toBeGreaterThan(2 * SEEDS)
  expect(results.reduce((sum, { edits }) => sum + edits, 0)).toBeGreaterThan(10 * SEEDS)
})
