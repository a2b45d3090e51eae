/** The simulation of a room with a screen must find injected bugs. */
import { expect, test } from 'vitest'
import { buildWithMutant } from '../mutants/inject.ts'
import { inFile, type Patch } from '../mutants/mutant.ts'
import type * as Screen from './room/screen-run.ts'
import { COMPANIONS, KEEPER_LEADS, ON_TIME } from './room/screen-run.ts'

const MUTANT_SEEDS = 8

test.each<[string, (typeof COMPANIONS)[number], string, Patch]>([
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
])('the screen simulation finds a violation if %s', async (_, companion, invariant, patch) => {
  const { runScreenSeed } = await buildWithMutant<typeof Screen>('tests/sim/room/screen-run.ts', [patch])
  let found: string | undefined
  for (let k = 1; k <= MUTANT_SEEDS && found === undefined; k++) {
    found = (await runScreenSeed({ seed: k * COMPANIONS.length + COMPANIONS.indexOf(companion) })).violation?.invariant
  }
  expect(found).toBe(invariant)
})
