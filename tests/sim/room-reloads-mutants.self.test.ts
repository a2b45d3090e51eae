/** The simulation of rooms with reloads must find injected bugs. */
import { expect, test } from 'vitest'
import { buildWithMutant } from '../mutants/inject.ts'
import type * as Reloads from './kept-room/reloads.ts'
import { ROOM_RELOAD_MUTANTS } from './room-reloads-mutants.ts'

const MUTANT_SEEDS = 30

test.each(ROOM_RELOAD_MUTANTS)('the reload simulation finds a violation if %s', async (_, invariant, patch) => {
  const { runReloadSeed } = await buildWithMutant<typeof Reloads>('tests/sim/kept-room/reloads.ts', [patch])
  let found: string | undefined
  for (let seed = 1; seed <= MUTANT_SEEDS && found === undefined; seed++) {
    found = (await runReloadSeed({ seed })).violation?.invariant
  }
  expect(found).toBe(invariant)
})
