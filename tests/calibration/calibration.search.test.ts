/**
 * Compares tens of thousands of simulated elections with the published distributions. `npm run calibrate` prints all
 * results.
 */
import { expect, test } from 'vitest'
import { FIGURE_16, LAN, SPLIT_CASES, measureDowntime, measureSplitVotes, splitVoteRate } from './figures.ts'

const FIVE = SPLIT_CASES.filter(({ servers }) => servers === 5)

test.each(FIVE)(
  'the split-vote rate is within a percentage point of the formula for $servers servers, $available up, at relative latency $latency',
  (one) => {
    expect(Math.abs(measureSplitVotes(one, 10_000, false) - splitVoteRate(one))).toBeLessThan(0.01)
  },
  120_000,
)

test('election downtime matches Figure 16 (medians within 10%, tails within 1.7x), and wider timeout ranges shorten the tails', () => {
  const ours = FIGURE_16.map((one) => ({ ...one, ours: measureDowntime(one, LAN, 3_000, false) }))
  for (const { published, ours: own } of ours) {
    expect(Math.abs(own.p50 / published.p50 - 1)).toBeLessThan(0.1)
    for (const key of ['p99', 'max'] as const) {
      expect(Math.abs(Math.log(own[key] / published[key]))).toBeLessThan(Math.log(1.7))
    }
  }
  const [narrow, some, wide] = ours.map(({ ours: own }) => own)
  expect(some!.p50).toBeLessThan(wide!.p50)
  expect(wide!.p50).toBeLessThan(narrow!.p50)
  for (const key of ['p99', 'max'] as const) {
    expect(narrow![key]).toBeGreaterThan(1.8 * Math.max(some![key], wide![key]))
  }
}, 120_000)
