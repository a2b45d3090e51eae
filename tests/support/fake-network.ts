/**
 * In-memory channels and signaling, so that tests can run the real mesh in virtual time with silent peers, late timers,
 * stale signals and lost connections.
 */
import { TOPOLOGY_RULES } from '../../shared/mesh/topology.ts'
import { MeshFaults } from '../../shared/mesh/fault-switch.ts'
import { Mesh } from '../../shared/mesh/mesh.ts'
import { isProven } from '../../shared/mesh/tab-id.ts'
import { framesIn } from '../../shared/mesh/server-relay.ts'
import { PeerCipher, withEncryptedSignals } from '../../shared/mesh/encryption.ts'
import {
  DIRECT_CAPACITY,
  type Channel,
  type ChannelEvents,
  type ChannelSignal,
  type OpenSignaling,
  type SignalingEvents,
} from '../../shared/mesh/types.ts'
import type { Clock, Millis } from '../../shared/host/ports.ts'
import type { MemoryClock } from './memory-clock.ts'
import { fakeSdp, endpointOf } from './fake-sdp.ts'
import type { MemoryBrowser } from './memory-local-channel.ts'
import { Recorder } from './recorder.ts'

/** A signal goes to the server and on to its receiver. `connect` is ICE, DTLS and SCTP. */
const ROUND_TRIPS = { none: 0, frame: 0.5, join: 1, signal: 1, connect: 4 } as const

export class FakeNetwork {
  readonly ends: MemoryEnd[] = []
  readonly tabs = new Map<string, FakeNetworkTab>()
  readonly #clock: MemoryClock
  /** While set, no connection can be made. */
  isBlocked = false
  hasSignaling = true
  arrivesAfter: Millis = 1
  /**
   * If set, it replaces `arrivesAfter`, and each step takes as many round trips as on a real network where every tab is
   * this far from the server and from the other tabs.
   */
  roundTrip: Millis | null = null
  /** Set if all tabs are in the same browser. */
  browser: MemoryBrowser | null = null
  topologyRules = TOPOLOGY_RULES
  /** How the signaling server forwards a signal. Tests may replace it. */
  forwardSignal = (from: FakeNetworkTab, to: string, bytes: Uint8Array): void => this.deliver(from.tab, to, bytes)
  /** Blocked directions. `a b` means that a receives nothing from b. */
  readonly #blocked = new Set<string>()

  constructor(clock: MemoryClock) {
    this.#clock = clock
  }

  open(tab: string, secrecy?: Secrecy): FakeNetworkTab {
    return this.place(tab, secrecy).record()
  }

  /** Adds a tab without a recorder, for a test that attaches its own listener to the mesh. */
  place(tab: string, secrecy?: Secrecy, deviceClock?: Clock): FakeNetworkTab {
    const placed = new FakeNetworkTab(tab, this, this.#clock, secrecy, deviceClock)
    this.tabs.set(tab, placed)
    return placed
  }

  /** Makes the signaling server forward signals but drop relayed frames. */
  signalsOnly(): void {
    this.forwardSignal = (from, to, bytes) => (framesIn(bytes) === null ? this.deliver(from.tab, to, bytes) : undefined)
  }

  /** Drops all traffic between these two tabs, in both directions. */
  part(one: string, other: string): void {
    this.blockIncoming(one, other)
    this.blockIncoming(other, one)
  }

  blockIncoming(tab: string, from: string): void {
    this.#blocked.add(`${tab} ${from}`)
  }

  heal(): void {
    this.#blocked.clear()
  }

  canReceive(tab: string, from: string): boolean {
    return !this.#blocked.has(`${tab} ${from}`)
  }

  /** An impostor that uses this tab id. It is not registered, so it gets signals only through `receive`. */
  impersonate(tab: string, secrecy?: Secrecy): FakeNetworkTab {
    return new FakeNetworkTab(tab, this, this.#clock, secrecy).record()
  }

  deliver(from: string, to: string, bytes: Uint8Array): void {
    const other = this.tabs.get(to)
    if (other !== undefined) this.later(() => other.isInRoom && other.receive(from, bytes), ROUND_TRIPS.signal)
  }

  later(action: () => void, roundTrips: number = ROUND_TRIPS.frame): void {
    this.#clock.wake(
      this.#clock.now() + (this.roundTrip === null ? this.arrivesAfter : roundTrips * this.roundTrip),
      action,
    )
  }
}

/** Signal encryption and proof of the secret. A tab without it trusts every peer, and signals unencrypted. */
export interface Secrecy {
  readonly signalKey: Uint8Array
}

/** One tab: its mesh, plus access to the fake connections and signaling beneath it. */
export class FakeNetworkTab {
  readonly tab: string
  readonly mesh: Mesh
  readonly ends: MemoryEnd[] = []
  /** The signals that this tab has sent, in order. */
  readonly signals: { readonly to: string; readonly bytes: Uint8Array }[] = []
  readonly #network: FakeNetwork
  readonly #clock: MemoryClock
  recorder: Recorder | null = null
  #events: SignalingEvents | null = null
  isInRoom = false
  #stalledUntil: Millis = 0

