/** One run of a room in which leaders end, stall and are cut off while people count. */
import type { Millis } from '../../../shared/host/ports.ts'
import type { Prng } from '../../../shared/sim/prng.ts'
import { profileOf } from '../recovery/run.ts'
import type { SimPage } from '../../../shared/sim/page.ts'
import type { RunResult } from '../harness/run-result.ts'
import { Simulation } from '../../../shared/sim/simulation.ts'
import type { Trace } from '../../../shared/sim/simulation.ts'
import { counterOf } from './counter.ts'
import { RoomBrowsers } from './browsers.ts'

export type CountedVerdict = Pick<RunResult, 'seed' | 'violation' | 'steps' | 'answered'>

const BUDGET = 200_000
const TROUBLE: Millis = 30_000
const SETTLE: Millis = 60_000
const MACHINES_MAX = 4

export async function runCountedSeed({ seed, trace }: { readonly seed: number; readonly trace?: Trace }): Promise<CountedVerdict> {
  const simulation = new Simulation({ seed, budget: BUDGET, trace: trace ?? null })
  const hall = new RoomBrowsers(simulation, { ...profileOf(seed), restAfter: Infinity })
  const prng = simulation.prng('people')
  void hall.foundRoom(hall.newMachine())
  await simulation.run(2_000)
  for (let k = prng.below(3); k >= 0; k--) hall.open(hall.newMachine())
  await simulation.run(6_000)
  live(hall, prng, simulation.now + TROUBLE)
  await simulation.run(simulation.now + TROUBLE)
  await demandSameCount(hall)
  return { seed, violation: simulation.violation, steps: simulation.steps, answered: hall.answers.size }
}

/** Random events, one after the other, until `end`. */
function live(hall: RoomBrowsers, prng: Prng, end: Millis): void {
  const { simulation, network } = hall
  const later = (run: () => void): void => void simulation.after(prng.between(100, 5_000), () => simulation.now < end && run())
  const cutOff = (alone: SimPage): void => {
    const barrier = (from: { name: string }, to: { name: string }): boolean => (from.name === alone.name) !== (to.name === alone.name)
    network.block(barrier)
    later(() => network.free(barrier))
  }
  const happen = (): void => {
    if (simulation.now >= end) return
    for (const page of hall.pages) for (let k = prng.below(4); k > 0; k--) hall.add(page)
    const leader = hall.pages.find(({ nodes }) => nodes.some(({ role }) => role.name === 'leader'))
    const page = prng.chance(0.6) ? leader : hall.pages[prng.below(hall.pages.length + 1)]
    const kind = prng.below(100)
    if (kind < 50 && page !== undefined) {
      if (kind < 8) page.leave()
      else if (kind < 20) page.crash()
      else if (kind < 30) {
        page.freeze()
        later(() => page.thaw())
      } else cutOff(page)
    } else if (kind < 70) reopen(hall, prng)
    simulation.after(prng.between(10, 1_000), happen)
  }
  happen()
}

function reopen(hall: RoomBrowsers, prng: Prng): void {
  const closed = hall.machines.filter(({ pages }) => pages.length === 0)
  if (closed.length > 0) {
    const machine = prng.pick(closed)
    hall.open(machine, machine.tabs[0])
  } else if (hall.machines.length < MACHINES_MAX) hall.open(hall.newMachine())
}

/** All are back and connected. Nothing waits, and all show the same count, which is no less than any answer. */
async function demandSameCount(hall: RoomBrowsers): Promise<void> {
  const { simulation, network, machines } = hall
  network.heal()
  for (const page of hall.pages) page.thaw()
  for (const machine of machines) if (machine.pages.length === 0) hall.open(machine, machine.tabs[0])
  const isDone = (): boolean =>
    hall.pages.every((page) => hall.lifeOf(page)?.proposals.count === 0) && new Set(hall.counts).size === 1 && hall.counts[0]! > 0
  const end = simulation.now + SETTLE
  while (simulation.violation === null && !isDone() && simulation.now < end) await simulation.run(simulation.now + 100)
  if (simulation.violation !== null) return
  if (!isDone()) return simulation.fail('all come to the same count', hall.counts.join())
  hall.commands.checkFinal(counterOf(hall.lifeOf(hall.pages[0]!)?.replica))
  const most = Math.max(...[...hall.answers].map(Number))
  if (hall.counts[0]! < most) simulation.fail('no answer is lost', `${most} was answered, and the count is ${hall.counts[0]!}`)
}
