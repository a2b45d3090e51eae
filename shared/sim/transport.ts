/** The Transport port over the simulated network. Each page has one, with a lane to and from every other page. */
import type { Clock, Millis, TabId, Transport, TransportListener } from '../host/ports.ts'
import type { ScheduledEvent } from './event-queue.ts'
import { LIMITS } from '../limits.ts'
import type { Message } from '../raft/messages.ts'
import type { NodeId } from '../raft/types.ts'
import { expandFrame, isCompactFrame, type Address } from '../wire/compact-frame.ts'
import { decodeFrame, type ClusterId } from '../wire/envelope.ts'
import { decodeHello } from '../wire/hello.ts'
import { accept } from '../wire/result.ts'

/** A page as the network sees it. */
export interface Endpoint {
  readonly tab: TabId
  readonly name: string
  readonly machine: number
  readonly isAlive: boolean
  readonly isFrozen: boolean
  readonly announced: AnnouncedNodes
  /** Runs the function when the page can run: immediately, after a freeze ends, or never. */
  deliver(run: () => void): void
  /** Like `deliver`, for resolving a promise that a port returned. */
  answer(resolve: () => void): void
}

/** True if the barrier separates the two endpoints. */
export type Barrier = (from: Endpoint, to: Endpoint) => boolean

export interface Lane {
  readonly from: SimTransport
  readonly to: SimTransport
  readonly delay: Millis
  isUp: boolean
  /** The sender's HELLO has been sent, and later changes to it will follow. */
  isGreeted: boolean
  /** The two pages have connected before, so they no longer need the signaling server. */
  hasMet: boolean
  /** The sender's newest HELLO that has arrived or is in flight. */
  sentHello: Uint8Array | null
  /** Frames of an older generation are lost. */
  generation: number
  /** Arrival time of the last in-order frame. */
  lastAt: Millis
  greeting: ScheduledEvent | null
  silence: ScheduledEvent | null
  /** The timeout with which the `silence` timer was started. */
  silenceTimeout: Millis
}

/** A simulated network, as pages and the fault injector use it. */
export interface SimulationNetwork {
  /** Creates the transport of a page that is opening. */
  transport(endpoint: Endpoint, clock: Clock): Transport
  /** Re-evaluates all links. Call it whenever reachability has changed. */
  updateLinks(): void
  block(barrier: Barrier): void
  /** Delays the frames that match the barrier. */
  clog(barrier: Barrier, delay: Millis): void
  /** Removes a barrier or a clog. */
  free(barrier: Barrier): void
  heal(): void
  /** Starts or stops the signaling server. While it is down, no new pair of pages can connect. */
  signaling(isUp: boolean): void
}

/** The parts of the network that a transport uses. */
export interface Medium {
  join(transport: SimTransport): void
  send(from: SimTransport, tab: TabId, message: Uint8Array): void
  helloChanged(from: SimTransport): void
  farewell(from: SimTransport, frames: ReadonlyMap<TabId, Uint8Array>): void
  refuse(from: SimTransport, tab: TabId, reason: string): void
  updateLinks(): void
}

export class SimTransport implements Transport {
  readonly endpoint: Endpoint
  /** Lanes to and from this page, by the tab at the other end. */
  readonly incoming = new Map<TabId, Lane>()
  readonly outgoing = new Map<TabId, Lane>()
  /** Links that either side has refused. They stay closed. */
  readonly closed = new Set<TabId>()
  cutOff: ReadonlySet<TabId> = new Set()
  /** Peers whose links are idle, and may therefore stay silent for longer. */
  idlePeers: ReadonlySet<TabId> = new Set()
  hello: Uint8Array = new Uint8Array(0)
  readonly #network: Medium
  #listener: TransportListener | null = null
  #isClosed = false

  constructor(endpoint: Endpoint, network: Medium) {
    this.endpoint = endpoint
    this.#network = network
  }

