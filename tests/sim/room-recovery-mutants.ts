/** The mutants that the simulation of rooms with forced clusters and restored storage must kill. */
import { OUTBOX_LOCKED } from '../../shared/sim/page.ts'
import { ANSWERS_HOLD, NONE_LOST } from './room/invariants.ts'
import { inFile, type Patch } from '../mutants/mutant.ts'

const NO_HISTORY = inFile('replica')('history: history.snapshot()', 'history: null', 'snapshot')
const NO_TAIL = inFile('newCluster')('state.hasHistory ?', 'false ?', 'createClusterFromLog')

export const ROOM_RECOVERY_MUTANTS: readonly [string, string, readonly Patch[], number][] = [
  ['a forced cluster begins with a state and no commands', NONE_LOST, [NO_HISTORY, NO_TAIL], 1],
  [
    "a tab that runs another tab's commands again deletes that session from the outbox",
    OUTBOX_LOCKED,
    [inFile('proposals')('isStored ? this.#store : null', 'isStored || true ? this.#store : null', '#storeOf')],
    1,
  ],
  ['only the founder keeps the commands, and snapshots have none', NONE_LOST, [NO_HISTORY], 1],
  // The session table usually has the answer too, so only one seed in several hundred shows this one.
  ['the history has no answers', ANSWERS_HOLD, [inFile('roomHistory')('hasAnswer ?', 'false ?', 'add')], 424],
  [
    'a session is settled in only one of several copies that are merged at once',
    'all members end in one cluster with one state',
    [
      inFile('reconciler')('replica.hasHistory ?', 'false ?', 'tick'),
      inFile('reconciler')('sessions.has(session))', 'sessions.has(session)).slice(0, 1)', 'settled'),
      inFile('reconciler')('replica.lastSeq(session) < last', 'true', '#isInFlight'),
    ],
    1,
  ],
]
