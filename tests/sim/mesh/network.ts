/**
 * A simulated network on which every page runs the real mesh, with data channels, a signaling server and a local
 * channel between the tabs of one browser.
 */
import { Mesh } from '../../../shared/mesh/mesh.ts'
import type { TopologyRules } from '../../../shared/mesh/topology.ts'
import type { MeshOptions } from '../../../shared/mesh/options.ts'
import { framesIn } from '../../../shared/mesh/server-relay.ts'
import { PeerCipher } from '../../../shared/mesh/encryption.ts'
import type { SignalingClient, SignalingEvents, LocalChannel, LocalChannelEvents } from '../../../shared/mesh/types.ts'
import type { Clock, Millis, TabId, Transport } from '../../../shared/host/ports.ts'
import { LIMITS } from '../../../shared/limits.ts'
import { Barriers, type OnSent } from '../../../shared/sim/network.ts'
import type { Prng } from '../../../shared/sim/prng.ts'
import type { NetworkProfile } from '../../../shared/sim/parameters.ts'
import type { Barrier, Endpoint, SimulationNetwork } from '../../../shared/sim/transport.ts'
import type { Simulation } from '../../../shared/sim/simulation.ts'
import { SimChannel, type ChannelNetwork } from './channel.ts'
import { Lines } from './lines.ts'

/** Latency range from one page through the signaling server to another. */
const SIGNALING_MS: readonly [Millis, Millis] = [1, 20]
/** The longest time that the signaling server takes to notice a crashed tab. */
const MISSED_AFTER: Millis = 10_000
const KEY = new Uint8Array(32)

/** A page's attachment to the network. */
interface MeshTab {
  readonly endpoint: Endpoint
  events: SignalingEvents | null
  near: LocalChannelEvents | null
  isSignaled: boolean
  /** Arrival time of the signaling server's last event, to keep events in order. */
  lastEventAt: Millis
}

export class MeshNetwork implements SimulationNetwork, ChannelNetwork {
  readonly simulation: Simulation
  readonly prng: Prng
  readonly channels = new Set<SimChannel>()
  readonly lines = new Lines()
  /** Number of signals that carried relayed frames. */
  byServer = 0
  mostTabs = 0
  readonly #profile: () => NetworkProfile
  readonly #sent: OnSent
  /** A permanent barrier, which `heal` does not remove. */
  readonly #permanentCut: Barrier
  readonly #topologyRules: TopologyRules
  readonly #meshTabs = new Map<TabId, MeshTab>()
  readonly #barriers = new Barriers()
  readonly #meshes: Mesh[] = []
  #isUp = true

  constructor(
    simulation: Simulation,
    profile: () => NetworkProfile,
    sent: OnSent,
    permanentCut: Barrier = () => false,
    linkedTabs: number = LIMITS.linkedTabs,
  ) {
    this.simulation = simulation
    this.prng = simulation.prng('network')
    this.#profile = profile
    this.#sent = sent
    this.#permanentCut = permanentCut
    this.#topologyRules = { others: linkedTabs }
  }

  /** Attaches a page to the network, and returns the adapters for its mesh. */
  attach(endpoint: Endpoint): Pick<MeshOptions, 'openLocalChannel' | 'openChannel' | 'openSignaling'> {
    const meshTab: MeshTab = { endpoint, events: null, near: null, isSignaled: false, lastEventAt: 0 }
    this.#meshTabs.set(endpoint.tab, meshTab)
    return {
      openLocalChannel: (events) => this.#openLocalChannel(meshTab, events),
      openChannel: ({ initiator }, events) => new SimChannel(this, endpoint, initiator, events),
      openSignaling: (events) => this.#connectSignaling(meshTab, events),
    }
  }

