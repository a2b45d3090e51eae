/**
 * A channel whose frames are carried by others, one piece at a time and no faster than they can forward it, so that nothing accumulates
 * there.
 */
import type { Millis } from '../../shared/host/ports.ts'
import type { Channel, ChannelEvents, Capacity } from './types.ts'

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

export class LongWay implements Channel {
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
