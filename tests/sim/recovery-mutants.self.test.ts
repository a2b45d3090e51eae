/** Mutants of the code that merges clusters. */
import { describe, expect, test } from 'vitest'
import { searchQuorumLossSeeds } from './recovery.ts'
import { QUORUM_LOSS_MUTANTS } from './recovery-mutants.ts'

/** The search begins at a seed that killed the mutant, and goes on if a change to the product has shifted the seeds. */
const SEEDS = 150

describe('quorum-loss simulation self-test', () => {
  test.each(QUORUM_LOSS_MUTANTS)(
    'the quorum-loss simulation finds a violation with the mutant in which %s',
    async (_, first, ...patches) => {
      // The first seeds were found without hidden tabs, which these mutants do not need.
      const { broken } = await searchQuorumLossSeeds(patches, first, SEEDS, true, { hidesTabs: false })
      expect(broken).toHaveLength(1)
    },
  )
})
