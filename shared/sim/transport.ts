/** The Transport port over the simulated network. Each page has one, with a lane to and from every other page. */
import type { Clock, Millis, TabId, Transport, TransportListener } from '../host/ports.ts'
import type { Planned } from './event-queue.ts'
import type { Message } from '../raft/messages.ts'
import { decodeFrame } from '../wire/envelope.ts'

/** A page as the network sees it. */
export interface Station {
  readonly tab: TabId
  readonly name: string
  readonly machine: number
  readonly isAlive: boolean
  readonly isFrozen: boolean
  /** Runs the function when the page can run: at once, after a freeze, or never. */
  deliver(run: () => void): void
  /** The same, for promises that a port returned. */
  answer(resolve: () => void): void
}

/** True if the barrier separates the two stations. */
export type Barrier = (from: Station, to: Station) => boolean

export interface Lane {
  readonly from: SimTransport
  readonly to: SimTransport
  readonly delay: Millis
  isUp: boolean
  /** The other side's HELLO has been sent, and later changes of it follow. */
  isGreeted: boolean
  /** The two have connected once, so they do not need the signaling server any more. */
  hasMet: boolean
  /** The newest HELLO of the other side that arrived or is under way. */
  told: Uint8Array | null
  /** Frames of an older generation are lost. */
  generation: number
  /** When the last frame that keeps its order arrives. */
  lastAt: Millis
  greeting: Planned | null
  silence: Planned | null
  /** How long that may last. */
  patience: Millis
}

/** The network of a simulated world, as pages use it and the adversary troubles it. */
export interface SimulationNetwork {
  /** Makes the transport of a page that opens. */
  transport(station: Station, clock: Clock): Transport
  /** Checks all links, because it has changed who can reach whom. */
  look(): void
  block(barrier: Barrier): void
  /** Adds to the delay of the frames that the barrier names. */
  clog(barrier: Barrier, delay: Millis): void
  /** Removes a barrier or a clog. */
  free(barrier: Barrier): void
  heal(): void
  /** No new pair is introduced while the signaling server is down. */
  signaling(isUp: boolean): void
}

/** The parts of the network that a transport uses. */
export interface Medium {
  join(transport: SimTransport): void
  send(from: SimTransport, tab: TabId, message: Uint8Array): void
  tell(from: SimTransport): void
  farewell(from: SimTransport, frames: ReadonlyMap<TabId, Uint8Array>): void
  refuse(from: SimTransport, tab: TabId, reason: string): void
  look(): void
}

export class SimTransport implements Transport {
  readonly station: Station
  /** Lanes to and from this page, by the tab at the other end. */
  readonly incoming = new Map<TabId, Lane>()
  readonly outgoing = new Map<TabId, Lane>()
  /** Links that either side has refused. They stay closed. */
  readonly closed = new Set<TabId>()
  cutOff: ReadonlySet<TabId> = new Set()
  /** Links to these may be silent for long. */
  resting: ReadonlySet<TabId> = new Set()
  hello: Uint8Array = new Uint8Array(0)
  readonly #network: Medium
  #listener: TransportListener | null = null
  #isClosed = false

  constructor(station: Station, network: Medium) {
    this.station = station
    this.#network = network
  }

  /** True if the page is running and answers pings. */
  get isSpeaking(): boolean {
    return this.#listener !== null && !this.#isClosed && this.station.isAlive && !this.station.isFrozen
  }

  get isGone(): boolean {
    return this.#isClosed || !this.station.isAlive
  }

  setHello(hello: Uint8Array): void {
    this.hello = hello.slice()
    if (this.#listener !== null) this.#network.tell(this)
  }

  send(tab: TabId, message: Uint8Array): void {
    if (!this.isGone) this.#network.send(this, tab, message)
  }

  farewell(frames: readonly { readonly tab: TabId; readonly message: Uint8Array }[]): void {
    this.#network.farewell(this, new Map(frames.map(({ tab, message }) => [tab, message])))
    this.#isClosed = true
    this.#network.look()
  }

  refuse(tab: TabId, reason: string): void {
    if (!this.isGone) this.#network.refuse(this, tab, reason)
  }

  listen(listener: TransportListener): void {
    this.#listener = listener
    this.#network.join(this)
  }

  cut(tabs: readonly TabId[]): void {
    this.resting = new Set()
    this.cutOff = new Set([...this.cutOff, ...tabs])
    this.#network.look()
  }

  heal(): void {
    this.cutOff = new Set()
    this.#network.look()
  }

  rest(tabs: readonly TabId[]): void {
    this.resting = new Set(tabs)
    this.#network.look()
  }

  close(): void {
    this.farewell([])
  }

  /** All calls into the code under test go through here. */
  hear(tell: (listener: TransportListener) => void): void {
    if (this.#listener !== null && !this.isGone) tell(this.#listener)
  }
}

export function laneBetween(from: SimTransport, to: SimTransport, delay: Millis): Lane {
  return {
    from,
    to,
    delay,
    isUp: false,
    isGreeted: false,
    hasMet: false,
    told: null,
    generation: 0,
    lastAt: 0,
    greeting: null,
    silence: null,
    patience: 0,
  }
}

/** After so much silence a link is down: later while both tabs rest. */
export function lostAfter({ from, to }: Lane): Millis {
  return to.resting.has(from.station.tab) ? 30_000 : 1_000
}

/** Frames under way are lost. */
export function fallSilent(lane: Lane): void {
  lane.isUp = false
  lane.isGreeted = false
  lane.generation++
  if (lane.greeting !== null) lane.greeting.run = null
  if (lane.silence !== null) lane.silence.run = null
  lane.greeting = lane.silence = null
}

/** Cancels it. */
export function off(planned: { run: (() => void) | null }): null {
  planned.run = null
  return null
}

// Reads the messages between pages.

/** The messages of a frame. None for frames of another kind. */
export function overhear(bytes: Uint8Array): readonly Message[] {
  const frame = decodeFrame(bytes)
  return frame.ok ? frame.value.messages : []
}
