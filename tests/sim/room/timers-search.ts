import { buildWithMutant } from '../../mutants/inject.ts'
import type { Patch } from '../../mutants/mutant.ts'
import type * as Timers from './timers-run.ts'
import { runTimersSeed } from './timers-run.ts'

/** Stops at the first violation. */
export async function searchTimerSeeds(
  patches: readonly Patch[],
  count: number,
): Promise<readonly Timers.TimersResult[]> {
  const { runTimersSeed: run } =
    patches.length === 0
      ? { runTimersSeed }
      : await buildWithMutant<typeof Timers>('tests/sim/room/timers-run.ts', patches)
  const results: Timers.TimersResult[] = []
  for (let seed = 1; seed <= count; seed++) {
    const result = await run({ seed })
    results.push(result)
    if (result.violation !== null) break
  }
  return results
}
