/**
 * The direct WebRTC connection to one peer: the active link, at most one concurrent attempt at a new one, and the retry
 * timer. The tab with the lower id makes the offer, which avoids glare. Every attempt has an epoch, and signals from
 * other epochs are dropped.
 */
import type { Millis, TabId } from '../host/ports.ts'
import { PeerLink, type LastFrame, type PeerLinkEvent } from './link.ts'
import type { MeshPeerEvent, MeshPeerOwner, MeshPeerState } from './options.ts'
import { CONNECT_TIMEOUT, remainingFailures, retryDelay } from './backoff.ts'
import { decodeSignal, encodeSignal, CANDIDATES_MAX, type Candidate, type Signal } from './signals.ts'
import { directTimeout } from './link-timeouts.ts'
import type { ChannelSignal } from './types.ts'

/**
 * ICE may report a connection although the peer does not answer, as after a cut or with a frozen page. After this long,
 * a new attempt is started alongside the silent link.
 */
const SILENT_LINK_TIMEOUT: Millis = 30_000
/** An attempt that takes longer goes on without its slot, so that blocked peers delay no others. */
const SLOT_TIMEOUT: Millis = 3_000

export class DirectConnection {
  readonly tab: TabId
  readonly #owner: MeshPeerOwner
  readonly #isInitiator: boolean
  /** True while the signaling server lists the peer in the room. */
  #isPresent = false
  #presentAt: Millis = Infinity
  /** When a working link last went down. Null if none has yet. */
  #lostAt: Millis | null = null
  #active: PeerLink | null = null
  #attempt: Attempt | null = null
  #lastEpoch = 0
  #failures = 0
  #retryAt: Millis = 0
  readonly #offerRequests = new OfferRequests()
  #retryRequestedAt = -Infinity

  constructor(tab: TabId, owner: MeshPeerOwner) {
    this.tab = tab
    this.#owner = owner
    this.#isInitiator = owner.tab < tab
  }

