/**
 * One run of the keeper simulation: a keeper that seldom stops, and phones that are hidden, freeze, vanish and return.
 * While the keeper runs, no page connected to it may stall (A17).
 */
import type { Millis } from '../../../shared/host/ports.ts'
import { CheckedBrowsers } from '../checkers/checked-browsers.ts'
import { Prng } from '../../../shared/sim/prng.ts'
import type { SimMachine } from '../../../shared/sim/machine.ts'
import type { SimPage } from '../../../shared/sim/page.ts'
import type { Browsers } from '../recovery/browsers.ts'
import { edit } from '../recovery/workload.ts'
import { checkClustersMerge, profileOf } from '../recovery/run.ts'
import type { RunResult } from '../harness/run-result.ts'
import { Simulation } from '../../../shared/sim/simulation.ts'
import type { Trace } from '../../../shared/sim/simulation.ts'
import type { Barrier } from '../../../shared/sim/transport.ts'
import { SimHolder } from './holder.ts'
import { LatencyChecker } from './latency-checker.ts'

export interface KeeperRunResult extends Pick<RunResult, 'seed' | 'violation' | 'steps'> {
  /** How many times a page's pending edits were checked against the latency limit. */
  readonly looked: number
  /** How many checks found the keeper leading with other voters. */
  readonly paired: number
  /** How many times a tab started the encrypted keeper. */
  readonly starts: number
}

interface KeeperRunOptions {
  readonly seed: number
  readonly trace?: Trace
  /** The keeper is encrypted, so it also freezes and vanishes with the phone that runs it. */
  readonly isEncrypted?: boolean
}

interface KeeperServer {
  readonly machine: SimMachine
  readonly isEncrypted: boolean
  /** The index of the machine that each barrier cuts off. */
  readonly cutOff: Map<Barrier, number>
  isRunning: boolean
}

const BUDGET = 400_000
const FAULT_PHASE_MS: Millis = 90_000
const PHONES_MAX = 5

export async function runKeeperSeed({ seed, trace, isEncrypted = false }: KeeperRunOptions): Promise<KeeperRunResult> {
  const simulation = new Simulation({ seed, budget: BUDGET, trace: trace ?? null })
  const browsers = new CheckedBrowsers(simulation, {
    ...profileOf(seed),
    restAfter: new Prng(seed, 'rest').pick([10_000, 3_000, Infinity]),
  })
  const prng = simulation.prng('people')
  void browsers.createList(machineOf(browsers, false))
  await simulation.run(2_000)
  const keeper = machineOf(browsers, true)
  const server: KeeperServer = { machine: keeper, isEncrypted, cutOff: new Map(), isRunning: true }
  const holder = isEncrypted ? runInTabs(browsers, server) : null
  if (holder === null) browsers.open(keeper)
  for (let k = prng.below(3); k >= 0; k--) browsers.open(machineOf(browsers, false))
  await simulation.run(10_000)
  const latency = new LatencyChecker(browsers, keeper)
  runWorkload(browsers, server, latency, prng, simulation.now + FAULT_PHASE_MS)
  await simulation.run(simulation.now + FAULT_PHASE_MS)
  latency.end()
  for (const { seat } of browsers.pages) seat.isHidden = false
  if (isEncrypted) await awaitHolder(browsers, server)
  if (simulation.violation === null) await checkClustersMerge(browsers)
  return {
    seed,
    violation: simulation.violation,
    steps: simulation.steps,
    looked: latency.looked,
    paired: latency.paired,
    starts: holder?.starts ?? 0,
  }
}

function runInTabs(browsers: CheckedBrowsers, server: KeeperServer): SimHolder {
  const { machine, cutOff } = server
  const tab = machine.newTab(null)
  return new SimHolder(browsers, {
    machine,
    isGranting: () => server.isRunning,
    isConnected: (page) => ![...cutOff.values()].includes(page.machine),
    startKeeper: () => browsers.open(machine, tab),
    endKeeper: (page, isGraceful) => (isGraceful ? page.leave() : page.crash()),
  })
}

