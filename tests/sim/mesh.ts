/**
 * Runs the mesh simulation over a range of seeds, optionally with a mutant. Two browsers never connect directly, so
 * frames are relayed.
 */
import type { Patch } from '../mutants/mutant.ts'
import { buildWithMutant } from '../mutants/inject.ts'
import type * as MeshSimulation from './mesh/run.ts'

/** About two seeds in five reach L13, among them this one and the next three. */
const FIRST_SEED = 5

interface SearchResult {
  readonly broken: readonly string[]
  readonly carried: number
  readonly byServer: number
  readonly hiddenTransfers: number
}

/** Runs `count` seeds. With `stopsAtFirst`, stops at the first violation. */
export async function searchMeshSeeds(
  patches: readonly Patch[],
  count: number,
  stopsAtFirst = false,
): Promise<SearchResult> {
  const { runMeshSeed } = await buildWithMutant<typeof MeshSimulation>('tests/sim/mesh/run.ts', patches)
  const broken: string[] = []
  let [carried, byServer, hiddenTransfers] = [0, 0, 0]
  for (let seed = FIRST_SEED; seed < FIRST_SEED + count; seed++) {
    const result = await runMeshSeed({ seed })
    carried += result.carried
    byServer += result.byServer
    hiddenTransfers += result.hiddenTransfers
    const { violation } = result
    if (violation !== null) {
      broken.push(`npm run sim -- --mesh --seed ${seed}: ${violation.invariant}: ${violation.detail}`)
    }
    if (stopsAtFirst && broken.length > 0) break
  }
  return { broken, carried, byServer, hiddenTransfers }
}
