/** The simulation of a room's timers must find injected bugs. */
import { expect, test } from 'vitest'
import { inFile, type Patch } from '../mutants/mutant.ts'
import { FIRES_ONCE, NEVER_EARLY, SAME_TIME } from './room/timers-run.ts'
import { searchTimerSeeds } from './room/timers-search.ts'

const MUTANT_SEEDS = 20

test.each<[string, readonly string[], Patch]>([
  [
    'a leader decides on the applied state instead of its whole log',
    [FIRES_ONCE],
    inFile('roomReplica')('dueTask(upgrade.value)', 'dueTask(this.#machine.kept)', '#complete'),
  ],
  [
    "members ignore the leader's clock",
    [NEVER_EARLY, SAME_TIME],
    inFile('clockSync')('this.#clock.adjust(time, roundTrip)', '', 'handleFrame'),
  ],
])('the timer simulation finds a violation if %s', async (_, invariants, patch) => {
  const results = await searchTimerSeeds([patch], MUTANT_SEEDS)
  expect(invariants).toContain(results.at(-1)?.violation?.invariant)
})
