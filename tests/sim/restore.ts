/** Runs the recovery simulation, optionally with mutants. */
import type * as Recovery from './restore/run.ts'
import type { Scenario } from './restore/scenario.ts'
import type { Violation } from '../../shared/sim/simulation.ts'
import type { Patch } from '../mutants/mutant.ts'
import { buildWithMutant } from '../mutants/inject.ts'

const ENTRY = 'tests/sim/restore/run.ts'

export async function runSeeds(
  first: number,
  count: number,
  isEncrypted = false,
): Promise<readonly Recovery.RecoveryResult[]> {
  const { runRecoverySeed } = await buildWithMutant<typeof Recovery>(ENTRY)
  const results: Recovery.RecoveryResult[] = []
  const fixed = isEncrypted ? { isEncrypted } : {}
  for (let seed = first; seed < first + count; seed++) results.push(await runRecoverySeed({ seed, fixed }))
  return results
}

/** Describes each violation, with the command that reproduces it. */
export function violationsIn(results: readonly Recovery.RecoveryResult[], flag = 'restore'): readonly string[] {
  return results.flatMap(({ seed, violation }) =>
    violation === null ? [] : `npm run sim -- --${flag} --seed ${seed}: ${violation.invariant}: ${violation.detail}`,
  )
}

/** The first violation with these patches, from seed 1 on. Null if there is none in `count` seeds. */
export async function firstViolation(
  patches: readonly Patch[],
  fixed: Partial<Scenario>,
  count: number,
): Promise<Violation | null> {
  const { runRecoverySeed } = await buildWithMutant<typeof Recovery>(ENTRY, patches)
  for (let seed = 1; seed <= count; seed++) {
    const { violation } = await runRecoverySeed({ seed, fixed })
    if (violation !== null) return violation
  }
  return null
}
