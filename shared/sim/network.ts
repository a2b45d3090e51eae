/**
 * A simplified network between tabs. A lane (one direction of a link) is up once HELLOs can pass both ways. As in the
 * real mesh, it goes down after a second of silence and comes back when the silence ends. Pings are not simulated
 * individually: the network computes whether they would have arrived.
 */
import type { Millis, TabId } from '../host/ports.ts'
import type { Prng } from './prng.ts'
import type { NetworkProfile } from './parameters.ts'
import { Signaling } from './signaling.ts'
import {
  resetLane,
  laneBetween,
  lostAfter,
  cancelEvent,
  SimTransport,
  type Barrier,
  type Lane,
  type Medium,
  type Endpoint,
  type SimulationNetwork,
} from './transport.ts'
import { decodeHello } from '../wire/hello.ts'
import type { Simulation } from './simulation.ts'

const PING: Millis = 250

/** Called with every frame that leaves a page. */
export type OnSent = (from: Endpoint, to: Endpoint, message: Uint8Array) => void

export class Network implements Medium, SimulationNetwork {
  readonly #simulation: Simulation
  readonly #profile: () => NetworkProfile
  readonly #sent: OnSent
  readonly #prng: Prng
  readonly #farewellPrng: Prng
  readonly #transports = new Set<SimTransport>()
  readonly #barriers = new Barriers()
  /** While signaling is down, pages that have never been connected cannot connect. */
  readonly #signaling: Signaling

  readonly transport = (endpoint: Endpoint): SimTransport => new SimTransport(endpoint, this)

  constructor(simulation: Simulation, profile: () => NetworkProfile, sent: OnSent) {
    this.#simulation = simulation
    this.#profile = profile
    this.#sent = sent
    this.#prng = simulation.prng('network')
    this.#farewellPrng = simulation.prng('farewells')
    this.#signaling = new Signaling(simulation, this.#transports, () => this.#profile().tellsWhoLeft ?? true)
  }

  join(transport: SimTransport): void {
    const { endpoint } = transport
    for (const other of this.#transports) {
      if (other.isGone) continue
      const isLocal = other.endpoint.machine === endpoint.machine
      const { delayMin = 0.5, delayMax } = this.#profile()
      const delay = isLocal ? this.#prng.between(0.1, 1) : this.#prng.between(delayMin, delayMax)
      this.#addLane(laneBetween(other, transport, delay))
      this.#addLane(laneBetween(transport, other, delay * this.#prng.between(0.8, 1.2)))
    }
    this.#transports.add(transport)
    this.#signaling.joined(transport)
    this.updateLinks()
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
    for (const transport of this.#transports) transport.cutOff = new Set()
    this.signaling(true)
  }

  signaling(isUp: boolean): void {
    this.#signaling.setUp(isUp)
    this.updateLinks()
  }

  /** Re-evaluates all lanes. Call it whenever reachability has changed. */
  updateLinks(): void {
    for (const transport of this.#transports) {
      if (transport.isGone) this.#gone(transport)
      else for (const lane of transport.incoming.values()) this.#updateLane(lane)
    }
  }

  send(from: SimTransport, tab: TabId, message: Uint8Array): void {
    const lane = from.outgoing.get(tab)
    if (lane === undefined || !from.incoming.get(tab)!.isUp) return
    // As in the real mesh, a tab whose end is up has answered the peer's HELLO before it sends a message.
    if (lane.greeting !== null) {
      cancelEvent(lane.greeting)
      this.#greet(lane)
    }
    this.#simulation.activity++
    this.#sent(from.endpoint, lane.to.endpoint, message)
    const { loss, reorder, duplicate } = this.#profile()
    if (this.#prng.chance(loss)) return
    const arrive = (): void => this.#arrive(lane, message)
    this.#transmit(lane, arrive, undefined, this.#prng.chance(reorder))
    if (this.#prng.chance(duplicate)) this.#transmit(lane, arrive, undefined, true)
  }

  /** Sends a page's changed HELLO to its connected peers. */
  helloChanged(from: SimTransport): void {
    for (const lane of from.outgoing.values()) if (lane.isGreeted) this.#sendHello(lane)
  }

  /**
   * Sends a page's last frames. Each either arrives, after which the link goes down, or is lost, after which the link
   * falls silent.
   */
  farewell(from: SimTransport, frames: ReadonlyMap<TabId, Uint8Array>): void {
    const leaving = this.#deliveredFarewells(from, frames)
    for (const [tab, lane] of from.outgoing) {
      if (this.#prng.chance(this.#profile().farewellLoss) || !leaving.has(tab)) continue
      const message = frames.get(tab)
      if (message !== undefined) this.#sent(from.endpoint, lane.to.endpoint, message)
      this.#transmit(lane, () => {
        if (message !== undefined) this.#arrive(lane, message)
        this.#down(lane)
      })
    }
  }

  /**
   * The peers whose farewell leaves the page. Frames leave in order, followed by the closing of the other links, and
   * the page may die partway (seen in Firefox).
   */
  #deliveredFarewells(from: SimTransport, frames: ReadonlyMap<TabId, Uint8Array>): ReadonlySet<TabId> {
    const order = new Set([...frames.keys(), ...from.outgoing.keys()])
    if (!this.#farewellPrng.chance(this.#profile().farewellCut)) return order
    const count = this.#farewellPrng.below(order.size)
    this.#simulation.trace(from.endpoint.name, `is cut off after ${count} of ${order.size} farewells`)
    return new Set([...order].slice(0, count))
  }

  /** Closes the link permanently. The refusing page is notified synchronously. */
  refuse(from: SimTransport, tab: TabId, reason: string): void {
    const lane = from.outgoing.get(tab)
    if (lane === undefined) return
    const back = from.incoming.get(tab)!
    if (this.#simulation.isTracing) {
      this.#simulation.trace(from.endpoint.name, `refuses ${lane.to.endpoint.name}: ${reason}`)
    }
    this.#transmit(lane, () => {
      lane.to.closed.add(from.endpoint.tab)
      this.#down(lane)
      lane.to.notify((listener) => listener.refused(from.endpoint.tab, reason))
    })
    from.closed.add(tab)
    const wasUp = back.isUp
    resetLane(back)
    if (wasUp) from.notify((listener) => listener.down(tab))
  }

