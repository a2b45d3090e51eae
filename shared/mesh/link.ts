/**
 * One channel to one peer: greeting, pings, messages and cuts. Small messages (one frame) are sent at once. Large ones wait in a queue
 * and are sent in pieces, so that a small message never waits behind more bulk than `capacity` allows. Small messages keep their order, and
 * so do large ones, but small ones may overtake large ones.
 */
import type { Millis } from '../host/ports.ts'
import { LIMITS, TIMES } from '../limits.ts'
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
import { dueAt, greet, hear, pass, said, shorten, wake, type Liveness, type LinkStep } from './link-liveness.ts'
import type { Channel, ChannelEvents } from './types.ts'

export type LineEvent =
  | { readonly type: 'up' | 'hello'; readonly hello: Uint8Array }
  | { readonly type: 'down' }
  | { readonly type: 'message'; readonly message: Uint8Array }
  | RelayFrame
  | { readonly type: 'refused'; readonly reason: string }
  /** The other page is closing. Its last message may be empty. */
  | { readonly type: 'bye'; readonly message: Uint8Array }
  | { readonly type: 'closed' }

export interface LineOwner {
  now(): Millis
  hello(): Uint8Array
  /** True while every frame is dropped, in both directions. */
  isCut(): boolean
  /** The other side has proved that it knows the link's secret. */
  readonly isProven: boolean
  /** True if it may be answered without that proof. */
  admits(hello: Uint8Array): boolean
  /** The other side counts as lost after this much silence. It may change at any time. */
  silence(): Millis
  /** Something is due earlier than before. */
  reschedule(): void
  count(what: string): void
  /** This many bytes were sent or received, without those carried for others. */
  moved(bytes: number): void
  /** Not called after `destroy`. */
  tell(event: LineEvent): void
}

export type LastFrame = Extract<ChannelFrame, { readonly type: 'bye' | 'refuse' }>

/** A tab that is not admitted within this time is asked to reload. Older builds give up an attempt after ten seconds. */
const ADMIT_WITHIN: Millis = 5_000
const NO_MESSAGE = new Uint8Array(0)
/** The most bytes that wait in the queue: two of the largest messages. More are dropped. */
const QUEUE_BYTES = 2 * LIMITS.messageBytes
/** The silence that is allowed while both tabs rest. */
const REST_SILENCE: Millis = 30_000

export class PeerLink {
  readonly channel: Channel
  readonly #owner: LineOwner
  #link: Liveness | null = null
  #assembly: Assembly | null = null
  readonly #bulk: Uint8Array[] = []
  #bulkBytes = 0
  #part = { number: 0, index: 0 }
  #isDead = false
  /** Our newest HELLO was not sent yet. */
  #isHelloOwed = false
  #toldAt: Millis = -Infinity
  /** Both tabs rest, so silence means nothing for long. */
  #rests = false
  /** The silence that was allowed at the last `pass`. */
  #allowed: Millis = 0
  /** Before this, nothing is sent, and only a HELLO is accepted. */
  #isAdmitted: boolean
  /** The HELLO of a tab without proof. It sends it only once. */
  #plea: Extract<ChannelFrame, { readonly hello: Uint8Array }> | null = null

  constructor(owner: LineOwner, open: (events: Omit<ChannelEvents, 'signal'>) => Channel) {
    this.#owner = owner
    this.#isAdmitted = owner.isProven
    this.channel = open({
      opened: () => this.#open(),
      frame: (bytes) => this.#receive(bytes),
      drained: () => this.#pump(),
      closed: () => this.#close(),
    })
  }

  get isUp(): boolean {
    return this.#link?.name === 'up'
  }

  /** True if the channel is open, whether or not the other side is heard. */
  get isOpen(): boolean {
    return this.#link !== null
  }

  /** Since when it has been up or down. Null before the channel opens. */
  get since(): Millis | null {
    return this.#link?.since ?? null
  }

  get dueAt(): Millis {
    const helloAt = this.#isHelloOwed && this.#helloPause > 0 ? this.#toldAt + this.#helloPause : Infinity
    return this.#link === null ? Infinity : Math.min(dueAt(this.#link, this.#silence), helloAt)
  }

