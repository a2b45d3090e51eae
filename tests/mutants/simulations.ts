/** Runs simulations with a mutant. */
import type { Mutant } from './mutant.ts'
import type { RunResult } from '../sim/harness/run-result.ts'
import { inject, injectIntoCore } from './inject.ts'

/** How many simulations were run, and the invariant that the last one broke. Null if none did. */
export interface SeedSearch {
  readonly seeds: number
  readonly invariant: string | null
}

export type Simulations = 'whole' | 'bare'

/** True for code that runs in full-stack simulations. Their links are simulated. */
export function isInSimulations({ patches }: Mutant): boolean {
  return patches.every(({ file }) => file.startsWith('shared/') && !file.startsWith('shared/mesh/'))
}

/** True for code that runs in core-only simulations: the core without the autopilot. */
export function isInCore({ patches }: Mutant): boolean {
  return patches.every(({ file }) => file.startsWith('shared/raft/'))
}

/** Runs the simulations of seeds `from` to `to`. `ended` is called after each. */
export async function searchSeeds(
  mutant: Mutant,
  simulations: Simulations,
  from: number,
  to: number,
  ended: () => void,
): Promise<SeedSearch> {
  let rejected: string | null = null
  const hear = (): void => {
    rejected = 'a promise was rejected'
  }
  process.on('unhandledRejection', hear)
  process.on('uncaughtException', hear)
  try {
    const run = await runnerOf(mutant, simulations)
    for (let seed = from; seed <= to; seed++) {
      const invariant = await run({ seed }).then(({ violation }) => violation?.invariant ?? null, String)
      ended()
      if (invariant !== null || rejected !== null) return { seeds: seed, invariant: invariant ?? rejected }
    }
    return { seeds: to, invariant: null }
  } finally {
    process.off('unhandledRejection', hear)
    process.off('uncaughtException', hear)
  }
}

async function runnerOf(
  mutant: Mutant,
  simulations: Simulations,
): Promise<(options: { readonly seed: number }) => Promise<RunResult>> {
  return simulations === 'whole' ? (await inject(mutant)).runSeed : (await injectIntoCore(mutant)).runCoreSeed
}
