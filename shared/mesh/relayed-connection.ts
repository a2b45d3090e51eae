/**
 * An indirect connection to one tab while there is no direct link: a line whose frames are carried by others. It opens when a carrier is
 * found or the other side sends a greeting, and is given up if nobody answers.
 */
import type { Millis } from '../host/ports.ts'
import { PeerLink, type LineOwner } from './link.ts'
import type { Channel, ChannelEvents, Capacity } from './types.ts'

export interface DetourOwner extends LineOwner, LongWayOwner {
  /** True if there is a carrier to the other side. */
  isCarried(): boolean
  /** Looks for a carrier. */
  seek(): void
  /** How much longer the pauses between searches are, while there is no line. */
  slack(): Millis
  /** Nobody answers over this carrier. */
  inVain(): void
}

const SEEK_EVERY = { first: 250, max: 5_000 } as const
/** After this many silent periods, nobody is there. */
const PATIENCE = 3

export class RelayedConnection {
  readonly #owner: DetourOwner
  #open: { readonly line: PeerLink; readonly way: RelayChannel } | null = null
  #retryAt: Millis
  #tries = 0

  constructor(owner: DetourOwner) {
    this.#owner = owner
    this.#retryAt = owner.now()
  }

  /** Null without a carrier. The line may still be greeting. */
  get line(): PeerLink | null {
    return this.#open?.line ?? null
  }

  get dueAt(): Millis {
    if (this.#open === null) return this.#retryAt
    const { line, way } = this.#open
    return Math.min(line.dueAt, way.dueAt, this.#owner.isCarried() && !this.#owner.isSlow() ? Infinity : this.#retryAt, this.#endOf(line))
  }

  /** Called repeatedly while there is no direct link. */
  pass(now: Millis, isLate: boolean): void {
    this.#open?.line.pass(now, isLate)
    this.#open?.way.pass()
    if (this.#open !== null && now >= this.#endOf(this.#open.line)) {
      this.destroy()
      this.#owner.inVain()
      this.#later(now)
    }
    if (now < this.#retryAt) return
    // Over the signaling server it works, but a better carrier is still searched for.
    if (this.#owner.isCarried()) this.begin()
    if (this.#owner.isCarried() && !this.#owner.isSlow()) return
    this.#later(now)
    this.#owner.seek()
  }

  /** There is a carrier, or the other side has sent a greeting. */
  begin(): void {
    if (this.#open !== null) return
    let way: RelayChannel | null = null
    const line = new PeerLink(this.#owner, (events) => (way = new RelayChannel(this.#owner, events)))
    this.#open = { line, way: way! }
    this.#open.way.open()
  }

  receive(piece: Uint8Array): void {
    this.begin()
    this.#open!.way.receive(piece)
  }

  /** A link or a carrier was lost, or the network may be back. Look for another one at once. */
  retryNow(): void {
    this.#retryAt = this.#owner.now()
    this.#tries = 0
  }

  destroy(): void {
    this.#open?.line.destroy()
    this.#open = null
  }

  #later(now: Millis): void {
    this.#retryAt = now + Math.min(SEEK_EVERY.max, SEEK_EVERY.first * 2 ** this.#tries) + (this.#open === null ? this.#owner.slack() : 0)
    this.#tries += 1
  }

  #endOf(line: PeerLink): Millis {
    return line.isUp ? Infinity : line.since! + PATIENCE * this.#owner.silence()
  }
}

// A channel whose frames are carried by others, one piece at a time and no faster than they can forward it, so that nothing accumulates
// there.

export interface LongWayOwner {
  now(): Millis
  /** True over the signaling server, except to and from a keeper. */
  isSlow(): boolean
  /** The two have no need of a direct link (N15). Never true with a keeper, which must know at once who is in use (A17). */
  isLoose(): boolean
  /** See PairOwner. */
  readonly isServed: boolean
  readonly isInServer: boolean
  /** Returns false if the piece was not sent. */
  carry(piece: Uint8Array): boolean
}

/** A piece has to fit into a frame of the carrier, or into a signal, together with its header. */
const PIECE_BYTES = 15 * 1024
const PACES = {
  carried: { perSecond: 128 * 1024, bulk: 64 * 1024 },
  slow: { perSecond: 48 * 1024, bulk: 32 * 1024 },
  toKeeper: { perSecond: 256 * 1024, bulk: 32 * 1024 },
  fromKeeper: { perSecond: 4 * 1024 * 1024, bulk: 128 * 1024 },
} as const
/** Between two tabs of a large room that need nothing of each other. */
const LOOSE_HELLO_PAUSE: Millis = 2_000
const QUEUE_BYTES = 256 * 1024

export class RelayChannel implements Channel {
  readonly #owner: LongWayOwner
  readonly #events: Omit<ChannelEvents, 'signal'>
  /** How many bytes counted as under way at that time. */
  #level = 0
  #levelAt: Millis = 0
  #isFull = false

  constructor(owner: LongWayOwner, events: Omit<ChannelEvents, 'signal'>) {
    this.#owner = owner
    this.#events = events
  }

  get capacity(): Capacity {
    return { frame: PIECE_BYTES, bulk: this.#pace.bulk, helloPause: this.#owner.isLoose() ? LOOSE_HELLO_PAUSE : 0 }
  }

  /** When the channel takes bulk again. */
  get dueAt(): Millis {
    if (!this.#isFull) return Infinity
    return this.#levelAt + Math.ceil(Math.max(0, ((this.#level - this.#drained) / this.#pace.perSecond) * 1_000)) + 1
  }

  open(): void {
    this.#events.opened()
  }

  pass(): void {
    if (!this.#isFull || this.buffered() > this.#drained) return
    this.#isFull = false
    this.#events.drained()
  }

  receive(piece: Uint8Array): void {
    this.#events.frame(piece)
  }

  send(frame: Uint8Array): boolean {
    const level = this.buffered() + frame.byteLength
    if (level > QUEUE_BYTES || !this.#owner.carry(frame)) return false
    this.#level = level
    this.#levelAt = this.#owner.now()
    this.#isFull ||= level > this.#drained
    return true
  }

  buffered(): number {
    return Math.max(0, this.#level - ((this.#owner.now() - this.#levelAt) / 1_000) * this.#pace.perSecond)
  }

  signal(): void {}

  isConnected(): boolean {
    return true
  }

  destroy(): void {}

  finish(): void {}

  get #pace(): (typeof PACES)[keyof typeof PACES] {
    if (this.#owner.isServed) return this.#owner.isInServer ? PACES.fromKeeper : PACES.toKeeper
    return this.#owner.isSlow() ? PACES.slow : PACES.carried
  }

  /** At this level there is room for another piece. */
  get #drained(): number {
    return this.#pace.bulk / 2
  }
}
