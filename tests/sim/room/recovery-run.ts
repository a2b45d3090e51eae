/**
 * One run of a room whose members are partitioned, force new clusters again and again, and have their storage restored
 * or emptied. Some members are guests, and one may be an app's server with a folder.
 */
import type { Millis } from '../../../shared/host/ports.ts'
import { SESSIONS } from '../../../shared/limits.ts'
import type { Prng } from '../../../shared/sim/prng.ts'
import type { SimMachine } from '../../../shared/sim/machine.ts'
import { profileOf } from '../recovery/run.ts'
import type { RunResult } from '../harness/run-result.ts'
import { Simulation, type Trace } from '../../../shared/sim/simulation.ts'
import { counterOf } from './counter.ts'
import { RoomBrowsers, UNIQUE_ANSWERS } from './browsers.ts'
import { reloadStopped, reunite } from './reunion.ts'
import { randomScreens } from './random-screens.ts'
import { runScreenSeed } from './screen-run.ts'
import { runSplitSeed } from './split-run.ts'

export interface RoomRecoveryResult extends Pick<RunResult, 'seed' | 'violation' | 'steps'> {
  readonly clusters: number
  readonly restored: number
  /** How many commands the final state had to contain. */
  readonly owed: number
  readonly changedAnswers: number
}

const BUDGET = 400_000
const FAULTS_FOR: Millis = 90_000
const MACHINES_MAX = 5

/**
 * What `npm run sim -- --rooms` runs for a seed: random faults, clean splits and a party with a screen, each in a new
 * room.
 */
export async function runRoomRecoverySeed(options: Parameters<typeof runFaultSeed>[0]): Promise<RoomRecoveryResult> {
  let result = await runFaultSeed(options)
  for (const run of [runSplitSeed, runScreenSeed]) {
    if (result.violation !== null) break
    const { violation, steps } = await run(options)
    result = { ...result, violation, steps: result.steps + steps }
  }
  return result
}

export async function runFaultSeed({
  seed,
  trace,
}: {
  readonly seed: number
  readonly trace?: Trace
}): Promise<RoomRecoveryResult> {
  const simulation = new Simulation({ seed, budget: BUDGET, trace: trace ?? null })
  // Each cluster has its own counter, so numbers may repeat.
  simulation.suspend([UNIQUE_ANSWERS])
  // Commands of expired sessions are not run again (C15), so sessions last as long as in a real room.
  const browsers = new RoomBrowsers(simulation, { ...profileOf(seed), sessions: SESSIONS })
  const prng = simulation.prng('people')
  browsers.app = { hasTasks: seed % 2 === 0 }
  browsers.screens = randomScreens(simulation)
  const faults = new RoomFaults(browsers, prng)
  void browsers.createRoom(faults.newMachine())
  await simulation.run(2_000)
  for (let k = prng.below(3); k >= 0; k--) browsers.open(faults.newMachine())
  await simulation.run(8_000)
  faults.injectUntil(simulation.now + FAULTS_FOR)
  await simulation.run(simulation.now + FAULTS_FOR)
  await reunite(browsers)
  const final = counterOf(browsers.clientOf(browsers.pages[0]!)?.replica)
  browsers.commands.checkFinal(final)
  browsers.heldAnswers.checkFinal(final)
  const { violation, steps } = simulation
  const { clusters, restored, commands, heldAnswers } = browsers
  return { seed, violation, steps, clusters, restored, owed: commands.owed.length, changedAnswers: heldAnswers.changes }
}

class RoomFaults {
  readonly #browsers: RoomBrowsers
  readonly #prng: Prng
  readonly #hasFolder: boolean
  readonly #hasRestores: boolean
  #end: Millis = 0

  constructor(browsers: RoomBrowsers, prng: Prng) {
    this.#browsers = browsers
    this.#prng = prng
    this.#hasFolder = prng.chance(0.4)
    this.#hasRestores = prng.chance(0.6)
  }

  /** Creates a machine. The first one creates the room, so it is never a guest. */
  newMachine(): SimMachine {
    const isFirst = this.#browsers.machines.length === 0
    const machine = this.#browsers.newMachine(!isFirst && this.#prng.chance(0.25))
    if (this.#hasFolder) machine.isKeeper = isFirst
    return machine
  }

  injectUntil(end: Millis): void {
    this.#end = end
    if (this.#hasRestores) for (const machine of this.#browsers.machines) this.#browsers.backUp(machine)
    this.#next()
  }

  #next(): void {
    const [browsers, prng] = [this.#browsers, this.#prng]
    if (browsers.simulation.now >= this.#end) return
    reloadStopped(browsers)
    const machine = prng.pick(browsers.machines)
    const page = browsers.pages.length === 0 ? null : prng.pick(browsers.pages)
    const kind = prng.below(100)
    if (page === null || kind < 12) this.#open(machine)
    else if (kind < 55) for (let k = prng.below(3); k >= 0; k--) browsers.submitAny(page, prng, 'deck')
    else if (kind < 70) browsers.forceNewCluster(page)
    else if (kind < 73) for (const one of browsers.pages) browsers.forceNewCluster(one)
    else if (kind < 77) page.leave()
    else if (kind < 80) page.crash()
    else if (kind < 82) {
      page.freeze()
      this.#later(() => page.thaw())
    } else if (kind < 91) this.#partition()
    else if (kind < 94 && browsers.machines.length < MACHINES_MAX) browsers.open(this.newMachine())
    else if (kind < 96) browsers.backUp(machine)
    else this.#damageStorage(this.#hasFolder && prng.chance(0.6) ? browsers.machines[0]! : machine)
    browsers.simulation.after(prng.between(50, 1_500), () => this.#next())
  }

  /** Opens a page, up to the limit: one process per server folder, or two tabs per browser. */
  #open(machine: SimMachine): void {
    if (machine.pages.length >= (machine.isKeeper === true ? 1 : 2)) return
    this.#browsers.open(machine, machine.tabs.find(({ page }) => page === null) ?? machine.newTab(null))
  }

  #partition(): void {
    const { machines, network, simulation } = this.#browsers
    const side = new Set(machines.filter(() => this.#prng.chance(0.4)).map(({ index }) => index))
    const barrier = (from: { machine: number }, to: { machine: number }): boolean =>
      side.has(from.machine) !== side.has(to.machine)
    simulation.trace('network', `cuts off machines ${[...side].map((index) => index + 1).join()}`)
    network.block(barrier)
    this.#later(() => network.free(barrier))
  }

  /**
   * Restores or empties the storage of a machine and starts it again, while the other tabs stay open or after all have
   * closed.
   */
  #damageStorage(machine: SimMachine): void {
    const [browsers, prng] = [this.#browsers, this.#prng]
    if (machine.isGuest) return
    if (prng.chance(0.4)) for (const page of browsers.pages) page.leave()
    for (const page of machine.pages) page.crash()
    browsers.commands.duringStorageFault(machine, () => {
      if (this.#hasRestores && prng.chance(0.75)) browsers.restore(machine)
      else if (prng.chance(0.3)) browsers.loseJournals(machine)
      else browsers.wipe(machine)
    })
    this.#open(machine)
  }

  #later(run: () => void): void {
    const { simulation } = this.#browsers
    simulation.after(this.#prng.between(1_000, 40_000), () => simulation.now < this.#end && run())
  }
}
