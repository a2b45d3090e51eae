/**
 * In-memory channels and signaling, so that tests can run the real mesh in virtual time with silent peers, late timers, stale signals and
 * lost connections.
 */
import { CROWD_RULES } from '../../shared/mesh/topology.ts'
import { Mesh } from '../../shared/mesh/mesh.ts'
import { isProven } from '../../shared/mesh/tab-id.ts'
import { framesIn } from '../../shared/mesh/server-relay.ts'
import { Seal, sealedBy } from '../../shared/mesh/encryption.ts'
import {
  DIRECT_CAPACITY,
  type Channel,
  type ChannelEvents,
  type ChannelSignal,
  type Introduce,
  type IntroducerEvents,
} from '../../shared/mesh/types.ts'
import type { Joined } from '../../shared/signaling.ts'
import type { Clock, Millis } from '../../shared/host/ports.ts'
import type { MemoryClock } from './memory-clock.ts'
import { describe, endOf } from './descriptions.ts'
import type { MemoryBrowser } from './memory-local-channel.ts'
import { Recorder } from './recorder.ts'

export class MemoryAir {
  readonly ends: MemoryEnd[] = []
  readonly tabs = new Map<string, AirTab>()
  readonly #clock: MemoryClock
  /** While set, no connection can be made. */
  isBlocked = false
  hasSignaling = true
  arrivesAfter: Millis = 1
  /** Set if all tabs are in the same browser. */
  browser: MemoryBrowser | null = null
  crowd = CROWD_RULES
  /** How the signaling server forwards a signal. Tests may replace it. */
  carry = (from: AirTab, to: string, bytes: Uint8Array): void => this.deliver(from.tab, to, bytes)
  /** Blocked directions. `a b` means that a receives nothing from b. */
  readonly #blocked = new Set<string>()

  constructor(clock: MemoryClock) {
    this.#clock = clock
  }

  open(tab: string, secrecy?: Secrecy): AirTab {
    return this.place(tab, secrecy).record()
  }