  /** True if the page is running and answers pings. */
  get answersPings(): boolean {
    return this.#listener !== null && !this.#isClosed && this.endpoint.isAlive && !this.endpoint.isFrozen
  }

  get isGone(): boolean {
    return this.#isClosed || !this.endpoint.isAlive
  }

  setHello(hello: Uint8Array): void {
    this.hello = hello.slice()
    this.endpoint.announced.record(hello)
    if (this.#listener !== null) this.#network.helloChanged(this)
  }

  send(tab: TabId, message: Uint8Array): void {
    if (!this.isGone && message.length <= LIMITS.messageBytes) this.#network.send(this, tab, message)
  }

  farewell(frames: readonly { readonly tab: TabId; readonly message: Uint8Array }[]): void {
    const fitting = frames.filter(({ message }) => message.length <= LIMITS.farewellBytes)
    this.#network.farewell(this, new Map(fitting.map(({ tab, message }) => [tab, message])))
    this.#isClosed = true
    this.#network.updateLinks()
  }

  refuse(tab: TabId, reason: string): void {
    if (!this.isGone) this.#network.refuse(this, tab, reason)
  }

  listen(listener: TransportListener): void {
    this.#listener = listener
    this.#network.join(this)
  }

  cut(tabs: readonly TabId[]): void {
    this.idlePeers = new Set()
    this.cutOff = new Set([...this.cutOff, ...tabs])
    this.#network.updateLinks()
  }

  heal(): void {
    this.cutOff = new Set()
    this.#network.updateLinks()
  }

  rest(tabs: readonly TabId[]): void {
    this.idlePeers = new Set(tabs)
    this.#network.updateLinks()
  }

  close(): void {
    this.farewell([])
  }

  /** Calls the transport's listener, unless the page is gone. All calls into the code under test go through here. */
  notify(call: (listener: TransportListener) => void): void {
    if (this.#listener !== null && !this.isGone) call(this.#listener)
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
    sentHello: null,
    generation: 0,
    lastAt: 0,
    greeting: null,
    silence: null,
    silenceTimeout: 0,
  }
}

/** The silence after which a link counts as down. It is longer while the link is idle. */
export function lostAfter({ from, to }: Lane): Millis {
  return to.idlePeers.has(from.endpoint.tab) ? 30_000 : 1_000
}

/** Takes a lane down. Frames in flight are lost. */
export function resetLane(lane: Lane): void {
  lane.isUp = false
  lane.isGreeted = false
  lane.generation++
  if (lane.greeting !== null) lane.greeting.run = null
  if (lane.silence !== null) lane.silence.run = null
  lane.greeting = lane.silence = null
}

/** Cancels a scheduled event. Returns null, for clearing the field that held it. */
export function cancelEvent(planned: { run: (() => void) | null }): null {
  planned.run = null
  return null
}

// Decoding of traffic, for the checkers.

/** Every node that a page has named in a HELLO, with its cluster. Compact frames cannot be read without them. */
export class AnnouncedNodes {
  readonly #clusters = new Map<NodeId, ClusterId>()

  record(hello: Uint8Array): void {
    const read = decodeHello(hello)
    if (!read.ok || read.value.cluster === null) return
    for (const { node } of read.value.hosted) this.#clusters.set(node, read.value.cluster)
  }

  addressesTo(receiver: AnnouncedNodes): readonly Address[] {
    return [...this.#clusters].flatMap(([from, cluster]) =>
      [...receiver.#clusters.keys()].map((to): Address => [cluster, from, to]),
    )
  }
}

/** The Raft messages in a frame. Empty for other kinds of frame. */
export function messagesInFrame(from: Endpoint, to: Endpoint, bytes: Uint8Array): readonly Message[] {
  const plain = isCompactFrame(bytes) ? expandFrame(bytes, from.announced.addressesTo(to.announced)) : accept(bytes)
  if (!plain.ok) throw new Error(`${from.name} sent a compact frame between nodes that no HELLO has named`)
  const frame = decodeFrame(plain.value)
  return frame.ok ? frame.value.messages : []
}
