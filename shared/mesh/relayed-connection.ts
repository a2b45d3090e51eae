/**
 * A relayed connection to one peer while there is no direct link, and the rate-limited channel beneath it. The
 * connection opens when a relay path is found or the peer starts a handshake, and is dropped if the peer does not
 * answer.
 */
import type { Millis } from '../host/ports.ts'
import { PeerLink, type PeerLinkOwner } from './link.ts'
import type { Channel, ChannelEvents, Capacity } from './types.ts'

export interface RelayedConnectionOwner extends PeerLinkOwner, RelayChannelOwner {
  /** True if a relay path to the peer is known. */
  hasRelay(): boolean
  /** Searches for a relay path. */
  seek(): void
  /** Extra delay between searches while no relayed link is open. */
  extraDelay(): Millis
  /** Called when the peer does not answer on the current relay path. */
  dropPath(): void
}

const SEARCH_BACKOFF = { first: 250, max: 5_000 } as const
/** The relayed link is dropped after being down for this many silence timeouts. */
const TIMEOUTS_BEFORE_DROP = 3

export class RelayedConnection {
  readonly #owner: RelayedConnectionOwner
  #connection: { readonly line: PeerLink; readonly way: RelayChannel } | null = null
  #retryAt: Millis
  #searchCount = 0

  constructor(owner: RelayedConnectionOwner) {
    this.#owner = owner
    this.#retryAt = owner.now()
  }

  /** The relayed link, which may still be in its handshake. Null until a relay path is found. */
  get link(): PeerLink | null {
    return this.#connection?.line ?? null
  }

