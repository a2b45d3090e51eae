import { expect, test } from 'vitest'
import { runSeeds, violationsIn } from './restore.ts'
import { COUNTS } from './seed-counts.ts'

const SEEDS = COUNTS.recovery

test.each([
  { kind: 'readable', flag: 'restore' },
  { kind: 'encrypted', flag: 'restore-encrypted' },
])(
  'G10 to G13, K12, K20: after storage faults, Keep and Stop, all members have the same state and no agreed edit is lost silently ($kind keeper)',
  async ({ kind, flag }) => {
    const results = await runSeeds(1, SEEDS, kind === 'encrypted')
    const total = (what: 'survivors' | 'restored' | 'clusters'): number =>
      results.reduce((sum, result) => sum + result[what], 0)
    expect(violationsIn(results, flag)).toEqual([])
    expect(total('survivors')).toBeGreaterThan(5 * SEEDS)
    expect(total('restored')).toBeGreaterThan(SEEDS / 2)
    expect(total('clusters')).toBeGreaterThan(SEEDS)
  },
)
