/** The simulation of replaced links must find injected bugs in the handling of push addresses. */
import { expect, test } from 'vitest'
import { FIRST_SUBSCRIBER_SEED } from './harness/subscribers.ts'
import { searchReplacementSeeds } from './replacement/search.ts'
import { SUBSCRIBER_MUTANTS } from './subscribers-mutants.ts'

test.each(SUBSCRIBER_MUTANTS)(
  'the simulation of replaced links finds a violation if %s',
  async (_, invariant, mutant) => {
    const results = await searchReplacementSeeds([mutant], 30, FIRST_SUBSCRIBER_SEED)
    expect(results.at(-1)?.violation?.invariant).toBe(invariant)
  },
)
