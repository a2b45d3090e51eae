/** Runs the recovery simulation, optionally with mutants. */
import type * as Recovery from '../../shared/sim/recovery/run.ts'
import type { Patch } from '../mutants/mutant.ts'
import { plantIn } from '../mutants/plant.ts'

const ENTRY = 'shared/sim/recovery/run.ts'

export async function runSeeds(first: number, count: number): Promise<readonly Recovery.RecoveryResult[]> {
  const { runRecoverySeed } = await plantIn<typeof Recovery>(ENTRY)
  const results: Recovery.RecoveryResult[] = []
  for (let seed = first; seed < first + count; seed++) results.push(await runRecoverySeed({ seed }))
  return results
}

/** Each with the command that reproduces it. */
export function violationsIn(results: readonly Recovery.RecoveryResult[]): readonly string[] {
  return results.flatMap(({ seed, violation }) =>
    violation === null ? [] : `npm run sim -- --recovery --seed ${seed}: ${violation.law}: ${violation.detail}`,
  )
}

/** The first of `count` seeds that violates an invariant with these patches. Null if none does. */
export async function firstViolation(patches: readonly Patch[], first: number, count: number): Promise<Recovery.RecoveryResult | null> {
  const { runRecoverySeed } = await plantIn<typeof Recovery>(ENTRY, patches)
  for (let seed = first; seed < first + count; seed++) {
    const result = await runRecoverySeed({ seed })
    if (result.violation !== null) return result
  }
  return null
}
