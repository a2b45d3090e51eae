/** Mutant: an idle node does not wake when its election timer fires. */
import { inFile } from '../mutants/mutant.ts'
import type { ModelMutant } from './mutants.ts'

const NEVER_WAKES = {
  patches: [inFile('election')('if (node.rests) return leaveIdle(ctx)', 'if (node.rests) return')],
  invariants: 'harm',
} as const

export const IDLE_RULES: readonly ModelMutant[] = [
  {
    ...NEVER_WAKES,
    rule: 'a node that misses its leader at rest wakes',
    model: 'a cluster at rest',
    invariant: /cannot go on/,
    moves: 1,
  },
  {
    ...NEVER_WAKES,
    rule: 'a node that rests without a leader asks again',
    model: 'two voters at rest without a leader',
    invariant: /wedged for good/,
    moves: 3,
  },
]
