/** The full-stack simulation with headings, conversions, section moves, sorts and clears. */
import { expect, test } from 'vitest'
import { searchSectionSeeds } from './full-stack-sections.ts'
import { COUNTS } from './seed-counts.ts'

const SEEDS = COUNTS.sections

test('C33: under crashes and partitions, lists with sections converge, nothing is lost or duplicated, and no item changes section by itself', async () => {
  const results = await searchSectionSeeds([], SEEDS)
  expect(results.filter(({ violation }) => violation !== null)).toEqual([])
  for (const kind of ['heading', 'convert', 'moveSection', 'sort', 'clear'] as const) {
    const accepted = results.reduce((sum, { effects }) => sum + effects![kind], 0)
    expect(accepted, kind).toBeGreaterThan(SEEDS / 2)
  }
})
