/**
 * One run of a room whose members are partitioned, force new clusters again and again, and have their storage restored or emptied. Some
 * members are guests, and one may be an app's server with a folder.
 */
import type { Millis } from '../../../shared/host/ports.ts'
import { SESSIONS } from '../../../shared/limits.ts'
import type { Dice } from '../../../shared/sim/prng.ts'
import type { SimMachine } from '../../../shared/sim/machine.ts'
import { profileOf } from '../recovery/run.ts'
import type { Verdict } from '../harness/run-result.ts'
import { World, type Trace } from '../../../shared/sim/simulation.ts'
import { counterOf } from './counter.ts'
import { Hall, UNIQUE_ANSWERS } from './browsers.ts'

export interface RoomRecoveryResult extends Pick<Verdict, 'seed' | 'violation' | 'steps'> {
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
  const world = new World({ seed, budget: BUDGET, trace: trace ?? null })
  // Each cluster counts by itself.
  world.suspend([UNIQUE_ANSWERS])
  // Commands of forgotten sessions are not run again (C15), so sessions last as long as in a real room.
  const hall = new Hall(world, { ...profileOf(seed), sessions: SESSIONS })
  const dice = world.dice('people')
  const faults = new RoomFaults(hall, dice)
  void hall.foundRoom(faults.newMachine())
  await world.run(2_000)
  for (let k = dice.below(3); k >= 0; k--) hall.open(faults.newMachine())
  await world.run(8_000)
  faults.injectUntil(world.now + FAULTS_FOR)
  await world.run(world.now + FAULTS_FOR)
  await checkReconciliation(hall)
  const { violation, steps } = world
  return { seed, violation, steps, clusters: hall.clusters, restored: hall.restored, owed: hall.commands.owed.length }
}

class RoomFaults {
  readonly #hall: Hall
  readonly #dice: Dice
  readonly #hasFolder: boolean
  readonly #hasRestores: boolean
  #end: Millis = 0

  constructor(hall: Hall, dice: Dice) {
    this.#hall = hall
    this.#dice = dice
    this.#hasFolder = dice.chance(0.4)
    this.#hasRestores = dice.chance(0.6)
  }

  /** The first machine begins the room, so it has storage. */
  newMachine(): SimMachine {
    const isFirst = this.#hall.machines.length === 0
    const machine = this.#hall.newMachine(!isFirst && this.#dice.chance(0.25))
    if (this.#hasFolder) machine.isKeeper = isFirst
    return machine
  }

  injectUntil(end: Millis): void {
    this.#end = end
    if (this.#hasRestores) for (const machine of this.#hall.machines) this.#hall.backUp(machine)
    this.#next()
  }

  #next(): void {
    const [hall, dice] = [this.#hall, this.#dice]
    if (hall.world.now >= this.#end) return
    reloadStopped(hall)
    const machine = dice.pick(hall.machines)
    const page = hall.pages.length === 0 ? null : dice.pick(hall.pages)
    const kind = dice.below(100)
    if (page === null || kind < 12) this.#open(machine)
    else if (kind < 55) for (let k = dice.below(3); k >= 0; k--) hall.add(page)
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
    else this.#damageStorage(this.#hasFolder && dice.chance(0.6) ? hall.machines[0]! : machine)
    hall.world.after(dice.between(50, 1_500), () => this.#next())
  }

  /** One process uses a folder at a time. A browser may have two tabs. */
  #open(machine: SimMachine): void {
    if (machine.pages.length >= (machine.isKeeper === true ? 1 : 2)) return
    this.#hall.open(machine, machine.tabs.find(({ page }) => page === null) ?? machine.newTab(null))
  }

  #partition(): void {
    const { machines, network, world } = this.#hall
    const side = new Set(machines.filter(() => this.#dice.chance(0.4)).map(({ index }) => index))
    const barrier = (from: { machine: number }, to: { machine: number }): boolean => side.has(from.machine) !== side.has(to.machine)
    world.trace('network', `cuts off machines ${[...side].map((index) => index + 1).join()}`)
    network.block(barrier)
    this.#later(() => network.free(barrier))
  }

  /** Restores or empties the storage of a machine and starts it again, while the other tabs stay open or after all have closed. */
  #damageStorage(machine: SimMachine): void {
    const [hall, dice] = [this.#hall, this.#dice]
    if (machine.isGuest) return
    if (dice.chance(0.4)) for (const page of hall.pages) page.leave()
    for (const page of machine.pages) page.crash()
    hall.commands.duringStorageFault(machine, () => {
      if (this.#hasRestores && dice.chance(0.75)) hall.restore(machine)
      else if (dice.chance(0.3)) hall.loseJournals(machine)
      else hall.wipe(machine)
    })
    this.#open(machine)
  }

  #later(run: () => void): void {
    const { world } = this.#hall
    world.after(this.#dice.between(1_000, 40_000), () => world.now < this.#end && run())
  }
}

/** All members are open and connected. They must end in one cluster, with nobody's help unless there is no leader at all. */
async function checkReconciliation(hall: Hall): Promise<void> {
  const { world, network, machines } = hall
  world.trace('calm', 'all members are back')
  network.heal()
  for (const page of hall.pages) page.thaw()
  for (const machine of machines) if (machine.pages.length === 0) hall.open(machine, machine.tabs[0])
  const end = world.now + SETTLE
  let ledAt = world.now
  do {
    await world.run(world.now + 1_000)
    reloadStopped(hall)
    if (hall.pages.some(({ nodes }) => nodes.some(({ role }) => role.name === 'leader'))) ledAt = world.now
    if (world.now - ledAt >= FORCE_AFTER) for (const page of hall.pages) hall.forceNewCluster(page)
  } while (world.violation === null && !areReconciled(hall) && world.now < end)
  const hasRoom = hall.pages.some((page) => (hall.lifeOf(page)?.replica.lastApplied ?? 0) > 0)
  if (hasRoom && !areReconciled(hall)) world.fail('all members end in one cluster with one state', describe(hall))
  if (hasRoom && hall.unanswered.length > 0) world.fail('every caller gets an answer', hall.unanswered.join())
  hall.commands.checkFinal(counterOf(hall.lifeOf(hall.pages[0]!)?.replica))
}

/** A page whose storage turned out to be restored asks for a reload, and a member with a folder starts again by itself (O9). */
function reloadStopped(hall: Hall): void {
  for (const page of hall.pages) {
    if (hall.lifeOf(page)?.phase.at === 'stopped') hall.world.after(500, () => page.isAlive && hall.reload(page))
  }
}

function areReconciled(hall: Hall): boolean {
  const lives = hall.pages.map((page) => hall.lifeOf(page))
  const places = new Set(lives.map((life) => JSON.stringify([life?.host.cluster, life?.replica.lastApplied, counterOf(life?.replica)])))
  const isSettled = lives.every((life) => life !== null && life.areCopiesIn && life.proposals.count === 0 && life.status.leader !== null)
  return places.size === 1 && isSettled
}

function describe(hall: Hall): string {
  const lines = hall.pages.map((page) => {
    const life = hall.lifeOf(page)
    if (life === null) return `${page.name} is loading`
    const { host, replica, status, proposals, isMoving, areCopiesIn } = life
    const pending = proposals.pending().map(({ session, seq }) => `${session}.${seq}`)
    const facts = { cluster: host.cluster, leader: status.leader, applied: replica.lastApplied, isMoving, areCopiesIn, pending }
    return `${page.name} ${life.phase.at} ${JSON.stringify(facts)}`
  })
  return lines.join('\n')
}
