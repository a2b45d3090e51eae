/** Mutants of the rule that decides which tabs vote beside a keeper (A17). */
import { describe, expect, test } from 'vitest'
import { searchKeeperSeeds } from './keeper.ts'
import { KEEPER_MUTANTS } from './keeper-mutants.ts'

/** The search begins at a seed that killed the mutant, and goes on if a change to the product has shifted the seeds. */
const SEEDS = 150

describe('keeper simulation self-test', () => {
  test.each(KEEPER_MUTANTS)(
    'the keeper simulation finds a violation with the mutant in which %s',
    async (_, first, ...patches) => {
      const { broken } = await searchKeeperSeeds(patches, first, SEEDS, { stopsAtFirst: true })
      expect(broken).toEqual([expect.stringContaining(': nobody waits beside a keeper: ')])
    },
  )
})
