import { expect, test } from 'vitest'
import { searchCounted } from './room.ts'
import { COUNTS } from './full-stack.ts'

const SEEDS = COUNTS.counted

test('O1: no number is given twice in a room, whichever leaders end, stall or are cut off, and all come to the same count', async () => {
  const { broken, answered } = await searchCounted([], 1, SEEDS)
  expect(broken).toEqual([])
  expect(answered).toBeGreaterThan(50 * SEEDS)
})
