/**
 * The links between tabs. A lane is up once HELLOs can pass in both directions. It goes down after a second of silence and comes up again
 * when the silence ends, as in the real mesh. Pings are not simulated one by one; whether they would have been heard is computed.
 */
import type { Millis, TabId } from '../host/ports.ts'
import type { Prng } from './prng.ts'
import type { NetworkProfile } from './parameters.ts'
import { Signaling } from './signaling.ts'
import {
  fallSilent,
  laneBetween,
  lostAfter,
  off,
  SimTransport,
  type Barrier,
  type Lane,
  type Medium,
  type Station,
  type SimulationNetwork,
} from './transport.ts'
import { decodeHello } from '../wire/hello.ts'
import type { Simulation } from './simulation.ts'

const PING: Millis = 250

/** Called with every frame that leaves a page. */
export type OnSent = (from: Station, to: Station, message: Uint8Array) => void

export class Network implements Medium, SimulationNetwork {
  readonly #simulation: Simulation
  readonly #profile: () => NetworkProfile
  readonly #sent: OnSent
  readonly #prng: Prng
  readonly #lastWords: Prng
  readonly #transports = new Set<SimTransport>()
  readonly #barriers = new Barriers()
  /** While signaling is down, no two pages are introduced to each other. */
  readonly #signaling: Signaling

  readonly transport = (station: Station): SimTransport => new SimTransport(station, this)

  constructor(simulation: Simulation, profile: () => NetworkProfile, sent: OnSent) {
    this.#simulation = simulation
    this.#profile = profile
    this.#sent = sent
    this.#prng = simulation.prng('network')
    this.#lastWords = simulation.prng('farewells')
    this.#signaling = new Signaling(simulation, this.#transports, () => this.#profile().tellsWhoLeft ?? true)
  }

  join(transport: SimTransport): void {
    const { station } = transport
    for (const other of this.#transports) {
      if (other.isGone) continue
      const isNear = other.station.machine === station.machine
      const { delayMin = 0.5, delayMax } = this.#profile()
      const delay = isNear ? this.#prng.between(0.1, 1) : this.#prng.between(delayMin, delayMax)
      this.#lay(laneBetween(other, transport, delay))
      this.#lay(laneBetween(transport, other, delay * this.#prng.between(0.8, 1.2)))
    }
    this.#transports.add(transport)
    this.#signaling.joined(transport)
    this.look()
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
    for (const transport of this.#transports) transport.cutOff = new Set()
    this.signaling(true)
  }

  signaling(isUp: boolean): void {
    this.#signaling.turn(isUp)
    this.look()
  }

  /** Checks all lanes, because it has changed who can reach whom. */
  look(): void {
    for (const transport of this.#transports) {
      if (transport.isGone) this.#gone(transport)
      else for (const lane of transport.incoming.values()) this.#lookAt(lane)
    }
  }

  send(from: SimTransport, tab: TabId, message: Uint8Array): void {
    const lane = from.outgoing.get(tab)
    if (lane === undefined || !from.incoming.get(tab)!.isUp) return
    this.#simulation.activity++
    this.#sent(from.station, lane.to.station, message)
    const { loss, reorder, duplicate } = this.#profile()
    if (this.#prng.chance(loss)) return
    const arrive = (): void => this.#arrive(lane, message)
    this.#put(lane, arrive, undefined, this.#prng.chance(reorder))
    if (this.#prng.chance(duplicate)) this.#put(lane, arrive, undefined, true)
  }

  /** The page has changed its HELLO. */
  tell(from: SimTransport): void {
    for (const lane of from.outgoing.values()) if (lane.isGreeted) this.#tell(lane)
  }

  /**
   * The last frames of a page. Each one either arrives completely, and then the link goes down, or is lost, and then the link falls
   * silent.
   */
  farewell(from: SimTransport, frames: ReadonlyMap<TabId, Uint8Array>): void {
    const leaving = this.#firstOf(from, frames)
    for (const [tab, lane] of from.outgoing) {
      if (this.#prng.chance(this.#profile().farewellLoss) || !leaving.has(tab)) continue
      const message = frames.get(tab)
      if (message !== undefined) this.#sent(from.station, lane.to.station, message)
      this.#put(lane, () => {
        if (message !== undefined) this.#arrive(lane, message)
        this.#down(lane)
      })
    }
  }

  /**
   * Frames leave in the page's order, followed by the closing of its other links. The page may die before the last one (seen in Firefox).
   */
  #firstOf(from: SimTransport, frames: ReadonlyMap<TabId, Uint8Array>): ReadonlySet<TabId> {
    const order = new Set([...frames.keys(), ...from.outgoing.keys()])
    if (!this.#lastWords.chance(this.#profile().farewellCut)) return order
    const count = this.#lastWords.below(order.size)
    this.#simulation.trace(from.station.name, `is cut off after ${count} of ${order.size} farewells`)
    return new Set([...order].slice(0, count))
  }

  /** Closes the link for good. The refusing page is told within this call. */
  refuse(from: SimTransport, tab: TabId, reason: string): void {
    const lane = from.outgoing.get(tab)
    if (lane === undefined) return
    const back = from.incoming.get(tab)!
    if (this.#simulation.isTracing) this.#simulation.trace(from.station.name, `refuses ${lane.to.station.name}: ${reason}`)
    this.#put(lane, () => {
      lane.to.closed.add(from.station.tab)
      this.#down(lane)
      lane.to.hear((listener) => listener.refused(from.station.tab, reason))
    })
    from.closed.add(tab)
    const wasUp = back.isUp
    fallSilent(back)
    if (wasUp) from.hear((listener) => listener.down(tab))
  }

  #lay(lane: Lane): void {
    lane.to.incoming.set(lane.from.station.tab, lane)
    lane.from.outgoing.set(lane.to.station.tab, lane)
  }