  transport(endpoint: Endpoint, clock: Clock): Transport {
    const options: MeshOptions = {
      tab: endpoint.tab,
      clock,
      cipher: new PeerCipher(KEY, endpoint.tab),
      topologyRules: this.#topologyRules,
      isProven: () => true,
      ...this.attach(endpoint),
    }
    const leaving = (): void => {
      for (const one of this.channels) {
        if (one.endpoint === endpoint) one.isMute = this.prng.chance(this.#profile().farewellLoss)
      }
    }
    const mesh = new ObservedMesh(
      options,
      endpoint,
      (tab, message) => this.#reportSent(endpoint, tab, message),
      leaving,
    )
    this.#meshes.push(mesh)
    return mesh
  }

  /** The sum of one `Mesh.counts` counter over all pages. */
  count(what: string): number {
    return this.#meshes.reduce((sum, { counts }) => sum + (counts[what] ?? 0), 0)
  }

  #reportSent(from: Endpoint, tab: TabId, message: Uint8Array): void {
    const to = this.#meshTabs.get(tab)
    if (to !== undefined) this.#sent(from, to.endpoint, message)
  }

  updateLinks(): void {
    for (const meshTab of this.#meshTabs.values()) if (!meshTab.endpoint.isAlive) this.#died(meshTab)
    for (const channel of this.channels) channel.update()
  }

  block(barrier: Barrier): void {
    this.#barriers.block(barrier)
    this.updateLinks()
  }

  clog(barrier: Barrier, delay: Millis): void {
    this.#barriers.clog(barrier, delay)
  }

  free(barrier: Barrier): void {
    this.#barriers.free(barrier)
    this.updateLinks()
  }

  heal(): void {
    this.#barriers.heal()
    this.signaling(true)
    this.updateLinks()
  }

  signaling(isUp: boolean): void {
    if (this.#isUp === isUp) return
    this.#isUp = isUp
    for (const meshTab of this.#meshTabs.values()) {
      if (isUp) this.#join(meshTab)
      else if (meshTab.isSignaled) this.#notify(meshTab, (events) => events.down())
      meshTab.isSignaled = false
    }
  }

  /** Disconnects a machine's pages from the signaling server, or connects them again. */
  setSignaled(machine: number, isSignaled: boolean): void {
    for (const meshTab of this.#meshTabs.values()) {
      if (meshTab.endpoint.machine !== machine) continue
      if (isSignaled) this.#join(meshTab)
      else if (meshTab.isSignaled) {
        this.#leave(meshTab)
        this.#notify(meshTab, (events) => events.down())
      }
    }
  }

  passes(from: Endpoint, to: Endpoint): boolean {
    return !this.#permanentCut(from, to) && this.#barriers.passes(from, to)
  }

  delay(from: Endpoint, to: Endpoint): Millis {
    const { delayMin = 0.5, delayMax, spike, spikeMax } = this.#profile()
    const late = this.prng.chance(spike) ? this.prng.between(0, spikeMax) : 0
    return (
      this.prng.between(delayMin, from.machine === to.machine ? 1 : delayMax) + this.#barriers.delay(from, to) + late
    )
  }

  arrival(from: Endpoint, to: Endpoint, bytes: number): Millis {
    const { now } = this.simulation
    if (from.machine === to.machine) return now + this.delay(from, to)
    const sentAt = this.lines.transmit(from.machine, 'up', bytes, now)
    return this.lines.transmit(to.machine, 'down', bytes, sentAt) + this.delay(from, to)
  }

  handshake(): Millis {
    return this.prng.between(...this.#profile().handshake)
  }

  #connectSignaling(meshTab: MeshTab, events: SignalingEvents): SignalingClient {
    meshTab.events = events
    this.#join(meshTab)
    return {
      signal: (to, bytes) => {
        const other = this.#meshTabs.get(to)
        if (!meshTab.isSignaled || other?.isSignaled !== true) return
        const copy = bytes.slice()
        if (framesIn(copy) !== null) this.byServer++
        const forward = (): void =>
          this.#notify(other, (events) => events.signal(meshTab.endpoint.tab, copy), copy.length)
        const { now } = this.simulation
        const sentAt = this.lines.transmit(meshTab.endpoint.machine, 'up', copy.length, now)
        if (sentAt === now) forward()
        else this.simulation.at(sentAt, () => meshTab.isSignaled && other.isSignaled && forward())
      },
      retryNow: () => {},
      close: () => this.#leave(meshTab),
    }
  }

  #join(meshTab: MeshTab): void {
    this.simulation.after(this.prng.between(...SIGNALING_MS), () => {
      if (!this.#isUp || meshTab.isSignaled || meshTab.events === null || !meshTab.endpoint.isAlive) return
      const others = [...this.#meshTabs.values()].filter(({ isSignaled }) => isSignaled)
      meshTab.isSignaled = true
      this.mostTabs = Math.max(this.mostTabs, others.length + 1)
      this.#notify(meshTab, (events) => events.up({ tabs: others.map(({ endpoint }) => endpoint.tab), ice: [] }))
      for (const other of others) this.#notify(other, (events) => events.joined(meshTab.endpoint.tab))
    })
  }

  /** Delivers a signaling event to a page, in order. */
  #notify(meshTab: MeshTab, notify: (events: SignalingEvents) => void, bytes = 0): void {
    const passedAt = this.lines.transmit(meshTab.endpoint.machine, 'down', bytes, this.simulation.now)
    meshTab.lastEventAt = Math.max(meshTab.lastEventAt, passedAt + this.prng.between(...SIGNALING_MS))
    this.simulation.at(meshTab.lastEventAt, () => meshTab.endpoint.deliver(() => notify(meshTab.events!)))
  }

  #died(meshTab: MeshTab): void {
    this.#meshTabs.delete(meshTab.endpoint.tab)
    if (meshTab.isSignaled) {
      this.simulation.after(this.prng.chance(0.8) ? 0 : this.prng.between(0, MISSED_AFTER), () => this.#leave(meshTab))
    }
  }

  #leave(meshTab: MeshTab): void {
    if (!meshTab.isSignaled) return
    meshTab.isSignaled = false
    for (const other of this.#meshTabs.values()) {
      if (other.isSignaled) this.#notify(other, (events) => events.left(meshTab.endpoint.tab))
    }
  }

  #openLocalChannel(meshTab: MeshTab, events: LocalChannelEvents): LocalChannel {
    const { tab, machine } = meshTab.endpoint
    meshTab.near = events
    const neighbours = (to: TabId | null): readonly MeshTab[] =>
      [...this.#meshTabs.values()].filter(
        ({ endpoint }) => endpoint.machine === machine && endpoint.tab !== tab && (to ?? endpoint.tab) === endpoint.tab,
      )
    const notify = ({ endpoint, near }: MeshTab, what: (events: LocalChannelEvents) => void): void => {
      if (near !== null) this.simulation.after(1, () => endpoint.deliver(() => what(near)))
    }
    return {
      probe(to) {
        for (const other of neighbours(to)) {
          notify(other, (events) => events.here(tab))
          if (other.near !== null) notify(meshTab, (events) => events.here(other.endpoint.tab))
        }
      },
      send: (to, fragment) =>
        neighbours(to).forEach((other) => notify(other, (events) => events.arrived(tab, fragment))),
      close() {
        meshTab.near = null
      },
    }
  }
}

/** A mesh that reports every outgoing message to the checkers. */
class ObservedMesh extends Mesh {
  readonly #endpoint: Endpoint
  readonly #onSend: (tab: TabId, message: Uint8Array) => void
  readonly #leaving: () => void

  constructor(
    options: MeshOptions,
    endpoint: Endpoint,
    onSend: (tab: TabId, message: Uint8Array) => void,
    leaving: () => void,
  ) {
    super(options)
    this.#endpoint = endpoint
    this.#onSend = onSend
    this.#leaving = leaving
  }

  override setHello(hello: Uint8Array, canWait?: boolean): void {
    this.#endpoint.announced.record(hello)
    super.setHello(hello, canWait)
  }

  override send(tab: TabId, message: Uint8Array): void {
    this.#onSend(tab, message)
    super.send(tab, message)
  }

  override farewell(frames: Parameters<Mesh['farewell']>[0]): void {
    for (const { tab, message } of frames) this.#onSend(tab, message)
    this.#leaving()
    super.farewell(frames)
  }
}
