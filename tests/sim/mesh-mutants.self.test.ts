import { expect, test } from 'vitest'
import { searchMeshSeeds } from './mesh.ts'
import { NO_BULK_QUEUE_TIME, NO_RELAY } from './mesh-mutants.ts'
import { SAME_COUNT } from './room/run.ts'

/** Maximum number of seeds. The search stops at the first that kills the mutant. */
const SEEDS = 20

test.each([NO_RELAY])('the mesh simulation fails its liveness check when relaying is disabled', async (noRelay) => {
  const { broken } = await searchMeshSeeds([noRelay], SEEDS, true)
  expect(broken).toHaveLength(1)
  expect(broken[0]).toContain('progress once all is well')
})

test('R20b: the mesh simulation finds a stalled room when queued bulk data counts as lost', async () => {
  const { broken } = await searchMeshSeeds([NO_BULK_QUEUE_TIME], SEEDS, true)
  expect(broken).toHaveLength(1)
  expect(broken[0]).toContain(SAME_COUNT)
})
