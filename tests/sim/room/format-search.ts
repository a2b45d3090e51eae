import { buildWithMutant } from '../../mutants/inject.ts'
import type { Patch } from '../../mutants/mutant.ts'
import type * as Format from './format-run.ts'

/** Stops at the first violation. */
export async function searchFormatSeeds(
  patches: readonly Patch[],
  count: number,
): Promise<readonly Format.FormatRunResult[]> {
  const { runFormatSeed } = await buildWithMutant<typeof Format>('tests/sim/room/format-run.ts', patches)
  const results: Format.FormatRunResult[] = []
  for (let seed = 1; seed <= count && !results.at(-1)?.violation; seed++) results.push(await runFormatSeed(seed))
  return results
}
