import { test } from 'vitest'
import { expectEditsSurviveKills } from './keeper-killed.ts'

test(
  "K10: no agreed edit is lost or duplicated when the keeper's process is killed five times",
  { timeout: 180_000 },
  async () => {
    await expectEditsSurviveKills({ kills: 5, edits: 200 })
  },
)
