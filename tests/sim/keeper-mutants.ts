/** The mutants that the keeper simulation must kill. */
import { inFile } from '../mutants/mutant.ts'
import type { Patch } from '../mutants/mutant.ts'

const besideKeeper = inFile('keeperVoters')

export const KEEPER_MUTANTS: readonly [string, number, Patch][] = [
  ['a hidden phone keeps its vote', 53, besideKeeper('(tab?.seen === true && isListUsed)', 'isListUsed')],
  [
    'a vote is taken although the other voter may be gone',
    3,
    besideKeeper('staying.includes(voter) ? -Infinity : demotionReasonAt(cluster, voter)', '-Infinity'),
  ],
  [
    'the partner of a hidden phone loses its vote first',
    27,
    besideKeeper('others.filter((voter) => !staying.includes(voter))', 'others.toReversed()'),
  ],
]
