import { test } from 'vitest'
import { hasRedis } from '../support/redis.ts'
import { expectEditsSurviveServerKills, TIMEOUT_MS } from './redis-server-killed.ts'

test.runIf(hasRedis)(
  'every agreed edit is in every tab exactly once when three servers that share a Redis are each killed once',
  { timeout: TIMEOUT_MS },
  async () => {
    await expectEditsSurviveServerKills(3)
  },
)
