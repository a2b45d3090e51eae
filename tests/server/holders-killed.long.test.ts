import { test } from 'vitest'
import { newFolder } from './folders.ts'
import { expectRecordsSurviveKills } from './holders-killed.ts'

test(
  'K43: a server that is killed while fifty holders append has every acknowledged record in its folder, and no partial one',
  { timeout: 180_000 },
  async () => {
    await expectRecordsSurviveKills(newFolder())
  },
)
