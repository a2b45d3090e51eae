/**
 * A holder's ordered, flow-controlled stream of requests. The first failure ends it, and nothing is retried, so the
 * server carries out a prefix of what was sent (K44).
 */
import type { Clock, Millis } from '../../host/ports.ts'
import type { StoreChannel } from '../../mesh/types.ts'
import { isRecord, readRefusal, type KeepFailure } from '../../signaling.ts'
import { PART_BYTES, readPart, WINDOW_BYTES, windowCost, type HolderRequest, type LogGrant } from './protocol.ts'
import type { OutgoingRecord } from './store.ts'

type Reply = Record<string, unknown> | null

const WINDOW_MIN = PART_BYTES + 4 * 1024
/**
 * The window holds what the network carries in this time. Pings wait behind it, so a full window on a slow network
 * would end the socket in every run.
 */
const WINDOW_TIME: Millis = 2_000

export class LogStream {
  readonly #channel: Pick<StoreChannel, 'request'>
  readonly #clock: Pick<Clock, 'now'>
  readonly #onFailure: (failure: KeepFailure) => void
  readonly #queue: { readonly request: HolderRequest; readonly resolve: (reply: Reply) => void }[] = []
  readonly #drainWaiters: (() => void)[] = []
  #inFlight = 0
  #window = WINDOW_MIN
  #isClosed = false

  constructor(
    channel: Pick<StoreChannel, 'request'>,
    clock: Pick<Clock, 'now'>,
    onFailure: (failure: KeepFailure) => void,
  ) {
    this.#channel = channel
    this.#clock = clock
    this.#onFailure = onFailure
  }

  /** The number of requests that wait for the window. */
  get backlog(): number {
    return this.#queue.length
  }

  /** Resolves to the answer, or to null if the stream has ended. */
  send(request: HolderRequest): Promise<Reply> {
    if (this.#isClosed) return Promise.resolve(null)
    return new Promise((resolve) => {
      this.#queue.push({ request, resolve })
      this.#flush()
    })
  }

  append({ bytes, isCheckpoint }: OutgoingRecord): void {
    for (let at = 0; at < bytes.length; at += PART_BYTES) {
      const more = at + PART_BYTES < bytes.length
      void this.send({ type: 'append', bytes: bytes.slice(at, at + PART_BYTES), more, isCheckpoint })
    }
  }

  /** Downloads the rest of the log. Null if the stream has ended. */
  async read({ size, bytes }: LogGrant): Promise<Uint8Array | null> {
    const log = new Uint8Array(size)
    log.set(bytes)
    const readAt = async (offset: number): Promise<void> => {
      const part = readPart((await this.send({ type: 'read', offset }))?.['bytes'])
      if (part?.length === Math.min(PART_BYTES, size - offset)) log.set(part, offset)
      else this.#fail('malformed')
    }
    const reads: Promise<void>[] = []
    for (let offset = PART_BYTES; offset < size; offset += PART_BYTES) reads.push(readAt(offset))
    await Promise.all(reads)
    return this.#isClosed ? null : log
  }

  /** Resolves once there is no backlog. */
  async drained(): Promise<void> {
    if (this.backlog > 0) await new Promise<void>((resolve) => this.#drainWaiters.push(resolve))
  }

  /** Drops the backlog and all later requests. */
  close(): void {
    this.#isClosed = true
    for (const { resolve } of this.#queue.splice(0)) resolve(null)
    this.#flush()
  }

  #flush(): void {
    while (this.#queue.length > 0 && this.#inFlight + windowCost(this.#queue[0]!.request) <= this.#window) {
      const { request, resolve } = this.#queue.shift()!
      void this.#request(request).then(resolve)
    }
    if (this.#queue.length === 0) for (const resolve of this.#drainWaiters.splice(0)) resolve()
  }

  async #request(request: HolderRequest): Promise<Reply> {
    this.#inFlight += windowCost(request)
    const [sentAt, carried] = [this.#clock.now(), this.#inFlight]
    const answer = await this.#channel.request(request)
    this.#inFlight -= windowCost(request)
    // Each burst is measured anew, because a fast download says nothing about the uplink.
    const isIdle = this.#inFlight === 0 && this.backlog === 0
    const capacity = isIdle ? 0 : (carried * WINDOW_TIME) / (this.#clock.now() - sentAt)
    this.#window = Math.min(Math.max(capacity, WINDOW_MIN), WINDOW_BYTES)
    const reply = isRecord(answer) && answer['ok'] === true ? answer : null
    if (reply === null) this.#fail(readRefusal(answer) ?? 'no-reply')
    else this.#flush()
    return reply
  }

  #fail(failure: KeepFailure): void {
    if (this.#isClosed) return
    this.close()
    this.#onFailure(failure)
  }
}
