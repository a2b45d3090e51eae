/** The simulation of large changes in a room must find injected bugs. */
import { expect, test } from 'vitest'
import { inFile, type Patch } from '../mutants/mutant.ts'
import { searchFormatSeeds } from './room/format-search.ts'

test.each<[string, Patch]>([
  ['the parts of a failed leader are kept', inFile('roomParts')('index === 0 ? [] : parts', 'parts', 'withPart')],
  [
    'a leader skips the parts in its log',
    inFile('admission')('else if (!isPart(body.command)) continue', 'else continue', '#scan'),
  ],
])('the format simulation finds the mutant in which %s', async (_, patch) => {
  expect((await searchFormatSeeds([patch], 20)).at(-1)!.violation).not.toBeNull()
})
