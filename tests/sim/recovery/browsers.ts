/** Simulated browsers whose list may split into several clusters. Each cluster has its own safety checker. */
import type { NodeId } from '../../../shared/host/ports.ts'
import type { PendingCommand } from '../../../shared/host/proposals.ts'
import type { CommandResult } from '../../../shared/list/commands.ts'
import { createListNode } from '../../../shared/list-client/create-list.ts'
import { conflictsIn } from '../../../shared/list-client/conflicts.ts'
import type { AppliedCommand } from '../../../shared/list-client/applied-reporter.ts'
import type { RaftNode } from '../../../shared/raft/node.ts'
import { isMember } from '../../../shared/raft/quorum.ts'
import type { ClusterId } from '../../../shared/wire/envelope.ts'
import { decodeRecord } from '../../../shared/wire/journal-record.ts'
import type { NetworkFactory } from '../../../shared/sim/cluster.ts'
import { SafetyChecker } from '../../../shared/sim/safety-checker.ts'
import { SimMachine } from '../../../shared/sim/machine.ts'
import { Network } from '../../../shared/sim/network.ts'
import { OrderChecker } from '../../../shared/sim/order-checker.ts'
import { messagesInFrame, type Endpoint, type SimulationNetwork } from '../../../shared/sim/transport.ts'
import { SimPage, ROOM, type PageOwner, type BrowserTab } from '../../../shared/sim/page.ts'
import type { Profile } from '../../../shared/sim/parameters.ts'
import type { Storage } from '../../../shared/sim/storage.ts'
import type { Simulation } from '../../../shared/sim/simulation.ts'
import { splitRecords } from '../../../shared/supervisor/records.ts'
import { Authors } from '../checkers/authors.ts'
import { VisibilityChecker } from './visibility-checker.ts'
import { HistoryChecker } from './edit-checker.ts'

/** The first cluster's id. It is mid-range, so that later ids can be smaller or greater. */
export const FIRST: ClusterId = `8${'0'.repeat(31)}`

export class Browsers implements PageOwner {
  readonly simulation: Simulation
  readonly profile: Profile
  readonly settings: Profile['settings']
  readonly network: SimulationNetwork
  readonly prng
  readonly truth = new HistoryChecker()
  readonly sights = new VisibilityChecker(this)
  readonly order: OrderChecker
  readonly authors: Authors
  readonly machines: SimMachine[] = []
  transition: PageOwner['transition'] = undefined
  pastLevel: PageOwner['pastLevel'] = undefined
  heldLevel: PageOwner['heldLevel'] = undefined
  readonly goesOn = {
    applied: (applied: AppliedCommand): void => this.truth.applied(applied),
    handleUnion: (): void => {
      this.unions++
    },
  }
  /**
   * This browser is wiped as soon as another has stored its next edit. It shows the edit as agreed, but no other
   * browser learns of the commit.
   */
  doomed: SimMachine | null = null
  readonly #invariants = new Map<ClusterId, SafetyChecker>()
  /** Clusters in which a disk lost durable data, so that Raft's guarantees do not apply. */
  readonly #unchecked = new Set<ClusterId>()
  readonly #backups = new Map<SimMachine, Storage>()
  restored = 0
  unions = 0
  /** Number of snapshots that tabs stored through state transfer, without having been admitted (I9). */
  borrowed = 0
  readonly #clusterOf = new Map<NodeId, ClusterId>()

  constructor(
    simulation: Simulation,
    profile: Profile,
    createNetwork: NetworkFactory = (...given) => new Network(...given),
  ) {
    this.simulation = simulation
    this.order = new OrderChecker(simulation)
    this.authors = new Authors(simulation)
    this.profile = profile
    this.settings = profile.settings
    this.prng = {
      clock: simulation.prng('clock'),
      disk: simulation.prng('disk'),
      machines: simulation.prng('machines'),
    }
    this.network = createNetwork(
      simulation,
      () => this.profile.network,
      (from, to, message) => this.#sent(from, to, message),
    )
  }

  get pages(): readonly SimPage[] {
    return this.machines.flatMap(({ pages }) => pages)
  }

