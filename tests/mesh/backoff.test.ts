import fc from '../support/fast-check.ts'
import { expect, test } from 'vitest'
import { remainingFailures, RETRY, retryDelay } from '../../shared/mesh/backoff.ts'

test('the reconnect delay doubles up to ten seconds, with full jitter', async () => {
  expect([0, 1, 2, 3, 20, 1_000].map((failures) => Math.round(retryDelay(failures, 1)))).toEqual([
    250, 500, 1_000, 2_000, 10_000, 10_000,
  ])
  await fc.assert(
    fc.property(fc.nat(), fc.double({ min: 0, max: 1, maxExcluded: true, noNaN: true }), (failures, random) => {
      const delay = retryDelay(failures, random)
      expect(delay >= RETRY.least && delay <= RETRY.max).toBe(true)
    }),
  )
})

test('a link that stayed up for a minute resets the failure count', () => {
  expect([remainingFailures(5, 59_999), remainingFailures(5, 60_000)]).toEqual([5, 0])
})