  get state(): MeshPeerState {
    if (this.#active !== null) return this.#active.isUp ? 'up' : 'silent'
    return this.#attempt === null ? 'waiting' : 'connecting'
  }

  get isPresent(): boolean {
    return this.#isPresent
  }

  /** True while a connection attempt is recent, or the peer was recently asked to start one. */
  get holdsSlot(): boolean {
    if (this.#attempt !== null) return this.#attempt.slotUntil !== null
    return !this.#isInitiator && this.#active === null && this.#owner.now() < this.#offerRequests.dueAt
  }

  get isIdle(): boolean {
    return !this.#isPresent && this.#active === null && this.#attempt === null
  }

  get dueAt(): Millis {
    const { candidates, deadline = Infinity, slotUntil, link } = this.#attempt ?? {}
    const retryAt = this.#shouldConnect() ? Math.max(this.#retryAt, this.#silentUntil()) : Infinity
    const requestAt = this.#shouldRequestOffer() ? this.#requestAt : Infinity
    return Math.min(
      this.#active?.dueAt ?? Infinity,
      link?.dueAt ?? Infinity,
      deadline,
      slotUntil ?? Infinity,
      candidates?.dueAt ?? Infinity,
      retryAt,
      requestAt,
    )
  }

  /**
   * Since when the peer has been in the room without a direct link, and whether it had one before. Null if the link is
   * up or the peer is absent.
   */
  get missing(): { readonly since: Millis; readonly isAgain: boolean } | null {
    if (!this.#isPresent || this.#active?.isUp === true) return null
    return this.#lostAt === null ? { since: this.#presentAt, isAgain: false } : { since: this.#lostAt, isAgain: true }
  }

  /** The active link, or null unless it is up. */
  get link(): PeerLink | null {
    return this.#active?.isUp === true ? this.#active : null
  }

  setPresent(isPresent: boolean): void {
    if (isPresent && !this.#isPresent) {
      this.#presentAt = this.#owner.now()
      this.#retryAt = Math.min(this.#retryAt, this.#presentAt)
    }
    this.#isPresent = isPresent
  }

  tick(now: Millis, isLate: boolean): void {
    this.#active?.tick(now, isLate)
    this.#attempt?.link.tick(now, isLate)
    this.#attempt?.candidates.tick(now)
    if (this.#attempt !== null && now >= (this.#attempt.slotUntil ?? Infinity)) this.#attempt.slotUntil = null
    if (this.#attempt !== null && now >= this.#attempt.deadline) this.#fail('late')
    if (this.#shouldConnect() && now >= Math.max(this.#retryAt, this.#silentUntil())) {
      this.#open(this.#owner.nextEpoch(), true)
    }
    if (this.#shouldRequestOffer() && now >= this.#requestAt) this.#requestOffer(now)
  }

  /** Retries without waiting for the backoff. Call it when network conditions have improved. */
  retryNow(): void {
    const now = this.#owner.now()
    this.#retryRequestedAt = now
    this.#active?.retryNow()
    if (this.#attempt !== null || this.#active?.isUp === true || !this.#isPresent) return
    this.#retryAt = now
    this.#failures = 0
    if (!this.#isInitiator && this.#owner.topology.wants(this.tab) && this.#owner.canStart()) this.#requestOffer(now)
  }

  receive(bytes: Uint8Array): void {
    const signal = decodeSignal(bytes)
    if (signal === null) return this.#owner.count('refused:signal')
    switch (signal.type) {
      case 'offer':
        return this.#handleOffer(signal.epoch, signal.sdp)
      case 'answer':
        return this.#handleAnswer(signal.epoch, signal.sdp)
      case 'candidates':
        return this.#handleCandidates(signal.epoch, signal.candidates)
      case 'want':
        return this.#handleWant()
    }
  }

  /** Sends a final frame on every open channel, even a silent one, and closes them. */
  end(frame: LastFrame): void {
    this.#active?.end(frame)
    this.#attempt?.link.end(frame)
    this.#active = this.#attempt = null
    this.#isPresent = false
  }

  destroy(): void {
    this.#active?.destroy()
    this.#attempt?.link.destroy()
    this.#active = this.#attempt = null
    this.#isPresent = false
  }

  #shouldConnect(): boolean {
    return (
      this.#isInitiator &&
      this.#isMissing() &&
      (this.#offerRequests.isAsked || this.#owner.topology.wants(this.tab)) &&
      this.#owner.canStart()
    )
  }

  /**
   * Whether to request an offer. In a large room, the initiator may not need this link and would never start it (N15).
   */
  #shouldRequestOffer(): boolean {
    const { topology } = this.#owner
    return (
      !this.#isInitiator && this.#isMissing() && topology.isLarge && topology.wants(this.tab) && this.#owner.canStart()
    )
  }

  get #requestAt(): Millis {
    return Math.max(this.#offerRequests.dueAt, this.#retryAt)
  }

  #isMissing(): boolean {
    return this.#isPresent && this.#attempt === null && this.#active?.isUp !== true && !this.#owner.isCut(this.tab)
  }

  #requestOffer(now: Millis): void {
    if (this.#offerRequests.ask(now)) this.#sendSignal({ type: 'want' })
  }

  /**
   * The earliest time to replace a silent link. A new handshake helps only once ICE has lost the peer, not after a cut
   * or with a frozen page.
   */
  #silentUntil(): Millis {
    if (this.#active === null || !this.#active.channel.isConnected()) return -Infinity
    return Math.max(this.#active.since ?? 0, this.#retryRequestedAt) + SILENT_LINK_TIMEOUT
  }

  #open(epoch: number, initiator: boolean): Attempt {
    this.#lastEpoch = epoch
    this.#owner.count('attempt:made')
    // Assigned below. A channel calls nothing before its constructor has returned.
    let attempt: Attempt | null = null
    const link = new PeerLink(
      {
        line: this.#owner.line,
        now: () => this.#owner.now(),
        hello: () => this.#owner.hello(),
        isCut: () => this.#owner.isCut(this.tab),
        isProven: this.#owner.isProven(this.tab),
        silence: () => directTimeout(this.#owner),
        reschedule: () => this.#owner.reschedule(),
        count: (counter) => this.#owner.count(counter),
        countBytes: (bytes) => this.#owner.countBytes(bytes),
        emit: (event) => this.#handleLinkEvent(link, event),
      },
      (events) =>
        this.#owner.openChannel(
          { initiator, ice: this.#owner.ice() },
          { ...events, signal: (signal) => attempt !== null && this.#signal(attempt, signal) },
        ),
    )
    const deadline = this.#owner.now() + CONNECT_TIMEOUT + this.#owner.topology.extraTimeout
    const candidates = new Candidates((batch) => this.#sendSignal({ type: 'candidates', epoch, candidates: batch }))
    const slotUntil = this.#owner.now() + SLOT_TIMEOUT + this.#owner.topology.stagger
    attempt = { epoch, link, deadline, slotUntil, candidates, isAnswered: !initiator }
    this.#attempt = attempt
    this.#owner.reschedule()
    return attempt
  }

  #handleOffer(epoch: number, sdp: string): void {
    if (this.#isInitiator) return this.#owner.count('refused:wrong-side')
    if (epoch <= this.#lastEpoch) return this.#owner.count('refused:epoch')
    this.#attempt?.link.destroy()
    this.#open(epoch, false).link.channel.signal({ type: 'offer', sdp })
  }

  #handleAnswer(epoch: number, sdp: string): void {
    const attempt = this.#attempt
    if (attempt === null || attempt.epoch !== epoch || attempt.isAnswered) return this.#owner.count('refused:epoch')
    attempt.isAnswered = true
    attempt.link.channel.signal({ type: 'answer', sdp })
  }

  #handleCandidates(epoch: number, candidates: readonly Candidate[]): void {
    const attempt = this.#attempt
    // The attempt may have succeeded before its last candidates arrived.
    if (attempt === null && epoch === this.#lastEpoch) return undefined
    if (attempt === null || attempt.epoch !== epoch) return this.#owner.count('refused:epoch')
    if (!attempt.candidates.accepts(candidates.length)) return this.#owner.count('refused:candidates')
    for (const candidate of candidates) attempt.link.channel.signal({ type: 'candidate', candidate })
  }

  #handleWant(): void {
    const now = this.#owner.now()
    if (!this.#isInitiator || !this.#offerRequests.ask(now)) return this.#owner.count('refused:want')
    this.#offerRequests.isAsked = true
    this.#retryAt = now
    this.#owner.reschedule()
  }

  #signal(attempt: Attempt, signal: ChannelSignal): void {
    if (this.#attempt !== attempt) return
    if (signal.type !== 'candidate') {
      return this.#sendSignal({ type: signal.type, epoch: attempt.epoch, sdp: signal.sdp })
    }
    attempt.candidates.add(signal.candidate, this.#owner.now())
    this.#owner.reschedule()
  }

  #sendSignal(signal: Signal): void {
    this.#owner.signal(this.tab, encodeSignal(signal))
  }

  #handleLinkEvent(link: PeerLink, event: PeerLinkEvent): void {
    if (event.type === 'up' && link !== this.#active) this.#replace(link)
    if (link !== this.#active) {
      // A link that is not yet active can only report that it ended.
      if (event.type === 'closed') this.#fail('closed')
      if (event.type === 'refused') this.#terminate(event)
      if (event.type === 'bye') this.#terminate({ type: 'gone' })
      return
    }
    if (event.type === 'closed') return this.#handleClosed()
    if (event.type === 'bye' && link.isUp && event.message.byteLength > 0) {
      this.#emit({ type: 'message', message: event.message })
    }
    if (event.type === 'bye') return this.#terminate({ type: 'gone' })
    if (event.type === 'refused') return this.#terminate(event)
    if (event.type === 'up') this.#abandonAttempt()
    return this.#emit(event)
  }

  #emit(event: MeshPeerEvent): void {
    if (event.type === 'down') this.#lostAt = this.#owner.now()
    this.#owner.emit(this.tab, event)
  }

  /** Makes an attempt's link the active one, once both sides have exchanged HELLOs. */
  #replace(link: PeerLink): void {
    const previous = this.#active
    this.#active = link
    this.#attempt = null
    if (previous?.isUp === true) this.#emit({ type: 'down' })
    previous?.destroy()
  }

  /** Cancels the concurrent attempt, because the active link has recovered. The peer sees that channel close. */
  #abandonAttempt(): void {
    if (!this.#isInitiator) return
    this.#attempt?.link.destroy()
    this.#attempt = null
  }

  #fail(why: 'late' | 'closed'): void {
    this.#attempt?.link.destroy()
    this.#attempt = null
    this.#owner.count(`attempt:${why}`)
    // A peer that still needs the link asks again.
    this.#offerRequests.isAsked = false
    // A voter of a large room may have dozens of peers that it can never reach.
    this.#scheduleRetry(Math.min(this.#failures, 2) * this.#owner.topology.extraTimeout)
  }

  #handleClosed(): void {
    const link = this.#active
    this.#active = null
    if (link?.isUp === true) {
      this.#failures = remainingFailures(this.#failures, this.#owner.now() - link.since!)
      this.#emit({ type: 'down' })
    }
    this.#scheduleRetry()
  }

  #scheduleRetry(extraDelay: Millis = 0): void {
    this.#retryAt = this.#owner.now() + extraDelay + retryDelay(this.#failures, this.#owner.random())
    this.#failures += 1
    this.#owner.reschedule()
  }

  #terminate(event: MeshPeerEvent): void {
    const wasUp = this.#active?.isUp === true
    this.destroy()
    if (wasUp) this.#emit({ type: 'down' })
    this.#emit(event)
  }
}

// Only the tab with the lower id makes offers. The other tab can request one with `want`: when its network is back, or
// in a large room, where the initiator may not need the link (N15).

const REQUEST_INTERVAL: Millis = 1_000
/** A `want` is repeated if no offer has arrived within this time. */
const REQUEST_TIMEOUT: Millis = 3_000

class OfferRequests {
  /** True once the peer has requested an offer. */
  isAsked = false
  #lastAt: Millis = -Infinity

  /** When to repeat the request. */
  get dueAt(): Millis {
    return this.#lastAt + REQUEST_TIMEOUT
  }

  /** Records a sent or received request. Returns false if it comes too soon after the last one. */
  ask(now: Millis): boolean {
    if (now - this.#lastAt < REQUEST_INTERVAL) return false
    this.#lastAt = now
    return true
  }
}

// Connection attempts and the batching of their ICE candidates.

/** ICE candidates arrive in bursts, so those within this window are sent in one signal. */
const BATCH_WINDOW: Millis = 10
const RECEIVED_MAX = 4 * CANDIDATES_MAX

export interface Attempt {
  readonly epoch: number
  readonly link: PeerLink
  readonly deadline: Millis
  readonly candidates: Candidates
  /** Null once the attempt has given up its slot. */
  slotUntil: Millis | null
  isAnswered: boolean
}

export class Candidates {
  readonly #send: (candidates: readonly Candidate[]) => void
  #batch: readonly Candidate[] = []
  #receivedCount = 0
  /** When the buffered candidates are sent. */
  dueAt: Millis = Infinity

  constructor(send: (candidates: readonly Candidate[]) => void) {
    this.#send = send
  }

  add(candidate: Candidate, now: Millis): void {
    if (this.#batch.length === 0) this.dueAt = now + BATCH_WINDOW
    this.#batch = [...this.#batch, candidate]
    if (this.#batch.length >= CANDIDATES_MAX) this.#flush()
  }

  tick(now: Millis): void {
    if (now >= this.dueAt) this.#flush()
  }

  /** Counts received candidates. Returns false once the peer has sent too many. */
  accepts(count: number): boolean {
    this.#receivedCount += count
    return this.#receivedCount <= RECEIVED_MAX
  }

  #flush(): void {
    const batch = this.#batch
    this.#batch = []
    this.dueAt = Infinity
    this.#send(batch)
  }
}
