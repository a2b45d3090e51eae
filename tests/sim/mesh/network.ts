/** A network for simulated worlds in which every page has the real mesh: connections, a signaling server and tabs of one browser. */
import { Mesh } from '../../../shared/mesh/mesh.ts'
import type { CrowdRules } from '../../../shared/mesh/topology.ts'
import type { MeshOptions } from '../../../shared/mesh/options.ts'
import { framesIn } from '../../../shared/mesh/server-relay.ts'
import { Seal } from '../../../shared/mesh/encryption.ts'
import type { SignalingClient, IntroducerEvents, LocalChannel, NearEvents } from '../../../shared/mesh/types.ts'
import type { Clock, Millis, TabId, Transport } from '../../../shared/host/ports.ts'
import { LIMITS } from '../../../shared/limits.ts'
import { Barriers, type OnSent } from '../../../shared/sim/network.ts'
import type { Prng } from '../../../shared/sim/prng.ts'
import type { NetworkProfile } from '../../../shared/sim/parameters.ts'
import type { Barrier, Station, SimulationNetwork } from '../../../shared/sim/transport.ts'
import type { Simulation } from '../../../shared/sim/simulation.ts'
import { SimChannel, type Air } from './channel.ts'

/** From one page over the signaling server to another. */
const NEWS: readonly [Millis, Millis] = [1, 20]
/** The signaling server asks so rarely whether a tab that crashed is there. */
const MISSED_AFTER: Millis = 10_000
const KEY = new Uint8Array(32)

/** A page in it. */
interface Post {
  readonly station: Station
  events: IntroducerEvents | null
  near: NearEvents | null
  isIntroduced: boolean
  /** When the last word of the signaling server arrives. */
  newsAt: Millis
}

export class MeshNetwork implements SimulationNetwork, Air {
  readonly simulation: Simulation
  readonly prng: Prng
  readonly channels = new Set<SimChannel>()
  /** Signals with frames in them. */
  byServer = 0
  readonly #profile: () => NetworkProfile
  readonly #sent: OnSent
  /** No healing ends it. */
  readonly #scar: Barrier
  readonly #crowd: CrowdRules
  readonly #posts = new Map<TabId, Post>()
  readonly #barriers = new Barriers()
  readonly #meshes: Mesh[] = []
  #isUp = true

  constructor(
    simulation: Simulation,
    profile: () => NetworkProfile,
    sent: OnSent,
    scar: Barrier = () => false,
    linkedTabs: number = LIMITS.linkedTabs,
  ) {
    this.simulation = simulation
    this.prng = simulation.prng('network')
    this.#profile = profile
    this.#sent = sent
    this.#scar = scar
    this.#crowd = { others: linkedTabs, isSparing: () => true }
  }

