/** Mutants of the rule that decides which tabs vote beside a keeper (A17). */
import { describe, expect, test } from 'vitest'
import { inFile } from '../mutants/mutant.ts'
import type { Patch } from '../mutants/mutant.ts'
import { searchKeeperSeeds } from './keeper.ts'

/** The search begins at a seed that killed the mutant, and goes on if a change to the product has shifted the seeds. */
const SEEDS = 150

const besideKeeper = inFile('keeperVoters')

describe('keeper simulation self-test', () => {
  test.each<[string, number, Patch]>([
    ['a hidden phone keeps its vote', 53, besideKeeper('(tab?.seen === true && isListUsed)', 'isListUsed')],
    [
      'a vote is taken although the other voter may be gone',
      3,
      besideKeeper('staying.includes(voter) ? -Infinity : demotionReasonAt(cluster, voter)', '-Infinity'),
    ],
    [
      'the partner of a hidden phone loses its vote first',
      27,
      besideKeeper('others.filter((voter) => !staying.includes(voter))', 'others.toReversed()'),
    ],
  ])('the keeper simulation finds a violation with the mutant in which %s', async (_, first, ...patches) => {
    const { broken } = await searchKeeperSeeds(patches, first, SEEDS, { stopsAtFirst: true })
    expect(broken).toEqual([expect.stringContaining(': nobody waits beside a keeper: ')])
  })
})
