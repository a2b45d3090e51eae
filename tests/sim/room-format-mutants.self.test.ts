/** The simulation of large changes in a room must find injected bugs. */
import { expect, test } from 'vitest'
import { searchFormatSeeds } from './room/format-search.ts'
import { ROOM_FORMAT_MUTANTS } from './room-format-mutants.ts'

test.each(ROOM_FORMAT_MUTANTS)('the format simulation finds the mutant in which %s', async (_, patch) => {
  expect((await searchFormatSeeds([patch], 20)).at(-1)!.violation).not.toBeNull()
})
