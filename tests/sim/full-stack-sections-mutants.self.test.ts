/** The full-stack simulation must find a bug injected into the code that moves sections. */
import { expect, test } from 'vitest'
import { searchSectionSeeds } from './full-stack-sections.ts'
import { MOVES_ALONE } from './full-stack-sections-mutants.ts'

test.each([MOVES_ALONE])(
  'the full-stack simulation finds a violation with the mutant in which a heading moves without its items',
  async (patch) => {
    const results = await searchSectionSeeds([patch], 10)
    expect(results.at(-1)!.violation?.invariant).toBe('no item changes section unless someone moved it')
  },
)
