/**
 * `room.send` and `onMessage`: best-effort messages to connected tabs, which bypass Raft and are never stored (O23).
 */
import type { HostContext } from '../../shared/host/host-context.ts'
import type { Clock, Millis, TabId } from '../../shared/host/ports.ts'
import { decodeUtf8, encodeUtf8 } from '../../shared/mesh/utf8.ts'
import { isBranch, plain } from '../../shared/room/draft.ts'
import { take, type Bucket, type Rate } from '../../shared/token-bucket.ts'
import { BATCH_MESSAGES, BROADCAST_BYTES, decodeBroadcast, encodeBroadcast } from '../../shared/wire/broadcast-frame.ts'
import { personIdOf } from '../../shared/wire/hello.ts'

/** In bytes. A message costs at least `MIN_COST`, so this limits their number too. */
const SEND_RATE: Rate = { perSecond: 64 * 1024, burst: 64 * 1024 }
const MIN_COST = 128
/** The burst is larger, because messages that were held up arrive together. */
const RECEIVE_RATE: Rate = { ...SEND_RATE, burst: 4 * SEND_RATE.burst }
/** The interval between batches grows with the room, so that a tab sends at most 200 frames a second. */
const MIN_INTERVAL: Millis = 15
const INTERVAL_PER_PEER: Millis = 5
/** How long a message waits for a busy link. With the rate limit, this bounds the queues. */
const EXPIRY: Millis = 2_000
/** How much a pending `openRoom` holds, since it may wait indefinitely. The oldest messages stay. */
const BACKLOG_BYTES = 1024 * 1024

interface QueuedMessage {
  readonly json: Uint8Array
  readonly expiresAt: Millis
}

export class MessageSender {
  readonly #clock: Clock
  readonly #host: () => HostContext
  readonly #keeperTab: () => TabId | undefined
  /** The tab that has waited longest comes first, because several may share a relay's capacity. */
  readonly #queues = new Map<TabId, QueuedMessage[]>()
  #bucket: Bucket | undefined
  #flushedAt: Millis = -Infinity
  #isDue = false

  /** `keeperTab`: the encrypted keeper, which has no `onMessage`. */
  constructor(clock: Clock, host: () => HostContext, keeperTab = (): TabId | undefined => undefined) {
    this.#keeperTab = keeperTab
    this.#clock = clock
    this.#host = host
  }

