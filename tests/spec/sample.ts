/** Runs a simulation and checks every transition of every node against the specification. */
import { plainTransition } from '../../shared/host/transition.ts'
import type { runSeed } from '../sim/harness/run.ts'
import type { RunOptions, FullStackResult } from '../sim/harness/run.ts'
import { Check } from './check.ts'
import { observe } from './observe.ts'

/** `run` may come from a build of the simulator with a mutant injected. */
export async function checkSimulation(
  run: typeof runSeed,
  options: RunOptions,
): Promise<{ readonly check: Check; readonly verdict: FullStackResult }> {
  const check = new Check()
  const verdict = await run({ ...options, transition: (transition) => check.see(observe(plainTransition(transition))) })
  return { check, verdict }
}
