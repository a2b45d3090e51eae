import { expect, test } from 'vitest'
import { searchUpgradeSeeds } from './room/upgrade-search.ts'
import { COUNTS } from './seed-counts.ts'

test('O4: among mixed versions, a newer page writes within seconds or says why it waits, and the lead does not pass back', async () => {
  const results = await searchUpgradeSeeds([], COUNTS.roomUpgrades)
  expect(results.filter(({ violation }) => violation !== null)).toEqual([])
  expect(results.flatMap(({ cases }) => cases)).toEqual(
    expect.arrayContaining(['reload', 'tab', 'browser', 'slow', 'failing', 'a guest waits', 'an older library delays']),
  )
})
