/** Worlds in which devices are lost, people go on without them, whether needed or not, and all meet again. */
import type * as Parted from './recovery/run.ts'
import type { Patch } from '../mutants/mutant.ts'
import { buildWithMutant } from '../mutants/inject.ts'

const ENTRY = 'tests/sim/recovery/run.ts'

interface Found {
  readonly broken: readonly string[]
  readonly clusters: number
  readonly survivors: number
  readonly steps: number
  readonly unions: number
  readonly listed: number
  readonly borrowed: number
}

/** Looks at `count` seeds, from `first` on. With `isFirstEnough`, stops at the first broken law. */
export async function search(patches: readonly Patch[], first: number, count: number, isFirstEnough = false): Promise<Found> {
  const { runPartedSeed } = await buildWithMutant<typeof Parted>(ENTRY, patches)
  const broken: string[] = []
  let [clusters, survivors, steps, unions, listed, borrowed] = [0, 0, 0, 0, 0, 0]
  for (let seed = first; seed < first + count; seed++) {
    const verdict = await runPartedSeed({ seed })
    clusters += verdict.clusters
    survivors += verdict.survivors
    steps += verdict.steps
    unions += verdict.unions
    listed += verdict.listed
    borrowed += verdict.borrowed
    if (verdict.violation !== null) broken.push(`seed ${seed}: ${verdict.violation.invariant}: ${verdict.violation.detail}`)
    if (isFirstEnough && broken.length > 0) break
  }
  return { broken, clusters, survivors, steps, unions, listed, borrowed }
}
