/** Browsers, their tabs and the network between them, checked by the laws. */
import type { NodeId } from '../host/ports.ts'
import type { PendingCommand } from '../host/proposals.ts'
import { found } from '../list-client/create-list.ts'
import { TIMES } from '../limits.ts'
import type { CommandResult } from '../list/commands.ts'
import type { RaftNode, Settings } from '../raft/node.ts'
import { isVoter } from '../raft/quorum.ts'
import { Clients } from './clients.ts'
import { Copies } from './cloned-profiles.ts'
import type { ClockWish } from './clock.ts'
import { SafetyChecker } from './safety-checker.ts'
import { Losses } from './storage-loss.ts'
import { FIRST_NAME } from './client-history.ts'
import { SimMachine } from './machine.ts'
import { Network, type OnSent } from './network.ts'
import { Oracle } from './oracle.ts'
import { overhear, type Station, type SimulationNetwork } from './transport.ts'
import { SimPage, ROOM, type PageOwner, type BrowserTab } from './page.ts'
import type { NetworkProfile, Profile } from './parameters.ts'
import { Readers } from './readers.ts'
import type { Simulation } from './simulation.ts'

/** Makes the network of a world. */
export type Surround = (simulation: Simulation, profile: () => NetworkProfile, sent: OnSent) => SimulationNetwork

const simplified: Surround = (simulation, profile, sent) => new Network(simulation, profile, sent)

export class Cluster implements PageOwner {
  readonly simulation: Simulation
  profile: Profile
  /** The settings of every node. In the calm phase, timeouts are not shortened. */
  readonly settings: { -readonly [K in keyof Settings]: Settings[K] }
  readonly network: SimulationNetwork
  readonly invariants: SafetyChecker
  readonly oracle: Oracle
  readonly clients: Clients
  readonly readers: Readers
  readonly losses: Losses
  readonly copies: Copies
  readonly machines: SimMachine[] = []
  readonly prng

  readonly transition: PageOwner['transition']

  constructor(simulation: Simulation, profile: Profile, transition?: PageOwner['transition'], surround = simplified) {
    this.simulation = simulation
    this.transition = transition
    this.profile = profile
    this.settings = { ...profile.settings }
    this.prng = {
      clock: simulation.prng('clock'),
      disk: simulation.prng('disk'),
      faults: simulation.prng('faults'),
      machines: simulation.prng('machines'),
    }
    this.oracle = new Oracle(simulation, profile.sessions)
    this.invariants = new SafetyChecker(simulation, (entry) => this.oracle.committed(entry))
    this.network = surround(
      simulation,
      () => this.profile.network,
      (from, to, message) => this.#sent(from, to, message),
    )
    this.clients = new Clients(simulation, this.oracle)
    this.readers = new Readers(simulation, this.oracle, this.clients)
    this.losses = new Losses(this)
    this.copies = new Copies(this)
  }

  get pages(): readonly SimPage[] {
    return this.machines.flatMap(({ pages }) => pages)
  }

  newMachine(): SimMachine {
    const machine = new SimMachine(this.simulation, this.machines.length, this.drawClock())
    this.machines.push(machine)
    return machine
  }

  drawClock(): ClockWish {
    const { drift, rounding } = this.profile.clock
    const { machines: prng } = this.prng
    return { rate: 1 + prng.between(-drift, drift), rounding, wallOffset: prng.between(-100_000, 100_000) }
  }

  /** "New list" on this machine, as the client does it. Then its page opens. */
  async createList(machine: SimMachine): Promise<void> {
    const { simulation } = this
    const seat = machine.newTab(null)
    const page = new SimPage(this, machine, seat)
    const { disk, registry, clock, randomId } = page.options
    const node = randomId()
    const minting = { node, machine: machine.id, cluster: CLUSTER, nonce: randomId(), at: clock.wall() }
    simulation.answered()
    const founded = await found(disk, minting, FIRST_NAME, randomId())
    // The disk failed, so the person tries again.
    if (!founded.ok) return this.createList(machine)
    await registry.putNode({ node, room: ROOM, lastTerm: 1, lastIndex: founded.value.saved.entries.length, incarnation: 1, retired: false })
    seat.remembered = node
    page.crash()
    founded.value.journal.close()
    this.open(machine, seat)
  }

