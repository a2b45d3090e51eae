/** The simulation of a room with a screen must find injected bugs. */
import { expect, test } from 'vitest'
import { buildWithMutant } from '../mutants/inject.ts'
import type * as Screen from './room/screen-run.ts'
import { COMPANIONS } from './room/screen-run.ts'
import { ROOM_SCREEN_MUTANTS } from './room-screen-mutants.ts'

const MUTANT_SEEDS = 8

test.each(ROOM_SCREEN_MUTANTS)(
  'the screen simulation finds a violation if %s',
  async (_, companion, invariant, patch) => {
    const { runScreenSeed } = await buildWithMutant<typeof Screen>('tests/sim/room/screen-run.ts', [patch])
    let found: string | undefined
    for (let k = 1; k <= MUTANT_SEEDS && found === undefined; k++) {
      found = (await runScreenSeed({ seed: k * COMPANIONS.length + COMPANIONS.indexOf(companion) })).violation
        ?.invariant
    }
    expect(found).toBe(invariant)
  },
)
