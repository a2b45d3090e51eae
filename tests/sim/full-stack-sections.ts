import { buildWithMutant } from '../mutants/inject.ts'
import type { Patch } from '../mutants/mutant.ts'
import type * as Simulator from './harness/run.ts'

/** Runs the seeds up to the first violation. */
export async function searchSectionSeeds(
  patches: readonly Patch[],
  count: number,
): Promise<readonly Simulator.FullStackResult[]> {
  const { runSeed } = await buildWithMutant<typeof Simulator>('tests/sim/harness/run.ts', patches)
  const results: Simulator.FullStackResult[] = []
  for (let seed = 1; seed <= count && results.every(({ violation }) => violation === null); seed++) {
    results.push(await runSeed({ seed, hasSections: true, profile: { copies: 0 } }))
  }
  return results
}
