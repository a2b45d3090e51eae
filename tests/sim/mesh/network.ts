/**
 * A simulated network on which every page runs the real mesh, with data channels, a signaling server and a local channel between the tabs
 * of one browser.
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
import type { Barrier, Station, SimulationNetwork } from '../../../shared/sim/transport.ts'
import type { Simulation } from '../../../shared/sim/simulation.ts'
import { SimChannel, type ChannelNetwork } from './channel.ts'

/** Latency range from one page through the signaling server to another. */
const SIGNALING_MS: readonly [Millis, Millis] = [1, 20]
/** The longest time that the signaling server takes to notice a crashed tab. */
const MISSED_AFTER: Millis = 10_000
const KEY = new Uint8Array(32)

/** A page's attachment to the network. */
interface Endpoint {
  readonly station: Station
  events: SignalingEvents | null
  near: LocalChannelEvents | null
  isSignaled: boolean
  /** Arrival time of the signaling server's last event, to keep events in order. */
  newsAt: Millis
}

export class MeshNetwork implements SimulationNetwork, ChannelNetwork {
  readonly simulation: Simulation
  readonly prng: Prng
  readonly channels = new Set<SimChannel>()
  /** Number of signals that carried relayed frames. */
  byServer = 0
  readonly #profile: () => NetworkProfile
  readonly #sent: OnSent
  /** A permanent barrier, which `heal` does not remove. */
  readonly #permanentCut: Barrier
  readonly #topologyRules: TopologyRules
  readonly #endpoints = new Map<TabId, Endpoint>()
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
    this.#topologyRules = { others: linkedTabs, supportsSparse: () => true }
  }

  transport(station: Station, clock: Clock): Transport {
    const endpoint: Endpoint = { station, events: null, near: null, isSignaled: false, newsAt: 0 }
    this.#endpoints.set(station.tab, endpoint)
    const options: MeshOptions = {
      tab: station.tab,
      clock,
      cipher: new PeerCipher(KEY, station.tab),
      topologyRules: this.#topologyRules,
      isProven: () => true,
      admits: () => false,
      openLocalChannel: (events) => this.#openLocalChannel(endpoint, events),
      openChannel: ({ initiator }, events) => new SimChannel(this, station, initiator, events),
      openSignaling: (events) => this.#connectSignaling(endpoint, events),
    }
    const leaving = (): void => {
      for (const one of this.channels) if (one.station === station) one.isMute = this.prng.chance(this.#profile().farewellLoss)
    }
    const mesh = new ObservedMesh(options, station, (tab, message) => this.#reportSent(station, tab, message), leaving)
    this.#meshes.push(mesh)
    return mesh
  }

  /** The sum of one `Mesh.counts` counter over all pages. */
  count(what: string): number {
    return this.#meshes.reduce((sum, { counts }) => sum + (counts[what] ?? 0), 0)
  }

  #reportSent(from: Station, tab: TabId, message: Uint8Array): void {
    const to = this.#endpoints.get(tab)
    if (to !== undefined) this.#sent(from, to.station, message)
  }

  updateLinks(): void {
    for (const endpoint of this.#endpoints.values()) if (!endpoint.station.isAlive) this.#died(endpoint)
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
    for (const endpoint of this.#endpoints.values()) {
      if (isUp) this.#join(endpoint)
      else if (endpoint.isSignaled) this.#notify(endpoint, (events) => events.down())
      endpoint.isSignaled = false
    }
  }

  passes(from: Station, to: Station): boolean {
    return !this.#permanentCut(from, to) && this.#barriers.passes(from, to)
  }

  delay(from: Station, to: Station): Millis {
    const { delayMin = 0.5, delayMax, spike, spikeMax } = this.#profile()
    const late = this.prng.chance(spike) ? this.prng.between(0, spikeMax) : 0
    return this.prng.between(delayMin, from.machine === to.machine ? 1 : delayMax) + this.#barriers.delay(from, to) + late
  }

  handshake(): Millis {
    return this.prng.between(...this.#profile().handshake)
  }

  #connectSignaling(endpoint: Endpoint, events: SignalingEvents): SignalingClient {
    endpoint.events = events
    this.#join(endpoint)
    return {
      signal: (to, bytes) => {
        const other = this.#endpoints.get(to)
        if (!endpoint.isSignaled || other?.isSignaled !== true) return
        const copy = bytes.slice()
        if (framesIn(copy) !== null) this.byServer++
        this.#notify(other, (events) => events.signal(endpoint.station.tab, copy))
      },
      retryNow: () => {},
      close: () => this.#leave(endpoint),
    }
  }

  #join(endpoint: Endpoint): void {
    this.simulation.after(this.prng.between(...SIGNALING_MS), () => {
      if (!this.#isUp || endpoint.isSignaled || endpoint.events === null || !endpoint.station.isAlive) return
      const others = [...this.#endpoints.values()].filter(({ isSignaled }) => isSignaled)
      endpoint.isSignaled = true
      this.#notify(endpoint, (events) => events.up({ tabs: others.map(({ station }) => station.tab), ice: [] }))
      for (const other of others) this.#notify(other, (events) => events.joined(endpoint.station.tab))
    })
  }

  /** Delivers a signaling event to a page, in order. */
  #notify(endpoint: Endpoint, notify: (events: SignalingEvents) => void): void {
    endpoint.newsAt = Math.max(endpoint.newsAt, this.simulation.now + this.prng.between(...SIGNALING_MS))
    this.simulation.at(endpoint.newsAt, () => endpoint.station.deliver(() => notify(endpoint.events!)))
  }

  #died(endpoint: Endpoint): void {
    this.#endpoints.delete(endpoint.station.tab)
    if (endpoint.isSignaled)
      this.simulation.after(this.prng.chance(0.8) ? 0 : this.prng.between(0, MISSED_AFTER), () => this.#leave(endpoint))
  }

  #leave(endpoint: Endpoint): void {
    if (!endpoint.isSignaled) return
    endpoint.isSignaled = false
    for (const other of this.#endpoints.values()) if (other.isSignaled) this.#notify(other, (events) => events.left(endpoint.station.tab))
  }

  #openLocalChannel(endpoint: Endpoint, events: LocalChannelEvents): LocalChannel {
    const { tab, machine } = endpoint.station
    endpoint.near = events
    const neighbours = (to: TabId | null): readonly Endpoint[] =>
      [...this.#endpoints.values()].filter(
        ({ station }) => station.machine === machine && station.tab !== tab && (to ?? station.tab) === station.tab,
      )
    const notify = ({ station, near }: Endpoint, what: (events: LocalChannelEvents) => void): void => {
      if (near !== null) this.simulation.after(1, () => station.deliver(() => what(near)))
    }
    return {
      probe(to) {
        for (const other of neighbours(to)) {
          notify(other, (events) => events.here(tab))
          if (other.near !== null) notify(endpoint, (events) => events.here(other.station.tab))
        }
      },
      send: (to, fragment) => neighbours(to).forEach((other) => notify(other, (events) => events.arrived(tab, fragment))),
      close() {
        endpoint.near = null
      },
    }
  }
}

/** A mesh that reports every outgoing message to the checkers. */
class ObservedMesh extends Mesh {
  readonly #station: Station
  readonly #onSend: (tab: TabId, message: Uint8Array) => void
  readonly #leaving: () => void

  constructor(options: MeshOptions, station: Station, onSend: (tab: TabId, message: Uint8Array) => void, leaving: () => void) {
    super(options)
    this.#station = station
    this.#onSend = onSend
    this.#leaving = leaving
  }

  override setHello(hello: Uint8Array, canWait?: boolean): void {
    this.#station.announced.record(hello)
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
