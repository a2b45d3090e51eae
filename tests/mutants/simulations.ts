/** Runs simulated worlds with a planted mistake. */
import type { Mutant } from './mutant.ts'
import type { Verdict } from '../sim/harness/run-result.ts'
import { plant, plantBare } from './inject.ts'

/** How many worlds were run, and the law that the last one broke. Null if none did. */
export interface Swarmed {
  readonly seeds: number
  readonly law: string | null
}

export type Worlds = 'whole' | 'bare'

/** True for code that runs in whole worlds. Their links are simulated. */
export function isInWorlds({ patches }: Mutant): boolean {
  return patches.every(({ file }) => file.startsWith('shared/') && !file.startsWith('shared/mesh/'))
}

/** True for code that runs in bare worlds: the core without the autopilot. */
export function isInCore({ patches }: Mutant): boolean {
  return patches.every(({ file }) => file.startsWith('shared/raft/'))
}

/** Runs the worlds of seeds `from` to `to`. `ended` is called after each. */
export async function swarm(mutant: Mutant, worlds: Worlds, from: number, to: number, ended: () => void): Promise<Swarmed> {
  let rejected: string | null = null
  const hear = (): void => {
    rejected = 'a promise was rejected'
  }
  process.on('unhandledRejection', hear)
  process.on('uncaughtException', hear)
  try {
    const run = await runnerOf(mutant, worlds)
    for (let seed = from; seed <= to; seed++) {
      const law = await run({ seed }).then(({ violation }) => violation?.law ?? null, String)
      ended()
      if (law !== null || rejected !== null) return { seeds: seed, law: law ?? rejected }
    }
    return { seeds: to, law: null }
  } finally {
    process.off('unhandledRejection', hear)
    process.off('uncaughtException', hear)
  }
}

async function runnerOf(mutant: Mutant, worlds: Worlds): Promise<(options: { readonly seed: number }) => Promise<Verdict>> {
  return worlds === 'whole' ? (await plant(mutant)).runSeed : (await plantBare(mutant)).runBareSeed
}