  /** Adds a tab without a recorder, for a test that attaches its own listener to the mesh. */
  place(tab: string, secrecy?: Secrecy): AirTab {
    const placed = new AirTab(tab, this, this.#clock, secrecy)
    this.tabs.set(tab, placed)
    return placed
  }

  /** Makes the signaling server forward signals but drop relayed frames. */
  signalsOnly(): void {
    this.carry = (from, to, bytes) => (framesIn(bytes) === null ? this.deliver(from.tab, to, bytes) : undefined)
  }

  /** Drops all traffic between these two tabs, in both directions. */
  part(one: string, other: string): void {
    this.deafen(one, other)
    this.deafen(other, one)
  }

  deafen(tab: string, from: string): void {
    this.#blocked.add(`${tab} ${from}`)
  }

  heal(): void {
    this.#blocked.clear()
  }

  hears(tab: string, from: string): boolean {
    return !this.#blocked.has(`${tab} ${from}`)
  }

  /** An impostor that uses this tab id. It is not registered, so it gets signals only through `receive`. */
  intrude(tab: string, secrecy?: Secrecy): AirTab {
    return new AirTab(tab, this, this.#clock, secrecy).record()
  }

  deliver(from: string, to: string, bytes: Uint8Array): void {
    const other = this.tabs.get(to)
    if (other !== undefined) this.later(() => other.isThere && other.receive(from, bytes))
  }

  later(action: () => void): void {
    this.#clock.wake(this.#clock.now() + this.arrivesAfter, action)
  }
}

/** Signal encryption and admission, as in the current build. A tab without it signals unencrypted to every peer, as older builds do. */
export interface Secrecy {
  readonly signalKey: Uint8Array
  readonly admits: (hello: Uint8Array) => boolean
}

/** One tab: its mesh, plus access to the fake connections and signaling beneath it. */
export class AirTab {
  readonly tab: string
  readonly mesh: Mesh
  readonly ends: MemoryEnd[] = []
  /** The signals that this tab has sent, in order. */
  readonly signals: { readonly to: string; readonly bytes: Uint8Array }[] = []
  readonly #network: MemoryAir
  readonly #clock: MemoryClock
  recorder: Recorder | null = null
  #events: IntroducerEvents | null = null
  isThere = false
  #stalledUntil: Millis = 0

  constructor(tab: string, network: MemoryAir, clock: MemoryClock, secrecy?: Secrecy) {
    this.tab = tab
    this.#network = network
    this.#clock = clock
    const introduce: Introduce = (events) => {
      this.#events = events
      network.later(() => network.hasSignaling && this.arrive())
      return { signal: (to, bytes) => this.#signal(to, bytes), retryNow: () => {}, close: () => this.leave() }
    }
    const knows = (other: string): boolean => secrecy === undefined || isProven(secrecy.signalKey, other)
    this.mesh = new Mesh({
      seal: new Seal(secrecy?.signalKey ?? new Uint8Array(32), tab),
      openNear: network.browser === null ? null : (events) => network.browser!.open(tab, events),
      tab,
      clock: this.#ownClock(),
      openChannel: ({ initiator }, events) => {
        const end = new MemoryEnd(network, initiator, events, this)
        network.ends.push(end)
        this.ends.push(end)
        return end
      },
      isProven: knows,
      admits: secrecy?.admits ?? (() => false),
      crowd: network.crowd,
      introduce: secrecy === undefined ? introduce : sealedBy(new Seal(secrecy.signalKey, tab), knows, introduce),
    })
  }

  /** Attaches a recorder as the listener and sets a hello. Without a listener the mesh does not connect. */
  record(): this {
    this.recorder = new Recorder(this.mesh)
    this.mesh.setHello(new TextEncoder().encode(`hello of ${this.tab}`))
    return this
  }

  /** The events as text: `up b`, `down b`, `b says ...`. */
  get told(): readonly string[] {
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
    const others = [...this.#network.tabs.values()].filter((other) => other !== this && other.isThere)
    this.isThere = true
    this.#events!.up({ tabs: others.map(({ tab }) => tab), ice: [] } satisfies Joined)
    for (const other of others) this.#network.later(() => other.isThere && other.#events!.joined(this.tab))
  }

  leave(): void {
    if (!this.isThere) return
    this.isThere = false
    for (const other of this.#network.tabs.values()) if (other !== this && other.isThere) other.#events!.left(this.tab)
    this.#events!.down()
  }

  /** Delivers a signal with any sender id. */
  receive(from: string, bytes: Uint8Array): void {
    this.#events!.signal(from, bytes)
  }

  #signal(to: string, bytes: Uint8Array): void {
    this.signals.push({ to, bytes })
    if (this.isThere) this.#network.carry(this, to, bytes)
  }
}

/** One end of a connection. */
export class MemoryEnd implements Channel {
  readonly capacity = DIRECT_CAPACITY
  readonly #network: MemoryAir
  readonly #events: ChannelEvents
  readonly #tab: AirTab
  readonly #number: number
  #other: MemoryEnd | null = null
  isOver = false
  /** Drops everything that is sent, without closing: like a machine without power. */
  isDead = false
  hasIce = true
  sent = 0
  /** The frames that this end received. */
  readonly heard: Uint8Array[] = []
  sentBytes = 0
  /** The number of buffered bytes that this end reports. */
  load = 0

  constructor(network: MemoryAir, initiator: boolean, events: ChannelEvents, tab: AirTab) {
    this.#tab = tab
    this.#network = network
    this.#events = events
    this.#number = network.ends.length
    if (initiator) network.later(() => !this.isOver && events.signal({ type: 'offer', sdp: describe(this.#number) }))
  }

  send(frame: Uint8Array): boolean {
    if (this.isOver || this.#other === null) return false
    this.sent += 1
    this.sentBytes += frame.byteLength
    const copy = frame.slice()
    const other = this.#other
    if (!this.#network.hears(other.#tab.tab, this.#tab.tab)) return true
    const arrive = () => {
      if (this.isDead || other.isDead || other.isOver) return
      other.heard.push(copy)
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
    if (signal.type === 'candidate' || this.isOver) return
    const other = this.#network.ends[endOf(signal.sdp)]
    if (other === undefined) return
    if (signal.type === 'offer') this.#network.later(() => !this.isOver && this.#events.signal({ type: 'answer', sdp: describe(this.#number) }))
    else if (this.#canConnect(other)) this.#join(other)
  }

  isConnected(): boolean {
    return this.#other !== null && this.hasIce
  }

  destroy(): void {
    if (this.isOver) return
    this.isOver = true
    const other = this.#other
    if (other !== null && !this.isDead) this.#network.later(() => other.close())
  }

  readonly finish = (): void => this.destroy()

  /** The browser closes the connection. */
  close(): void {
    if (this.isOver) return
    this.isOver = true
    this.#events.closed()
  }

  #canConnect(other: MemoryEnd): boolean {
    const [here, there] = [this.#tab.tab, other.#tab.tab]
    return !this.#network.isBlocked && this.#network.hears(here, there) && this.#network.hears(there, here)
  }

  #join(other: MemoryEnd): void {
    this.#other = other
    other.#other = this
    for (const end of [this, other]) this.#network.later(() => !end.isOver && end.#events.opened())
  }
}
