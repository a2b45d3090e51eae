/** The browsers and the server of one encrypted list, with the product's settings. */
import type { MachineId, Millis, TabId } from '../../../shared/host/ports.ts'
import { SETTINGS } from '../../../shared/host/settings.ts'
import { FINAL_STOP } from '../../../shared/keeper/decision.ts'
import { decodeLog } from '../../../shared/keeper/encrypted/records.ts'
import { REPLICA } from '../../../shared/limits.ts'
import { ListClient } from '../../../shared/list-client/list-client.ts'
import type { AppliedCommand } from '../../../shared/list-client/applied-reporter.ts'
import type { ListReplica } from '../../../shared/list-client/list-replica.ts'
import { ListVisit } from '../../../shared/list-client/visit.ts'
import { generateTabId } from '../../../shared/mesh/tab-id.ts'
import type { RaftNode } from '../../../shared/raft/node.ts'
import type { SimMachine } from '../../../shared/sim/machine.ts'
import type { SimPage } from '../../../shared/sim/page.ts'
import { ORDINARY } from '../../../shared/sim/parameters.ts'
import { Simulation, type Trace } from '../../../shared/sim/simulation.ts'
import { Storage } from '../../../shared/sim/storage.ts'
import { joined } from '../../keeper/memory-log.ts'
import { CheckedBrowsers } from '../checkers/checked-browsers.ts'
import { backendOf } from '../database/server-pair.ts'
import { MeshNetwork } from '../mesh/network.ts'
import { profileOf } from '../recovery/run.ts'
import { AgreementChecker } from './agreement-checker.ts'
import { connectPage } from './connected-tab.ts'
import { SimLogCaches } from './log-caches.ts'
import { KEYS, SECRET, STORE_KEY, SUCCESSOR } from './secret.ts'
import type { AppendStage, Backend, ServerDisk, SimServer } from './server.ts'
import type { Route } from './socket.ts'
import { EncryptedTab } from './tab.ts'

const BUDGET = 400_000
/** 20 Mbit/s, in bytes per millisecond. */
export const FAST = 2_500

/** A keeper's promise chains call no simulated port, so the default heuristic would stop too early. */
export const drain = (): Promise<void> => new Promise((resolve) => queueMicrotask(() => process.nextTick(resolve)))

export class EncryptedDeployment extends CheckedBrowsers {
  readonly server: Backend = backendOf(this)
  readonly agreement: AgreementChecker = new AgreementChecker(this)
  readonly directLinks = new MeshNetwork(
    this.simulation,
    () => this.profile.network,
    () => {},
  )
  readonly logCaches: SimLogCaches = new SimLogCaches(this.simulation)
  /** A second server with a copy of the log. */
  fork: SimServer | null = null
  roundTrip: Millis = 100
  /** A fault that happens once the next append reaches this stage. */
  trap: { readonly stage: AppendStage; readonly fault: () => void } | null = null
  /** True from when a user confirms that a Stop may lose changes, until the log is erased. */
  isLossAccepted = false
  /** How many times a page has asked that. */
  questions = 0
  /** A guest stores nothing, so the consent of its Stop ends with its page (K12a). */
  hasGuestStopped = false
  /** The machine whose next page is a front page that visits the list. */
  visitor: number | null = null
  /** The name with which a person's pages load. */
  nameOf: (person: MachineId) => string = () => ''
  readonly visits = new WeakMap<SimPage, ListVisit>()
  readonly #tabs = new WeakMap<SimPage, EncryptedTab>()
  readonly #routes = new Map<number, Route>()
  readonly #namesKeeper = new Map<number, boolean>()
  readonly #ids = this.simulation.prng('ids')
  /** Presents the journals in the server's log to the checkers. */
  readonly #serverMachine = this.newMachine()

  constructor(seed: number, trace: Trace | null = null) {
    const profile = { ...profileOf(seed), ...ORDINARY, ...REPLICA, settings: SETTINGS, restAfter: 10_000, oldCores: 0 }
    super(new Simulation({ seed, budget: BUDGET, trace, drain }), profile)
    this.#serverMachine.isKeeper = true
    this.link = { secret: SECRET, createSecret: () => SUCCESSOR, isKept: () => this.server.keeps }
  }

