/** Worlds in which a server keeps the list. */
import type * as Kept from './keeper/run.ts'
import type { Patch } from '../mutants/mutant.ts'
import { buildWithMutant } from '../mutants/inject.ts'

interface Found {
  readonly broken: readonly string[]
  readonly looked: number
  readonly paired: number
}

/** Looks at `count` seeds, from `first` on. With `isFirstEnough`, stops at the first broken law. */
export async function searchKept(patches: readonly Patch[], first: number, count: number, isFirstEnough = false): Promise<Found> {
  const { runKeptSeed } = await buildWithMutant<typeof Kept>('tests/sim/keeper/run.ts', patches)
  const broken: string[] = []
  let [looked, paired] = [0, 0]
  for (let seed = first; seed < first + count; seed++) {
    const verdict = await runKeptSeed({ seed })
    looked += verdict.looked
    paired += verdict.paired
    if (verdict.violation !== null) broken.push(`seed ${seed}: ${verdict.violation.invariant}: ${verdict.violation.detail}`)
    if (isFirstEnough && broken.length > 0) break
  }
  return { broken, looked, paired }
}
