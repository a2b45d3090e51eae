/**
 * The simulation of a room that splits and meets again must find injected bugs. All of them were the behaviour of
 * 0.4.0 or 0.5.0.
 */
import { expect, test } from 'vitest'
import { searchSplits } from './room.ts'
import { ROOM_SPLIT_MUTANTS } from './room-split-mutants.ts'

/** Few seeds have one side at each format. Starting at one of them keeps the search short. */
const FIRST_SEED = 18
const MUTANT_SEEDS = 40

test.each(ROOM_SPLIT_MUTANTS)('the split simulation finds a violation if %s', async (_, invariants, patch) => {
  const last = (await searchSplits([patch], FIRST_SEED, MUTANT_SEEDS)).at(-1)
  expect(invariants).toContain(last?.violation?.invariant)
})
