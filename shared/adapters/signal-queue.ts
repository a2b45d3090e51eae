/** The client-side rate limit for signals. It is below the server's, so that signals are delayed instead of refused. */
import type { Clock, TabId } from '../host/ports.ts'
import { LIMITS } from '../limits.ts'
import { isKeeper } from '../mesh/tab-id.ts'
import { signalCost, type Joined, type SignalRequest } from '../signaling.ts'
import { take, type Bucket } from '../token-bucket.ts'

const RATE = { burst: 3 * LIMITS.roomTabs, perSecond: LIMITS.signalsPerSecond } as const
const QUEUE_MAX = 1_000

export class SignalQueue {
  /** How the server charges signals. Set it after each join. */
  weighting: Pick<Joined, 'weighted' | 'allWeighted'> = {}
  readonly #tab: TabId
  readonly #clock: Clock
  readonly #send: (request: SignalRequest) => void
  #queue: SignalRequest[] = []
  #bucket: Bucket | undefined
  #cancelFlush: (() => void) | null = null

  constructor(tab: TabId, clock: Clock, send: (request: SignalRequest) => void) {
    this.#tab = tab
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

  #costOf({ to, bytes }: SignalRequest): number {
    const { weighted, allWeighted } = this.weighting
    const isWeighted = isKeeper(to) || isKeeper(this.#tab) ? weighted : allWeighted
    return isWeighted ? signalCost(bytes.byteLength) : 1
  }

  #flush(): void {
    const now = this.#clock.now()
    while (this.#queue.length > 0) {
      const bucket = take(this.#bucket, RATE, now, this.#costOf(this.#queue[0]!))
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
