import { test } from 'vitest'
import { expectRecordsSurviveKills } from './holders-killed.ts'
import { describeEachStore } from './stores.ts'

describeEachStore((store) => {
  test(
    'K43: a server that is killed while fifty holders append has every acknowledged record, and no partial one',
    { timeout: 180_000 },
    async () => {
      await expectRecordsSurviveKills(await store.create())
    },
  )
})
