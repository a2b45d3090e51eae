/** Full-stack runs in which frozen pages leave their list, and reopen it when they resume. */
import { expect, test } from 'vitest'
import { FIRST_SUSPEND_SEED } from './harness/fault-schedule.ts'
import { runSeed } from './harness/run.ts'
import { COUNTS } from './seed-counts.ts'

test('K5b: all invariants hold while tabs leave on a freeze and reopen beside their old client', async () => {
  let suspended = 0
  const trace = (line: string) => void (suspended += Number(line.endsWith('leaves, because it freezes')))
  for (let seed = FIRST_SUSPEND_SEED; seed < FIRST_SUSPEND_SEED + COUNTS.suspended; seed++) {
    expect((await runSeed({ seed, trace })).violation, `npm run sim -- --seed ${seed}`).toBeNull()
  }
  expect(suspended).toBeGreaterThan(COUNTS.suspended)
})