/** Waits until a phone runs the keeper, because `checkClustersMerge` would start it without a holder. */
async function awaitHolder(browsers: CheckedBrowsers, { machine, cutOff }: KeeperServer): Promise<void> {
  const { simulation } = browsers
  cutOff.clear()
  browsers.network.heal()
  for (const page of browsers.tabs) page.thaw()
  browsers.open(machineOf(browsers, false))
  await simulation.run(simulation.now + 30_000, () => machine.pages.length > 0)
}

function machineOf(browsers: Browsers, isKeeper: boolean): SimMachine {
  const machine = browsers.newMachine()
  machine.isKeeper = isKeeper
  return machine
}

/** Schedules random user actions and faults, one after another, until `end`. */
function runWorkload(browsers: Browsers, server: KeeperServer, latency: LatencyChecker, prng: Prng, end: Millis): void {
  const { simulation } = browsers
  const keeper = server.machine
  let count = 0
  const later = (run: () => void): void =>
    void simulation.after(prng.between(1_000, 20_000), () => simulation.now < end && run())
  const step = (): void => {
    if (simulation.now >= end) return
    const phones = browsers.pages.filter((page) => page.home !== keeper && !page.isFrozen)
    const page = phones.length === 0 ? null : prng.pick(phones)
    const kind = prng.below(100)
    if (page === null || kind < 8) open(browsers, keeper, prng)
    else if (kind < 60) edit(browsers, page, prng, `text ${++count}`)
    else if (kind < 75) hide(browsers, page, prng, later)
    else if (kind < 85) setVisible(browsers, page, true)
    else if (kind < 90) latency.vanish(page, () => page.leave())
    else if (kind < 94) latency.vanish(page, () => page.crash())
    else if (kind < 96) restart(browsers, server, latency, prng)
    else {
      const isCut = (from: { machine: number }, to: { machine: number }): boolean =>
        (from.machine === page.machine) !== (to.machine === page.machine)
      latency.vanish(page, () => browsers.network.block(isCut))
      server.cutOff.set(isCut, page.machine)
      later(() => {
        server.cutOff.delete(isCut)
        browsers.network.free(isCut)
      })
    }
    simulation.after(prng.between(50, 2_000), step)
  }
  step()
}

function open(browsers: Browsers, keeper: SimMachine, prng: Prng): void {
  const phones = browsers.machines.filter((machine) => machine !== keeper)
  const closed = phones.filter(({ pages }) => pages.length === 0)
  if (closed.length === 0 && phones.length >= PHONES_MAX) return
  const machine = closed.length === 0 ? machineOf(browsers, false) : prng.pick(closed)
  browsers.open(machine, machine.tabs[0])
}

/** Hides a page, which announces that immediately. The system may freeze it right away or some seconds later. */
function hide(browsers: Browsers, page: SimPage, prng: Prng, later: (run: () => void) => void): void {
  setVisible(browsers, page, false)
  if (prng.chance(0.5)) return
  browsers.simulation.after(
    prng.chance(0.3) ? 0 : prng.between(0, 4_000),
    () => page.seat.isHidden === true && page.freeze(),
  )
  later(() => {
    page.thaw()
    setVisible(browsers, page, true)
  })
}

function setVisible(browsers: Browsers, page: SimPage, isVisible: boolean): void {
  page.seat.isHidden = !isVisible
  browsers.simulation.trace(page.name, isVisible ? 'is seen' : 'is hidden')
  page.deliver(() => {
    page.client?.host.announce()
    if (isVisible) page.client?.host.idle.recordActivity()
  })
}

/** Crashes or shuts down the keeper, and restarts it later. */
function restart(browsers: Browsers, server: KeeperServer, latency: LatencyChecker, prng: Prng): void {
  const { machine, isEncrypted } = server
  const [page] = machine.pages
  if (page === undefined) return
  latency.stop()
  server.isRunning = false
  if (isEncrypted || prng.chance(0.5)) page.crash()
  else page.leave()
  browsers.simulation.after(prng.between(500, 10_000), () => {
    server.isRunning = true
    if (!isEncrypted) browsers.open(machine, machine.tabs[0])
  })
}
