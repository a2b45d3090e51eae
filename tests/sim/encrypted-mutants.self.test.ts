/** Each mutant removes a rule of the encrypted keeper. The search goes on until the first violation. */
import { expect, test } from 'vitest'
import { buildWithMutant } from '../mutants/inject.ts'
import type * as Run from './encrypted/run.ts'
import { ENCRYPTED_MUTANTS } from './encrypted-mutants.ts'

const SEEDS_MAX = 200

test.each(ENCRYPTED_MUTANTS)('$name: the encrypted simulation kills this mutant', async ({ patches, invariant }) => {
  const { runEncryptedSeed } = await buildWithMutant<typeof Run>('tests/sim/encrypted/run.ts', patches)
  let violated: string | undefined
  for (let seed = 1; seed <= SEEDS_MAX && violated === undefined; seed++) {
    violated = (await runEncryptedSeed({ seed })).violation?.invariant
  }
  expect(violated).toMatch(invariant)
})