  #gone(transport: SimTransport): void {
    this.#transports.delete(transport)
    this.#signaling.left(transport)
  }

  #lookAt(lane: Lane): void {
    if (lane.to.isGone) return
    const isHeard = this.#isHeard(lane)
    if (lane.isUp) {
      if (isHeard && lane.told !== lane.from.hello) this.#tell(lane)
      if (!isHeard) this.#missed(lane)
      else if (lane.silence !== null) lane.silence = off(lane.silence)
      return
    }
    if (lane.isGreeted) return
    if (!isHeard || !this.#isHeard(lane.from.incoming.get(lane.to.station.tab)!) || !(lane.hasMet || this.#signaling.isUp)) {
      if (lane.greeting !== null) lane.greeting = off(lane.greeting)
      return
    }
    const delay = lane.hasMet ? this.#prng.between(1, PING) : this.#prng.between(...this.#profile().handshake)
    lane.greeting ??= this.#simulation.after(delay, () => this.#greet(lane))
  }

  #missed(lane: Lane): void {
    const patience = lostAfter(lane)
    if (lane.silence !== null && lane.patience <= patience) return
    if (lane.silence !== null) lane.silence.run = null
    lane.patience = patience
    lane.silence = this.#simulation.after(patience + this.#prng.between(0, PING), () => this.#silent(lane))
  }

  /** The other side has heard us, so its HELLO is sent, and later changes of it follow. */
  #greet(lane: Lane): void {
    const { from, to } = lane
    const { hello } = from
    lane.greeting = null
    lane.isGreeted = true
    lane.told = null
    this.#put(lane, () => {
      if (lane.isUp) return
      lane.isUp = lane.hasMet = true
      lane.told ??= hello
      this.#describe(lane, 'meets', hello)
      to.hear((listener) => listener.up(from.station.tab, hello))
      this.#lookAt(lane)
    })
    this.#askAgain(lane, lane.generation)
  }

  /** Asks again for a HELLO that was lost. */
  #askAgain(lane: Lane, generation: number): void {
    this.#simulation.at(Math.max(lane.lastAt, this.#simulation.now) + PING, () => {
      if (lane.isUp || lane.generation !== generation || lane.to.isGone) return
      if (lane.to.station.isFrozen) return this.#askAgain(lane, generation)
      fallSilent(lane)
      this.#lookAt(lane)
    })
  }

  /** The port promises that a changed HELLO arrives while the link is up. It is late if frames are lost. */
  #tell(lane: Lane): void {
    const { hello, station } = lane.from
    if (!this.#passes(lane)) return
    lane.told = hello
    this.#put(
      lane,
      () => {
        if (!lane.isUp) return
        this.#describe(lane, 'hears anew of', hello)
        lane.to.hear((listener) => listener.hello(station.tab, hello))
      },
      () => {
        lane.told = null
      },
    )
  }

  #silent(lane: Lane): void {
    lane.to.station.deliver(() => {
      if (!lane.isUp) return
      lane.silence = null
      // A page that was suspended first processes what arrived meanwhile.
      if (!this.#isHeard(lane)) this.#down(lane)
      this.#lookAt(lane)
    })
  }

  #down(lane: Lane): void {
    const { from, to, isUp } = lane
    fallSilent(lane)
    if (from.isGone) {
      to.incoming.delete(from.station.tab)
      to.outgoing.delete(from.station.tab)
    }
    if (isUp && this.#simulation.isTracing) this.#simulation.trace(to.station.name, `loses ${from.station.name}`)
    if (isUp) to.hear((listener) => listener.down(from.station.tab))
  }

  #describe({ from, to }: Lane, what: string, hello: Uint8Array): void {
    if (!this.#simulation.isTracing) return
    const read = decodeHello(hello)
    const hosted = read.ok ? read.value.hosted.map(({ node, incarnation, nonce }) => `${node} for the ${incarnation}. time (${nonce})`) : []
    this.#simulation.trace(to.station.name, `${what} ${from.station.name} with ${hosted.join(', ') || 'nothing'}`)
  }

  #arrive(lane: Lane, message: Uint8Array): void {
    if (lane.isUp) lane.to.hear((listener) => listener.message(lane.from.station.tab, message))
  }

  /** The frame arrives after all earlier ones, unless it overtakes them. */
  #put(lane: Lane, arrive: () => void, lost: () => void = () => {}, overtakes = false): void {
    if (!this.#passes(lane)) return lost()
    const { spike, spikeMax, reorderMax } = this.#profile()
    const { generation } = lane
    let at = this.#simulation.now + lane.delay * this.#prng.between(1, 1.5)
    if (this.#prng.chance(spike)) at += this.#prng.between(0, spikeMax)
    at += this.#barriers.delay(lane.from.station, lane.to.station)
    if (overtakes) at += this.#prng.between(0, reorderMax)
    else at = lane.lastAt = Math.max(lane.lastAt, at)
    this.#simulation.at(at, () => {
      if (!this.#passes(lane)) return lost()
      lane.to.station.deliver(() => {
        if (lane.generation === generation) arrive()
      })
    })
  }

  #isHeard(lane: Lane): boolean {
    return (
      lane.from.isSpeaking && this.#passes(lane) && !lane.to.closed.has(lane.from.station.tab) && !lane.from.closed.has(lane.to.station.tab)
    )
  }

  #passes({ from, to }: Lane): boolean {
    return !from.cutOff.has(to.station.tab) && !to.cutOff.has(from.station.tab) && this.#barriers.passes(from.station, to.station)
  }
}

// What stands between two pages: barriers that let nothing pass, and clogs that delay every frame.

export class Barriers {
  readonly #all = new Set<Barrier>()
  readonly #clogs = new Map<Barrier, Millis>()

  block(barrier: Barrier): void {
    this.#all.add(barrier)
  }

  clog(barrier: Barrier, delay: Millis): void {
    this.#clogs.set(barrier, delay)
  }

  free(barrier: Barrier): void {
    this.#all.delete(barrier)
    this.#clogs.delete(barrier)
  }

  heal(): void {
    this.#all.clear()
    this.#clogs.clear()
  }

  passes(from: Station, to: Station): boolean {
    for (const barrier of this.#all) if (barrier(from, to)) return false
    return true
  }

  /** What all clogs together add. */
  delay(from: Station, to: Station): Millis {
    let sum = 0
    for (const [clog, delay] of this.#clogs) if (clog(from, to)) sum += delay
    return sum
  }
}
