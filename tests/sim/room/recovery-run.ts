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
  readonly changedAnswers: number
}

const BUDGET = 400_000
const FAULTS_FOR: Millis = 90_000
const SETTLE: Millis = 180_000
/** Longer than a member waits for a leader before it switches to another cluster. */
const FORCE_AFTER: Millis = 20_000
const MACHINES_MAX = 5

export async function runRoomRecoverySeed({ seed, trace }: { readonly seed: number; readonly trace?: Trace }): Promise<RoomRecoveryResult> {
  const simulation = new Simulation({ seed, budget: BUDGET, trace: trace ?? null })
  // Each cluster has its own counter, so numbers may repeat.
  simulation.suspend([UNIQUE_ANSWERS])
  // Commands of expired sessions are not run again (C15), so sessions last as long as in a real room.
  const browsers = new RoomBrowsers(simulation, { ...profileOf(seed), sessions: SESSIONS })
  const prng = simulation.prng('people')
  const faults = new RoomFaults(browsers, prng)
  void browsers.createRoom(faults.newMachine())
  await simulation.run(2_000)
  for (let k = prng.below(3); k >= 0; k--) browsers.open(faults.newMachine())
  await simulation.run(8_000)
  faults.injectUntil(simulation.now + FAULTS_FOR)
  await simulation.run(simulation.now + FAULTS_FOR)
  await checkReconciliation(browsers)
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
    else if (kind < 55) for (let k = prng.below(3); k >= 0; k--) browsers.add(page)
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
    const barrier = (from: { machine: number }, to: { machine: number }): boolean => side.has(from.machine) !== side.has(to.machine)
    simulation.trace('network', `cuts off machines ${[...side].map((index) => index + 1).join()}`)
    network.block(barrier)
    this.#later(() => network.free(barrier))
  }

  /** Restores or empties the storage of a machine and starts it again, while the other tabs stay open or after all have closed. */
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

/** Heals everything and checks that all members end in one cluster. A new cluster is forced only if there is no leader at all. */
async function checkReconciliation(browsers: RoomBrowsers): Promise<void> {
  const { simulation, network, machines } = browsers
  simulation.trace('calm', 'all members are back')
  network.heal()
  for (const page of browsers.pages) page.thaw()
  for (const machine of machines) if (machine.pages.length === 0) browsers.open(machine, machine.tabs[0])
  const end = simulation.now + SETTLE
  let lastLeaderAt = simulation.now
  do {
    await simulation.run(simulation.now + 1_000)
    reloadStopped(browsers)
    if (browsers.pages.some(({ nodes }) => nodes.some(({ role }) => role.name === 'leader'))) lastLeaderAt = simulation.now
    if (simulation.now - lastLeaderAt >= FORCE_AFTER) for (const page of browsers.pages) browsers.forceNewCluster(page)
  } while (simulation.violation === null && !areReconciled(browsers) && simulation.now < end)
  const hasRoom = browsers.pages.some((page) => (browsers.clientOf(page)?.replica.lastApplied ?? 0) > 0)
  if (hasRoom && !areReconciled(browsers)) simulation.fail('all members end in one cluster with one state', describe(browsers))
  if (hasRoom && browsers.unanswered.length > 0) simulation.fail('every caller gets an answer', browsers.unanswered.join())
  const final = counterOf(browsers.clientOf(browsers.pages[0]!)?.replica)
  browsers.commands.checkFinal(final)
  browsers.heldAnswers.checkFinal(final)
}

/** Reloads stopped pages. A page whose storage was restored asks for a reload, and a member with a folder restarts by itself (O9). */
function reloadStopped(browsers: RoomBrowsers): void {
  for (const page of browsers.pages) {
    if (browsers.clientOf(page)?.phase.at === 'stopped') browsers.simulation.after(500, () => page.isAlive && browsers.reload(page))
  }
}

function areReconciled(browsers: RoomBrowsers): boolean {
  const clients = browsers.pages.map((page) => browsers.clientOf(page))
  const places = new Set(
    clients.map((client) => JSON.stringify([client?.host.cluster, client?.replica.lastApplied, counterOf(client?.replica)])),
  )
  const isSettled = clients.every(
    (client) => client !== null && client.isReconciled && client.proposals.count === 0 && client.status.leader !== null,
  )
  return places.size === 1 && isSettled
}

function describe(browsers: RoomBrowsers): string {
  const lines = browsers.pages.map((page) => {
    const client = browsers.clientOf(page)
    if (client === null) return `${page.name} is loading`
    const { host, replica, status, proposals, isMoving, isReconciled: areCopiesIn } = client
    const pending = proposals.pending().map(({ session, seq }) => `${session}.${seq}`)
    const facts = { cluster: host.cluster, leader: status.leader, applied: replica.lastApplied, isMoving, areCopiesIn, pending }
    return `${page.name} ${client.phase.at} ${JSON.stringify(facts)}`
  })
  return lines.join('\n')
}
