/** A room's timers, `onPeople` and clock, under leader crashes, partitions, forced clusters and wrong clocks. */
import { expect, test } from 'vitest'
import { searchTimerSeeds } from './room/timers-search.ts'
import { COUNTS } from './seed-counts.ts'

test('O13 O15b: a timer fires exactly once and never early, although leaders fail while they fire it, and clocks jump', async () => {
  const results = await searchTimerSeeds([], 2 * COUNTS.counted)
  expect(results.filter(({ violation }) => violation !== null)).toEqual([])
  expect(results.some(({ fired, interrupted }) => fired > 3 && interrupted > 3)).toBe(true)
  expect(results.some(({ clusters }) => clusters > 1)).toBe(true)
})
