/** The upgrade simulation must find injected bugs. */
import { expect, test } from 'vitest'
import { ROOM_UPGRADE_MUTANTS } from './room-upgrade-mutants.ts'
import { searchUpgradeSeeds } from './room/upgrade-search.ts'

test.each(ROOM_UPGRADE_MUTANTS)('the upgrade simulation finds the mutant in which %s', async (_, patch, invariant) => {
  expect((await searchUpgradeSeeds([patch], 100)).at(-1)!.violation?.invariant).toMatch(invariant)
})
