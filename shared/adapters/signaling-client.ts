/** The connection to the signaling server over socket.io; only this file uses its client. Everything that the server sends is checked. */
import { io, type Socket } from 'socket.io-client'
import type { Clock } from '../host/ports.ts'
import { LIMITS } from '../limits.ts'
import { take, type Bucket } from '../token-bucket.ts'
import {
  readJoined,
  readKeepStatus,
  readRefusal,
  readSignal,
  readTabEvent,
  type ClientToServer,
  type IceServer,
  type JoinRequest,
  type KeepRequest,
  type SignalingRefusal,
  type ServerToClient,
  type SignalRequest,
} from '../signaling.ts'
import { retryDelay } from '../mesh/backoff.ts'
import type { Introduce, SignalingClient, IntroducerEvents } from '../mesh/types.ts'

interface Options {
  readonly url: string
  readonly request: JoinRequest
  readonly clock: Clock
  /** In Node: an `https.Agent`, which decides which certificates are trusted. */
  readonly agent?: object | undefined
}

/** Our own limit for signals. It is below the server's, so that signals are delayed instead of refused. */
const PACE = { burst: 3 * LIMITS.roomTabs, perSecond: LIMITS.signalsPerSecond } as const
const QUEUE_MAX = 1_000
const JOIN_WITHIN = 10_000
/** The server stores the list before it answers. */
const KEEP_WITHIN = 20_000
/** WebSockets take one round trip instead of three. Polling is for networks that block them. */
const WAYS: readonly string[] = ['websocket', 'polling']
/** In some networks and browsers a WebSocket never connects and reports no error. After this time, polling is tried first. */
const WEBSOCKET_WITHIN = 3_000
/** A slow network may take nearly as long as it needs. */
const POLLING_WITHIN = 20_000

/** For members on a server, who choose their request later. */
export function introducedAt(url: string, clock: Clock, agent?: object): (request: JoinRequest) => Introduce {
  return (request) => (events) => introduce({ url, request, clock, agent }, events)
}

export function introduce({ url, request, clock, agent }: Options, events: IntroducerEvents): SignalingClient {
  const { origin, pathname, hostname } = new URL(url)
  const socket: Socket<ServerToClient, ClientToServer> = io(origin, {
    path: `${pathname}socket.io/`,
    transports: [...WAYS],
    tryAllTransports: true,
    timeout: WEBSOCKET_WITHIN,
    reconnectionDelay: 200,
    reconnectionDelayMax: 3_000,
    randomizationFactor: 0.5,
    forceNew: true,
    // The types of socket.io are those for browsers.
    agent: (agent ?? false) as boolean,
  })
  const session = new SignalingSession(socket, request, hostname, clock, events)
  return {
    signal: (to, bytes) => session.signal({ to, bytes }),
    retryNow: () => session.retryNow(),
    keep: (request) => session.keep(request),
    close: () => session.close(),
  }
}

class SignalingSession {
  readonly #socket: Socket<ServerToClient, ClientToServer>
  readonly #request: JoinRequest
  readonly #host: string
  readonly #clock: Clock
  readonly #events: IntroducerEvents
  #isUp = false
  #isClosed = false
  /** The last attempt to connect failed, so the next one may be seconds away. */
  #isFailing = false
  #failures = 0
  #beginsWithPolling = false
  #websocketWithin = WEBSOCKET_WITHIN
  #queue: SignalRequest[] = []
  #bucket: Bucket | undefined
  #cancelPace: (() => void) | null = null

