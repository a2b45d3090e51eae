/**
 * One run of a room whose members are partitioned, force new clusters again and again, and have their storage restored or emptied. Some
 * members are guests, and one may be an app's server with a folder.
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

export interface RoomRecoveryResult extends Pick<RunResult, 'seed' | 'violation' | 'steps'> {
  readonly clusters: number
  readonly restored: number
  /** How many commands the final state had to contain. */
  readonly owed: number
}

const BUDGET = 400_000
const FAULTS_FOR: Millis = 90_000
const SETTLE: Millis = 180_000
/** Longer than a member waits for a leader before it switches to another cluster. */
const FORCE_AFTER: Millis = 20_000
const MACHINES_MAX = 5

export async function runRoomRecoverySeed({ seed, trace }: { readonly seed: number; readonly trace?: Trace }): Promise<RoomRecoveryResult> {
  const simulation = new Simulation({ seed, budget: BUDGET, trace: trace ?? null })
  // Each cluster counts by itself.
  simulation.suspend([UNIQUE_ANSWERS])
  // Commands of forgotten sessions are not run again (C15), so sessions last as long as in a real room.
  const hall = new RoomBrowsers(simulation, { ...profileOf(seed), sessions: SESSIONS })
  const prng = simulation.prng('people')
  const faults = new RoomFaults(hall, prng)
  void hall.foundRoom(faults.newMachine())
  await simulation.run(2_000)
  for (let k = prng.below(3); k >= 0; k--) hall.open(faults.newMachine())
  await simulation.run(8_000)
  faults.injectUntil(simulation.now + FAULTS_FOR)
  await simulation.run(simulation.now + FAULTS_FOR)
  await checkReconciliation(hall)
  const { violation, steps } = simulation
  return { seed, violation, steps, clusters: hall.clusters, restored: hall.restored, owed: hall.commands.owed.length }
}

class RoomFaults {
  readonly #hall: RoomBrowsers
  readonly #prng: Prng
  readonly #hasFolder: boolean
  readonly #hasRestores: boolean
  #end: Millis = 0

  constructor(hall: RoomBrowsers, prng: Prng) {
    this.#hall = hall
    this.#prng = prng
    this.#hasFolder = prng.chance(0.4)
    this.#hasRestores = prng.chance(0.6)
  }

