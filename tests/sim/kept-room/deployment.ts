/** The browsers and the server of one room that the server keeps, with the product's settings. */
import type { Millis, NodeId, TabId } from '../../../shared/host/ports.ts'
import { generateTabId } from '../../../shared/mesh/tab-id.ts'
import type { SimMachine } from '../../../shared/sim/machine.ts'
import type { SimPage } from '../../../shared/sim/page.ts'
import { Simulation, type Trace } from '../../../shared/sim/simulation.ts'
import { backendOf } from '../database/server-pair.ts'
import { drain, FAST } from '../encrypted/deployment.ts'
import { SimLogCaches } from '../encrypted/log-caches.ts'
import { KEYS } from '../encrypted/secret.ts'
import type { AppendStage, Backend, ServerDisk } from '../encrypted/server.ts'
import type { Route } from '../encrypted/socket.ts'
import { MeshNetwork } from '../mesh/network.ts'
import { Browsers } from '../recovery/browsers.ts'
import { profileOf } from '../recovery/run.ts'
import { KeptRoomChecker } from './checker.ts'
import { RoomTab, type Visit } from './tab.ts'

const BUDGET = 400_000
export const HOUR: Millis = 3_600_000
/** The limit of the server's log in random runs. Small, so that a few commands reach it. */
export const MAX_SIZE = 512 * 1_024
const CLOCK_ERRORS = [0, 0, 2 * HOUR, -2 * HOUR, 30 * HOUR, -30 * HOUR]

export class KeptRoomDeployment extends Browsers {
  readonly server: Backend = backendOf(this)
  readonly checker: KeptRoomChecker = new KeptRoomChecker(this)
  readonly directLinks = new MeshNetwork(
    this.simulation,
    () => this.profile.network,
    () => {},
  )
  readonly logCaches: SimLogCaches = new SimLogCaches(this.simulation)
  roundTrip: Millis = 100
  /** A fault that happens once the next append reaches this stage. */
  trap: { readonly stage: AppendStage; readonly fault: () => void } | null = null
  /** True from a loss of the server's log until the room is kept again. */
  mayNeedGoOn = false
  /** While this is true, the server refuses a new room. */
  isFull = false
  /** The devices that called `goOn` during an outage, and may still have a cluster of their own. */
  readonly detached = new Set<number>()
  /** How often each case occurred that the test wants covered. */
  readonly coverage: Record<string, number> = {}
  readonly #tabs = new WeakMap<SimPage, RoomTab>()
  readonly #routes = new Map<number, Route>()
  readonly #ids = this.simulation.prng('ids')

  constructor(seed: number, trace: Trace | null = null) {
    super(new Simulation({ seed, budget: BUDGET, trace, drain }), profileOf(seed))
    this.server.keepsRooms = true
  }

  get tabs(): readonly RoomTab[] {
    return this.pages.flatMap((page) => this.#tabs.get(page) ?? [])
  }

  get holder(): RoomTab | undefined {
    return this.tabs.find(({ socket }) => socket.store.holder?.keeper === this.server.keeper)
  }

  /** The device's wall clock may be wrong by hours. */
  override newMachine(isGuest = false): SimMachine {
    const machine = super.newMachine(isGuest)
    machine.clock = { ...machine.clock, wallOffset: this.prng.machines.pick(CLOCK_ERRORS) }
    return machine
  }

  /** An empty page, in a free tab or a new one. */
  newPage(machine: SimMachine, isHidden = false): SimPage {
    const seat = machine.tabs.find(({ page }) => page === null) ?? machine.newTab(null)
    seat.isHidden = isHidden
    this.open(machine, seat)
    return seat.page! // The caller opens one page at most in a guest.
  }

  visit(machine: SimMachine, visit: Visit): RoomTab {
    const page = this.newPage(machine, visit.isHidden)
    this.simulation.trace(page.name, `${JSON.stringify(visit)}, clock ${machine.clock.wallOffset / HOUR} h`)
    const tab = new RoomTab(this, page, visit)
    this.#tabs.set(page, tab)
    return tab
  }

  routeOf(machine: number): Route {
    const route = this.#routes.get(machine) ?? { server: this.server, roundTrip: this.roundTrip, up: FAST, down: FAST }
    this.#routes.set(machine, route)
    return route
  }

  cover(what: string): void {
    this.coverage[what] = (this.coverage[what] ?? 0) + 1
  }

  reached(stage: AppendStage): void {
    if (this.trap?.stage !== stage) return
    this.simulation.after(0, this.trap.fault)
    this.trap = null
  }

  appended(disk: ServerDisk): void {
    if (disk.isUnused === true) this.checker.checkUnused(disk)
  }

  /** Runs a fault after which the server may have lost what it promised. */
  corrupt(fault: () => void): void {
    this.restored++
    this.checker.duringLogFault(fault)
  }

  /** Runs the deletion after the operator's Stop. */
  erase(deletion: () => void): void {
    if (this.server.disk.records.length > 0) this.corrupt(deletion)
  }

  newTabId(): TabId {
    return generateTabId(KEYS.signalKey, this.#randomBytes(12))
  }

  readonly randomId = (): string => Buffer.from(this.#randomBytes(16)).toString('hex')

  /** Raft's own checker is off, because it would have to observe the keeper's speculative state. */
  override landed(): void {}

  override commandStored(session: string, seq: number, bytes: Uint8Array): void {
    this.checker.refusals.handleStored(session, seq, bytes)
  }

  override changed(page: SimPage): void {
    const tab = this.#tabs.get(page)
    if (tab !== undefined) this.checker.handleChange(tab)
  }

  override died(page: SimPage): void {
    super.died(page)
    this.checker.commands.handlePageGone(page)
    this.directLinks.updateLinks()
  }

  override stopped(page: SimPage, node: NodeId): void {
    this.simulation.after(1, () => {
      const phase = this.#tabs.get(page)?.client?.phase
      if (!page.isAlive || phase?.at !== 'stopped' || this.#tabs.get(page)?.hasLeft === true) return
      this.simulation.fail('no page stops', `${page.name} stopped ${node}: ${JSON.stringify(phase.why)}`)
    })
  }

  /** `visit` loads the page. */
  protected override load(): void {}

  #randomBytes(length: number): Uint8Array {
    return Uint8Array.from({ length }, () => this.#ids.below(256))
  }
}
