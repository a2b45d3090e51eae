/**
 * The simulation of a room that splits and meets again must find injected bugs. All of them were the behaviour of
 * 0.4.0 or 0.5.0.
 */
import { expect, test } from 'vitest'
import { inFile, type Patch } from '../mutants/mutant.ts'
import { searchSplits } from './room.ts'
import { IN_ORDER, LOSS_REPORTED, STATE_STAYS, WITHIN_HISTORY } from './room/split-run.ts'

/** Few seeds have one side at each format. Starting at one of them keeps the search short. */
const FIRST_SEED = 18
const MUTANT_SEEDS = 40

test.each<[string, readonly string[], Patch]>([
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
])('the split simulation finds a violation if %s', async (_, invariants, patch) => {
  const last = (await searchSplits([patch], FIRST_SEED, MUTANT_SEEDS)).at(-1)
  expect(invariants).toContain(last?.violation?.invariant)
})
