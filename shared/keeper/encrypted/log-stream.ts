/**
 * A holder's ordered, flow-controlled stream of requests. The first failure ends it, and nothing is retried, so the
 * server carries out a prefix of what was sent (K44).
 */
import type { Clock, Millis } from '../../host/ports.ts'
import type { StoreChannel } from '../../mesh/types.ts'
import { isRecord, readRefusal, type KeepFailure } from '../../signaling.ts'
import { PART_BYTES, payloadBytes, readPart, WINDOW_BYTES, windowCost, type HolderRequest } from './protocol.ts'
import type { OutgoingRecord } from './store.ts'

type Reply = Record<string, unknown> | null

/** Three seconds at 32 kbit/s. A ping must be answered within five. */
export const WINDOW_MIN = 12 * 1024
/**
 * The window holds what the network carries in this time. Pings wait behind it, so a full window on a slow network
 * would end the socket in every run.
 */
const WINDOW_TIME: Millis = 2_000
const PARTS_PER_WINDOW = 4
/** About the size of a request without its payload. */
const ENVELOPE_BYTES = 128

export class LogStream {
  /** The bytes of log that have been downloaded or stored so far. */
  transferred = 0
  readonly #channel: Pick<StoreChannel, 'request'>
  readonly #clock: Pick<Clock, 'now'>
  readonly #onFailure: (failure: KeepFailure) => void
  readonly #queue: { request: HolderRequest; readonly resolve: (reply: Reply) => void }[] = []
  readonly #drainWaiters: (() => void)[] = []
  /** The unanswered requests: their bytes on the network, and their `windowCost`, which the server limits. */
  readonly #inFlight = { bytes: 0, cost: 0 }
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

  /** The size of a part of the log that suits the network. */
  get partBytes(): number {
    return Math.min(Math.floor(this.#window / PARTS_PER_WINDOW), PART_BYTES)
  }

  get isClosed(): boolean {
    return this.#isClosed
  }

  /** Resolves to the answer, or to null if the stream has ended. */
  send(request: HolderRequest): Promise<Reply> {
    if (this.#isClosed) return Promise.resolve(null)
    return new Promise((resolve) => {
      this.#queue.push({ request, resolve })
      this.#flush()
    })
  }

  /** Sends a record in parts. Resolves to whether the server has stored it. For `isUnused` see `AppendRequest`. */
  async append({ bytes, isCheckpoint }: OutgoingRecord, isUnused = false): Promise<boolean> {
    return (
      (await this.send({ type: 'append', bytes, more: false, isCheckpoint, ...(isUnused && { isUnused }) })) !== null
    )
  }

  /** Resolves to the `expected` number of bytes, or to null if the stream has ended. */
  async read(request: HolderRequest & { type: 'read' }, expected: number): Promise<Uint8Array | null> {
    const part = readPart((await this.send(request))?.['bytes'])
    if (part?.length === expected) return part
    this.fail('malformed')
    return null
  }

  /** Sizes the window for a network that has carried these bytes in this time (K44b). */
  measured(bytes: number, duration: Millis): void {
    this.#window = Math.min(Math.max((bytes * WINDOW_TIME) / Math.max(duration, 1), WINDOW_MIN), WINDOW_BYTES)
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

  fail(failure: KeepFailure): void {
    if (this.#isClosed) return
    this.close()
    this.#onFailure(failure)
  }

  #flush(): void {
    for (let next = this.#queue[0]; next !== undefined; next = this.#queue[0]) {
      const [request, rest] = split(next.request, this.partBytes)
      if (!this.#fits(request)) return
      const reply = this.#request(request)
      if (rest !== null) next.request = rest
      else void reply.then(this.#queue.shift()!.resolve)
    }
    for (const resolve of this.#drainWaiters.splice(0)) resolve()
  }

  /** A request that is larger than the window is sent alone. */
  #fits(request: HolderRequest): boolean {
    const { bytes, cost } = this.#inFlight
    return bytes === 0 || (bytes + networkBytes(request) <= this.#window && cost + windowCost(request) <= WINDOW_BYTES)
  }

  async #request(request: HolderRequest): Promise<Reply> {
    const inFlight = this.#inFlight
    inFlight.bytes += networkBytes(request)
    inFlight.cost += windowCost(request)
    const [sentAt, carried] = [this.#clock.now(), inFlight.bytes]
    const answer = await this.#channel.request(request)
    inFlight.bytes -= networkBytes(request)
    inFlight.cost -= windowCost(request)
    // Each burst is measured anew, because a fast download says nothing about the uplink.
    const isIdle = inFlight.bytes === 0 && this.backlog === 0
    this.measured(isIdle ? 0 : carried, this.#clock.now() - sentAt)
    const reply = isRecord(answer) && answer['ok'] === true ? answer : null
    if (request.type === 'read' || request.type === 'append') this.transferred += payloadBytes(request)
    if (reply === null) this.fail(readRefusal(answer) ?? 'no-reply')
    else this.#flush()
    return reply
  }
}

const networkBytes = (request: HolderRequest): number => ENVELOPE_BYTES + payloadBytes(request)

/** The first part of an append, and the rest. Other requests stay whole. */
function split(request: HolderRequest, partBytes: number): readonly [first: HolderRequest, rest: HolderRequest | null] {
  if (request.type !== 'append') return [request, null]
  const more = request.bytes.length > partBytes
  const first = { ...request, bytes: request.bytes.slice(0, partBytes), more }
  return [first, more ? { ...request, bytes: request.bytes.subarray(partBytes) } : null]
}
