/** One seed each of three slower simulations. The long tests run more, and check what the runs cover. */
import { expect, test } from 'vitest'
import type * as Kinds from '../../scripts/sim-kinds.ts'
import { buildWithMutant } from '../mutants/inject.ts'

const { runIn } = await buildWithMutant<typeof Kinds>('scripts/sim-kinds.ts')

test.each(['mesh', 'parted', 'encrypted'] as const)(
  'all invariants hold in the simulation `npm run sim -- --%s --seed 1`',
  async (kind) => {
    const { violation, steps } = await runIn[kind]({ seed: 1 })
    expect(violation).toBeNull()
    expect(steps).toBeGreaterThan(500)
  },
)
