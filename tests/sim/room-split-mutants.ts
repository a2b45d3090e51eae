/** The mutants that the simulation of a room that splits must kill. */
import { inFile, type Patch } from '../mutants/mutant.ts'
import { IN_ORDER, LOSS_REPORTED, STATE_STAYS, WITHIN_HISTORY } from './room/split-run.ts'

export const ROOM_SPLIT_MUTANTS: readonly [string, readonly string[], Patch][] = [
  ['an idle side keeps its state', [STATE_STAYS], inFile('reconciler')('newer === undefined', 'true', '#fastForward')],
  ['a command that threw counts', [STATE_STAYS], inFile('roomFork')('!noops.has(id)', 'true', 'ownWork')],
  [
    'a command that was never agreed counts',
    [STATE_STAYS],
    inFile('roomFork')('!uncommitted.has(id)', 'true', 'ownWork'),
  ],
  [
    'ticks fill the history',
    [WITHIN_HISTORY, STATE_STAYS],
    inFile('taskSession')("session.includes('_task-')", 'false'),
  ],
  [
    'a command overtakes one that waits for format 2',
    [IN_ORDER, WITHIN_HISTORY],
    inFile('admission')('&& !isBlocked', '', 'admit'),
  ],
  ['losses are not reported', [LOSS_REPORTED], inFile('roomStrategy')('!reported.has(node)', 'false')],
]
