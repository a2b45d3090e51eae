/** Checks that every transition of every node in a sample of simulation runs conforms to the specification. */
import { expect, test } from 'vitest'
import type { Fault } from '../sim/harness/fault-schedule.ts'
import type { RunOptions } from '../sim/harness/run.ts'
import { inject, buildWithMutant } from '../mutants/inject.ts'
import { ACTIONS } from './action.ts'
import { print } from './print.ts'
import type * as Sample from './sample.ts'

/** The first seeds, one in which a tab meets a newer build, and one in which a leaderless tab fetches a state. */
const SEEDS = [1, 2, 3, 4, 5, 6, 8, 28]
const LEAVING_MAX = 30
/**
 * Actions that no simulation needs to reach. StepDown needs a leader that removes itself, which only the scripted
 * histories cover.
 */
const NOT_REQUIRED: readonly string[] = ['StepDown']

/**
 * A run in which tabs of one browser open and close in order, and the last one adopts their nodes. Random runs rarely
 * do this.
 */
function leaving(seed: number): RunOptions {
  const kinds = ['open-tab', 'open-tab', 'close-others'] as const
  const faults = Array.from({ length: 12 }, (_, k): Fault => {
    return {
      at: 2_500 + 1_500 * k,
      kind: kinds[k % kinds.length]!,
      who: ((seed * 7 + k * 3) % 10) / 10,
      other: 0.4,
      lasts: 100,
    }
  })
  return {
    seed,
    faults,
    profile: { machinesMax: 1, pagesMax: 4, arrivals: 3, quiet: 2_500, chaos: 18_000, commandEvery: 300 },
  }
}

test('sampled simulation runs conform to the specification and exercise every action', async () => {
  const { runSeed } = await inject(null)
  const { checkSimulation } = await buildWithMutant<typeof Sample>('tests/spec/sample.ts')
  const done = new Map<string, number>()
  let steps = 0
  const see = async (options: RunOptions): Promise<void> => {
    const { check, verdict } = await checkSimulation(runSeed, options)
    expect(print(check.deviation), JSON.stringify(options)).toBe('a behaviour of the specification')
    expect(verdict.violation).toBeNull()
    expect(check.steps).toBeGreaterThan(100)
    steps += check.steps
    for (const [name, count] of check.done) done.set(name, (done.get(name) ?? 0) + count)
  }
  const unseen = (): readonly string[] =>
    ACTIONS.map(({ name }) => name).filter((name) => !done.has(name) && !NOT_REQUIRED.includes(name))

  for (const seed of SEEDS) await see({ seed })
  for (let seed = 1; seed <= LEAVING_MAX && unseen().length > 0; seed++) await see(leaving(seed))
  expect(unseen()).toEqual([])
  expect(steps).toBeGreaterThan(20_000)
})
