/**
 * The direct link between this tab and one other: the line in use, at most one attempt at a new one beside it, and the time of the next
 * attempt. The lower tab id initiates, so that the two attempts never collide. Every attempt has an epoch, and signals of other epochs
 * are dropped.
 */
import type { Millis, TabId } from '../host/ports.ts'
import { PeerLink, type LastFrame, type LineEvent } from './link.ts'
import type { PairEvent, PairOwner, PairState } from './options.ts'
import { CONNECT_WITHIN, failuresKept, retryDelay } from './backoff.ts'
import { decodeSignal, encodeSignal, CANDIDATES_MAX, type Candidate, type Signal } from './signals.ts'
import { directSilence } from './link-timeouts.ts'
import type { ChannelSignal } from './types.ts'

/**
 * ICE may report a connection although nobody answers: after a cut, or with a stopped page. After this time, another attempt is made
 * beside it.
 */
const SILENT_PATIENCE: Millis = 30_000

export class DirectConnection {
  readonly tab: TabId
  readonly #owner: PairOwner
  readonly #isInitiator: boolean
  /** The signaling server says that the other tab is in the room. */
  #isPresent = false
  #presentAt: Millis = Infinity
  /** When the last working link went down. Null before the first. */
  #lostAt: Millis | null = null
  #live: PeerLink | null = null
  #attempt: Attempt | null = null
  #lastEpoch = 0
  #failures = 0
  #retryAt: Millis = 0
  readonly #asking = new Asking()
  #hurriedAt = -Infinity

  constructor(tab: TabId, owner: PairOwner) {
    this.tab = tab
    this.#owner = owner
    this.#isInitiator = owner.tab < tab
  }

