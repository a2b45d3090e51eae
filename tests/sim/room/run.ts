/** One run of the room simulation: leaders stop, freeze and are partitioned while users increment a counter. */
import type { Millis } from '../../../shared/host/ports.ts'
import type { Prng } from '../../../shared/sim/prng.ts'
import { profileOf } from '../recovery/run.ts'
import type { SimPage } from '../../../shared/sim/page.ts'
import type { RunResult } from '../harness/run-result.ts'
import { Simulation } from '../../../shared/sim/simulation.ts'
import type { Trace } from '../../../shared/sim/simulation.ts'
import { counterOf } from './counter.ts'
import { RoomBrowsers } from './browsers.ts'
import { randomScreens } from './random-screens.ts'
import type { Browsers } from '../recovery/browsers.ts'

export type RoomRunResult = Pick<RunResult, 'seed' | 'violation' | 'steps' | 'answered'>

export const SAME_COUNT = 'all come to the same count'

const BUDGET = 200_000
const FAULT_PHASE_MS: Millis = 30_000
const SETTLE: Millis = 60_000
const MACHINES_MAX = 4

export async function runRoomSeed({
  seed,
  trace,
}: {
  readonly seed: number
  readonly trace?: Trace
}): Promise<RoomRunResult> {
  const simulation = new Simulation({ seed, budget: BUDGET, trace: trace ?? null })
  const browsers = new RoomBrowsers(simulation, { ...profileOf(seed), restAfter: Infinity })
  browsers.screens = randomScreens(simulation)
  const prng = simulation.prng('people')
  void browsers.createRoom(browsers.newMachine())
  await simulation.run(2_000)
  for (let k = prng.below(3); k >= 0; k--) browsers.open(browsers.newMachine())
  await simulation.run(6_000)
  runWorkload(browsers, prng, simulation.now + FAULT_PHASE_MS)
  await simulation.run(simulation.now + FAULT_PHASE_MS)
  await checkSameCount(browsers)
  return { seed, violation: simulation.violation, steps: simulation.steps, answered: browsers.answers.size }
}

/** Schedules random commands and faults, one after another, until `end`. */
export function runWorkload(
  browsers: Browsers & Pick<RoomBrowsers, 'add'>,
  prng: Prng,
  end: Millis,
  machinesMax = MACHINES_MAX,
): void {
  const { simulation, network } = browsers
  const later = (run: () => void): void =>
    void simulation.after(prng.between(100, 5_000), () => simulation.now < end && run())
  const cutOff = (alone: SimPage): void => {
    const barrier = (from: { name: string }, to: { name: string }): boolean =>
      (from.name === alone.name) !== (to.name === alone.name)
    network.block(barrier)
    later(() => network.free(barrier))
  }
  const step = (): void => {
    if (simulation.now >= end) return
    for (const page of browsers.pages) for (let k = prng.below(4); k > 0; k--) browsers.add(page)
    const leader = browsers.pages.find(({ nodes }) => nodes.some(({ role }) => role.name === 'leader'))
    const page = prng.chance(0.6) ? leader : browsers.pages[prng.below(browsers.pages.length + 1)]
    const kind = prng.below(100)
    if (kind < 50 && page !== undefined) {
      if (kind < 8) page.leave()
      else if (kind < 20) page.crash()
      else if (kind < 30) {
        page.freeze()
        later(() => page.thaw())
      } else cutOff(page)
    } else if (kind < 70) reopen(browsers, prng, machinesMax)
    simulation.after(prng.between(10, 1_000), step)
  }
  step()
}

function reopen(browsers: Browsers, prng: Prng, machinesMax: number): void {
  const closed = browsers.machines.filter(({ pages }) => pages.length === 0)
  if (closed.length > 0) {
    const machine = prng.pick(closed)
    browsers.open(machine, machine.tabs[0])
  } else if (browsers.machines.length < machinesMax) browsers.open(browsers.newMachine())
}

/**
 * Heals everything, then checks that nothing stays pending and that all pages show the same count, which is at least
 * the highest answer.
 */
export async function checkSameCount(browsers: RoomBrowsers, within = SETTLE): Promise<void> {
  const { simulation, network, machines } = browsers
  network.heal()
  for (const page of browsers.pages) page.thaw()
  for (const machine of machines) if (machine.pages.length === 0) browsers.open(machine, machine.tabs[0])
  const isDone = (): boolean =>
    browsers.pages.every((page) => browsers.clientOf(page)?.proposals.count === 0) &&
    new Set(browsers.counts).size === 1 &&
    browsers.counts[0]! > 0
  const end = simulation.now + within
  while (simulation.violation === null && !isDone() && simulation.now < end) await simulation.run(simulation.now + 100)
  if (simulation.violation !== null) return
  if (!isDone()) return simulation.fail(SAME_COUNT, browsers.counts.join())
  browsers.commands.checkFinal(counterOf(browsers.clientOf(browsers.pages[0]!)?.replica))
  const most = Math.max(...[...browsers.answers].map(Number))
  if (browsers.counts[0]! < most) {
    simulation.fail('no answer is lost', `${most} was answered, and the count is ${browsers.counts[0]!}`)
  }
}
