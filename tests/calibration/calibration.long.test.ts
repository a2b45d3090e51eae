/**
 * Checks that elections of our core take as long, and fail as often, as published ones. `npm run calibrate` prints all
 * results.
 */
import { describe, expect, test } from 'vitest'
import { FIGURE_16, LAN, SPLIT_CASES, measureDowntime, measureSplitVotes, splitVoteRate } from './figures.ts'

const FIVE = SPLIT_CASES.filter(({ servers }) => servers === 5)

describe('thesis 9.2 split votes', () => {
  test('the split-vote formula reproduces the rates quoted in the dissertation', () => {
    const [one, ten, twenty, half] = FIVE.map(splitVoteRate)
    expect(one).toBeCloseTo(0.0006, 4)
    expect(ten).toBeCloseTo(0.052, 3)
    expect(twenty).toBeCloseTo(0.181, 3)
    expect(half).toBeCloseTo(0.488, 3)
  })

  test('the split-vote rate is within a percentage point of the formula when only a bare majority is up', () => {
    const one = FIVE[3]!
    expect(Math.abs(measureSplitVotes(one, 10_000, false) - splitVoteRate(one))).toBeLessThan(0.01)
  })

  test('E27: pre-vote with deferral cuts the split-vote rate to under a twentieth of the formula', () => {
    const one = FIVE[2]!
    expect(measureSplitVotes(one, 4_000, true)).toBeLessThan(splitVoteRate(one) / 20)
  })
})

describe('Figure 16', () => {
  test('median election downtime is within 10% of Figure 16 for timeouts of 150 to 300 ms', () => {
    const wide = FIGURE_16[2]!
    expect(Math.abs(measureDowntime(wide, LAN, 1_000, false).p50 / wide.published.p50 - 1)).toBeLessThan(0.1)
  })

  test('E27: with pre-vote, tail downtime is under three quarters of the published value', () => {
    const wide = FIGURE_16[2]!
    const ours = measureDowntime(wide, LAN, 3_000, true)
    expect(Math.abs(ours.p50 / wide.published.p50 - 1)).toBeLessThan(0.1)
    for (const key of ['p99', 'max'] as const) expect(ours[key]).toBeLessThan(0.75 * wide.published[key])
  })
})