  open(machine: SimMachine, seat: BrowserTab): SimPage {
    const page = new SimPage(this, machine, seat)
    machine.keep(seat)
    seat.page = page
    const { lag } = this.profile
    if (lag > 0 && this.simulation.prng(`lag ${page.name} ${seat.loads}`).chance(0.5)) page.clock.throttle(lag)
    this.simulation.trace(page.name, 'opens')
    page.open()
    return page
  }

  /** Opens a new tab. A duplicate starts with what the original tab remembers. */
  openTab(machine: SimMachine, remembered: NodeId | null): SimPage {
    return this.open(machine, machine.newTab(remembered))
  }

  /** Ends faults of network and disks, and timeouts so short that every vote is split. */
  calm(): void {
    const { network, disk } = this.profile
    this.settings.electionMax = TIMES.electionMax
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
    if (this.losses.has(node) || this.copies.concern(page.machine)) return
    this.simulation.fail('no node is retired', `${page.name} gave up ${node}: ${JSON.stringify(page.client?.phase)}`)
  }

  /** Only a node that is no longer a voter may stop. For a broken invariant the page knows the reason. */
  stopped(page: SimPage, node: NodeId): void {
    this.simulation.after(1, () => {
      const phase = page.client?.phase
      const stopped = phase?.at === 'stopped' ? phase.why : null
      this.simulation.trace(page.name, `stopped ${node}: ${stopped?.why}`)
      if (!isVoter(this.invariants.configuration, node) || this.losses.has(node) || this.copies.concern(page.machine)) return
      if (stopped?.why === 'disagrees' && this.losses.isCorrupt(page)) return
      const why = stopped?.why === 'broken' ? String(stopped.error) : (stopped?.why ?? 'it does not say why')
      this.simulation.fail('no voter stops', `${page.name} stopped ${node}: ${why}`)
    })
  }

  kept(session: string, seq: number, bytes: Uint8Array): void {
    if (this.simulation.isTracing) this.simulation.trace('outbox', `keeps ${session}.${seq}`)
    this.oracle.kept(session, seq, bytes)
  }

  settled(page: SimPage, command: PendingCommand, result: CommandResult): void {
    this.oracle.settled(page.name, command, result)
  }

  changed(page: SimPage, nodes: readonly RaftNode[]): void {
    this.invariants.look(page, nodes, page.storage.mark)
    if (page.client !== null) this.oracle.shown(page, page.name, page.client.replica.lastApplied)
  }

  died(page: SimPage): void {
    this.simulation.trace(page.name, 'is gone')
    this.invariants.forget(page)
  }

  /** Crashes and is back within 30 ms, so that missing durability would show. */
  crashAtSave(page: SimPage): void {
    if (!page.isAlive) return
    const machine = this.machines[page.machine]!
    page.crash()
    this.simulation.after(page.fate.between(1, 30), () => {
      if (page.seat.page === null && machine.tabs.includes(page.seat)) this.open(machine, page.seat)
    })
  }

  #sent(from: Station, to: Station, bytes: Uint8Array): void {
    const { mark } = this.machines[from.machine]!.storage
    for (const message of overhear(bytes)) {
      this.invariants.sent(message, mark)
      if (this.simulation.isTracing) this.simulation.trace(from.name, `-> ${to.name} ${JSON.stringify(message, withoutBytes)}`)
    }
  }
}

/** The only cluster in this world. */
const CLUSTER = '0'.repeat(32)

function withoutBytes(_key: string, value: unknown): unknown {
  return value instanceof Uint8Array ? `${value.length} bytes` : value
}