  /** The number of clusters created so far. */
  get clusters(): number {
    return new Set(this.#clusterOf.values()).size
  }

  newMachine(isGuest = false): SimMachine {
    const clock = { rate: 1, rounding: 0, wallOffset: this.prng.machines.between(0, 1_000) }
    const machine = new SimMachine(this.simulation, this.machines.length, clock, isGuest)
    this.machines.push(machine)
    return machine
  }

  /** Reloads the pages that ask for it, as users would. */
  reloadAsked(): void {
    for (const page of this.pages) {
      if (page.client?.phase.at !== 'stopped') continue
      // A user needs at least a second, during which the page stores why it stopped.
      this.simulation.after(1_000, () => {
        if (!page.isAlive) return
        this.simulation.trace(page.name, 'is reloaded')
        this.reload(page)
      })
    }
  }

  /** Ends `pastLevel` and `heldLevel`. Every page is reloaded with the current build, and finds what the earlier one stored. */
  upgrade(): void {
    this.simulation.trace('release', 'all pages are upgraded')
    this.pastLevel = undefined
    this.heldLevel = undefined
    for (const page of this.pages) this.reload(page)
  }

  /** Creates the list on this machine as the client's "New list" does, then opens its page. */
  async createList(machine: SimMachine): Promise<void> {
    const tab = machine.newTab(null)
    const page = new SimPage(this, machine, tab)
    const { disk, registry, clock, randomId } = page.options
    const node = randomId()
    this.simulation.answered()
    const created = await createListNode(
      disk,
      { node, machine: machine.id, cluster: FIRST, nonce: randomId(), at: clock.wall() },
      'the list',
      randomId(),
    )
    if (!created.ok) return this.createList(machine)
    await registry.putNode({ node, room: ROOM, lastTerm: 1, lastIndex: 3, incarnation: 1, retired: false })
    page.crash()
    created.value.journal.close()
    this.open(machine, tab)
  }

  open(machine: SimMachine, tab: BrowserTab = machine.newTab(null)): void {
    if (tab.page !== null || (machine.isGuest && machine.pages.length > 0)) return
    if (machine.isGuest) this.wipe(machine)
    const page = new SimPage(this, machine, tab)
    machine.addTab(tab)
    tab.page = page
    this.simulation.trace(page.name, 'opens')
    this.order.opened(page)
    this.load(page)
  }

  protected load(page: SimPage): void {
    page.open()
  }

  reload(page: SimPage): void {
    const machine = this.machines[page.machine]!
    page.crash()
    this.open(machine, page.seat)
  }

  landed(place: string, number: number, record: Uint8Array, replaces: boolean): void {
    const read = decodeRecord(number, record)
    if (read.ok && (read.value.kind === 'birth' || read.value.kind === 'compacted' || read.value.kind === 'base')) {
      const { cluster, node } = read.value
      this.#clusterOf.set(node, cluster)
      if (!this.#invariants.has(cluster) && !this.#unchecked.has(cluster)) {
        const invariants = new SafetyChecker(this.simulation, () => {})
        this.#invariants.set(cluster, invariants)
        if (read.value.kind === 'compacted') invariants.begin(read.value.covered)
      }
      if (read.value.kind === 'compacted' && !isMember(read.value.covered.configuration.configuration, node)) {
        this.borrowed++
      }
    }
    this.#invariantsOf(place)?.journals.landed(place, number, record, replaces)
    const hasEdit =
      read.ok && read.value.kind === 'save' && read.value.entries.some(({ body }) => body.type === 'command')
    const holder = this.machines.find(({ storage }) => storage.journals.has(place))
    if (hasEdit && this.doomed !== null && holder !== this.doomed && holder?.isGuest === false) this.#lose(this.doomed)
  }

  wipe(machine: SimMachine): void {
    this.simulation.trace(`machine ${machine.index + 1}`, 'is wiped')
    for (const page of machine.pages) page.crash()
    this.recordConflicts(machine)
    machine.wipe()
  }

  /** Deletes the browser's node databases, but keeps the origin's database. */
  loseJournals(machine: SimMachine): void {
    this.simulation.trace(`machine ${machine.index + 1}`, 'loses its journals')
    for (const page of machine.pages) page.crash()
    machine.storage.journals.clear()
    this.sights.forget(machine.storage)
  }

  backUp(machine: SimMachine): void {
    this.#backups.set(machine, machine.storage.copy(''))
  }

  /** Restores a browser from its backup, if it has one. */
  restore(machine: SimMachine): void {
    const backup = this.#backups.get(machine)
    if (backup === undefined) return
    this.simulation.trace(`machine ${machine.index + 1}`, 'is restored from a backup')
    this.restored++
    for (const page of machine.pages) page.crash()
    this.recordConflicts(machine)
    for (const storage of [machine.storage, backup]) this.distrust(storage)
    machine.restore(backup.copy(''))
  }

  /** Clones a profile into a new browser, while the original keeps running. */
  copy(machine: SimMachine): void {
    if (machine.isGuest) return
    this.restored++
    this.distrust(machine.storage)
    const twin = this.newMachine()
    this.simulation.trace(`machine ${twin.index + 1}`, `is a copy of machine ${machine.index + 1}`)
    twin.id = machine.id
    twin.restore(machine.storage.copy(''))
    this.open(twin)
  }

  isUnchecked(cluster: ClusterId): boolean {
    return this.#unchecked.has(cluster)
  }

  /**
   * Stops checking Raft's invariants in the clusters of this storage's nodes, because it may lose or repeat what it
   * promised.
   */
  protected distrust({ journals }: Storage): void {
    for (const node of journals.keys()) this.#forgetInvariants(this.#clusterOf.get(node))
  }

  #forgetInvariants(cluster: ClusterId | undefined): void {
    if (cluster === undefined) return
    this.#invariants.delete(cluster)
    this.#unchecked.add(cluster)
  }

