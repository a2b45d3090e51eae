/** A simulated cluster: browsers, their tabs and the network, with the checkers that observe them. */
import type { NodeId } from '../host/ports.ts'
import type { PendingCommand } from '../host/proposals.ts'
import { createListNode } from '../list-client/create-list.ts'
import { TIMES } from '../limits.ts'
import type { CommandResult } from '../list/commands.ts'
import type { RaftNode, Settings } from '../raft/node.ts'
import { isVoter } from '../raft/quorum.ts'
import { Clients } from './clients.ts'
import { ProfileCloner } from './cloned-profiles.ts'
import type { SimClockOptions } from './clock.ts'
import { SafetyChecker } from './safety-checker.ts'
import { StorageFaults } from './storage-loss.ts'
import { FIRST_NAME } from './client-history.ts'
import { SimMachine } from './machine.ts'
import { Network, type OnSent } from './network.ts'
import { Oracle } from './oracle.ts'
import { messagesInFrame, type Endpoint, type SimulationNetwork } from './transport.ts'
import { SimPage, ROOM, type PageOwner, type BrowserTab } from './page.ts'
import type { NetworkProfile, Profile } from './parameters.ts'
import { Readers } from './readers.ts'
import type { Simulation } from './simulation.ts'

/** Creates the network of a simulation. */
export type NetworkFactory = (simulation: Simulation, profile: () => NetworkProfile, sent: OnSent) => SimulationNetwork

const createSimpleNetwork: NetworkFactory = (simulation, profile, sent) => new Network(simulation, profile, sent)

export class Cluster implements PageOwner {
  readonly simulation: Simulation
  profile: Profile
  /** The Raft settings of every node. Mutable, so that `calm` can restore normal timeouts. */
  readonly settings: { -readonly [K in keyof Settings]: Settings[K] }
  readonly oldSettings: Cluster['settings']
  readonly network: SimulationNetwork
  readonly invariants: SafetyChecker
  readonly oracle: Oracle
  readonly clients: Clients
  readonly readers: Readers
  readonly losses: StorageFaults
  readonly copies: ProfileCloner
  readonly machines: SimMachine[] = []
  readonly prng

  readonly transition: PageOwner['transition']

  constructor(
    simulation: Simulation,
    profile: Profile,
    transition?: PageOwner['transition'],
    createNetwork = createSimpleNetwork,
  ) {
    this.simulation = simulation
    this.transition = transition
    this.profile = profile
    this.settings = { ...profile.settings }
    this.oldSettings = { ...profile.settings, followerCommit: false }
    this.prng = {
      clock: simulation.prng('clock'),
      disk: simulation.prng('disk'),
      faults: simulation.prng('faults'),
      machines: simulation.prng('machines'),
    }
    this.oracle = new Oracle(simulation, profile.sessions)
    this.invariants = new SafetyChecker(simulation, (entry) => this.oracle.committed(entry))
    this.network = createNetwork(
      simulation,
      () => this.profile.network,
      (from, to, message) => this.#sent(from, to, message),
    )
    this.clients = new Clients(simulation, this.oracle)
    this.readers = new Readers(simulation, this.oracle, this.clients)
    this.losses = new StorageFaults(this)
    this.copies = new ProfileCloner(this)
  }

  get pages(): readonly SimPage[] {
    return this.machines.flatMap(({ pages }) => pages)
  }

  newMachine(): SimMachine {
    const machine = new SimMachine(this.simulation, this.machines.length, this.drawClock())
    this.machines.push(machine)
    return machine
  }

  drawClock(): SimClockOptions {
    const { drift, rounding } = this.profile.clock
    const { machines: prng } = this.prng
    return { rate: 1 + prng.between(-drift, drift), rounding, wallOffset: prng.between(-100_000, 100_000) }
  }

  /** Creates the list on this machine as the client's "New list" does, then opens its page. */
  async createList(machine: SimMachine): Promise<void> {
    const { simulation } = this
    const tab = machine.newTab(null)
    const page = new SimPage(this, machine, tab)
    const { disk, registry, clock, randomId } = page.options
    const node = randomId()
    const identity = { node, machine: machine.id, cluster: CLUSTER, nonce: randomId(), at: clock.wall() }
    simulation.answered()
    const created = await createListNode(disk, identity, FIRST_NAME, randomId())
    // The disk write failed, so retry as a user would.
    if (!created.ok) return this.createList(machine)
    const record = {
      node,
      room: ROOM,
      lastTerm: 1,
      lastIndex: created.value.saved.entries.length,
      incarnation: 1,
      retired: false,
    }
    const register = (): Promise<void> => registry.putNode(record).catch(register)
    await register()
    tab.remembered = node
    page.crash()
    created.value.journal.close()
    this.open(machine, tab)
  }

