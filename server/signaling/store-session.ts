/**
 * One socket's requests for its room's encrypted log. They reach the lock at once and in order, and any refusal fences
 * the holder (K42). A holder that is merely fast is slowed down instead: its answers are delayed, so its window fills.
 */
import { setTimeout as delay } from 'node:timers/promises'
import type { Millis } from '../../shared/host/ports.ts'
import {
  PART_BYTES,
  WINDOW_BYTES,
  windowCost,
  type AcquireRequest,
  type AliveRequest,
  type DecisionRequest,
  type HolderRequest,
  type StoreRequest,
} from '../../shared/keeper/encrypted/protocol.ts'
import { isKeeper } from '../../shared/mesh/tab-id.ts'
import type { Answer, SignalingRefusal } from '../../shared/signaling.ts'
import { take, type Bucket, type Rate } from '../../shared/token-bucket.ts'
import type { Throttle } from './limits.ts'
import type { EncryptedLogs, StoreClient } from './virtual-peers.ts'

interface StoreSessionOptions {
  readonly room: string
  readonly client: StoreClient
  readonly logs: EncryptedLogs
  readonly acquires: Rate
  /** Shared by the sockets of one IP address. */
  readonly bytes: Throttle
  readonly isInRoom: (tab: string) => boolean
  readonly count: (counter: string, amount?: number) => void
}

/** A tab may give up one request for the log, and make the next before the answer. */
const PENDING_ACQUIRES_MAX = 2
/** An address whose answers are delayed by more than this gets no further log. */
export const DELAY_MAX: Millis = 5_000

export class StoreSession {
  readonly #options: StoreSessionOptions
  #acquires: Bucket | undefined
  #pendingAcquires = 0
  /** Unlike the lock's count, this includes the requests whose answers are being delayed. */
  #unansweredBytes = 0
  #lastAnswer: Promise<unknown> = Promise.resolve()

  constructor(options: StoreSessionOptions) {
    this.#options = options
  }

  async request(request: Exclude<StoreRequest, DecisionRequest>): Promise<Answer<object>> {
    if (request.type === 'acquire') return this.#acquire(request)
    if (request.type === 'alive') return this.#forward(request)
    const cost = windowCost(request)
    if (this.#unansweredBytes + cost > WINDOW_BYTES) return this.refuse('too-fast')
    this.#unansweredBytes += cost
    const answer = await this.#forward(request)
    if (answer.ok) this.#count(request)
    await this.#pace(answer.ok ? cost : 0)
    this.#unansweredBytes -= cost
    return answer
  }

  /** Fences this socket if it holds the log. */
  refuse(refusal: SignalingRefusal): Answer<object> {
    const { logs, room, client } = this.#options
    logs.lockOf(room)?.fence(client, refusal)
    return { ok: false, refusal }
  }

  close(): void {
    const { logs, room, client } = this.#options
    logs.lockOf(room)?.disconnected(client)
  }

  async #acquire(request: AcquireRequest): Promise<Answer<object>> {
    const { logs, room, client, acquires, bytes, isInRoom, count } = this.#options
    const bucket = take(this.#acquires, acquires, performance.now())
    if (bucket === null || this.#pendingAcquires >= PENDING_ACQUIRES_MAX || bytes.charge(0) > DELAY_MAX) {
      return this.refuse('too-fast')
    }
    this.#acquires = bucket
    if (!isKeeper(request.keeper)) return this.refuse('malformed')
    if (isInRoom(request.keeper)) return this.refuse('tab-taken')
    // A holder that asks again has ended its run, whatever the answer will be.
    logs.lockOf(room)?.fence(client, 'fenced')
    this.#pendingAcquires += 1
    const answer = await logs.acquire(room, client, request)
    if (answer.ok) count('store-grants')
    // The server has read the cached prefix, too, in order to compare it.
    await this.#pace(answer.ok ? PART_BYTES + Math.min(request.first?.cached.size ?? 0, answer.size) : 0)
    this.#pendingAcquires -= 1
    return answer
  }

  async #forward(request: HolderRequest | AliveRequest): Promise<Answer<object>> {
    const { logs, room, client } = this.#options
    return logs.lockOf(room)?.request(client, request) ?? { ok: false, refusal: 'fenced' }
  }

  /** Answers keep their order, so that the window is empty when a tab receives its next grant. */
  #pace(bytes: number): Promise<unknown> {
    const wait = this.#options.bytes.charge(bytes)
    if (wait > 0) {
      const pause = delay(wait, undefined, { ref: false })
      this.#lastAnswer = this.#lastAnswer.then(() => pause)
      this.#options.count('store-delayed')
    }
    return this.#lastAnswer
  }

  #count(request: HolderRequest): void {
    const { count } = this.#options
    if (request.type === 'read') count('store-reads')
    else if (request.type === 'append') count('store-bytes', request.bytes.length)
    else if (request.type === 'signal') {
      count('signals')
      count('signal-bytes', request.bytes.length)
    }
  }
}
