/** The mutants that the simulation of replaced links must kill. */
import type { Patch } from '../mutants/mutant.ts'
import { IS_NOTIFIED, NEEDS_CONSENT, NOTHING_LOST } from './replacement/invariants.ts'

const patch = (name: string, find: string, replace: string): Patch => ({
  file: `shared/list-client/${name}.ts`,
  find,
  replace,
})

export const REPLACEMENT_MUTANTS: readonly [string, string, Patch, number?][] = [
  [
    'no page tells the server of a replacement',
    IS_NOTIFIED,
    patch('marker-exchange', 'this.#server.publishMarkers(markers)', 'return'),
  ],
  ['an old copy is merged whole', NEEDS_CONSENT, patch('predecessors', "merges = 'own'", "merges = 'all'")],
  [
    'pages do not tell a restarted server again',
    IS_NOTIFIED,
    patch('marker-exchange', 'this.#send([...this.#known])', 'undefined'),
  ],
  ['declined edits are merged', NEEDS_CONSENT, patch('held-copies', "isAccepted ? 'all' : 'own'", "'all'")],
  ['accepted edits are dropped', NOTHING_LOST, patch('held-copies', "isAccepted ? 'all' : 'own'", "'own'")],
  [
    'an edit that was merged before its item counts as seen',
    NOTHING_LOST,
    patch('union-plan', 'withOrphansUnseen(old, now, person)', '[old, now]'),
  ],
  // About one seed in fifty shows this one.
  [
    'a pending edit overtakes a withheld one',
    NOTHING_LOST,
    patch('predecessors', 'mayFollow(command, change)', 'false'),
    80,
  ],
]
