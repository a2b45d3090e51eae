/** A node that rests and never wakes by itself. */
import { inFile } from '../mutants/mutant.ts'
import type { BrokenRule } from './mutants.ts'

const NEVER_WAKES = { patches: [inFile('election')('if (node.rests) return rouse(turn)', 'if (node.rests) return')], laws: 'harm' } as const

export const REST_RULES: readonly BrokenRule[] = [
  {
    ...NEVER_WAKES,
    rule: 'a node that misses its leader at rest wakes',
    world: 'a cluster at rest',
    law: /cannot go on/,
    moves: 1,
  },
  {
    ...NEVER_WAKES,
    rule: 'a node that rests without a leader asks again',
    world: 'two voters at rest without a leader',
    law: /wedged for good/,
    moves: 3,
  },
]
