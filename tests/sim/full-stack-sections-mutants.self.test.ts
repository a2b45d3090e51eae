/** The full-stack simulation must find a bug injected into the code that moves sections. */
import { expect, test } from 'vitest'
import { inFile } from '../mutants/mutant.ts'
import { searchSectionSeeds } from './full-stack-sections.ts'

test('the full-stack simulation finds a violation with the mutant in which a heading moves without its items', async () => {
  const results = await searchSectionSeeds(
    [inFile('list')('moveRange(slot, movement.last,', 'moveRange(slot, slot,')],
    10,
  )
  expect(results.at(-1)!.violation?.invariant).toBe('no item changes section unless someone moved it')
})
