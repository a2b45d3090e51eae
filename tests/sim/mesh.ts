/** Worlds with the code that links tabs in browsers. Two browsers never reach each other, and frames go round. */
import type { Patch } from '../mutants/mutant.ts'
import { buildWithMutant } from '../mutants/inject.ts'
import type * as MeshSimulation from './mesh/run.ts'

interface Found {
  readonly broken: readonly string[]
  readonly carried: number
  readonly byServer: number
}

/** Looks at `count` seeds. With `isFirstEnough`, stops at the first broken law. */
export async function search(patches: readonly Patch[], count: number, isFirstEnough = false): Promise<Found> {
  const { runMeshSeed } = await buildWithMutant<typeof MeshSimulation>('tests/sim/mesh/run.ts', patches)
  const broken: string[] = []
  let [carried, byServer] = [0, 0]
  for (let seed = 1; seed <= count; seed++) {
    const verdict = await runMeshSeed({ seed })
    carried += verdict.carried
    byServer += verdict.byServer
    const { violation } = verdict
    if (violation !== null) broken.push(`npm run sim -- --mesh --seed ${seed}: ${violation.invariant}: ${violation.detail}`)
    if (isFirstEnough && broken.length > 0) break
  }
  return { broken, carried, byServer }
}