  constructor(socket: Socket<ServerToClient, ClientToServer>, request: JoinRequest, host: string, clock: Clock, events: IntroducerEvents) {
    this.#socket = socket
    this.#request = request
    this.#host = host
    this.#clock = clock
    this.#events = events
    socket.on('connect', () => this.#join())
    socket.on('disconnect', (reason) => {
      if (this.#beginsWithPolling && reason === 'transport error') this.#beginOtherWay()
      this.#lost(reason === 'io server disconnect')
    })
    socket.on('connect_error', ({ message }) => {
      this.#isFailing = true
      events.count('signaling:connect')
      // The server refused with a reason. socket.io tries again by itself only if nobody answered.
      if (!socket.active) this.#later()
      else if (message === 'timeout' || this.#beginsWithPolling) this.#beginOtherWay()
    })
    // One listener for all events, so that every argument is checked.
    socket.onAny((event: unknown, argument: unknown) => this.#receive(event, argument))
  }

  signal(request: SignalRequest): void {
    if (!this.#isUp) return this.#events.count('dropped:signal')
    if (this.#queue.length >= QUEUE_MAX) return this.#events.count('dropped:signal')
    this.#queue.push(request)
    return this.#flush()
  }

  retryNow(): void {
    if (this.#isClosed || this.#socket.connected || !this.#isFailing) return
    // Resets the delay between attempts.
    this.#isFailing = false
    this.#socket.disconnect()
    this.#socket.connect()
  }

  async keep(request: KeepRequest): Promise<SignalingRefusal | null> {
    const answer: unknown = await this.#socket
      .timeout(KEEP_WITHIN)
      .emitWithAck('keep', request)
      .catch(() => ({ ok: false, refusal: 'not-stored' }))
    return readRefusal(answer)
  }

  close(): void {
    this.#isClosed = true
    this.#isUp = false
    this.#cancelPace?.()
    this.#socket.disconnect()
  }

  /**
   * WebSockets and polling take turns at being tried first. Once connected by polling, socket.io still switches to a WebSocket if one
   * works. Behind a balancer that leads each request to another server, only WebSockets work, though one may have been slow.
   */
  #beginOtherWay(): void {
    const { io: manager } = this.#socket
    this.#beginsWithPolling = !this.#beginsWithPolling
    manager.opts.transports = this.#beginsWithPolling ? WAYS.toReversed() : [...WAYS]
    if (!this.#beginsWithPolling) this.#websocketWithin = Math.min(2 * this.#websocketWithin, POLLING_WITHIN)
    manager.timeout(this.#beginsWithPolling ? POLLING_WITHIN : this.#websocketWithin)
  }

  #join(): void {
    const { id } = this.#socket
    this.#socket.timeout(JOIN_WITHIN).emit('join', this.#request, (error: Error | null, answer: unknown) => {
      if (this.#isClosed || this.#socket.id !== id) return
      const joined = error === null ? readJoined(answer) : null
      if (joined?.ok === true) {
        this.#failures = 0
        this.#websocketWithin = WEBSOCKET_WITHIN
        this.#isUp = true
        this.#events.up({ ...joined, ice: [...joined.ice, ...this.#ownStun(joined.stun)] })
        return
      }
      this.#events.count(joined === null ? 'signaling:no-answer' : `signaling:${joined.refusal}`)
      if (joined?.refusal === 'room-full') this.#events.full()
      this.#socket.disconnect()
      this.#later()
    })
  }

  /** The STUN server on the signaling server's host, under the name by which this page reaches it. */
  #ownStun(port: number | undefined): readonly IceServer[] {
    return port === undefined ? [] : [{ urls: [`stun:${this.#host}:${port}`] }]
  }

  #lost(isFinal: boolean): void {
    this.#queue = []
    if (this.#isUp) this.#events.down()
    this.#isUp = false
    if (isFinal) this.#later()
  }

  #later(): void {
    const delay = 1_000 + retryDelay(this.#failures, this.#clock.random())
    this.#failures += 1
    this.#clock.wake(this.#clock.now() + delay, () => {
      if (!this.#isClosed && !this.#socket.active) this.#socket.connect()
    })
  }

  #receive(event: unknown, argument: unknown): void {
    if (this.#isClosed) return
    const tab = readTabEvent(argument)
    if (event === 'joined' && tab !== null) return this.#events.joined(tab)
    if (event === 'left' && tab !== null) return this.#events.left(tab)
    if (event === 'kept') return this.#events.kept?.(readKeepStatus(argument))
    const signal = event === 'signal' ? readSignal(argument) : null
    if (signal !== null) return this.#events.signal(signal.from, signal.bytes)
    if (event !== 'replaced') this.#events.count('refused:signaling')
  }

  #flush(): void {
    const now = this.#clock.now()
    while (this.#queue.length > 0) {
      const bucket = take(this.#bucket, PACE, now)
      if (bucket === null) break
      this.#bucket = bucket
      this.#socket.emit('signal', this.#queue.shift()!, (answer: unknown) => {
        const refusal = readRefusal(answer)
        if (refusal !== null) this.#events.count(`signaling:${refusal}`)
      })
    }
    if (this.#queue.length === 0 || this.#cancelPace !== null) return
    this.#cancelPace = this.#clock.wake(now + 1_000 / PACE.perSecond, () => {
      this.#cancelPace = null
      this.#flush()
    })
  }
}