  get #helloPause(): Millis {
    return this.channel.capacity.helloPause
  }

  get #silence(): Millis {
    return Math.max(this.#owner.silence(), this.#rests ? REST_SILENCE : 0)
  }

  /** What the other side did not say during a rest is not held against it. */
  rest(rests: boolean): void {
    if (rests === this.#rests) return
    this.#rests = rests
    if (rests || this.#link === null) return
    this.#link = wake(this.#link, this.#owner.now())
    this.#owner.reschedule()
  }

  pass(now: Millis, isLate: boolean): void {
    if (!this.#isAdmitted) return this.#judge(now)
    const change = { from: this.#allowed, to: this.#owner.silence() }
    this.#allowed = change.to
    if (this.#link !== null) this.#step(pass(shorten(this.#link, now, change), now, isLate, this.#silence))
    if (this.#isHelloOwed) this.announce()
  }

  /** Ask now instead of at the next ping. */
  retryNow(): void {
    if (this.#link !== null && !this.isUp && this.#isAdmitted) this.#put({ type: 'ask', hello: this.#owner.hello() })
  }

  /** Sends our HELLO, or sends it later if the channel is cut or full. Otherwise the other side would never learn that nodes have moved. */
  announce(canWait = false): void {
    if (!this.isUp || (canWait && this.#helloPause > 0)) return
    const now = this.#owner.now()
    const isEarly = now < this.#toldAt + this.#helloPause
    this.#isHelloOwed = isEarly || !this.#put({ type: 'tell', hello: this.#owner.hello() })
    if (!isEarly) this.#toldAt = now
  }

  /** Frames may have been lost on the way. A loss is noticed within the longest silence, so an older HELLO has arrived. */
  announceAgain(): void {
    if (this.#owner.now() - this.#toldAt <= REST_SILENCE) this.announce()
  }

  /** `mayBeLost`: see `Transport.send`. */
  send(message: Uint8Array, mayBeLost = false): void {
    if (!this.isUp) return this.#owner.count('dropped:down')
    if (fitsFrame(message, this.channel.capacity.frame)) return void this.#put({ type: 'whole', message }, mayBeLost)
    const isTooMuch = message.byteLength > LIMITS.messageBytes || this.#bulkBytes + message.byteLength > QUEUE_BYTES
    if (isTooMuch) return this.#owner.count(message.byteLength > LIMITS.messageBytes ? 'dropped:too-long' : 'dropped:full')
    this.#bulk.push(message)
    this.#bulkBytes += message.byteLength
    return this.#pump()
  }

  /** Returns false if this would delay the tab's own messages, or if the frame was not sent. */
  carry(frame: RelayFrame): boolean {
    return this.isUp && this.channel.buffered() <= this.channel.capacity.bulk && this.#put(frame)
  }

  /** Sends the last frame at once and closes the channel. No more events follow. */
  end(frame: LastFrame): void {
    const isClear = this.channel.buffered() === 0
    if (this.isOpen) this.#put(frame)
    this.#isDead = true
    this.#dropBulk()
    if (isClear) this.channel.destroy()
    else this.channel.finish()
  }

  /** No more events follow. */
  destroy(): void {
    this.#isDead = true
    this.#dropBulk()
    this.channel.destroy()
  }

  #open(): void {
    if (this.#isDead || this.#link !== null) return
    this.#link = greet(this.#owner.now())
    this.pass(this.#owner.now(), false)
    this.#owner.reschedule()
  }

  #plead(frame: ChannelFrame): void {
    if (!('hello' in frame)) return this.#owner.count('refused:unproven')
    this.#plea = frame
    return this.#judge(this.#owner.now())
  }

  /** Our own list may still be arriving, so the question is repeated for a while. */
  #judge(now: Millis): void {
    if (this.#link === null || this.#isDead) return
    if (this.#plea !== null && this.#owner.admits(this.#plea.hello)) {
      this.#isAdmitted = true
      this.#step(hear(this.#link, this.#plea, now, this.#silence))
    } else if (now - this.#link.since >= ADMIT_WITHIN) {
      // Older builds then show "Reload to join them". For us, its page is gone.
      this.end({ type: 'refuse', reason: 'protocol' })
      this.#owner.tell({ type: 'bye', message: NO_MESSAGE })
    } else {
      this.#link = { ...this.#link, due: now + TIMES.ping }
    }
  }

  #close(): void {
    if (this.#isDead) return
    this.#isDead = true
    this.#dropBulk()
    this.#owner.tell({ type: 'closed' })
  }

  #receive(bytes: Uint8Array | null): void {
    if (this.#isDead) return
    // The other side's first frame can arrive before our own `open` event.
    this.#open()
    if (this.#owner.isCut()) return this.#owner.count('dropped:cut')
    const decoded = decodeFrame(bytes)
    if (!decoded.ok) return this.#owner.count(`refused:${decoded.error}`)
    const frame = decoded.value
    if (!this.#isAdmitted) return this.#plead(frame)
    if (frame.type !== 'carry') this.#owner.moved(bytes!.byteLength)
    this.#step(hear(this.#link!, frame, this.#owner.now(), this.#silence))
    if (!this.#isDead) this.#obey(frame)
  }

  #obey(frame: ChannelFrame): void {
    if (frame.type === 'bye') return this.#owner.tell({ type: 'bye', message: frame.message })
    if (frame.type === 'refuse') return this.#owner.tell({ type: 'refused', reason: frame.reason })
    if (frame.type !== 'whole' && frame.type !== 'part' && frame.type !== 'carry') return undefined
    // An `ask` is always sent first, so this happens only after a cut or with a faulty peer.
    if (!this.isUp) return this.#owner.count('dropped:greeting')
    if (frame.type === 'part') return this.#assemble(frame)
    return this.#owner.tell(frame.type === 'carry' ? frame : { type: 'message', message: frame.message })
  }

  #assemble(part: FramePart): void {
    const assembled = assemble(this.#assembly, part)
    this.#assembly = assembled.type === 'incomplete' ? assembled.assembly : null
    if (assembled.type === 'gap') this.#owner.count('refused:gap')
    if (assembled.type === 'complete') this.#owner.tell({ type: 'message', message: assembled.message })
  }

  #step({ link, send, event }: LinkStep): void {
    this.#link = link
    for (const type of send) this.#put(type === 'ping' ? { type } : { type, hello: this.#owner.hello() })
    if (event === 'down') {
      this.#assembly = null
      this.#dropBulk()
      this.#owner.tell({ type: 'down' })
    }
    if (event === 'up' || event === 'hello') this.#owner.tell({ type: event, hello: link.hello! })
  }

  /** Returns whether the frame was sent. */
  #put(frame: ChannelFrame, mayBeLost = false): boolean {
    if (this.#isDead) return false
    const why = this.#owner.isCut() ? 'cut' : this.channel.buffered() > LIMITS.bufferedBytes ? 'full' : 'unsent'
    const bytes = encodeFrame(frame)
    if (why !== 'unsent' || !this.channel.send(bytes, mayBeLost)) {
      this.#owner.count(`dropped:${why}`)
      return false
    }
    if (frame.type !== 'carry') this.#owner.moved(bytes.byteLength)
    if (this.#link !== null) this.#link = said(this.#link, this.#owner.now(), this.#silence)
    return true
  }

  #pump(): void {
    const { frame, bulk } = this.channel.capacity
    while (this.#bulk.length > 0 && !this.#isDead && this.channel.buffered() + frame <= bulk) {
      const message = this.#bulk[0]!
      this.#put(partOf(message, this.#part.number, this.#part.index, frame))
      const isLast = this.#part.index + 1 === partCount(message, frame)
      this.#part = isLast ? { number: (this.#part.number + 1) >>> 0, index: 0 } : { ...this.#part, index: this.#part.index + 1 }
      if (!isLast) continue
      this.#bulk.shift()
      this.#bulkBytes -= message.byteLength
    }
  }

  #dropBulk(): void {
    if (this.#part.index > 0) this.#part = { number: (this.#part.number + 1) >>> 0, index: 0 }
    this.#bulk.length = 0
    this.#bulkBytes = 0
  }
}