  get dueAt(): Millis {
    if (this.#connection === null) return this.#retryAt
    const { line: link, way: channel } = this.#connection
    return Math.min(
      link.dueAt,
      channel.dueAt,
      this.#owner.hasRelay() && !this.#owner.isSlow() ? Infinity : this.#retryAt,
      this.#deadlineOf(link),
    )
  }

  /** Advances the timers. Called repeatedly while there is no direct link. */
  tick(now: Millis, isLate: boolean): void {
    this.#connection?.line.tick(now, isLate)
    this.#connection?.way.tick()
    if (this.#connection !== null && now >= this.#deadlineOf(this.#connection.line)) {
      this.destroy()
      this.#owner.dropPath()
      this.#scheduleSearch(now)
    }
    if (now < this.#retryAt) return
    // Use the server relay if that is all there is, but keep searching for a relay peer.
    if (this.#owner.hasRelay()) this.begin()
    if (this.#owner.hasRelay() && !this.#owner.isSlow()) return
    this.#scheduleSearch(now)
    this.#owner.seek()
  }

  /** Opens the link, once there is a relay path or the peer has started a handshake. */
  begin(): void {
    if (this.#connection !== null) return
    let channel: RelayChannel | null = null
    const link = new PeerLink(this.#owner, (events) => (channel = new RelayChannel(this.#owner, events)))
    this.#connection = { line: link, way: channel! }
    this.#connection.way.open()
  }

  receive(fragment: Uint8Array): void {
    this.begin()
    this.#connection!.way.receive(fragment)
  }

  /** Searches again at once. Call it when a link or relay peer was lost, or the network may be back. */
  retryNow(): void {
    this.#retryAt = this.#owner.now()
    this.#searchCount = 0
  }

  destroy(): void {
    this.#connection?.line.destroy()
    this.#connection = null
  }

  #scheduleSearch(now: Millis): void {
    this.#retryAt =
      now +
      Math.min(SEARCH_BACKOFF.max, SEARCH_BACKOFF.first * 2 ** this.#searchCount) +
      (this.#connection === null ? this.#owner.extraDelay() : 0)
    this.#searchCount += 1
  }

  #deadlineOf(link: PeerLink): Millis {
    return link.isUp ? Infinity : link.since! + TIMEOUTS_BEFORE_DROP * this.#owner.silence()
  }
}

// The relay channel sends one fragment at a time and no faster than the relay can forward, so that nothing queues up
// there.

export interface RelayChannelOwner {
  now(): Millis
  /** True if the path is the server relay, except to and from a keeper. */
  isSlow(): boolean
  /**
   * True if the two tabs need no direct link (N15). Never true with a keeper, which must know at once which tabs are in
   * use (A17).
   */
  isSparse(): boolean
  /** True if this tab or the peer is a keeper (N13). */
  readonly involvesKeeper: boolean
  readonly hasUnlimitedSignals: boolean
  /** Relays a fragment. Returns false if it was not sent. */
  relay(fragment: Uint8Array): boolean
  /** Relays a fragment outside the rate limit. Returns false if no burst is allowed now. */
  burst(fragment: Uint8Array): boolean
}

/** A fragment and its header must fit into one relay frame or one signal. */
const FRAGMENT_BYTES = 15 * 1024
const RATES = {
  carried: { perSecond: 128 * 1024, bulk: 64 * 1024 },
  slow: { perSecond: 48 * 1024, bulk: 32 * 1024 },
  toKeeper: { perSecond: 256 * 1024, bulk: 32 * 1024 },
  fromKeeper: { perSecond: 4 * 1024 * 1024, bulk: 128 * 1024 },
} as const
/** The interval between HELLO updates over a relayed connection in a large room. */
const SPARSE_HELLO_PAUSE: Millis = 2_000
const QUEUE_BYTES = 256 * 1024

export class RelayChannel implements Channel {
  readonly #owner: RelayChannelOwner
  readonly #events: Omit<ChannelEvents, 'signal'>
  /** Leaky bucket: the bytes that counted as in flight at `#levelAt`. */
  #level = 0
  #levelAt: Millis = 0
  #isFull = false

  constructor(owner: RelayChannelOwner, events: Omit<ChannelEvents, 'signal'>) {
    this.#owner = owner
    this.#events = events
  }

  get capacity(): Capacity {
    return { frame: FRAGMENT_BYTES, bulk: this.#rate.bulk, helloPause: this.#owner.isSparse() ? SPARSE_HELLO_PAUSE : 0 }
  }

  /** When the channel accepts bulk data again. */
  get dueAt(): Millis {
    if (!this.#isFull) return Infinity
    return (
      this.#levelAt + Math.ceil(Math.max(0, ((this.#level - this.#lowWaterMark) / this.#rate.perSecond) * 1_000)) + 1
    )
  }

  open(): void {
    this.#events.opened()
  }

  tick(): void {
    if (!this.#isFull || this.buffered() > this.#lowWaterMark) return
    this.#isFull = false
    this.#events.drained()
  }

  receive(fragment: Uint8Array): void {
    this.#events.frame(fragment)
  }

  send(frame: Uint8Array): boolean {
    if (this.#owner.isSlow() && this.#owner.burst(frame)) return true
    const level = this.buffered() + frame.byteLength
    if (level > QUEUE_BYTES || !this.#owner.relay(frame)) return false
    this.#level = level
    this.#levelAt = this.#owner.now()
    this.#isFull ||= level > this.#lowWaterMark
    return true
  }

  buffered(): number {
    return Math.max(0, this.#level - ((this.#owner.now() - this.#levelAt) / 1_000) * this.#rate.perSecond)
  }

  signal(): void {}

  isConnected(): boolean {
    return true
  }

  destroy(): void {}

  finish(): void {}

  get #rate(): (typeof RATES)[keyof typeof RATES] {
    if (this.#owner.involvesKeeper) return this.#owner.hasUnlimitedSignals ? RATES.fromKeeper : RATES.toKeeper
    return this.#owner.isSlow() ? RATES.slow : RATES.carried
  }

  /** The low-water mark, at which another fragment fits. */
  get #lowWaterMark(): number {
    return this.#rate.bulk / 2
  }
}
