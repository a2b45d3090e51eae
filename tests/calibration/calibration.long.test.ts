/** Checks that elections of our core take as long, and fail as often, as published ones. `npm run calibrate` prints all results. */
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

  test.each(FIVE)(
    'the split-vote rate is within a percentage point of the formula for $servers servers, $available up, at relative latency $latency',
    (one) => {
      expect(Math.abs(measureSplitVotes(one, 10_000, false) - splitVoteRate(one))).toBeLessThan(0.01)
    },
    120_000,
  )

  test('E27: pre-vote with deferral cuts the split-vote rate to under a twentieth of the formula', () => {
    const one = FIVE[2]!
    expect(measureSplitVotes(one, 4_000, true)).toBeLessThan(splitVoteRate(one) / 20)
  }, 120_000)
})

describe('Figure 16', () => {
  test('election downtime matches Figure 16 (medians within 10%, tails within 1.7x), and wider timeout ranges shorten the tails', () => {
    const ours = FIGURE_16.map((one) => ({ ...one, ours: measureDowntime(one, LAN, 3_000, false) }))
    for (const { published, ours: own } of ours) {
      expect(Math.abs(own.p50 / published.p50 - 1)).toBeLessThan(0.1)
      for (const key of ['p99', 'max'] as const) expect(Math.abs(Math.log(own[key] / published[key]))).toBeLessThan(Math.log(1.7))
    }
    const [narrow, some, wide] = ours.map(({ ours: own }) => own)
    expect(some!.p50).toBeLessThan(wide!.p50)
    expect(wide!.p50).toBeLessThan(narrow!.p50)
    for (const key of ['p99', 'max'] as const) expect(narrow![key]).toBeGreaterThan(1.8 * Math.max(some![key], wide![key]))
  }, 120_000)

  test('E27: with pre-vote, tail downtime is under three quarters of the published value', () => {
    const wide = FIGURE_16[2]!
    const ours = measureDowntime(wide, LAN, 3_000, true)
    expect(Math.abs(ours.p50 / wide.published.p50 - 1)).toBeLessThan(0.1)
    for (const key of ['p99', 'max'] as const) expect(ours[key]).toBeLessThan(0.75 * wide.published[key])
  }, 120_000)
})
