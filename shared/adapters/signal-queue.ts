/** The client-side rate limit for signals. It is below the server's, so that signals are delayed instead of refused. */
import type { Clock } from '../host/ports.ts'
import { LIMITS } from '../limits.ts'
import { signalCost, type SignalRequest } from '../signaling.ts'
import { take, type Bucket } from '../token-bucket.ts'

const RATE = { burst: 3 * LIMITS.roomTabs, perSecond: LIMITS.signalsPerSecond } as const
const QUEUE_MAX = 1_000

export class SignalQueue {
  readonly #clock: Clock
  readonly #send: (request: SignalRequest) => void
  #queue: SignalRequest[] = []
  #bucket: Bucket | undefined
  #cancelFlush: (() => void) | null = null

  constructor(clock: Clock, send: (request: SignalRequest) => void) {
    this.#clock = clock
    this.#send = send
  }

  /** Sends a signal as soon as the rate allows. Returns false if the queue is full. */
  push(request: SignalRequest): boolean {
    if (this.#queue.length >= QUEUE_MAX) return false
    this.#queue.push(request)
    this.#flush()
    return true
  }

  clear(): void {
    this.#queue = []
    this.#cancelFlush?.()
    this.#cancelFlush = null
  }

  #flush(): void {
    const now = this.#clock.now()
    while (this.#queue.length > 0) {
      const bucket = take(this.#bucket, RATE, now, signalCost(this.#queue[0]!.bytes.byteLength))
      if (bucket === null) break
      this.#bucket = bucket
      this.#send(this.#queue.shift()!)
    }
    if (this.#queue.length === 0 || this.#cancelFlush !== null) return
    this.#cancelFlush = this.#clock.wake(now + 1_000 / RATE.perSecond, () => {
      this.#cancelFlush = null
      this.#flush()
    })
  }
}
