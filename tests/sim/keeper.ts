/** Runs the keeper simulation over a range of seeds, optionally with a mutant. */
import type * as Kept from './keeper/run.ts'
import type { Patch } from '../mutants/mutant.ts'
import { buildWithMutant } from '../mutants/inject.ts'

interface SearchOptions {
  readonly stopsAtFirst?: boolean
  readonly isEncrypted?: boolean
}

interface SearchResult {
  readonly broken: readonly string[]
  readonly looked: number
  readonly paired: number
  readonly starts: number
}

/** Runs `count` seeds, starting at `first`. With `stopsAtFirst`, stops at the first violation. */
export async function searchKeeperSeeds(
  patches: readonly Patch[],
  first: number,
  count: number,
  { stopsAtFirst = false, isEncrypted = false }: SearchOptions = {},
): Promise<SearchResult> {
  const { runKeeperSeed: runKeptSeed } = await buildWithMutant<typeof Kept>('tests/sim/keeper/run.ts', patches)
  const broken: string[] = []
  let [looked, paired, starts] = [0, 0, 0]
  for (let seed = first; seed < first + count; seed++) {
    const result = await runKeptSeed({ seed, isEncrypted })
    looked += result.looked
    paired += result.paired
    starts += result.starts
    if (result.violation !== null) {
      broken.push(`seed ${seed}: ${result.violation.invariant}: ${result.violation.detail}`)
    }
    if (stopsAtFirst && broken.length > 0) break
  }
  return { broken, looked, paired, starts }
}
