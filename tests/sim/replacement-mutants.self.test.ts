/** The simulation of replaced links must find injected bugs. The first two are the behaviour of 0.4.0. */
import { expect, test } from 'vitest'
import { searchReplacementSeeds } from './replacement/search.ts'
import { REPLACEMENT_MUTANTS } from './replacement-mutants.ts'

const MUTANT_SEEDS = 30

test.each(REPLACEMENT_MUTANTS)(
  'the simulation of replaced links finds a violation if %s',
  async (_, invariant, mutant, firstSeed = 1) => {
    const results = await searchReplacementSeeds([mutant], MUTANT_SEEDS, firstSeed)
    expect(results.at(-1)?.violation?.invariant).toBe(invariant)
  },
)
