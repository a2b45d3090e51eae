import { expect, test } from 'vitest'
import { searchReplacementSeeds } from './replacement/search.ts'
import { COUNTS } from './seed-counts.ts'

const SEEDS = COUNTS.replacement

test('G20 to G26: despite faults, old links end, a successor has every edit once, and an excluded person’s edits need consent', async () => {
  const results = await searchReplacementSeeds([], SEEDS)
  const total = (what: 'links' | 'edits' | 'accepted' | 'declined' | 'offers'): number =>
    results.reduce((sum, result) => sum + result[what], 0)
  expect(results.at(-1)?.violation, `npm run sim -- --links --seed ${results.length}`).toBeNull()
  expect(total('links')).toBeGreaterThan(2 * SEEDS)
  expect(total('edits')).toBeGreaterThan(10 * SEEDS)
  expect(total('accepted') + total('declined')).toBeGreaterThan(0)
  expect(total('offers'), 'refused texts (C39)').toBeGreaterThan(0)
})