  /** The first machine begins the room, so it has storage. */
  newMachine(): SimMachine {
    const isFirst = this.#hall.machines.length === 0
    const machine = this.#hall.newMachine(!isFirst && this.#prng.chance(0.25))
    if (this.#hasFolder) machine.isKeeper = isFirst
    return machine
  }

  injectUntil(end: Millis): void {
    this.#end = end
    if (this.#hasRestores) for (const machine of this.#hall.machines) this.#hall.backUp(machine)
    this.#next()
  }

  #next(): void {
    const [hall, prng] = [this.#hall, this.#prng]
    if (hall.simulation.now >= this.#end) return
    reloadStopped(hall)
    const machine = prng.pick(hall.machines)
    const page = hall.pages.length === 0 ? null : prng.pick(hall.pages)
    const kind = prng.below(100)
    if (page === null || kind < 12) this.#open(machine)
    else if (kind < 55) for (let k = prng.below(3); k >= 0; k--) hall.add(page)
    else if (kind < 70) hall.forceNewCluster(page)
    else if (kind < 73) for (const one of hall.pages) hall.forceNewCluster(one)
    else if (kind < 77) page.leave()
    else if (kind < 80) page.crash()
    else if (kind < 82) {
      page.freeze()
      this.#later(() => page.thaw())
    } else if (kind < 91) this.#partition()
    else if (kind < 94 && hall.machines.length < MACHINES_MAX) hall.open(this.newMachine())
    else if (kind < 96) hall.backUp(machine)
    else this.#damageStorage(this.#hasFolder && prng.chance(0.6) ? hall.machines[0]! : machine)
    hall.simulation.after(prng.between(50, 1_500), () => this.#next())
  }

  /** One process uses a folder at a time. A browser may have two tabs. */
  #open(machine: SimMachine): void {
    if (machine.pages.length >= (machine.isKeeper === true ? 1 : 2)) return
    this.#hall.open(machine, machine.tabs.find(({ page }) => page === null) ?? machine.newTab(null))
  }

  #partition(): void {
    const { machines, network, simulation } = this.#hall
    const side = new Set(machines.filter(() => this.#prng.chance(0.4)).map(({ index }) => index))
    const barrier = (from: { machine: number }, to: { machine: number }): boolean => side.has(from.machine) !== side.has(to.machine)
    simulation.trace('network', `cuts off machines ${[...side].map((index) => index + 1).join()}`)
    network.block(barrier)
    this.#later(() => network.free(barrier))
  }

  /** Restores or empties the storage of a machine and starts it again, while the other tabs stay open or after all have closed. */
  #damageStorage(machine: SimMachine): void {
    const [hall, prng] = [this.#hall, this.#prng]
    if (machine.isGuest) return
    if (prng.chance(0.4)) for (const page of hall.pages) page.leave()
    for (const page of machine.pages) page.crash()
    hall.commands.duringStorageFault(machine, () => {
      if (this.#hasRestores && prng.chance(0.75)) hall.restore(machine)
      else if (prng.chance(0.3)) hall.loseJournals(machine)
      else hall.wipe(machine)
    })
    this.#open(machine)
  }

  #later(run: () => void): void {
    const { simulation } = this.#hall
    simulation.after(this.#prng.between(1_000, 40_000), () => simulation.now < this.#end && run())
  }
}

/** All members are open and connected. They must end in one cluster, with nobody's help unless there is no leader at all. */
async function checkReconciliation(hall: RoomBrowsers): Promise<void> {
  const { simulation, network, machines } = hall
  simulation.trace('calm', 'all members are back')
  network.heal()
  for (const page of hall.pages) page.thaw()
  for (const machine of machines) if (machine.pages.length === 0) hall.open(machine, machine.tabs[0])
  const end = simulation.now + SETTLE
  let ledAt = simulation.now
  do {
    await simulation.run(simulation.now + 1_000)
    reloadStopped(hall)
    if (hall.pages.some(({ nodes }) => nodes.some(({ role }) => role.name === 'leader'))) ledAt = simulation.now
    if (simulation.now - ledAt >= FORCE_AFTER) for (const page of hall.pages) hall.forceNewCluster(page)
  } while (simulation.violation === null && !areReconciled(hall) && simulation.now < end)
  const hasRoom = hall.pages.some((page) => (hall.lifeOf(page)?.replica.lastApplied ?? 0) > 0)
  if (hasRoom && !areReconciled(hall)) simulation.fail('all members end in one cluster with one state', describe(hall))
  if (hasRoom && hall.unanswered.length > 0) simulation.fail('every caller gets an answer', hall.unanswered.join())
  hall.commands.checkFinal(counterOf(hall.lifeOf(hall.pages[0]!)?.replica))
}

/** A page whose storage turned out to be restored asks for a reload, and a member with a folder starts again by itself (O9). */
function reloadStopped(hall: RoomBrowsers): void {
  for (const page of hall.pages) {
    if (hall.lifeOf(page)?.phase.at === 'stopped') hall.simulation.after(500, () => page.isAlive && hall.reload(page))
  }
}

function areReconciled(hall: RoomBrowsers): boolean {
  const lives = hall.pages.map((page) => hall.lifeOf(page))
  const places = new Set(
    lives.map((client) => JSON.stringify([client?.host.cluster, client?.replica.lastApplied, counterOf(client?.replica)])),
  )
  const isSettled = lives.every(
    (client) => client !== null && client.areCopiesIn && client.proposals.count === 0 && client.status.leader !== null,
  )
  return places.size === 1 && isSettled
}

function describe(hall: RoomBrowsers): string {
  const lines = hall.pages.map((page) => {
    const client = hall.lifeOf(page)
    if (client === null) return `${page.name} is loading`
    const { host, replica, status, proposals, isMoving, areCopiesIn } = client
    const pending = proposals.pending().map(({ session, seq }) => `${session}.${seq}`)
    const facts = { cluster: host.cluster, leader: status.leader, applied: replica.lastApplied, isMoving, areCopiesIn, pending }
    return `${page.name} ${client.phase.at} ${JSON.stringify(facts)}`
  })
  return lines.join('\n')
}
