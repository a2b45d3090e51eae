import { test } from 'vitest'
import { KEEP_KINDS } from '../support/node-tab.ts'
import { expectEditsSurviveKills } from './keeper-killed.ts'

test.each(KEEP_KINDS)(
  'K10: no agreed edit is lost or duplicated when the server is killed thirty times (%s)',
  { timeout: 600_000 },
  async (kind) => {
    await expectEditsSurviveKills({ kind, kills: 30, edits: 1_000 })
  },
)
