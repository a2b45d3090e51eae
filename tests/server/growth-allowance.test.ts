import { expect, test } from 'vitest'
import { GrowthAllowance } from '../../server/keeper/growth-allowance.ts'
import { DAY } from '../../server/keeper/limits.ts'
import { MEGABYTE } from '../../server/signaling/limits.ts'

test('K56: an address that spends its whole allowance every day needs over two weeks to fill a gigabyte', () => {
  let [free, days] = [1_024 * MEGABYTE, 0]
  const allowance = new GrowthAllowance(
    () => free,
    () => days * DAY,
  )
  expect(allowance.leftFor('a')).toBe(256 * MEGABYTE)
  for (; free > 0; days++) {
    const bytes = allowance.leftFor('a')
    allowance.add('a', bytes)
    free -= bytes
    expect([allowance.leftFor('a'), allowance.leftFor('b') > 0]).toEqual([0, true])
  }
  expect(days).toBe(19)
})
