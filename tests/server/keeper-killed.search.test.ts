import { test } from 'vitest'
import { expectEditsSurviveKills } from './keeper-killed.ts'

test(
  "K10: no agreed edit is lost or duplicated when the keeper's process is killed thirty times",
  { timeout: 600_000 },
  async () => {
    await expectEditsSurviveKills({ kills: 30, edits: 1_000 })
  },
)
