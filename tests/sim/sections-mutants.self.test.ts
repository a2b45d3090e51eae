/** The quorum-loss simulation must find bugs injected into the code that merges sections. */
import { expect, test } from 'vitest'
import { inFile } from '../mutants/mutant.ts'
import type { Patch } from '../mutants/mutant.ts'
import { searchQuorumLossSeeds } from './recovery.ts'

/** The search begins at a seed that killed the mutant, and goes on if a change to the product has shifted the seeds. */
const MUTANT_SEEDS = 100

test.each<[string, string, number, Patch]>([
  [
    'a union places items only by their anchors',
    'no item changes section',
    18,
    inFile('diff')('needsMergedOrder(this.#diverged)', 'false'),
  ],
  ['a union drops a clear', 'cleared', 5, inFile('diff')('this.#compareClears()', '', 'result')],
])('the simulation finds a violation with the mutant in which %s', async (_, invariant, first, patch) => {
  const { broken } = await searchQuorumLossSeeds([patch], first, MUTANT_SEEDS, true, { hasSections: true })
  expect(broken).toEqual([expect.stringContaining(invariant)])
})