  transport(station: Station, clock: Clock): Transport {
    const post: Post = { station, events: null, near: null, isIntroduced: false, newsAt: 0 }
    this.#posts.set(station.tab, post)
    const options: MeshOptions = {
      tab: station.tab,
      clock,
      seal: new Seal(KEY, station.tab),
      crowd: this.#crowd,
      isProven: () => true,
      admits: () => false,
      openNear: (events) => this.#openNear(post, events),
      openChannel: ({ initiator }, events) => new SimChannel(this, station, initiator, events),
      introduce: (events) => this.#introduce(post, events),
    }
    const leaving = (): void => {
      for (const one of this.channels) if (one.station === station) one.isMute = this.prng.chance(this.#profile().farewellLoss)
    }
    const mesh = new OverheardMesh(options, (tab, message) => this.#say(station, tab, message), leaving)
    this.#meshes.push(mesh)
    return mesh
  }

  /** How often all pages together carried for others, say, as `Mesh.counts` calls it. */
  count(what: string): number {
    return this.#meshes.reduce((sum, { counts }) => sum + (counts[what] ?? 0), 0)
  }

  #say(from: Station, tab: TabId, message: Uint8Array): void {
    const to = this.#posts.get(tab)
    if (to !== undefined) this.#sent(from, to.station, message)
  }

  look(): void {
    for (const post of this.#posts.values()) if (!post.station.isAlive) this.#died(post)
    for (const channel of this.channels) channel.look()
  }

  block(barrier: Barrier): void {
    this.#barriers.block(barrier)
    this.look()
  }

  clog(barrier: Barrier, delay: Millis): void {
    this.#barriers.clog(barrier, delay)
  }

  free(barrier: Barrier): void {
    this.#barriers.free(barrier)
    this.look()
  }

  heal(): void {
    this.#barriers.heal()
    this.signaling(true)
    this.look()
  }

  signaling(isUp: boolean): void {
    if (this.#isUp === isUp) return
    this.#isUp = isUp
    for (const post of this.#posts.values()) {
      if (isUp) this.#join(post)
      else if (post.isIntroduced) this.#news(post, (events) => events.down())
      post.isIntroduced = false
    }
  }

  passes(from: Station, to: Station): boolean {
    return !this.#scar(from, to) && this.#barriers.passes(from, to)
  }

  delay(from: Station, to: Station): Millis {
    const { delayMin = 0.5, delayMax, spike, spikeMax } = this.#profile()
    const late = this.prng.chance(spike) ? this.prng.between(0, spikeMax) : 0
    return this.prng.between(delayMin, from.machine === to.machine ? 1 : delayMax) + this.#barriers.delay(from, to) + late
  }

  handshake(): Millis {
    return this.prng.between(...this.#profile().handshake)
  }

  #introduce(post: Post, events: IntroducerEvents): SignalingClient {
    post.events = events
    this.#join(post)
    return {
      signal: (to, bytes) => {
        const other = this.#posts.get(to)
        if (!post.isIntroduced || other?.isIntroduced !== true) return
        const copy = bytes.slice()
        if (framesIn(copy) !== null) this.byServer++
        this.#news(other, (events) => events.signal(post.station.tab, copy))
      },
      retryNow: () => {},
      close: () => this.#leave(post),
    }
  }

  #join(post: Post): void {
    this.simulation.after(this.prng.between(...NEWS), () => {
      if (!this.#isUp || post.isIntroduced || post.events === null || !post.station.isAlive) return
      const others = [...this.#posts.values()].filter(({ isIntroduced }) => isIntroduced)
      post.isIntroduced = true
      this.#news(post, (events) => events.up({ tabs: others.map(({ station }) => station.tab), ice: [] }))
      for (const other of others) this.#news(other, (events) => events.joined(post.station.tab))
    })
  }

  /** In order. */
  #news(post: Post, tell: (events: IntroducerEvents) => void): void {
    post.newsAt = Math.max(post.newsAt, this.simulation.now + this.prng.between(...NEWS))
    this.simulation.at(post.newsAt, () => post.station.deliver(() => tell(post.events!)))
  }

  #died(post: Post): void {
    this.#posts.delete(post.station.tab)
    if (post.isIntroduced) this.simulation.after(this.prng.chance(0.8) ? 0 : this.prng.between(0, MISSED_AFTER), () => this.#leave(post))
  }

  #leave(post: Post): void {
    if (!post.isIntroduced) return
    post.isIntroduced = false
    for (const other of this.#posts.values()) if (other.isIntroduced) this.#news(other, (events) => events.left(post.station.tab))
  }

  #openNear(post: Post, events: NearEvents): LocalChannel {
    const { tab, machine } = post.station
    post.near = events
    const neighbours = (to: TabId | null): readonly Post[] =>
      [...this.#posts.values()].filter(
        ({ station }) => station.machine === machine && station.tab !== tab && (to ?? station.tab) === station.tab,
      )
    const tell = ({ station, near }: Post, what: (events: NearEvents) => void): void => {
      if (near !== null) this.simulation.after(1, () => station.deliver(() => what(near)))
    }
    return {
      call(to) {
        for (const other of neighbours(to)) {
          tell(other, (events) => events.here(tab))
          if (other.near !== null) tell(post, (events) => events.here(other.station.tab))
        }
      },
      send: (to, piece) => neighbours(to).forEach((other) => tell(other, (events) => events.arrived(tab, piece))),
      close() {
        post.near = null
      },
    }
  }
}

/** A mesh that tells what its page says. */
class OverheardMesh extends Mesh {
  readonly #says: (tab: TabId, message: Uint8Array) => void
  readonly #leaving: () => void

  constructor(options: MeshOptions, says: (tab: TabId, message: Uint8Array) => void, leaving: () => void) {
    super(options)
    this.#says = says
    this.#leaving = leaving
  }

  override send(tab: TabId, message: Uint8Array): void {
    this.#says(tab, message)
    super.send(tab, message)
  }

  override farewell(frames: Parameters<Mesh['farewell']>[0]): void {
    for (const { tab, message } of frames) this.#says(tab, message)
    this.#leaving()
    super.farewell(frames)
  }
}
