/** The quorum-loss simulation must find bugs injected into the code that merges sections. */
import { expect, test } from 'vitest'
import { searchQuorumLossSeeds } from './recovery.ts'
import { SECTION_MUTANTS } from './sections-mutants.ts'

/** The search begins at a seed that killed the mutant, and goes on if a change to the product has shifted the seeds. */
const MUTANT_SEEDS = 100

test.each(SECTION_MUTANTS)(
  'the simulation finds a violation with the mutant in which %s',
  async (_, invariant, first, patch) => {
    const { broken } = await searchQuorumLossSeeds([patch], first, MUTANT_SEEDS, true, { hasSections: true })
    expect(broken).toEqual([expect.stringContaining(invariant)])
  },
)
