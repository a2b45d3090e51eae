/**
 * Models how holders move an encrypted keeper between tabs (K40 to K44), so that Raft's invariants can be checked on its
 * journal. With output commit, the keeper behaves like a member at the server whose inputs take a detour through its
 * holder, and which freezes or dies with that tab.
 */
import type { Millis } from '../../../shared/host/ports.ts'
import { ENCRYPTED_TUNING } from '../../../shared/keeper/encrypted/keeper-run.ts'
import type { SimMachine } from '../../../shared/sim/machine.ts'
import type { SimPage } from '../../../shared/sim/page.ts'
import type { Prng } from '../../../shared/sim/prng.ts'
import type { Barrier } from '../../../shared/sim/transport.ts'
import type { CheckedBrowsers } from '../checkers/checked-browsers.ts'

export type HolderEnvironment = Pick<CheckedBrowsers, 'simulation' | 'network' | 'tabs' | 'profile'>

interface LogServer {
  /** The keeper runs in this machine's first tab. */
  readonly machine: SimMachine
  /** True while the server grants the log. */
  isGranting(): boolean
  isConnected(page: SimPage): boolean
  startKeeper(holder: SimPage): void
  endKeeper(keeper: SimPage, isGraceful: boolean): void
}

interface SimHold {
  readonly page: SimPage
  /** When the holder will have read the log. Null once its keeper has started. */
  startsAt: Millis | null
  /** When the server sent a probe that is still unanswered. */
  probedAt: Millis | null
}

const PROBE_TIMEOUT: Millis = 1_000

export class SimHolder {
  /** How many times a keeper was started. */
  starts = 0
  readonly #environment: HolderEnvironment
  readonly #server: LogServer
  readonly #prng: Prng
  /** The one-way delay between a tab and the server. */
  readonly #hop: Millis
  #hold: SimHold | null = null

  readonly #isKeeperLink: Barrier = (from, to) => [from.machine, to.machine].includes(this.#server.machine.index)
  readonly #isViaHolder: Barrier = (from, to) => to.machine === this.#server.machine.index && from !== this.page

  constructor(environment: HolderEnvironment, server: LogServer) {
    this.#environment = environment
    this.#server = server
    this.#prng = environment.simulation.prng('holder')
    this.#hop = this.#prng.pick([10, 25, 50, 50, 150])
    // The profile makes the keeper compact even in a short run. Its tiny chunks would take seconds on these links.
    const compaction = this.#prng.pick([ENCRYPTED_TUNING, environment.profile])
    const settings = { ...ENCRYPTED_TUNING.settings, logTail: compaction.settings.logTail }
    server.machine.tabs[0]!.tuning = { ...ENCRYPTED_TUNING, settings, snapshotAfter: compaction.snapshotAfter }
    environment.simulation.after(0, () => this.#tick())
  }

  /** The page that holds the log. */
  get page(): SimPage | null {
    return this.#hold?.page ?? null
  }

  /** Ends the hold. To the keeper that is a crash, unless its holder released the log. */
  fence(isReleased = false): void {
    const [keeper] = this.#server.machine.pages
    this.#hold = null
    if (keeper !== undefined) this.#server.endKeeper(keeper, isReleased)
  }

  /** The server sees what happens in a tab up to one hop later. */
  #tick(): void {
    const { simulation, network } = this.#environment
    // Healing the network removes these delays.
    network.clog(this.#isKeeperLink, this.#hop)
    network.clog(this.#isViaHolder, 2 * this.#hop)
    if (this.#hold === null) this.#grant()
    else this.#follow(this.#hold)
    simulation.after(this.#hop, () => this.#tick())
  }

  #applicants(): readonly SimPage[] {
    if (!this.#server.isGranting()) return []
    return this.#environment.tabs.filter(
      (page) =>
        page.client !== null &&
        !page.isFrozen &&
        this.#server.isConnected(page) &&
        (page.seat.isHidden !== true || page.client.proposals.count > 0),
    )
  }

  #grant(): void {
    const { simulation } = this.#environment
    const applicants = this.#applicants()
    if (applicants.length === 0) return
    const page = this.#prng.pick(applicants)
    const download = this.#prng.between(0, this.#prng.chance(0.1) ? 10_000 : 200)
    simulation.trace(page.name, 'holds the log')
    this.#hold = { page, startsAt: simulation.now + 2 * this.#hop + download, probedAt: null }
  }

  #follow(hold: SimHold): void {
    const { now } = this.#environment.simulation
    const { page, startsAt } = hold
    const [keeper] = this.#server.machine.pages
    const hasEnded = startsAt === null ? keeper === undefined : !this.#server.isGranting()
    if (hasEnded || !this.#server.isConnected(page)) return this.fence()
    if (!page.isAlive) return this.fence(this.#prng.chance(0.7))
    if (page.isFrozen) {
      keeper?.freeze()
      if (this.#applicants().length > 0) hold.probedAt ??= now
      if (hold.probedAt !== null && now - hold.probedAt >= PROBE_TIMEOUT) this.fence()
      return
    }
    hold.probedAt = null
    keeper?.thaw()
    if (startsAt !== null && now >= startsAt) this.#start(hold)
  }

  #start(hold: SimHold): void {
    const { machine } = this.#server
    hold.startsAt = null
    machine.clock = hold.page.home.clock
    machine.tabs[0]!.remembered = null
    this.starts++
    this.#server.startKeeper(hold.page)
  }
}