  #addLane(lane: Lane): void {
    lane.to.incoming.set(lane.from.endpoint.tab, lane)
    lane.from.outgoing.set(lane.to.endpoint.tab, lane)
  }

  #gone(transport: SimTransport): void {
    this.#transports.delete(transport)
    this.#signaling.left(transport)
  }

  #updateLane(lane: Lane): void {
    if (lane.to.isGone) return
    const isReachable = this.#isReachable(lane)
    if (lane.isUp) {
      if (isReachable && lane.sentHello !== lane.from.hello) this.#sendHello(lane)
      if (!isReachable) this.#startSilenceTimer(lane)
      else if (lane.silence !== null) lane.silence = cancelEvent(lane.silence)
      return
    }
    if (lane.isGreeted) return
    if (
      !isReachable ||
      !this.#isReachable(lane.from.incoming.get(lane.to.endpoint.tab)!) ||
      !(lane.hasMet || this.#signaling.isUp)
    ) {
      if (lane.greeting !== null) lane.greeting = cancelEvent(lane.greeting)
      return
    }
    const delay = lane.hasMet ? this.#prng.between(1, PING) : this.#prng.between(...this.#profile().handshake)
    lane.greeting ??= this.#simulation.after(delay, () => this.#greet(lane))
  }

  #startSilenceTimer(lane: Lane): void {
    const timeout = lostAfter(lane)
    if (lane.silence !== null && lane.silenceTimeout <= timeout) return
    if (lane.silence !== null) lane.silence.run = null
    lane.silenceTimeout = timeout
    lane.silence = this.#simulation.after(timeout + this.#prng.between(0, PING), () => this.#handleSilence(lane))
  }

  /** Completes the handshake in one direction: sends the HELLO, after which changes to it are sent too. */
  #greet(lane: Lane): void {
    const { from, to } = lane
    const { hello } = from
    lane.greeting = null
    lane.isGreeted = true
    lane.sentHello = null
    this.#transmit(lane, () => {
      if (lane.isUp) return
      lane.isUp = lane.hasMet = true
      lane.sentHello ??= hello
      this.#describe(lane, 'meets', hello)
      to.notify((listener) => listener.up(from.endpoint.tab, hello))
      this.#updateLane(lane)
    })
    this.#retryHello(lane, lane.generation)
  }

  /** Restarts the handshake if the HELLO was lost. */
  #retryHello(lane: Lane, generation: number): void {
    this.#simulation.at(Math.max(lane.lastAt, this.#simulation.now) + PING, () => {
      if (lane.isUp || lane.generation !== generation || lane.to.isGone) return
      if (lane.to.endpoint.isFrozen) return this.#retryHello(lane, generation)
      resetLane(lane)
      this.#updateLane(lane)
    })
  }

  /** Sends a changed HELLO. The transport guarantees its arrival while the link is up, so frame loss only delays it. */
  #sendHello(lane: Lane): void {
    const { hello, endpoint } = lane.from
    if (!this.#passes(lane)) return
    lane.sentHello = hello
    this.#transmit(
      lane,
      () => {
        if (!lane.isUp) return
        this.#describe(lane, 'hears anew of', hello)
        lane.to.notify((listener) => listener.hello(endpoint.tab, hello))
      },
      () => {
        lane.sentHello = null
      },
    )
  }

  #handleSilence(lane: Lane): void {
    lane.to.endpoint.deliver(() => {
      if (!lane.isUp) return
      lane.silence = null
      // A page that was suspended first processes the frames that arrived meanwhile.
      if (!this.#isReachable(lane)) this.#down(lane)
      this.#updateLane(lane)
    })
  }

  #down(lane: Lane): void {
    const { from, to, isUp } = lane
    resetLane(lane)
    if (from.isGone) {
      to.incoming.delete(from.endpoint.tab)
      to.outgoing.delete(from.endpoint.tab)
    }
    if (isUp && this.#simulation.isTracing) this.#simulation.trace(to.endpoint.name, `loses ${from.endpoint.name}`)
    if (isUp) to.notify((listener) => listener.down(from.endpoint.tab))
  }

  #describe({ from, to }: Lane, what: string, hello: Uint8Array): void {
    if (!this.#simulation.isTracing) return
    const read = decodeHello(hello)
    const hosted = read.ok
      ? read.value.hosted.map(({ node, incarnation, nonce }) => `${node} for the ${incarnation}. time (${nonce})`)
      : []
    this.#simulation.trace(to.endpoint.name, `${what} ${from.endpoint.name} with ${hosted.join(', ') || 'nothing'}`)
  }

  #arrive(lane: Lane, message: Uint8Array): void {
    if (!lane.isUp) return
    // As in the real mesh, the receiver gets its own bytes, behind a header in a larger buffer.
    const frame = new Uint8Array(1 + message.length)
    frame.set(message, 1)
    lane.to.notify((listener) => listener.message(lane.from.endpoint.tab, frame.subarray(1)))
  }

  /** Schedules a frame's arrival, after all earlier frames on the lane unless `overtakes` is set. */
  #transmit(lane: Lane, arrive: () => void, lost: () => void = () => {}, overtakes = false): void {
    if (!this.#passes(lane)) return lost()
    const { spike, spikeMax, reorderMax } = this.#profile()
    const { generation } = lane
    let at = this.#simulation.now + lane.delay * this.#prng.between(1, 1.5)
    if (this.#prng.chance(spike)) at += this.#prng.between(0, spikeMax)
    at += this.#barriers.delay(lane.from.endpoint, lane.to.endpoint)
    if (overtakes) at += this.#prng.between(0, reorderMax)
    else at = lane.lastAt = Math.max(lane.lastAt, at)
    this.#simulation.at(at, () => {
      if (!this.#passes(lane)) return lost()
      lane.to.endpoint.deliver(() => {
        if (lane.generation === generation) arrive()
      })
    })
  }

  #isReachable(lane: Lane): boolean {
    return (
      lane.from.answersPings &&
      this.#passes(lane) &&
      !lane.to.closed.has(lane.from.endpoint.tab) &&
      !lane.from.closed.has(lane.to.endpoint.tab)
    )
  }

  #passes({ from, to }: Lane): boolean {
    return (
      !from.cutOff.has(to.endpoint.tab) &&
      !to.cutOff.has(from.endpoint.tab) &&
      this.#barriers.passes(from.endpoint, to.endpoint)
    )
  }
}

// Network faults between pages: barriers drop every frame, and clogs delay every frame.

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

  passes(from: Endpoint, to: Endpoint): boolean {
    for (const barrier of this.#all) if (barrier(from, to)) return false
    return true
  }

  /** The total delay that all clogs add between two pages. */
  delay(from: Endpoint, to: Endpoint): Millis {
    let sum = 0
    for (const [clog, delay] of this.#clogs) if (clog(from, to)) sum += delay
    return sum
  }
}
