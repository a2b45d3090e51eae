import { buildWithMutant } from '../../mutants/inject.ts'
import type { Patch } from '../../mutants/mutant.ts'
import type * as Replacement from './run.ts'

/** Runs the seeds from `first` on, and stops at the first violation. */
export async function searchReplacementSeeds(
  patches: readonly Patch[],
  count: number,
  first = 1,
): Promise<readonly Replacement.ReplacementResult[]> {
  const { runReplacementSeed } = await buildWithMutant<typeof Replacement>('tests/sim/replacement/run.ts', patches)
  const results: Replacement.ReplacementResult[] = []
  for (let seed = first; seed < first + count && !results.at(-1)?.violation; seed++) {
    results.push(await runReplacementSeed({ seed }))
  }
  return results
}
