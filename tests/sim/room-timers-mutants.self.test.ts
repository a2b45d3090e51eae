/** The simulation of a room's timers must find injected bugs. */
import { expect, test } from 'vitest'
import { searchTimerSeeds } from './room/timers-search.ts'
import { ROOM_TIMER_MUTANTS } from './room-timers-mutants.ts'

const MUTANT_SEEDS = 20

test.each(ROOM_TIMER_MUTANTS)('the timer simulation finds a violation if %s', async (_, invariants, patch) => {
  const results = await searchTimerSeeds([patch], MUTANT_SEEDS)
  expect(invariants).toContain(results.at(-1)?.violation?.invariant)
})
