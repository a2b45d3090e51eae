/** Each mutant removes a rule of rooms that the server keeps. The seeds of `npm test -- --all` must kill it. */
import { expect, test } from 'vitest'
import { buildWithMutant } from '../mutants/inject.ts'
import { KEPT_ROOMS } from '../mutants/kept-rooms.ts'
import type * as Run from './kept-room/run.ts'
import { GATE_COUNTS } from './seed-counts.ts'

test.each(KEPT_ROOMS)('$name: the simulation of kept rooms kills this mutant', async ({ patches, invariant }) => {
  const { runKeptRoomSeed } = await buildWithMutant<typeof Run>('tests/sim/kept-room/run.ts', patches)
  let violated: string | undefined
  for (let seed = 1; seed <= GATE_COUNTS.keptRooms && violated === undefined; seed++) {
    violated = (await runKeptRoomSeed({ seed })).violation?.invariant
  }
  expect(violated).toMatch(invariant)
})
