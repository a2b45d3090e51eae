/** The mutants that the simulation of a room with a screen must kill. */
import { inFile, type Patch } from '../mutants/mutant.ts'
import { COMPANIONS, KEEPER_LEADS, ON_TIME } from './room/screen-run.ts'

export const ROOM_SCREEN_MUTANTS: readonly [string, (typeof COMPANIONS)[number], string, Patch][] = [
  [
    'phones vote in pairs beside a screen',
    'nothing',
    ON_TIME,
    inFile('keeperVoters')('withKeeperMajority(cluster, eligible)', 'eligible', 'assignVoterPairs'),
  ],
  [
    "another tab keeps the vote of the screen's browser",
    'tab in its browser',
    KEEPER_LEADS,
    inFile('autopilot')('isKeeper(cluster, member)', 'false', 'isSecondOnMachine'),
  ],
  [
    'a screen does not defer to a server',
    'server',
    KEEPER_LEADS,
    inFile('autopilotDriver')('rankKeepers(', '(', 'advise'),
  ],
]
