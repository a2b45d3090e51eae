/**
 * A peer link over one channel: handshake, pings, messages and injected cuts. Small messages (one frame) are sent at
 * once. Large ones are queued and sent in fragments, so that a small message never waits behind more bulk data than
 * `capacity` allows. Order is preserved among small messages and among large ones, but small ones may overtake large
 * ones.
 */
import type { Millis } from '../host/ports.ts'
import { LIMITS } from '../limits.ts'
import { equalBytes } from '../wire/fields.ts'
import {
  assemble,
  decodeFrame,
  encodeFrame,
  fitsFrame,
  partCount,
  partOf,
  type Assembly,
  type ChannelFrame,
  type FramePart,
  type RelayFrame,
} from './frames.ts'
import {
  dueAt,
  startHandshake,
  handleFrame,
  tickLiveness,
  frameSent,
  shortenTimeout,
  resumeFromIdle,
  type Liveness,
  type LinkStep,
} from './link-liveness.ts'
import { BUSY_BYTES, type Channel, type ChannelEvents } from './types.ts'

export type PeerLinkEvent =
  | { readonly type: 'up' | 'hello'; readonly hello: Uint8Array }
  | { readonly type: 'down' }
  | { readonly type: 'message'; readonly message: Uint8Array }
  | RelayFrame
  | { readonly type: 'refused'; readonly reason: string }
  /** The peer's page is closing. Its last message may be empty. */
  | { readonly type: 'bye'; readonly message: Uint8Array }
  | { readonly type: 'closed' }

/** What all links of a tab share. A large frame on one of them delays the frames of the others too (N3d). */
export interface AccessLine {
  slowUntil: Millis
}

export interface PeerLinkOwner {
  readonly line: AccessLine
  now(): Millis
  hello(): Uint8Array
  /** True while an injected fault drops every frame, in both directions. */
  isCut(): boolean
  /** True if the peer has proved that it knows the share link's secret. */
  readonly isProven: boolean
  /** The peer counts as lost after this much silence. The value may change at any time. */
  silence(): Millis
  /** Called when `dueAt` may have moved earlier. */
  reschedule(): void
  count(counter: string): void
  /** Reports bytes sent or received, excluding those relayed for other tabs. */
  countBytes(bytes: number): void
  /** Reports a link event. Never called after `destroy`. */
  emit(event: PeerLinkEvent): void
}

export type LastFrame = Extract<ChannelFrame, { readonly type: 'bye' | 'refuse' }>

const NO_MESSAGE = new Uint8Array(0)
/** The limit of the bulk queue: two maximum-size messages. Further messages are dropped. */
const QUEUE_BYTES = 2 * LIMITS.messageBytes
/** The silence timeout while both tabs are idle. */
const IDLE_TIMEOUT: Millis = 30_000
/** When a crash makes a room small, the peer may notice that this much later, and ping rarely until then. */
const SHRINK_GRACE: Millis = 5_000
/** So many HELLO updates need no pause between them. A newcomer makes three before the leader has admitted it. */
const HELLO_BURST = 3
/** A link counts as unused if it was given no message for this long, which is two idle heartbeats. */
const UNUSED_AFTER: Millis = 10_000

export class PeerLink {
  readonly channel: Channel
  /** How many fragments of large messages have arrived. */
  fragments = 0
  readonly #owner: PeerLinkOwner
  #liveness: Liveness | null = null
  #assembly: Assembly | null = null
  readonly #bulkQueue: Uint8Array[] = []
  #bulkBytes = 0
  #part = { number: 0, index: 0 }
  #isDead = false
  /** True if our newest HELLO has not been sent yet. */
  #isHelloPending = false
  /** True if a HELLO that can wait was held back, because the link is unused. */
  #isHelloDeferred = false
  /** The HELLO in our last `ask` or `answer`. */
  #handshakeHello: Uint8Array = NO_MESSAGE
  #helloSentAt: Millis = -Infinity
  #nextHelloAt: Millis = -Infinity
  #messageSentAt: Millis = -Infinity
  /** True while both tabs are idle, when long silences are expected. */
  #isIdle = false
  /** The silence timeout at the last `tick`. */
  #lastTimeout: Millis = 0
  /** Whether the link was relayed in a large room at the last `tick`. */
  #isSparse = false

