import { expect, test } from 'vitest'
import { searchRoomSeeds } from './room.ts'
import { COUNTS } from './seed-counts.ts'

const SEEDS = COUNTS.counted

test("O1: a room's counter never returns a number twice, and all members converge, while leaders stop, freeze or are partitioned", async () => {
  const { broken, answered } = await searchRoomSeeds([], 1, SEEDS)
  expect(broken).toEqual([])
  expect(answered).toBeGreaterThan(50 * SEEDS)
})
