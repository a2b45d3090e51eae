import { expect, test } from 'vitest'
import { searchFormatSeeds } from './room/format-search.ts'
import { COUNTS } from './seed-counts.ts'

test('O12: sorting, large commands and a large upgrade are applied once and whole while leaders fail between their parts', async () => {
  const results = await searchFormatSeeds([], COUNTS.counted)
  expect(results.filter(({ violation }) => violation !== null)).toEqual([])
  expect(results.reduce((sum, { answered }) => sum + answered, 0)).toBeGreaterThan(10 * results.length)
  expect(results.reduce((sum, { interrupted }) => sum + interrupted, 0)).toBeGreaterThan(0)
})
