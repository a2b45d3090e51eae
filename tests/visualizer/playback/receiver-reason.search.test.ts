/** Checks recorded reasons against the real core, in practice runs with random faults. */
import { expect, test } from 'vitest'
import { checkReasons, practiceOf, recordRun } from './receiver-reason.ts'

const SEEDS = Array.from({ length: 16 }, (_, k) => k + 1)

test.each(SEEDS)(
  'in a practice run with random faults, every reason is what the receiver did (seed %i)',
  async (seed) => {
    const runs = [await recordRun(practiceOf(seed))]
    expect(checkReasons('timeline', runs).get('unknown') ?? 0).toBe(0)
    if (seed <= 4) expect(checkReasons('plain', runs).size).toBeGreaterThan(0)
  },
  60_000,
)
