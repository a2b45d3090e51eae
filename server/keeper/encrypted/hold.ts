/**
 * One tab's hold on an encrypted log. Carries out the tab's requests in order, so that a signal of the keeper is
 * forwarded only once the appends before it are durable (K43). Any refusal fences the holder (K42).
 */
import type { TabId } from '../../../shared/host/ports.ts'
import {
  payloadBytes,
  WINDOW_BYTES,
  windowCost,
  type AppendRequest,
  type HolderEvent,
  type HolderRequest,
} from '../../../shared/keeper/encrypted/protocol.ts'
import type { Answer, SignalingRefusal } from '../../../shared/signaling.ts'
import type { StoreClient, VirtualPeerSlot } from '../../signaling/virtual-peers.ts'

/** What a shared store rejects with once another server has granted the log, or it has lost a write (K61). */
export class Fenced extends Error {}

export const refusalOf = (error: unknown): SignalingRefusal => (error instanceof Fenced ? 'fenced' : 'not-stored')

/** A room's log, open for one holder. Calls never overlap. */
export interface OpenLog {
  /**
   * Another server may have granted the log since. Every signal and barrier then waits for an `append`, even of no
   * parts, which checks the fence. Otherwise a displaced keeper could answer a read, because that needs no write (K61).
   */
  readonly isShared?: boolean
  /** In bytes, when it was opened. */
  readonly size: number
  /** The size beyond which appends are refused, when it was opened. */
  readonly maxSize: number
  /** This many bytes from this offset, or the rest. */
  read(offset: number, length: number): Promise<Uint8Array>
  /** Resolves to null once the records that these parts complete are durable. */
  append(parts: readonly AppendRequest[]): Promise<SignalingRefusal | null>
  /** Discards an incomplete record. Never rejects. */
  close(): void | Promise<void>
}

interface QueuedRequest {
  readonly request: HolderRequest
  readonly reply: (answer: Answer<object>) => void
}

interface HoldOptions {
  readonly client: StoreClient
  readonly keeper: TabId
  readonly log: OpenLog
  readonly seat: VirtualPeerSlot
  /** Called once, when the hold ends. `closed` resolves when its last write has settled. */
  readonly onEnd: (closed: Promise<void>) => void
}

export class Hold {
  readonly #options: HoldOptions
  /** The unanswered requests, including those being carried out. */
  readonly #queue: QueuedRequest[] = []
  #queuedBytes = 0
  #working: Promise<void> = Promise.resolve()
  #hasEnded = false

  constructor(options: HoldOptions) {
    this.#options = options
  }

  get client(): StoreClient {
    return this.#options.client
  }

  get keeper(): TabId {
    return this.#options.keeper
  }

  emit(event: HolderEvent): void {
    this.client.emit({ ...event, keeper: this.keeper })
  }

  request(request: HolderRequest): Promise<Answer<object>> {
    return new Promise((reply) => {
      this.#queue.push({ request, reply })
      this.#queuedBytes += windowCost(request)
      if (this.#queuedBytes > WINDOW_BYTES) this.fence('too-fast')
      else {
        this.#working = this.#working.then(() => this.#work()).catch((error: unknown) => this.fence(refusalOf(error)))
      }
    })
  }

  /** Checks the fence of a shared log, so that a holder learns of its displacement while it has nothing to send. */
  verify(): void {
    const check = async (): Promise<void> => {
      const refusal = this.#hasEnded ? null : await this.#options.log.append([])
      if (refusal !== null) this.fence(refusal)
    }
    this.#working = this.#working.then(check).catch((error: unknown) => this.fence(refusalOf(error)))
  }

  /** Ends the hold after the requests received so far, which may carry the last edit of a closed page. */
  finish(): void {
    this.#working = this.#working.then(() => this.#end('fenced'))
  }

  /** Ends the hold at once. The holder learns it from the refusal of its unanswered requests, or else by an event. */
  fence(refusal: SignalingRefusal = 'fenced'): void {
    if (!this.#hasEnded && this.#queue.length === 0) this.emit({ type: 'fenced' })
    this.#end(refusal)
  }

  #end(refusal: SignalingRefusal): void {
    if (this.#hasEnded) return
    this.#hasEnded = true
    const { seat, log, onEnd } = this.#options
    seat.leave()
    for (const { reply } of this.#queue.splice(0)) reply({ ok: false, refusal })
    onEnd(this.#working.then(() => log.close()))
  }

  async #work(): Promise<void> {
    const { log, seat } = this.#options
    /** The number of requests at the head of the queue whose appends are durable. */
    let stored = 0
    for (; this.#queue.length > 0; stored = Math.max(0, stored - 1)) {
      const { request, reply } = this.#queue[0]!
      const needsFence = log.isShared === true && (request.type === 'signal' || request.type === 'barrier')
      if ((request.type === 'append' || needsFence) && stored === 0) stored = await this.#storeQueued()
      const answer = request.type === 'read' ? { bytes: await log.read(request.offset, payloadBytes(request)) } : {}
      if (this.#hasEnded) return
      this.#queue.shift()
      this.#queuedBytes -= windowCost(request)
      if (request.type === 'signal') seat.signal(request.to, request.bytes)
      if (request.type === 'barrier') this.emit({ type: 'barrier' })
      reply({ ok: true, ...answer })
      if (request.type === 'release') this.#end('fenced')
    }
  }

  /** Stores all queued appends with one write (group commit). Returns the length of the queue that this covers. */
  async #storeQueued(): Promise<number> {
    const requests = this.#queue.map(({ request }) => request)
    const refusal = await this.#options.log.append(requests.filter((request) => request.type === 'append'))
    if (refusal !== null) this.fence(refusal)
    return requests.length
  }
}
