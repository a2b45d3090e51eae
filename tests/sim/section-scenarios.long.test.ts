import { expect, test } from 'vitest'
import { searchQuorumLossSeeds } from './recovery.ts'

test('G15a: a list with sections that was forced into several clusters merges into one, and no item changes section', async () => {
  const { broken, unions, sectionCommands } = await searchQuorumLossSeeds([], 17, 1, false, { hasSections: true })
  expect(broken).toEqual([])
  expect(unions).toBeGreaterThan(0)
  expect(sectionCommands).toBeGreaterThan(5)
})