  /** Throws if the value is not plain data, or exceeds the size or rate limit. See `recipientIn` for `rest`. */
  send(value: unknown, rest: readonly unknown[]): void {
    const [json, to] = [encodeMessage(value), recipientIn(rest)]
    const now = this.#clock.now()
    const bucket = take(this.#bucket, SEND_RATE, now, costOf(json))
    const { perSecond } = SEND_RATE
    if (bucket === null) {
      throw new Error(
        `room.send is limited to ${perSecond / MIN_COST} messages and ${perSecond / 1024} KiB a second. ${ADVICE}`,
      )
    }
    this.#bucket = bucket
    const message = { json, expiresAt: now + EXPIRY }
    for (const { tab, hello } of this.#host().routes.peers) {
      if (tab === this.#keeperTab() || (to !== null && personIdOf(hello) !== to)) continue
      const queue = this.#queues.get(tab) ?? []
      queue.push(message)
      this.#queues.set(tab, queue)
    }
    this.#schedule()
  }

  /** Sends one batch to each tab whose link has capacity to spare. */
  flush(): void {
    const { transport } = this.#host().options
    const now = (this.#flushedAt = this.#clock.now())
    for (const [tab, queue] of new Map(this.#queues)) {
      const fresh = queue.filter(({ expiresAt }) => expiresAt > now)
      const batch = firstBatch(fresh)
      if (batch.length === 0 || transport.sendLowPriority?.(tab, encodeBroadcast(batch)) === true) {
        fresh.splice(0, batch.length)
        this.#queues.delete(tab)
      }
      if (fresh.length > 0) this.#queues.set(tab, fresh)
    }
  }

  #schedule(): void {
    if (this.#isDue || this.#queues.size === 0) return
    this.#isDue = true
    const interval = Math.max(MIN_INTERVAL, INTERVAL_PER_PEER * this.#queues.size)
    this.#clock.wake(Math.max(this.#clock.now(), this.#flushedAt + interval), () => {
      this.#isDue = false
      this.flush()
      this.#schedule()
    })
  }
}

/** Throws if the value is not plain data, or exceeds the size limit. */
export function encodeMessage(value: unknown): Uint8Array {
  const json = encodeUtf8(JSON.stringify(plain(value, 'message')))
  if (json.length > BROADCAST_BYTES) {
    throw new Error(`The message has ${json.length} bytes as JSON, and the limit is ${BROADCAST_BYTES}. ${ADVICE}`)
  }
  return json
}

/**
 * The id of the person that the arguments of `send` after the value name, or null for everybody (O23e). Throws for
 * anything else, even `undefined` as in `opponent && { to: opponent.id }`, because the message may be private.
 */
export function recipientIn(rest: readonly unknown[]): string | null {
  const [options, collection] = rest
  // As the callback of `forEach`. The key of a Map may be meant as the recipient.
  const isForEach = collection instanceof Set || (Array.isArray(collection) && typeof options === 'number')
  if (rest.length === 0 || isForEach) return null
  if (isBranch(options) && typeof options['to'] === 'string' && Object.keys(options).length === 1) return options['to']
  throw new Error('room.send needs exactly { to: person.id } for one person, or no second argument for everybody.')
}

type MessageHandler = (value: unknown, from: string) => unknown

/** What has arrived for a handler that may not be called yet. */
interface Backlog {
  readonly messages: (readonly [value: unknown, from: string])[]
  cost: number
}

export class MessageReceiver {
  readonly #clock: Clock
  /** Undefined while the member is starting. */
  readonly #host: () => HostContext | undefined
  /** The option `onMessage` of each open handle. */
  readonly #handlers = new Map<object, MessageHandler>()
  readonly #backlogs = new Map<MessageHandler, Backlog>()
  readonly #buckets = new Map<TabId, Bucket>()
  /** The frames that arrived while the member was starting, or before their sender's HELLO. */
  readonly #early: (readonly [TabId, Uint8Array, expiresAt: Millis])[] = []

  constructor(clock: Clock, host: () => HostContext | undefined) {
    this.#clock = clock
    this.#host = host
  }

  /** Holds messages for the option `onMessage` of a pending `openRoom`, because others already see it in `people`. */
  expect(handler: MessageHandler | undefined): void {
    if (typeof handler !== 'function' || this.#backlogs.has(handler) || this.#isListening(handler)) return
    this.#backlogs.set(handler, { messages: [], cost: 0 })
  }

  /** Call when the member has started, and when its peers may have changed. */
  retryEarlyFrames(): void {
    for (const frame of this.#early.splice(0)) this.#receive(...frame)
  }

  /** Delivers the held messages in a later task, because the handler may use the result of `openRoom`. */
  listen(handle: object, handler: MessageHandler): void {
    this.#handlers.set(handle, handler)
    this.#clock.wake(this.#clock.now(), () => {
      const held = this.#backlogs.get(handler)?.messages ?? []
      this.#backlogs.delete(handler)
      for (const [value, from] of held) if (this.#isListening(handler)) void deliver(handler, value, from)
    })
  }

  remove(handle: object): void {
    this.#handlers.delete(handle)
  }

  clear(): void {
    this.#handlers.clear()
    this.#backlogs.clear()
  }

  /** Counts and drops whatever `send` would have refused. */
  readonly handleFrame = (tab: TabId, bytes: Uint8Array): void => {
    if (this.#handlers.size + this.#backlogs.size > 0) this.#receive(tab, bytes, this.#clock.now() + EXPIRY)
  }

  #receive(tab: TabId, bytes: Uint8Array, expiresAt: Millis): void {
    const host = this.#host()
    const [peer, batch] = [host?.routes.peer(tab) ?? null, decodeBroadcast(bytes)]
    if (!batch.ok) return host?.frames.count('broadcast')
    if (host === undefined || peer === null) {
      const mayWait = this.#clock.now() < expiresAt && this.#early.length < BACKLOG_BYTES / BROADCAST_BYTES
      return mayWait ? void this.#early.push([tab, bytes.slice(), expiresAt]) : host?.frames.count('broadcast')
    }
    const { routes, frames } = host
    for (const known of this.#buckets.keys()) if (routes.peer(known) === null) this.#buckets.delete(known)
    for (const json of batch.value) {
      const bucket = take(this.#buckets.get(tab), RECEIVE_RATE, this.#clock.now(), costOf(json))
      if (bucket === null) return frames.count('broadcast rate')
      this.#buckets.set(tab, bucket)
      const value = parse(json)
      if (value === undefined) frames.count('broadcast')
      // In a microtask, so that the app's code does not run inside the transport.
      else queueMicrotask(() => this.#dispatch(value, personIdOf(peer.hello), costOf(json)))
    }
  }

  #dispatch(value: unknown, from: string, cost: number): void {
    for (const backlog of this.#backlogs.values()) {
      backlog.cost += cost
      if (backlog.cost <= BACKLOG_BYTES) backlog.messages.push([value, from])
    }
    for (const handler of new Set(this.#handlers.values())) {
      if (!this.#backlogs.has(handler)) void deliver(handler, value, from)
    }
  }

  #isListening(handler: MessageHandler): boolean {
    return [...this.#handlers.values()].includes(handler)
  }
}

const ADVICE = "Send only what is new, such as a stroke's latest points."

const costOf = (json: Uint8Array): number => Math.max(MIN_COST, json.length)

function firstBatch(queue: readonly QueuedMessage[]): readonly Uint8Array[] {
  let bytes = 0
  return queue
    .slice(0, BATCH_MESSAGES)
    .map(({ json }) => json)
    .filter(({ length }) => (bytes += length) <= BROADCAST_BYTES)
}

/** Deeply frozen. Undefined unless the bytes are plain data as JSON. */
function parse(json: Uint8Array): unknown {
  try {
    return plain<unknown>(JSON.parse(decodeUtf8(json)), 'message')
  } catch {
    return undefined
  }
}

/** Logs the handler's error. If it were thrown, any member could end a server's process with an unexpected message. */
async function deliver(handler: MessageHandler, value: unknown, from: string): Promise<void> {
  try {
    await handler(value, from)
  } catch (error) {
    // oxlint-disable-next-line no-console -- only the app's developer can act on this
    console.error('Flotilla: onMessage failed.', error)
  }
}
