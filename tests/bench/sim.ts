/** The speed of the simulator on one core. */
import { bundleSimulator } from '../../scripts/sim-bundle.ts'
import type * as CoreRun from '../sim/core/run.ts'
import type * as FullRun from '../sim/harness/run.ts'
import type { RunResult } from '../sim/harness/run-result.ts'
import type { Figures } from './figures.ts'

/** The first runs warm up the JIT and are not counted. */
const WARM = 20
const SEEDS = 100

/** Compiled as for `npm run sim` and the tests. */
export async function simulatorSpeed(): Promise<Figures> {
  const whole = await load<typeof FullRun>('tests/sim/harness/run.ts')
  const bare = await load<typeof CoreRun>('tests/sim/core/run.ts')
  const [ofWhole, ofBare] = [
    await timed((seed) => whole.runSeed({ seed })),
    await timed((seed) => bare.runCoreSeed({ seed })),
  ]
  return {
    sim_events_per_s: Math.round(ofWhole.events / ofWhole.seconds),
    sim_seeds_per_minute: Math.round((SEEDS / ofWhole.seconds) * 60),
    sim_bare_events_per_s: Math.round(ofBare.events / ofBare.seconds),
  }
}

async function load<T>(entry: string): Promise<T> {
  const code = await bundleSimulator(entry)
  return (await import(`data:text/javascript;base64,${Buffer.from(code).toString('base64')}`)) as T
}

async function timed(
  run: (seed: number) => Promise<RunResult>,
): Promise<{ readonly events: number; readonly seconds: number }> {
  let [startedAt, events] = [performance.now(), 0]
  for (let seed = 1; seed <= WARM + SEEDS; seed++) {
    if (seed === WARM + 1) [startedAt, events] = [performance.now(), 0]
    const { steps, violation } = await run(seed)
    if (violation !== null) throw new Error(`seed ${seed}: ${violation.invariant}`)
    events += steps
  }
  return { events, seconds: (performance.now() - startedAt) / 1_000 }
}
