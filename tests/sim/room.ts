/** Runs the room simulations, whose app is a shared counter, over a range of seeds. */
import type * as Recovery from './room/recovery-run.ts'
import type * as Counted from './room/run.ts'
import type * as Split from './room/split-run.ts'
import type { Patch } from '../mutants/mutant.ts'
import { buildWithMutant } from '../mutants/inject.ts'

/** Runs `count` seeds, starting at `first`. With `stopsAtFirst`, stops at the first violation. */
export async function searchRoomSeeds(
  patches: readonly Patch[],
  first: number,
  count: number,
  stopsAtFirst = false,
): Promise<{ readonly broken: readonly string[]; readonly answered: number }> {
  const { runRoomSeed: runCountedSeed } = await buildWithMutant<typeof Counted>('tests/sim/room/run.ts', patches)
  const broken: string[] = []
  let answered = 0
  for (let seed = first; seed < first + count; seed++) {
    const result = await runCountedSeed({ seed })
    answered += result.answered
    if (result.violation !== null) {
      broken.push(`seed ${seed}: ${result.violation.invariant}: ${result.violation.detail}`)
    }
    if (stopsAtFirst && broken.length > 0) break
  }
  return { broken, answered }
}

/**
 * Runs the recovery simulation of rooms for `count` seeds from `first` on. With patches, it stops at the first
 * violation.
 */
export async function searchRecovery(
  patches: readonly Patch[],
  first: number,
  count: number,
): Promise<readonly Recovery.RoomRecoveryResult[]> {
  const { runFaultSeed } = await buildWithMutant<typeof Recovery>('tests/sim/room/recovery-run.ts', patches)
  const results: Recovery.RoomRecoveryResult[] = []
  for (let seed = first; seed < first + count; seed++) {
    const result = await runFaultSeed({ seed })
    results.push(result)
    if (patches.length > 0 && result.violation !== null) break
  }
  return results
}

/** Runs the split simulation for `count` seeds from `first` on, and stops at the first violation. */
export async function searchSplits(
  patches: readonly Patch[],
  first: number,
  count: number,
): Promise<readonly Split.SplitResult[]> {
  const { runSplitSeed } = await buildWithMutant<typeof Split>('tests/sim/room/split-run.ts', patches)
  const results: Split.SplitResult[] = []
  for (let seed = first; seed < first + count && !results.at(-1)?.violation; seed++) {
    results.push(await runSplitSeed({ seed }))
  }
  return results
}
