import { test } from 'vitest'
import { expectRecordsSurviveKills } from './holders-killed.ts'
import { STORES } from './stores.ts'

test.each(STORES)(
  'K43: a server that is killed while fifty holders append has every acknowledged record in $name, and no partial one',
  { timeout: 180_000 },
  async (store) => {
    await expectRecordsSurviveKills(await store.create())
  },
)
