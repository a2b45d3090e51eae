/**
 * One run with a keeper: a member on a server that seldom stops, and phones that are hidden, freeze, vanish and return. While the keeper
 * runs, nobody who is linked with it may wait (A17).
 */
import type { Millis } from '../../../shared/host/ports.ts'
import { CheckedBrowsers } from '../checkers/checked-browsers.ts'
import { Dice } from '../../../shared/sim/prng.ts'
import type { SimMachine } from '../../../shared/sim/machine.ts'
import type { SimPage } from '../../../shared/sim/page.ts'
import type { Browsers } from '../recovery/browsers.ts'
import { edit } from '../recovery/workload.ts'
import { demandReunion, profileOf } from '../recovery/run.ts'
import type { Verdict } from '../harness/run-result.ts'
import { World } from '../../../shared/sim/simulation.ts'
import type { Trace } from '../../../shared/sim/simulation.ts'
import { Patience } from './latency-checker.ts'

export interface KeptVerdict extends Pick<Verdict, 'seed' | 'violation' | 'steps'> {
  /** How often somebody's waiting edits were looked at while the keeper had to agree on them. */
  readonly looked: number
  /** How often the keeper had other voters beside it. */
  readonly paired: number
}

const BUDGET = 400_000
const TROUBLE: Millis = 90_000
const PHONES_MAX = 5

export async function runKeptSeed({ seed, trace }: { readonly seed: number; readonly trace?: Trace }): Promise<KeptVerdict> {
  const world = new World({ seed, budget: BUDGET, trace: trace ?? null })
  const fleet = new CheckedBrowsers(world, { ...profileOf(seed), restAfter: new Dice(seed, 'rest').pick([10_000, 3_000, Infinity]) })
  const dice = world.dice('people')
  void fleet.foundList(machineOf(fleet, false))
  await world.run(2_000)
  const keeper = machineOf(fleet, true)
  fleet.open(keeper)
  for (let k = dice.below(3); k >= 0; k--) fleet.open(machineOf(fleet, false))
  await world.run(10_000)
  const patience = new Patience(fleet, keeper)
  live(fleet, keeper, patience, dice, world.now + TROUBLE)
  await world.run(world.now + TROUBLE)
  patience.end()
  for (const { seat } of fleet.pages) seat.isHidden = false
  if (world.violation === null) await demandReunion(fleet)
  return { seed, violation: world.violation, steps: world.steps, looked: patience.looked, paired: patience.paired }
}

function machineOf(fleet: Browsers, isKeeper: boolean): SimMachine {
  const machine = fleet.newMachine()
  machine.isKeeper = isKeeper
  return machine
}

/** Random events, one after the other, until `end`. */
function live(fleet: Browsers, keeper: SimMachine, patience: Patience, dice: Dice, end: Millis): void {
  const { world } = fleet
  let count = 0
  const later = (run: () => void): void => void world.after(dice.between(1_000, 20_000), () => world.now < end && run())
  const happen = (): void => {
    if (world.now >= end) return
    const phones = fleet.pages.filter((page) => page.home !== keeper && !page.isFrozen)
    const page = phones.length === 0 ? null : dice.pick(phones)
    const kind = dice.below(100)
    if (page === null || kind < 8) open(fleet, keeper, dice)
    else if (kind < 60) edit(fleet, page, dice, `text ${++count}`)
    else if (kind < 75) hide(fleet, page, dice, later)
    else if (kind < 85) see(fleet, page, true)
    else if (kind < 90) patience.vanish(page, () => page.leave())
    else if (kind < 94) patience.vanish(page, () => page.crash())
    else if (kind < 96) restart(fleet, keeper, patience, dice)
    else {
      const isCut = (from: { machine: number }, to: { machine: number }): boolean =>
        (from.machine === page.machine) !== (to.machine === page.machine)
      patience.vanish(page, () => fleet.network.block(isCut))
      later(() => fleet.network.free(isCut))
    }
    world.after(dice.between(50, 2_000), happen)
  }
  happen()
}

function open(fleet: Browsers, keeper: SimMachine, dice: Dice): void {
  const phones = fleet.machines.filter((machine) => machine !== keeper)
  const closed = phones.filter(({ pages }) => pages.length === 0)
  if (closed.length === 0 && phones.length >= PHONES_MAX) return
  const machine = closed.length === 0 ? machineOf(fleet, false) : dice.pick(closed)
  fleet.open(machine, machine.tabs[0])
}

/** The page tells the others at once. The system may stop it then, or some seconds later. */
function hide(fleet: Browsers, page: SimPage, dice: Dice, later: (run: () => void) => void): void {
  see(fleet, page, false)
  if (dice.chance(0.5)) return
  fleet.world.after(dice.chance(0.3) ? 0 : dice.between(0, 4_000), () => page.seat.isHidden === true && page.freeze())
  later(() => {
    page.thaw()
    see(fleet, page, true)
  })
}

function see(fleet: Browsers, page: SimPage, isSeen: boolean): void {
  page.seat.isHidden = !isSeen
  fleet.world.trace(page.name, isSeen ? 'is seen' : 'is hidden')
  page.deliver(() => {
    page.life?.host.announce()
    if (isSeen) page.life?.host.resting.use()
  })
}

/** The server is stopped, by power or by its owner, and starts again. */
function restart(fleet: Browsers, keeper: SimMachine, patience: Patience, dice: Dice): void {
  const [page] = keeper.pages
  if (page === undefined) return
  patience.stop()
  if (dice.chance(0.5)) page.crash()
  else page.leave()
  fleet.world.after(dice.between(500, 10_000), () => fleet.open(keeper, keeper.tabs[0]))
}
