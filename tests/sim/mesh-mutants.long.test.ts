import { expect, test } from 'vitest'
import { inFile } from '../mutants/mutant.ts'
import { search } from './mesh.ts'

/** The first world that shows the mistake ends the search. */
const SEEDS = 20

test('not everybody agrees where frames take no long way', async () => {
  const nowhere = inFile('ways')(
    "if (this.#neighbours.has(tab) && this.#isNearUsed(tab)) return 'near'",
    'if (tab.length > 0) return null',
    'to',
  )
  const { broken } = await search([nowhere], SEEDS, true)
  expect(broken).toHaveLength(1)
  expect(broken[0]).toContain('progress once all is well')
})
