/** The opening simulation of rooms, and the mutants that it must kill. */
import { expect, test } from 'vitest'
import { buildWithMutant } from '../mutants/inject.ts'
import type { Patch } from '../mutants/mutant.ts'
import * as Opening from './room/opening-run.ts'
import { ROOM_OPENING_MUTANTS } from './room-opening-mutants.ts'

const SEEDS = Number(process.env['OPENINGS'] ?? 6)
/** Stops at the first violation. */
async function search(patches: readonly Patch[]): Promise<readonly Opening.OpeningResult[]> {
  const { runOpeningSeed } = await buildWithMutant<typeof Opening>('tests/sim/room/opening-run.ts', patches)
  const results: Opening.OpeningResult[] = []
  for (let seed = 1; seed <= SEEDS && !results.at(-1)?.violation; seed++) results.push(await runOpeningSeed(seed))
  return results
}

test('O25: under faults, a room opens with everything that was agreed before the call, often before admission', async () => {
  const results = await search([])
  expect(results.filter(({ violation }) => violation !== null)).toEqual([])
  expect(results.reduce((sum, { early }) => sum + early, 0)).toBeGreaterThan(SEEDS)
})

test.each(ROOM_OPENING_MUTANTS)(
  'the opening simulation finds a stale state with the mutant in which %s',
  async (_, patch) => {
    expect((await search([patch])).at(-1)?.violation?.invariant).toBe(Opening.OPENS_CURRENT)
  },
)