  get state(): PairState {
    if (this.#live !== null) return this.#live.isUp ? 'up' : 'silent'
    return this.#attempt === null ? 'waiting' : 'connecting'
  }

  /** A link is being made, here or there. */
  get isConnecting(): boolean {
    return this.#attempt !== null || (!this.#isInitiator && this.#live === null && this.#owner.now() < this.#asking.dueAt)
  }

  get isIdle(): boolean {
    return !this.#isPresent && this.#live === null && this.#attempt === null
  }

  get dueAt(): Millis {
    const { candidates, deadline = Infinity, line } = this.#attempt ?? {}
    const retryAt = this.#wouldTry() ? Math.max(this.#retryAt, this.#silentUntil()) : Infinity
    const askAt = this.#wouldAsk() ? this.#asking.dueAt : Infinity
    return Math.min(this.#live?.dueAt ?? Infinity, line?.dueAt ?? Infinity, deadline, candidates?.dueAt ?? Infinity, retryAt, askAt)
  }

  /** Since when the other tab has been in the room without this link, and whether there ever was one. Null if nothing is missing. */
  get missing(): { readonly since: Millis; readonly isAgain: boolean } | null {
    if (!this.#isPresent || this.#live?.isUp === true) return null
    return this.#lostAt === null ? { since: this.#presentAt, isAgain: false } : { since: this.#lostAt, isAgain: true }
  }

  /** The line in use, if messages can be sent. */
  get line(): PeerLink | null {
    return this.#live?.isUp === true ? this.#live : null
  }

  present(isPresent: boolean): void {
    if (isPresent && !this.#isPresent) {
      this.#presentAt = this.#owner.now()
      this.#retryAt = Math.min(this.#retryAt, this.#presentAt)
    }
    this.#isPresent = isPresent
  }

  pass(now: Millis, isLate: boolean): void {
    this.#live?.pass(now, isLate)
    this.#attempt?.line.pass(now, isLate)
    this.#attempt?.candidates.pass(now)
    if (this.#attempt !== null && now >= this.#attempt.deadline) this.#fail('late')
    if (this.#wouldTry() && now >= Math.max(this.#retryAt, this.#silentUntil())) this.#open(this.#owner.nextEpoch(), true)
    if (this.#wouldAsk() && now >= this.#asking.dueAt) this.#ask(now)
  }

  /** Conditions have improved, so do not wait for the next attempt. */
  retryNow(): void {
    const now = this.#owner.now()
    this.#hurriedAt = now
    this.#live?.retryNow()
    if (this.#attempt !== null || this.#live?.isUp === true || !this.#isPresent) return
    this.#retryAt = now
    this.#failures = 0
    if (!this.#isInitiator && this.#owner.crowd.wants(this.tab) && this.#owner.canStart()) this.#ask(now)
  }

  receive(bytes: Uint8Array): void {
    const signal = decodeSignal(bytes)
    if (signal === null) return this.#owner.count('refused:signal')
    switch (signal.type) {
      case 'offer':
        return this.#accept(signal.epoch, signal.sdp)
      case 'answer':
        return this.#answered(signal.epoch, signal.sdp)
      case 'candidates':
        return this.#candidates(signal.epoch, signal.candidates)
      case 'want':
        return this.#wanted()
    }
  }

  /** Sends the last frame on every open channel, whether or not anybody answers there. */
  end(frame: LastFrame): void {
    this.#live?.end(frame)
    this.#attempt?.line.end(frame)
    this.#live = this.#attempt = null
    this.#isPresent = false
  }

  destroy(): void {
    this.#live?.destroy()
    this.#attempt?.line.destroy()
    this.#live = this.#attempt = null
    this.#isPresent = false
  }

  #wouldTry(): boolean {
    return this.#isInitiator && this.#isMissing() && (this.#asking.isAsked || this.#owner.crowd.wants(this.tab)) && this.#owner.canStart()
  }

  /** In a large room, the other side may not begin by itself (N15). */
  #wouldAsk(): boolean {
    const { crowd } = this.#owner
    return !this.#isInitiator && this.#isMissing() && crowd.isLoose(this.tab) && crowd.wants(this.tab) && this.#owner.canStart()
  }

  #isMissing(): boolean {
    return this.#isPresent && this.#attempt === null && this.#live?.isUp !== true && !this.#owner.isCut(this.tab)
  }

  #ask(now: Millis): void {
    if (this.#asking.ask(now)) this.#say({ type: 'want' })
  }

  /** A new handshake helps only after ICE has lost the other side. It does not help after a cut, or with a stopped page. */
  #silentUntil(): Millis {
    if (this.#live === null || !this.#live.channel.isConnected()) return -Infinity
    return Math.max(this.#live.since ?? 0, this.#hurriedAt) + SILENT_PATIENCE
  }

  #open(epoch: number, initiator: boolean): Attempt {
    this.#lastEpoch = epoch
    this.#owner.count('attempt:made')
    // Assigned below. A channel calls nothing before its constructor has returned.
    let attempt: Attempt | null = null
    const line = new PeerLink(
      {
        now: () => this.#owner.now(),
        hello: () => this.#owner.hello(),
        isCut: () => this.#owner.isCut(this.tab),
        isProven: this.#owner.isProven(this.tab),
        admits: (hello) => this.#owner.admits(hello),
        silence: () => directSilence(this.tab, this.#owner),
        reschedule: () => this.#owner.reschedule(),
        count: (what) => this.#owner.count(what),
        moved: (bytes) => this.#owner.moved(bytes),
        tell: (event) => this.#heard(line, event),
      },
      (events) =>
        this.#owner.openChannel(
          { initiator, ice: this.#owner.ice() },
          { ...events, signal: (signal) => attempt !== null && this.#signal(attempt, signal) },
        ),
    )
    const deadline = this.#owner.now() + CONNECT_WITHIN + this.#owner.crowd.slackFor(this.tab)
    const candidates = new Candidates((some) => this.#say({ type: 'candidates', epoch, candidates: some }))
    attempt = { epoch, line, deadline, candidates, isAnswered: !initiator }
    this.#attempt = attempt
    this.#owner.reschedule()
    return attempt
  }

  #accept(epoch: number, sdp: string): void {
    if (this.#isInitiator) return this.#owner.count('refused:wrong-side')
    if (epoch <= this.#lastEpoch) return this.#owner.count('refused:epoch')
    this.#attempt?.line.destroy()
    this.#open(epoch, false).line.channel.signal({ type: 'offer', sdp })
  }

  #answered(epoch: number, sdp: string): void {
    const attempt = this.#attempt
    if (attempt === null || attempt.epoch !== epoch || attempt.isAnswered) return this.#owner.count('refused:epoch')
    attempt.isAnswered = true
    attempt.line.channel.signal({ type: 'answer', sdp })
  }

  #candidates(epoch: number, candidates: readonly Candidate[]): void {
    const attempt = this.#attempt
    // The attempt may have succeeded before its last candidates arrived.
    if (attempt === null && epoch === this.#lastEpoch) return undefined
    if (attempt === null || attempt.epoch !== epoch) return this.#owner.count('refused:epoch')
    if (!attempt.candidates.accepts(candidates.length)) return this.#owner.count('refused:candidates')
    for (const candidate of candidates) attempt.line.channel.signal({ type: 'candidate', candidate })
  }

  #wanted(): void {
    const now = this.#owner.now()
    if (!this.#isInitiator || !this.#asking.ask(now)) return this.#owner.count('refused:want')
    this.#asking.isAsked = true
    this.#retryAt = now
    this.#owner.reschedule()
  }

  #signal(attempt: Attempt, signal: ChannelSignal): void {
    if (this.#attempt !== attempt) return
    if (signal.type !== 'candidate') return this.#say({ type: signal.type, epoch: attempt.epoch, sdp: signal.sdp })
    attempt.candidates.add(signal.candidate, this.#owner.now())
    this.#owner.reschedule()
  }

  #say(signal: Signal): void {
    this.#owner.signal(this.tab, encodeSignal(signal))
  }

  #heard(line: PeerLink, event: LineEvent): void {
    if (event.type === 'up' && line !== this.#live) this.#replace(line)
    if (line !== this.#live) {
      // The only event of an attempt is its end.
      if (event.type === 'closed') this.#fail('closed')
      if (event.type === 'refused') this.#over(event)
      if (event.type === 'bye') this.#over({ type: 'gone' })
      return
    }
    if (event.type === 'closed') return this.#lost()
    if (event.type === 'bye' && line.isUp && event.message.byteLength > 0) this.#tell({ type: 'message', message: event.message })
    if (event.type === 'bye') return this.#over({ type: 'gone' })
    if (event.type === 'refused') return this.#over(event)
    if (event.type === 'up') this.#abandon()
    return this.#tell(event)
  }

  #tell(event: PairEvent): void {
    if (event.type === 'down') this.#lostAt = this.#owner.now()
    this.#owner.tell(this.tab, event)
  }

  /** Both sides of the attempt have exchanged HELLOs, so it becomes the line. */
  #replace(line: PeerLink): void {
    const old = this.#live
    this.#live = line
    this.#attempt = null
    if (old?.isUp === true) this.#tell({ type: 'down' })
    old?.destroy()
  }

  /** The line in use works again, so the attempt beside it is closed. The other side sees that. */
  #abandon(): void {
    if (!this.#isInitiator) return
    this.#attempt?.line.destroy()
    this.#attempt = null
  }

  #fail(why: 'late' | 'closed'): void {
    this.#attempt?.line.destroy()
    this.#attempt = null
    this.#owner.count(`attempt:${why}`)
    this.#later()
  }

  #lost(): void {
    const line = this.#live
    this.#live = null
    if (line?.isUp === true) {
      this.#failures = failuresKept(this.#failures, this.#owner.now() - line.since!)
      this.#tell({ type: 'down' })
    }
    this.#later()
  }

  #later(): void {
    this.#retryAt = this.#owner.now() + retryDelay(this.#failures, this.#owner.random())
    this.#failures += 1
    this.#owner.reschedule()
  }

  #over(event: PairEvent): void {
    const wasUp = this.#live?.isUp === true
    this.destroy()
    if (wasUp) this.#tell({ type: 'down' })
    this.#tell(event)
  }
}

// The lower tab id initiates a link, and the other side can only ask for one: when the network is back, or in a large room, where the
// initiator may need none (N15).

const ASK_EVERY: Millis = 1_000
/** Whoever was asked has begun by then, or is asked again. */
const ANSWERED_WITHIN: Millis = 3_000

class Asking {
  /** The other side has asked for a link. */
  isAsked = false
  #lastAt: Millis = -Infinity

  /** When the other side should be asked again. */
  get dueAt(): Millis {
    return this.#lastAt + ANSWERED_WITHIN
  }

  /** One side asks the other. Returns false if that was done a moment ago. */
  ask(now: Millis): boolean {
    if (now - this.#lastAt < ASK_EVERY) return false
    this.#lastAt = now
    return true
  }
}

// One attempt at a direct link, and the candidates that its two sides tell each other.

/** Candidates come in quick succession. One signal has all of this period. */
const GATHER: Millis = 10
const RECEIVED_MAX = 4 * CANDIDATES_MAX

export interface Attempt {
  readonly epoch: number
  readonly line: PeerLink
  readonly deadline: Millis
  readonly candidates: Candidates
  isAnswered: boolean
}

export class Candidates {
  readonly #send: (candidates: readonly Candidate[]) => void
  #waiting: readonly Candidate[] = []
  #received = 0
  /** When those that wait are sent. */
  dueAt: Millis = Infinity

  constructor(send: (candidates: readonly Candidate[]) => void) {
    this.#send = send
  }

  add(candidate: Candidate, now: Millis): void {
    if (this.#waiting.length === 0) this.dueAt = now + GATHER
    this.#waiting = [...this.#waiting, candidate]
    if (this.#waiting.length >= CANDIDATES_MAX) this.#flush()
  }

  pass(now: Millis): void {
    if (now >= this.dueAt) this.#flush()
  }

  /** False if the other side has sent too many. */
  accepts(count: number): boolean {
    this.#received += count
    return this.#received <= RECEIVED_MAX
  }

  #flush(): void {
    const waiting = this.#waiting
    this.#waiting = []
    this.dueAt = Infinity
    this.#send(waiting)
  }
}
