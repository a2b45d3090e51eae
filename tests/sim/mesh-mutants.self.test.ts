import { expect, test } from 'vitest'
import { inFile } from '../mutants/mutant.ts'
import { searchMeshSeeds } from './mesh.ts'

/** Maximum number of seeds. The search stops at the first that kills the mutant. */
const SEEDS = 20

const NO_RELAY = inFile('relayRouter')(
  "if (this.#localTabs.has(tab) && this.#usesLocalChannel(tab)) return 'near'",
  'if (tab.length > 0) return null',
  'pathTo',
)

test.each([NO_RELAY])('the mesh simulation fails its liveness check when relaying is disabled', async (noRelay) => {
  const { broken } = await searchMeshSeeds([noRelay], SEEDS, true)
  expect(broken).toHaveLength(1)
  expect(broken[0]).toContain('progress once all is well')
})