  /** The tabs whose list has loaded. */
  get loaded(): readonly EncryptedTab[] {
    return this.tabs.flatMap((page) => this.#tabs.get(page) ?? [])
  }

  get awake(): readonly EncryptedTab[] {
    return this.loaded.filter(({ page }) => !page.isFrozen)
  }

  get holder(): EncryptedTab | undefined {
    return this.loaded.find(({ socket }) => socket.store.holder?.keeper === this.server.keeper)
  }

  override get clusters(): number {
    return this.agreement.clusters.size
  }

  override get copies(): readonly ListReplica[] {
    const storage = new Storage()
    for (const [k, server] of [this.server, this.fork].entries()) {
      for (const [node, records] of server === null ? [] : journalsOn(server.disk)) {
        storage.journals.set(node + k, records)
      }
    }
    this.#serverMachine.restore(storage)
    return super.copies
  }

  get serverCopies(): readonly ListReplica[] {
    return this.copiesOf([...journalsOn(this.server.disk).values()])
  }

  get isLogReadable(): boolean {
    return typeof decodeLog(STORE_KEY, joined(this.server.disk.records)) !== 'string'
  }

  /** True if the configuration that this device saw last names a keeper. */
  hasMetKeeper(machine: SimMachine): boolean {
    return this.#namesKeeper.get(machine.index) === true
  }

  routeOf(machine: number): Route {
    const route = this.#routes.get(machine) ?? { server: this.server, roundTrip: this.roundTrip, up: FAST, down: FAST }
    this.#routes.set(machine, route)
    return route
  }

  /** Runs for `duration`, or until `isDone`. Resolves to `isDone()`. */
  async run(duration: Millis, isDone: () => boolean = () => false): Promise<boolean> {
    await drain()
    await this.simulation.run(this.simulation.now + duration, isDone)
    return isDone()
  }

  reached(stage: AppendStage): void {
    if (this.trap?.stage !== stage) return
    this.simulation.after(0, this.trap.fault)
    this.trap = null
  }

  /** Runs a fault after which the server may have lost or repeated what it promised. */
  corrupt(fault: () => void): void {
    this.storageFaults++
    this.restored++
    this.destroy(fault)
  }

  /** Runs the deletion after a Stop. Unless a user accepted a loss, a device must have stored each agreed item. */
  erase(deletion: () => void): void {
    const { decision } = this.server.disk
    // A replaced link has its own invariant, and a restored Stop is a storage fault.
    const { isLossAccepted } = this
    this.isLossAccepted = false
    if (isLossAccepted || decision?.at === FINAL_STOP || this.storageFaults > 0) return this.destroy(deletion)
    const journals = this.browsers.flatMap(({ isGuest, storage }) => (isGuest ? [] : [...storage.journals.values()]))
    const lost = this.agreement.lostWith(this.serverCopies, this.copiesOf(journals))
    if (lost !== null) this.simulation.fail('Stop erases no agreed edit', `only the server had ${lost}`)
    deletion()
  }

  newTabId(): TabId {
    return generateTabId(KEYS.signalKey, this.#randomBytes(12))
  }

  override newMachine(isGuest = false): SimMachine {
    const machine = super.newMachine(isGuest)
    machine.isKeeper = false
    return machine
  }

  /** Raft's own checker is off, because it would have to observe the keeper's speculative state. */
  override landed(): void {}

  override isUnchecked(): boolean {
    return this.storageFaults > 0
  }

  override changed(page: SimPage, nodes: readonly RaftNode[]): void {
    super.changed(page, nodes)
    this.agreement.record(page)
    const tab = this.#tabs.get(page)
    tab?.update()
    this.visits.get(page)?.update()
    if (tab !== undefined) this.#namesKeeper.set(page.machine, tab.keeperNodes.length > 0)
  }

  override died(page: SimPage): void {
    super.died(page)
    this.directLinks.updateLinks()
  }

  protected override applied(page: SimPage, command: AppliedCommand): void {
    super.applied(page, command)
    this.agreement.applied(command)
  }

  protected override load(page: SimPage): void {
    if (page.machine !== this.visitor) return super.load(page)
    this.visitor = null
    const visit = new ListVisit(page.clock)
    this.visits.set(page, visit)
    const applied = (command: AppliedCommand): void => this.applied(page, command)
    const watch = { ...this.goesOn, applied, handleResult: visit.handleResult.bind(visit) }
    this.openList(page, (changed) => ListClient.open(visit.optionsFrom(page.options), changed, watch, this.link))
  }

  protected override openList(page: SimPage, open: (changed: () => void) => Promise<ListClient>): void {
    const { mesh, socket } = connectPage(this, page)
    Object.assign(page.options, { transport: mesh })
    const randomId = (): string => Buffer.from(this.#randomBytes(16)).toString('hex')
    page.load(
      (changed) => page.options.registry.setPersonName(this.nameOf(page.home.id)).then(() => open(changed)),
      (client) => {
        page.client = client
        this.#tabs.set(page, new EncryptedTab(page, client, mesh, socket, randomId, this))
      },
    )
  }

  #randomBytes(length: number): Uint8Array {
    return Uint8Array.from({ length }, () => this.#ids.below(256))
  }
}

/** The journal records in the authentic part of the log, by node and number. */
export function journalsOn({ records }: ServerDisk): ReadonlyMap<string, Map<number, Uint8Array>> {
  const log = decodeLog(STORE_KEY, joined(records))
  const journals = new Map<string, Map<number, Uint8Array>>()
  for (const [key, bytes] of new Map(typeof log === 'string' ? [] : log.records.flatMap(({ changes }) => changes))) {
    const [kind, node = '', number] = key.split('/')
    if (kind !== 'journal' || bytes === null) continue
    journals.set(node, (journals.get(node) ?? new Map<number, Uint8Array>()).set(Number(number), bytes))
  }
  return journals
}
