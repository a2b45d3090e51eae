/** A room's timers, `onPeople` and clock, under leader crashes, partitions, forced clusters and wrong clocks. */
import { expect, test } from 'vitest'
import { buildWithMutant } from '../mutants/inject.ts'
import { inFile, type Patch } from '../mutants/mutant.ts'
import { COUNTS } from './full-stack.ts'
import type * as Timers from './room/timers-run.ts'
import { FIRES_ONCE, NEVER_EARLY, runTimersSeed, SAME_TIME } from './room/timers-run.ts'

const MUTANT_SEEDS = 20

/** Stops at the first violation. */
async function search(patches: readonly Patch[], count: number): Promise<readonly Timers.TimersResult[]> {
  const { runTimersSeed: run } =
    patches.length === 0 ? { runTimersSeed } : await buildWithMutant<typeof Timers>('tests/sim/room/timers-run.ts', patches)
  const results: Timers.TimersResult[] = []
  for (let seed = 1; seed <= count; seed++) {
    const result = await run({ seed })
    results.push(result)
    if (result.violation !== null) break
  }
  return results
}

test('O13: a timer fires exactly once and never early, although leaders crash or are cut off while they fire it', async () => {
  const results = await search([], 2 * COUNTS.counted)
  expect(results.filter(({ violation }) => violation !== null)).toEqual([])
  expect(results.some(({ fired, interrupted }) => fired > 3 && interrupted > 3)).toBe(true)
  expect(results.some(({ clusters }) => clusters > 1)).toBe(true)
})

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
  const results = await search([patch], MUTANT_SEEDS)
  expect(invariants).toContain(results.at(-1)?.violation?.invariant)
})
