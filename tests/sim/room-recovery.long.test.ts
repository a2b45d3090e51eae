/** Rooms under forced new clusters and restored or emptied storage. */
import { expect, test } from 'vitest'
import { searchRecovery, searchSplits } from './room.ts'
import { COUNTS } from './seed-counts.ts'

test('O5: members of a room never diverge or lose a command that one of them has, despite forced clusters and restores', async () => {
  const results = await searchRecovery([], 1, COUNTS.counted)
  expect(results.filter(({ violation }) => violation !== null)).toEqual([])
  expect(results.some(({ clusters, restored, owed }) => clusters > 2 && restored > 0 && owed > 20)).toBe(true)
  expect(results.some(({ changedAnswers }) => changedAnswers > 0)).toBe(true)
})

test('O19: when two sides of a room meet, an idle side yields, commands keep their order, and losses are reported', async () => {
  // The first seeds do not exceed the history.
  const results = await searchSplits([], 5, COUNTS.counted)
  expect(results.filter(({ violation }) => violation !== null)).toEqual([])
  expect(results.some(({ lost }) => lost > 0)).toBe(true)
})