  /** A mesh on a `deviceClock` cannot be stalled. */
  constructor(tab: string, network: FakeNetwork, clock: MemoryClock, secrecy?: Secrecy, deviceClock?: Clock) {
    this.tab = tab
    this.#network = network
    this.#clock = clock
    const introduce: OpenSignaling = (events) => {
      this.#events = events
      network.later(() => network.hasSignaling && this.arrive(), ROUND_TRIPS.join)
      return { signal: (to, bytes) => this.#signal(to, bytes), retryNow: () => {}, close: () => this.leave() }
    }
    const knows = (other: string): boolean => secrecy === undefined || isProven(secrecy.signalKey, other)
    this.mesh = new Mesh({
      cipher: new PeerCipher(secrecy?.signalKey ?? new Uint8Array(32), tab),
      openLocalChannel: network.browser === null ? null : (events) => network.browser!.open(tab, events),
      tab,
      clock: deviceClock ?? this.#ownClock(),
      openChannel: ({ initiator }, events) => {
        const end = new MemoryEnd(network, initiator, events, this)
        network.ends.push(end)
        this.ends.push(end)
        return end
      },
      faults: new MeshFaults(),
      isProven: knows,
      topologyRules: network.topologyRules,
      openSignaling:
        secrecy === undefined
          ? introduce
          : withEncryptedSignals(new PeerCipher(secrecy.signalKey, tab), knows, introduce),
    })
  }

  /** Attaches a recorder as the listener and sets a hello. Without a listener the mesh does not connect. */
  record(): this {
    this.recorder = new Recorder(this.mesh)
    this.mesh.setHello(new TextEncoder().encode(`hello of ${this.tab}`))
    return this
  }

  /** The events as text: `up b`, `down b`, `b says ...`. */
  get eventLog(): readonly string[] {
    return this.recorder!.sofar.flatMap((event) => {
      if (event.type === 'signaling') return []
      return event.type === 'message' ? [`${event.tab} says ${event.message}`] : [`${event.type} ${event.tab}`]
    })
  }

  /** Blocks the page for `ms`. Afterwards its overdue timers run before the queued frames, as in browsers. */
  stall(ms: Millis): void {
    this.#stalledUntil = this.#clock.now() + ms
  }

  /** Processes a frame once the page is running again. */
  arrival(action: () => void): void {
    if (this.#clock.now() >= this.#stalledUntil) action()
    else this.#clock.wake(this.#stalledUntil + 1, () => this.arrival(action))
  }

  #ownClock(): Clock {
    const clock = this.#clock
    const wake: Clock['wake'] = (at, callback) => {
      let cancel = clock.wake(at, () => {
        if (clock.now() < this.#stalledUntil) cancel = clock.wake(this.#stalledUntil, callback)
        else callback()
      })
      return () => cancel()
    }
    return { now: () => clock.now(), wall: () => clock.wall(), random: () => clock.random(), wake }
  }

  arrive(): void {
    const others = [...this.#network.tabs.values()].filter((other) => other !== this && other.isInRoom)
    this.isInRoom = true
    this.#events!.up({ tabs: others.map(({ tab }) => tab), ice: [] })
    for (const other of others) {
      this.#network.later(() => other.isInRoom && other.#events!.joined(this.tab), ROUND_TRIPS.none)
    }
  }

  leave(): void {
    if (!this.isInRoom) return
    this.isInRoom = false
    for (const other of this.#network.tabs.values()) if (other !== this && other.isInRoom) other.#events!.left(this.tab)
    this.#events!.down()
  }

  /** Reports a failed attempt to reach the signaling server, as the real client does. */
  failToConnect(): void {
    this.#events!.count('signaling:connect')
  }

  /** Delivers a signal with any sender id. */
  receive(from: string, bytes: Uint8Array): void {
    this.#events!.signal(from, bytes)
  }

  #signal(to: string, bytes: Uint8Array): void {
    this.signals.push({ to, bytes })
    if (this.isInRoom) this.#network.forwardSignal(this, to, bytes)
  }
}

/** One end of a connection. */
export class MemoryEnd implements Channel {
  readonly capacity = DIRECT_CAPACITY
  readonly #network: FakeNetwork
  readonly #events: ChannelEvents
  readonly #tab: FakeNetworkTab
  readonly #number: number
  #other: MemoryEnd | null = null
  isClosed = false
  /** Drops everything that is sent, without closing: like a machine without power. */
  isDead = false
  hasIce = true
  sent = 0
  /** The frames that this end received. */
  readonly receivedFrames: Uint8Array[] = []
  sentBytes = 0
  /** The number of buffered bytes that this end reports. */
  load = 0

  constructor(network: FakeNetwork, initiator: boolean, events: ChannelEvents, tab: FakeNetworkTab) {
    this.#tab = tab
    this.#network = network
    this.#events = events
    this.#number = network.ends.length
    if (initiator) {
      network.later(
        () => !this.isClosed && events.signal({ type: 'offer', sdp: fakeSdp(this.#number) }),
        ROUND_TRIPS.none,
      )
    }
  }

  send(frame: Uint8Array): boolean {
    if (this.isClosed || this.#other === null) return false
    this.sent += 1
    this.sentBytes += frame.byteLength
    const copy = frame.slice()
    const other = this.#other
    if (!this.#network.canReceive(other.#tab.tab, this.#tab.tab)) return true
    const arrive = () => {
      if (this.isDead || other.isDead || other.isClosed) return
      other.receivedFrames.push(copy)
      other.#events.frame(copy)
    }
    this.#network.later(() => other.#tab.arrival(arrive))
    return true
  }

  /** Receives a frame from the other end. */
  receive(frame: Uint8Array | null): void {
    this.#events.frame(frame)
  }

  drain(): void {
    this.load = 0
    this.#events.drained()
  }

  buffered(): number {
    return this.load
  }

  signal(signal: ChannelSignal): void {
    if (signal.type === 'candidate' || this.isClosed) return
    const other = this.#network.ends[endpointOf(signal.sdp)]
    if (other === undefined) return
    if (signal.type === 'offer') {
      this.#network.later(
        () => !this.isClosed && this.#events.signal({ type: 'answer', sdp: fakeSdp(this.#number) }),
        ROUND_TRIPS.none,
      )
    } else if (this.#canConnect(other)) this.#join(other)
  }

  isConnected(): boolean {
    return this.#other !== null && this.hasIce
  }

  destroy(): void {
    if (this.isClosed) return
    this.isClosed = true
    const other = this.#other
    if (other !== null && !this.isDead) this.#network.later(() => other.close())
  }

  readonly finish = (): void => this.destroy()

  /** The browser closes the connection. */
  close(): void {
    if (this.isClosed) return
    this.isClosed = true
    this.#events.closed()
  }

  #canConnect(other: MemoryEnd): boolean {
    const [here, there] = [this.#tab.tab, other.#tab.tab]
    return !this.#network.isBlocked && this.#network.canReceive(here, there) && this.#network.canReceive(there, here)
  }

  #join(other: MemoryEnd): void {
    this.#other = other
    other.#other = this
    for (const end of [this, other]) {
      this.#network.later(() => !end.isClosed && end.#events.opened(), ROUND_TRIPS.connect)
    }
  }
}
