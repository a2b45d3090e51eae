/** Runs the real mesh code in simulations in which two browsers never connect directly, so that frames are relayed. */
import { expect, test } from 'vitest'
import { searchMeshSeeds } from './mesh.ts'
import { FIRST_GROUP_SEED, runMeshSeed } from './mesh/run.ts'
import { COUNTS } from './seed-counts.ts'

test('N7, N10, N15: all invariants hold and all tabs agree when two browsers can never connect directly', async () => {
  const { broken, carried, byServer } = await searchMeshSeeds([], COUNTS.meshed)
  expect(broken).toEqual([])
  expect(carried).toBeGreaterThan(5 * COUNTS.meshed)
  expect(byServer).toBeGreaterThan(5 * COUNTS.meshed)
})

test('N10, N15, N16: all invariants hold and all tabs agree with more than nine tabs, of which some are blocked', async () => {
  for (let seed = FIRST_GROUP_SEED; seed < FIRST_GROUP_SEED + COUNTS.meshed; seed++) {
    const { violation, mostTabs, byServer } = await runMeshSeed({ seed })
    expect(violation, `npm run sim -- --mesh --seed ${seed}`).toBeNull()
    expect(mostTabs).toBeGreaterThan(9)
    expect(byServer).toBeGreaterThan(0)
  }
})
