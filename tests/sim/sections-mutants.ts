/** The mutants that the quorum-loss simulation with sections must kill. */
import { inFile } from '../mutants/mutant.ts'
import type { Patch } from '../mutants/mutant.ts'

export const SECTION_MUTANTS: readonly [string, string, number, Patch][] = [
  [
    'a union places items only by their anchors',
    'no item changes section',
    18,
    inFile('diff')('needsMergedOrder(this.#diverged)', 'false'),
  ],
  ['a union drops a clear', 'cleared', 5, inFile('diff')('this.#compareClears()', '', 'result')],
]