  /**
   * Records the conflicts that this browser and its list hold, because the browser may be lost before it can show them.
   */
  recordConflicts({ storage, pages }: SimMachine): void {
    for (const { client } of pages) this.truth.list(client?.replica.conflicts.open ?? [])
    this.truth.list(
      conflictsIn(splitRecords([...storage.nodes.values()]).conflicts.map((record) => ({ ...record, isMerged: true }))),
    )
  }

  #lose(machine: SimMachine): void {
    this.doomed = null
    const isMuted = (from: Endpoint): boolean => from.machine === machine.index
    this.network.block(isMuted)
    this.simulation.after(100, () => {
      this.wipe(machine)
      this.network.free(isMuted)
    })
  }

  retired(page: SimPage, node: NodeId): void {
    // After a restore, peers may have seen a newer incarnation of the node, so retiring it is correct.
    if (this.restored > 0) return
    this.simulation.fail('no node is retired', `${page.name} gave up ${node}: ${JSON.stringify(page.client?.phase)}`)
  }

  stopped(page: SimPage, node: NodeId): void {
    this.simulation.after(1, () => {
      const phase = page.client?.phase
      if (phase?.at !== 'stopped') return
      const { why } = phase
      if (this.restored > 0 && why.why === 'copied') return
      this.simulation.fail(
        'no page stops',
        `${page.name} stopped ${node}: ${why.why === 'broken' ? String(why.error) : JSON.stringify(why)}`,
      )
    })
  }

  commandStored(_session: string, _seq: number, _bytes: Uint8Array): void {}

  settled(page: SimPage, command: PendingCommand, result: CommandResult): void {
    this.authors.handleResult(page, command, result)
  }

  changed(page: SimPage, nodes: readonly RaftNode[]): void {
    for (const [cluster, invariants] of this.#invariants) {
      const those = nodes.filter(({ id }) => this.#clusterOf.get(id) === cluster)
      invariants.checkNodes(page, those)
    }
    this.sights.check()
    this.order.checkShown(page)
    this.authors.check(page)
  }

  stepped(page: SimPage, before: RaftNode | null, after: RaftNode): void {
    this.#invariantsOf(after.id)?.checkStep(page, before, after)
  }

  died(page: SimPage): void {
    this.simulation.trace(page.name, 'is gone')
    this.order.left(page)
    this.sights.closed(page)
    for (const invariants of this.#invariants.values()) invariants.forget(page)
  }

  crashAtSave(): void {}

  #invariantsOf(node: NodeId): SafetyChecker | undefined {
    return this.#invariants.get(this.#clusterOf.get(node) ?? '')
  }

  #sent(from: Endpoint, to: Endpoint, bytes: Uint8Array): void {
    for (const message of messagesInFrame(from, to, bytes)) {
      this.#invariantsOf(message.from)?.sent(message)
      if (this.simulation.isTracing && message.type !== 'AppendEntries' && message.type !== 'AppendEntriesReply') {
        this.simulation.trace(
          from.name,
          `-> ${to.name} ${message.type} of ${message.from} to ${message.to} t${message.term}`,
        )
      }
    }
  }
}