  constructor(owner: PeerLinkOwner, open: (events: Omit<ChannelEvents, 'signal'>) => Channel) {
    this.#owner = owner
    this.channel = open({
      opened: () => this.#open(),
      frame: (bytes) => this.#receive(bytes),
      drained: () => this.#pump(),
      closed: () => this.#close(),
    })
  }

  get isUp(): boolean {
    return this.#liveness?.name === 'up'
  }

  /** True if the channel is open, even if the peer is silent. */
  get isOpen(): boolean {
    return this.#liveness !== null
  }

  /** True if the link is up and has no backlog, so that it can take a low-priority frame. */
  get hasSpareCapacity(): boolean {
    return this.isUp && !this.#owner.isCut() && this.#bulkQueue.length === 0 && this.channel.buffered() <= BUSY_BYTES
  }

  /** When the link last went up or down. Null before the channel opens. */
  get since(): Millis | null {
    return this.#liveness?.since ?? null
  }

  get dueAt(): Millis {
    const helloAt = this.isUp && this.#isHelloPending && this.#helloPause > 0 ? this.#nextHelloAt : Infinity
    return this.#liveness === null ? Infinity : Math.min(dueAt(this.#liveness, this.#silenceTimeout), helloAt)
  }

  get #helloPause(): Millis {
    return this.channel.capacity.helloPause
  }

  get #silenceTimeout(): Millis {
    return Math.max(this.#owner.silence(), this.#isIdle ? IDLE_TIMEOUT : 0)
  }

  /** Enters or leaves idle mode. Silence during the idle period does not count towards the timeout afterwards. */
  rest(isIdle: boolean): void {
    if (isIdle === this.#isIdle) return
    this.#isIdle = isIdle
    if (isIdle || this.#liveness === null) return
    this.#liveness = resumeFromIdle(this.#liveness, this.#owner.now())
    this.#owner.reschedule()
  }

  tick(now: Millis, isLate: boolean): void {
    const wasSparse = this.#isSparse
    this.#isSparse = this.#helloPause > 0
    const grace = wasSparse && !this.#isSparse ? SHRINK_GRACE : 0
    const change = { from: this.#lastTimeout, to: this.#owner.silence(), grace }
    this.#lastTimeout = change.to
    if (this.#liveness !== null) {
      const liveness = { ...shortenTimeout(this.#liveness, now, change), slowUntil: this.#owner.line.slowUntil }
      this.#step(tickLiveness(liveness, now, isLate, this.#silenceTimeout))
    }
    if (this.#isHelloPending || (this.#isHelloDeferred && this.#helloPause === 0)) this.announce()
  }

  ping(): void {
    if (this.isUp) this.#sendFrame({ type: 'ping' })
  }

  /** If the link is down, sends `ask` now instead of at the next ping. */
  retryNow(): void {
    if (this.#liveness !== null && !this.isUp) {
      this.#sendFrame({ type: 'ask', hello: this.#owner.hello() })
    }
  }

  /**
   * Sends our HELLO, or retries later if the channel is cut or full. Otherwise the peer would never learn that nodes
   * have moved.
   */
  announce(canWait = false): void {
    if (!this.isUp) return
    const [now, pause] = [this.#owner.now(), this.#helloPause]
    this.#isHelloDeferred = canWait && pause > 0 && now - this.#messageSentAt > UNUSED_AFTER
    if (this.#isHelloDeferred) return
    const isEarly = pause > 0 && now < this.#nextHelloAt
    this.#isHelloPending = isEarly || !this.#sendFrame({ type: 'tell', hello: this.#owner.hello() })
    if (isEarly) return
    this.#helloSentAt = now
    this.#nextHelloAt = Math.max(this.#nextHelloAt, now - (HELLO_BURST - 1) * pause) + pause
  }

  /**
   * Resends a recent HELLO, because frames may have been lost. A loss is detected within the longest silence timeout,
   * so an older HELLO has arrived.
   */
  announceAgain(): void {
    if (this.#owner.now() - this.#helloSentAt <= IDLE_TIMEOUT) this.announce()
  }

  /** `mayBeLost`: see `Transport.send`. */
  send(message: Uint8Array, mayBeLost = false): void {
    if (!this.isUp) return this.#owner.count('dropped:down')
    this.#messageSentAt = this.#owner.now()
    if (this.#isHelloDeferred) this.announce()
    if (fitsFrame(message, this.channel.capacity.frame)) {
      return void this.#sendFrame({ type: 'whole', message }, mayBeLost)
    }
    const exceedsLimit = message.byteLength > LIMITS.messageBytes || this.#bulkBytes + message.byteLength > QUEUE_BYTES
    if (exceedsLimit) {
      return this.#owner.count(message.byteLength > LIMITS.messageBytes ? 'dropped:too-long' : 'dropped:full')
    }
    this.#bulkQueue.push(message)
    this.#bulkBytes += message.byteLength
    return this.#pump()
  }

  /**
   * Sends a small message during the handshake. The `answer` ahead of it brings the peer's end up a round trip early.
   */
  sendEarly(message: Uint8Array): void {
    this.#sendFrame({ type: 'answer', hello: this.#owner.hello() })
    this.#sendFrame({ type: 'whole', message })
  }

  /** Sends a relay frame. Returns false if it would delay this tab's own messages, or if it was not sent. */
  relay(frame: RelayFrame): boolean {
    return this.isUp && this.channel.buffered() <= this.channel.capacity.bulk && this.#sendFrame(frame)
  }

  /** Sends the last frame at once and closes the channel. No more events follow. */
  end(frame: LastFrame): void {
    const isBufferEmpty = this.channel.buffered() === 0
    if (this.isOpen) this.#sendFrame(frame)
    this.#isDead = true
    this.#dropBulk()
    if (isBufferEmpty) this.channel.destroy()
    else this.channel.finish()
  }

  /** Closes the channel without a last frame. No more events follow. */
  destroy(): void {
    this.#isDead = true
    this.#dropBulk()
    this.channel.destroy()
  }

  #open(): void {
    if (this.#isDead || this.#liveness !== null || !this.#owner.isProven) return
    this.#liveness = startHandshake(this.#owner.now())
    this.tick(this.#owner.now(), false)
    this.#owner.reschedule()
  }

  /**
   * A tab of 0.1.0 then asks for a reload (N12c). Locally, the peer is treated as gone. Waits for the peer's first frame,
   * because a refusal could be lost with a channel that closes before the other end has opened.
   */
  #refuseUnproven(): void {
    this.#liveness = startHandshake(this.#owner.now())
    this.end({ type: 'refuse', reason: 'protocol' })
    this.#owner.emit({ type: 'bye', message: NO_MESSAGE })
  }

  #close(): void {
    if (this.#isDead) return
    this.#isDead = true
    this.#dropBulk()
    this.#owner.emit({ type: 'closed' })
  }

  #receive(bytes: Uint8Array | null): void {
    if (this.#isDead) return
    // The other side's first frame can arrive before our own `open` event.
    this.#open()
    if (this.#owner.isCut()) return this.#owner.count('dropped:cut')
    if (!this.#owner.isProven) return this.#refuseUnproven()
    const decoded = decodeFrame(bytes)
    if (!decoded.ok) return this.#owner.count(`refused:${decoded.error}`)
    const frame = decoded.value
    if (frame.type !== 'carry') this.#owner.countBytes(bytes!.byteLength)
    this.#step(handleFrame(this.#liveness!, frame, this.#owner.now(), this.#silenceTimeout))
    if (!this.#isDead) this.#dispatch(frame)
  }

  #dispatch(frame: ChannelFrame): void {
    if (frame.type === 'bye') return this.#owner.emit({ type: 'bye', message: frame.message })
    if (frame.type === 'refuse') return this.#owner.emit({ type: 'refused', reason: frame.reason })
    if (frame.type !== 'whole' && frame.type !== 'part' && frame.type !== 'carry') return undefined
    // An `ask` is always sent first, so this happens only after a cut or with a faulty peer.
    if (!this.isUp) return this.#owner.count('dropped:greeting')
    if (frame.type === 'part') return this.#assemble(frame)
    return this.#owner.emit(frame.type === 'carry' ? frame : { type: 'message', message: frame.message })
  }

  #assemble(part: FramePart): void {
    this.fragments++
    const assembled = assemble(this.#assembly, part)
    this.#assembly = assembled.type === 'incomplete' ? assembled.assembly : null
    if (assembled.type === 'gap') this.#owner.count('refused:gap')
    if (assembled.type === 'complete') this.#owner.emit({ type: 'message', message: assembled.message })
  }

  #step({ link, send, event }: LinkStep): void {
    const { line } = this.#owner
    this.#liveness = link
    line.slowUntil = Math.max(line.slowUntil, link.slowUntil)
    for (const type of send) this.#sendFrame(type === 'ping' ? { type } : { type, hello: this.#owner.hello() })
    if (event === 'down') {
      this.#assembly = null
      this.#dropBulk()
      this.#owner.emit({ type: 'down' })
    }
    // `announce` does nothing during the handshake.
    if (event === 'up' && !equalBytes(this.#handshakeHello, this.#owner.hello())) this.announce()
    if (event === 'up' || event === 'hello') this.#owner.emit({ type: event, hello: link.hello! })
  }

  /** Returns whether the frame was sent. */
  #sendFrame(frame: ChannelFrame, mayBeLost = false): boolean {
    if (this.#isDead) return false
    const why = this.#owner.isCut() ? 'cut' : this.channel.buffered() > LIMITS.bufferedBytes ? 'full' : 'unsent'
    const bytes = encodeFrame(frame)
    if (why !== 'unsent' || !this.channel.send(bytes, mayBeLost)) {
      this.#owner.count(`dropped:${why}`)
      return false
    }
    if (frame.type !== 'carry') this.#owner.countBytes(bytes.byteLength)
    if (frame.type === 'ask' || frame.type === 'answer') this.#handshakeHello = frame.hello
    if (this.#liveness !== null) this.#liveness = frameSent(this.#liveness, this.#owner.now(), this.#silenceTimeout)
    return true
  }

  #pump(): void {
    const { frame: frameBytes, bulk: bulkLimit } = this.channel.capacity
    while (this.#bulkQueue.length > 0 && !this.#isDead && this.channel.buffered() + frameBytes <= bulkLimit) {
      const message = this.#bulkQueue[0]!
      this.#sendFrame(partOf(message, this.#part.number, this.#part.index, frameBytes))
      const isLast = this.#part.index + 1 === partCount(message, frameBytes)
      this.#part = isLast
        ? { number: (this.#part.number + 1) >>> 0, index: 0 }
        : { ...this.#part, index: this.#part.index + 1 }
      if (!isLast) continue
      this.#bulkQueue.shift()
      this.#bulkBytes -= message.byteLength
    }
  }

  #dropBulk(): void {
    if (this.#part.index > 0) this.#part = { number: (this.#part.number + 1) >>> 0, index: 0 }
    this.#bulkQueue.length = 0
    this.#bulkBytes = 0
  }
}
