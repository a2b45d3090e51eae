/** The full-stack simulation with headings, conversions, section moves, sorts and clears, and mutants of the code that applies them. */
import { expect, test } from 'vitest'
import { EAGER_LEVEL } from '../../shared/limits.ts'
import { buildWithMutant } from '../mutants/inject.ts'
import { inFile } from '../mutants/mutant.ts'
import type { Patch } from '../mutants/mutant.ts'
import type * as Simulator from './harness/run.ts'

const SEEDS = 10

/** Runs the seeds up to the first violation. With an even seed, the list rises to level 6 only on demand, as a real one does. */
async function runSeeds(patches: readonly Patch[]): Promise<readonly Simulator.FullStackResult[]> {
  const { runSeed } = await buildWithMutant<typeof Simulator>('tests/sim/harness/run.ts', patches)
  const results: Simulator.FullStackResult[] = []
  for (let seed = 1; seed <= SEEDS && results.every(({ violation }) => violation === null); seed++)
    results.push(await runSeed({ seed, hasSections: true, profile: { copies: 0, eagerLevel: seed % 2 === 0 ? EAGER_LEVEL : Infinity } }))
  return results
}

test('C33: under crashes and partitions, lists with sections converge, nothing is lost or duplicated, and no item changes section by itself', async () => {
  const results = await runSeeds([])
  expect(results.filter(({ violation }) => violation !== null)).toEqual([])
  for (const kind of ['heading', 'convert', 'moveSection', 'sort', 'clear'] as const) {
    const accepted = results.reduce((sum, { effects }) => sum + effects![kind], 0)
    expect(accepted, kind).toBeGreaterThan(SEEDS / 2)
  }
})

test('the full-stack simulation finds a violation with the mutant in which a heading moves without its items', async () => {
  const results = await runSeeds([inFile('list')('moveRange(slot, movement.last,', 'moveRange(slot, slot,')])
  expect(results.at(-1)!.violation?.invariant).toBe('no item changes section unless someone moved it')
})