  open(machine: SimMachine, tab: BrowserTab): SimPage {
    const page = new SimPage(this, machine, tab)
    machine.addTab(tab)
    tab.page = page
    const { lag } = this.profile
    if (lag > 0 && this.simulation.prng(`lag ${page.name} ${tab.loads}`).chance(0.5)) page.clock.throttle(lag)
    this.simulation.trace(page.name, 'opens')
    this.oracle.order.opened(page)
    page.open()
    return page
  }

  /** Opens a new tab. A duplicated tab starts with the node that the original remembers. */
  openTab(machine: SimMachine, remembered: NodeId | null): SimPage {
    return this.open(machine, machine.newTab(remembered))
  }

  /** Ends network and disk faults, and restores the election timeout range so that votes stop splitting. */
  calm(): void {
    const { network, disk } = this.profile
    this.settings.electionMax = this.oldSettings.electionMax = TIMES.electionMax
    this.profile = {
      ...this.profile,
      oldBuilds: 0,
      lag: 0,
      network: { ...network, loss: 0, duplicate: 0, reorder: 0, spike: 0, farewellLoss: 0, farewellCut: 0 },
      disk: { ...disk, slow: 0, failure: 0 },
    }
  }

  landed(place: string, number: number, record: Uint8Array, replaces: boolean): void {
    this.invariants.journals.landed(place, number, record, replaces)
  }

  retired(page: SimPage, node: NodeId): void {
    if (this.losses.has(node) || this.copies.involves(page.machine)) return
    this.simulation.fail('no node is retired', `${page.name} gave up ${node}: ${JSON.stringify(page.client?.phase)}`)
  }

  /**
   * Fails the run if a voter stopped without a known cause. Checked 1 ms later, when the page's phase has the reason.
   */
  stopped(page: SimPage, node: NodeId): void {
    this.simulation.after(1, () => {
      const phase = page.client?.phase
      const stopped = phase?.at === 'stopped' ? phase.why : null
      this.simulation.trace(page.name, `stopped ${node}: ${stopped?.why}`)
      if (
        !isVoter(this.invariants.configuration, node) ||
        this.losses.has(node) ||
        this.copies.involves(page.machine)
      ) {
        return
      }
      if (stopped?.why === 'disagrees' && this.losses.isCorrupt(page)) return
      const why = stopped?.why === 'broken' ? String(stopped.error) : (stopped?.why ?? 'it does not say why')
      this.simulation.fail('no voter stops', `${page.name} stopped ${node}: ${why}`)
    })
  }

  commandStored(session: string, seq: number, bytes: Uint8Array): void {
    if (this.simulation.isTracing) this.simulation.trace('outbox', `keeps ${session}.${seq}`)
    this.oracle.stored(session, seq, bytes)
  }

  settled(page: SimPage, command: PendingCommand, result: CommandResult): void {
    this.oracle.settled(page.name, command, result)
  }

  changed(page: SimPage, nodes: readonly RaftNode[]): void {
    this.invariants.checkNodes(page, nodes, page.storage.mark)
    if (page.client !== null) this.oracle.checkMonotonic(page, page.name, page.client.replica.lastApplied)
    this.oracle.order.checkShown(page)
  }

  stepped(page: SimPage, before: RaftNode | null, after: RaftNode): void {
    this.invariants.checkStep(page, before, after)
  }

  died(page: SimPage): void {
    this.simulation.trace(page.name, 'is gone')
    this.invariants.forget(page)
    this.oracle.order.left(page)
  }

  /** Crashes the page and reopens it within 30 ms, to expose missing durability. */
  crashAtSave(page: SimPage): void {
    if (!page.isAlive) return
    const machine = this.machines[page.machine]!
    page.crash()
    this.simulation.after(page.fate.between(1, 30), () => {
      if (page.seat.page === null && machine.tabs.includes(page.seat)) this.open(machine, page.seat)
    })
  }

  #sent(from: Endpoint, to: Endpoint, bytes: Uint8Array): void {
    const { mark } = this.machines[from.machine]!.storage
    for (const message of messagesInFrame(from, to, bytes)) {
      this.invariants.sent(message, mark)
      if (this.simulation.isTracing) {
        this.simulation.trace(from.name, `-> ${to.name} ${JSON.stringify(message, withoutBytes)}`)
      }
    }
  }
}

/** The id of the simulation's only cluster. */
const CLUSTER = '0'.repeat(32)

function withoutBytes(_key: string, value: unknown): unknown {
  return value instanceof Uint8Array ? `${value.length} bytes` : value
}
