import fc from '../support/fast-check.ts'
import { expect, test } from 'vitest'
import { MergedWords, moves } from './merged-text.ts'

test('G7, G9a: every agreed word is on the list, in a conflict, or replaced by a user who saw it, even if an edit was agreed in two clusters', async () => {
  await fc.assert(
    fc.property(moves, (all) => {
      expect(new MergedWords().run(all)).toEqual([])
    }),
    { seed: 19, numRuns: 1_000 },
  )
})
