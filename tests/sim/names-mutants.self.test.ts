/** The simulation of an encrypted list must find injected bugs in the handling of people's names. */
import { expect, test } from 'vitest'
import { buildWithMutant } from '../mutants/inject.ts'
import { FIRST_NAME_SEED } from './encrypted/names.ts'
import type * as Scenarios from './encrypted/scenarios.ts'
import { NAME_MUTANTS } from './names-mutants.ts'

test.each(NAME_MUTANTS)('the encrypted simulation finds a violation if %s', async (_, invariant, mutant) => {
  const sim = await buildWithMutant<typeof Scenarios>('tests/sim/encrypted/scenarios.ts', [mutant])
  let found: string | undefined
  for (let seed = FIRST_NAME_SEED; seed < FIRST_NAME_SEED + 6 && found === undefined; seed++) {
    found = (await sim.runEncryptedSeed({ seed })).violation?.invariant
  }
  expect(found).toBe(invariant)
})
