/** Each mutant weakens the fence of a shared log (K61). The search goes on until the first violation. */
import { expect, test } from 'vitest'
import { buildWithMutant } from '../mutants/inject.ts'
import { FIRST_DATABASE_SEED } from './database/server-pair.ts'
import { FENCED } from './database/server.ts'
import type * as Run from './encrypted/run.ts'
import { DATABASE_MUTANTS } from './database-mutants.ts'

const SEEDS_MAX = 200

test.each(DATABASE_MUTANTS)('$name: the simulation with a database kills this mutant', async ({ patches }) => {
  const { runEncryptedSeed } = await buildWithMutant<typeof Run>('tests/sim/encrypted/run.ts', patches)
  let violated: string | undefined
  for (let k = 0; k < SEEDS_MAX && violated === undefined; k++) {
    // The mixes of these seeds have the most rollbacks.
    violated = (await runEncryptedSeed({ seed: FIRST_DATABASE_SEED + 4 * k + 1 })).violation?.invariant
  }
  expect(violated).toBe(FENCED)
})
