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

/** A room's log, open for one holder. Calls never overlap. */
export interface OpenLog {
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
      else this.#working = this.#working.then(() => this.#work()).catch(() => this.fence('not-stored'))
    })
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
      if (request.type === 'append' && stored === 0) stored = await this.#storeQueued()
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
