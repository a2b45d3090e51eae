/** Mutants of the guards on texts, and of the offers of refused ones. */
import { inFile } from '../mutants/mutant.ts'
import type { Patch } from '../mutants/mutant.ts'
import { IS_OFFERED, IS_WRITTEN } from './checkers/authors.ts'

export const NO_TEXT_CONDITIONS = inFile('unionPlan')('withTextConditions(timed, now)', 'timed')

/** Each with the invariant that it violates. */
export const TEXT_MUTANTS: readonly [string, string, Patch][] = [
  [
    'a guarded edit keeps its base text',
    IS_WRITTEN,
    inFile('guards')('return { ...edit, back:', 'return { ...command, back:'),
  ],
  [
    'a refusal is not recorded',
    IS_OFFERED,
    inFile('ownVersions')('if (change !== null) this.#store(change)', 'void change'),
  ],
]
