/** The full-stack simulation must find a bug injected into the code that moves sections. */
import { expect, test } from 'vitest'
import { inFile } from '../mutants/mutant.ts'
import { searchSectionSeeds } from './full-stack-sections.ts'

const MOVES_ALONE = inFile('list')('moveRange(slot, movement.last,', 'moveRange(slot, slot,')

test.each([MOVES_ALONE])(
  'the full-stack simulation finds a violation with the mutant in which a heading moves without its items',
  async (patch) => {
    const results = await searchSectionSeeds([patch], 10)
    expect(results.at(-1)!.violation?.invariant).toBe('no item changes section unless someone moved it')
  },
)
