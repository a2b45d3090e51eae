/** Runs the real mesh code in simulations in which two browsers never connect directly, so that frames are relayed. */
import { expect, test } from 'vitest'
import { searchMeshSeeds } from './mesh.ts'
import { COUNTS } from './seed-counts.ts'

test('N7, N10, N15: all invariants hold and all tabs agree when two browsers can never connect directly', async () => {
  const { broken, carried, byServer } = await searchMeshSeeds([], COUNTS.meshed)
  expect(broken).toEqual([])
  expect(carried).toBeGreaterThan(5 * COUNTS.meshed)
  expect(byServer).toBeGreaterThan(5 * COUNTS.meshed)
})
