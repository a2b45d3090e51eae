/**
 * Handles the sockets: reads what they send, asks rooms.ts what it means, and tells those concerned. Every event ends in an answer, or in
 * a refusal that is counted. Nothing that a socket sends can cause an exception outside.
 */
import type { Server as HttpServer, IncomingMessage } from 'node:http'
import { Server, type Socket } from 'socket.io'
import {
  readJoinRequest,
  readKeepRequest,
  readSignalRequest,
  type Answer,
  type ClientToServer,
  type IceServer,
  type Joined,
  type JoinRequest,
  type SignalingRefusal,
  type ServerToClient,
  type RelayedSignal,
} from '../../shared/signaling.ts'
import { addressKey, forwardedAddress } from '../ip-address.ts'
import { Connections, FRAME_BYTES } from './connections.ts'
import { take, type Bucket } from '../../shared/token-bucket.ts'
import { AddressRate, type ServerLimits } from './limits.ts'
import { marker, type Logger } from '../log.ts'
import type { RedisBridge } from './redis-bridge.ts'
import type { ListKeeper, Seated } from './virtual-peers.ts'
import { join, leave, route, type Rooms, type Seat } from './rooms.ts'
import { limitTcp } from '../tcp-limits.ts'

type Io = Server<ClientToServer, Required<ServerToClient>>
type TabSocket = Socket<ClientToServer, Required<ServerToClient>>

interface EngineError {
  readonly context?: { readonly message?: string }
}

const TOO_MANY_CONNECTIONS = 'too-many-connections'

interface Options {
  readonly http: HttpServer
  readonly limits: ServerLimits
  readonly ice: readonly IceServer[]
  /** The port on which this machine answers STUN. Null if it does not. */
  readonly stun: number | null
  readonly trustProxy: boolean
  /** Null if this server keeps no lists. */
  readonly keeper: ListKeeper | null
  /** Other servers behind the same address. Null if there are none. */
  readonly neighbours?: RedisBridge | null
  readonly log: Logger
}

/** What is known about one open socket. */
interface OpenSocket {
  readonly socket: TabSocket
  readonly address: string
  seat: Seat | null
  signals: Bucket | undefined
  malformed: number
  joinTimer: NodeJS.Timeout | undefined
  unwatchKeeper?: (() => void) | undefined
}

/** What the open sockets of one address share. */
interface AddressUsage {
  sockets: number
  bytes: Bucket | undefined
}

export class SocketServer {
  readonly rooms: Rooms = new Map()
  readonly #options: Options
  readonly #io: Io
  readonly #counts = new Map<string, number>()
  readonly #connects: AddressRate
  readonly #usage = new Map<string, AddressUsage>()
  /** By room. */
  readonly #pendingKeeps = new Map<string, number>()
  readonly #mark = marker()
  /** By the name of their seat. */
  readonly #residents = new Map<string, ServerToClient>()
  #seated = 0

  constructor(options: Options) {
    this.#options = options
    this.#connects = new AddressRate('connects', options.limits.connects, options.neighbours?.redis ?? null)
    const tcp = options.trustProxy ? { ...options.limits.tcp, address: Infinity } : options.limits.tcp
    limitTcp(options.http, tcp, () => this.count(`refused:${TOO_MANY_CONNECTIONS}`))
    const connections = new Connections({
      limits: options.limits,
      addressOf: (request) => this.#addressOf(request),
      dropped: (why, address) => this.#reportHangUp(why, address),
    })
    this.#io = listenOn(options.http, (request) => connections.admits(request))
    connections.watch(this.#io.engine)
    this.#io.use(async (socket, next) => {
      const refusal = await this.#refusalToConnect(this.#addressOf(socket.request, socket.handshake.address))
      if (refusal === null) return next()
      this.count(`refused:${refusal}`)
      return next(new Error(refusal))
    })
    this.#io.on('connection', (socket) => this.#open(socket))
    this.#io.engine.on('connection_error', ({ context }: EngineError) =>
      this.count(context?.message === TOO_MANY_CONNECTIONS ? `refused:${TOO_MANY_CONNECTIONS}` : 'connection-malformed'),
    )
    options.neighbours?.begin(this.#io, this, options.keeper)
  }

  counts(): Readonly<Record<string, number>> {
    return Object.fromEntries(this.#counts)
  }

  count(what: string, by = 1): void {
    this.#counts.set(what, (this.#counts.get(what) ?? 0) + by)
  }

  /** Seats a resident. `neighbours` are told, unless it is one of their own tabs. */
  seat(request: JoinRequest, hears: ServerToClient, neighbours = this.#options.neighbours ?? null): Seated {
    const seat = { ...request, socket: `resident ${(this.#seated += 1)}` }
    const decision = join(this.rooms, seat, { rooms: Infinity, roomTabs: Infinity })
    if (decision.type === 'refused') throw new Error(`a resident was refused: ${decision.refusal}`)
    this.#residents.set(seat.socket, hears)
    neighbours?.seated({ seat, address: null })
    if (decision.replaced !== null) this.#evict(decision.replaced)
    else for (const other of decision.others) this.#tell(other, 'joined', { tab: seat.tab })
    return {
      joined: { tabs: decision.others.map(({ tab }) => tab), ice: [] },
      signal: (to, bytes) => {
        const other = route(this.rooms, seat, to)
        if (other !== null) this.#tell(other, 'signal', { from: seat.tab, bytes })
      },
      leave: () => {
        this.#residents.delete(seat.socket)
        neighbours?.left(seat)
        for (const other of leave(this.rooms, seat)) this.#tell(other, 'left', { tab: seat.tab })
      },
    }
  }

  /** A signal for a socket of this server, or for a resident, that another server passes on. */
  deliver(socket: string, signal: RelayedSignal): void {
    this.#tell({ socket }, 'signal', signal)
  }

  /** Disconnects every socket and closes the HTTP server. */
  async close(): Promise<void> {
    this.#options.neighbours?.handOver()
    const ended = this.#io.close()
    this.#options.http.closeAllConnections()
    await ended
  }

  async #refusalToConnect(address: string): Promise<SignalingRefusal | null> {
    if (!(await this.#connects.take(address))) return 'too-fast'
    const open = (this.#usage.get(address)?.sockets ?? 0) + (this.#options.neighbours?.openFrom(address) ?? 0)
    return open >= this.#options.limits.addressTabs ? 'too-many-tabs' : null
  }

  #open(socket: TabSocket): void {
    const line: OpenSocket = {
      socket,
      address: this.#addressOf(socket.request, socket.handshake.address),
      seat: null,
      signals: undefined,
      malformed: 0,
      joinTimer: undefined,
    }
    this.count('connected')
    const usage = this.#usage.get(line.address) ?? { sockets: 0, bytes: undefined }
    usage.sockets += 1
    this.#usage.set(line.address, usage)
    line.joinTimer = setTimeout(() => this.#hangUp(line, 'never-joined'), this.#options.limits.joinWithin)
    // One listener for all events. The typed listeners would receive unchecked arguments.
    socket.onAny((event: unknown, ...args: readonly unknown[]) => this.#receive(line, event, args))
    socket.on('disconnect', () => this.#close(line))
    socket.on('error', () => this.#blame(line))
  }

  #receive(line: OpenSocket, event: unknown, args: readonly unknown[]): void {
    const last = args.at(-1)
    const reply = typeof last === 'function' ? (answer: Answer<object>) => void last(answer) : () => {}
    const answered = (answer: Answer<object>): void => {
      if (!answer.ok) this.count(`refused:${answer.refusal}`)
      reply(answer)
      if (!answer.ok && (answer.refusal === 'malformed' || answer.refusal === 'unknown-event')) this.#blame(line)
    }
    if (event === 'keep') void this.#queueKeep(line, args[0]).then(answered)
    else answered(this.#answer(line, event, args[0]))
  }

  #answer(line: OpenSocket, event: unknown, request: unknown): Answer<object> {
    if (event === 'join') return this.#join(line, request)
    if (event === 'signal') return this.#signal(line, request)
    return refuse('unknown-event')
  }

  #join(line: OpenSocket, value: unknown): Answer<Joined> {
    const request = readJoinRequest(value)
    if (request === null) return refuse('malformed')
    if (line.seat !== null) return refuse('already-joined')
    const seat: Seat = { ...request, socket: line.socket.id }
    const decision = join(this.rooms, seat, this.#options.limits)
    if (decision.type === 'refused') return refuse(decision.refusal)

    line.seat = seat
    clearTimeout(line.joinTimer)
    if (decision.replaced !== null) this.#evict(decision.replaced)
    else for (const other of decision.others) this.#tell(other, 'joined', { tab: seat.tab })
    this.count('joined')
    this.#options.log('joined', { room: this.#mark(seat.room), tabs: decision.others.length + 1, replaced: decision.replaced !== null })
    const { ice, stun, keeper, neighbours } = this.#options
    neighbours?.seated({ seat, address: line.address })
    keeper?.entered(seat.room, line.address)
    line.unwatchKeeper = keeper?.watch(seat.room, (status) => line.socket.emit('kept', status))
    return {
      ok: true,
      tabs: decision.others.map((other) => other.tab),
      ice,
      ...(stun === null ? {} : { stun }),
      ...keeper?.statusOf(seat.room),
    }
  }

  #signal(line: OpenSocket, value: unknown): Answer<object> {
    const signals = take(line.signals, this.#options.limits.signals, performance.now())
    if (signals === null) return refuse('too-fast')
    line.signals = signals
    const request = readSignalRequest(value)
    if (request === null) return refuse('malformed')
    if (request === 'too-large') return refuse('too-large')
    if (line.seat === null) return refuse('not-joined')
    if (!this.#takeBytes(line.address, request.bytes.byteLength)) return refuse('too-fast')
    const to = route(this.rooms, line.seat, request.to)
    if (to === null || !this.#tell(to, 'signal', { from: line.seat.tab, bytes: request.bytes })) return refuse('not-here')
    this.count('signals')
    this.count('signal-bytes', request.bytes.byteLength)
    return { ok: true }
  }

  #takeBytes(address: string, bytes: number): boolean {
    const usage = this.#usage.get(address)
    const left = take(usage?.bytes, this.#options.limits.addressBytes, performance.now(), bytes)
    if (usage !== undefined && left !== null) usage.bytes = left
    return left !== null
  }

  /** The keeper answers the requests of a room one after the other, and one may take seconds. */
  async #queueKeep(line: OpenSocket, value: unknown): Promise<Answer<object>> {
    if (line.seat === null) return this.#keep(line, value)
    const { room } = line.seat
    const pending = this.#pendingKeeps.get(room) ?? 0
    if (pending >= this.#options.limits.pendingKeeps) return refuse('too-fast')
    this.#pendingKeeps.set(room, pending + 1)
    try {
      return await this.#keep(line, value)
    } finally {
      const left = this.#pendingKeeps.get(room)! - 1
      if (left > 0) this.#pendingKeeps.set(room, left)
      else this.#pendingKeeps.delete(room)
    }
  }

  async #keep(line: OpenSocket, value: unknown): Promise<Answer<object>> {
    const { keeper, limits } = this.#options
    const signals = take(line.signals, limits.signals, performance.now())
    if (signals === null) return refuse('too-fast')
    line.signals = signals
    const request = readKeepRequest(value)
    if (request === null) return refuse('malformed')
    if (line.seat === null) return refuse('not-joined')
    if (keeper === null) return refuse('no-keeper')
    const refusal = await keeper.keep(request, line.seat.room, line.address)
    this.#options.log('keep', { room: this.#mark(line.seat.room), on: request.on, refusal })
    return refusal === null ? { ok: true } : refuse(refusal)
  }

  #evict(ghost: Seat): void {
    const socket = this.#socketOf(ghost)
    this.#residents.delete(ghost.socket)
    this.count('replaced')
    socket?.emit('replaced')
    socket?.disconnect(true)
  }

  #close(line: OpenSocket): void {
    clearTimeout(line.joinTimer)
    line.unwatchKeeper?.()
    const usage = this.#usage.get(line.address)!
    usage.sockets -= 1
    if (usage.sockets === 0) this.#usage.delete(line.address)
    if (line.seat === null) return
    this.#options.neighbours?.left(line.seat)
    for (const other of leave(this.rooms, line.seat)) this.#tell(other, 'left', { tab: line.seat.tab })
    this.#options.log('left', { room: this.#mark(line.seat.room) })
  }

  /** The socket sent something that no page of ours sends. After too many of these it is closed. */
  #blame(line: OpenSocket): void {
    line.malformed += 1
    if (line.malformed >= this.#options.limits.malformed) this.#hangUp(line, 'malformed')
  }

  #hangUp(line: OpenSocket, why: string): void {
    this.#reportHangUp(why, line.address)
    line.socket.disconnect(true)
  }

  #reportHangUp(why: string, address: string): void {
    this.count(`hung-up:${why}`)
    this.#options.log('hung-up', { why, address: this.#mark(address) })
  }

  /** Returns false if nobody is there. */
  #tell<E extends 'joined' | 'left' | 'signal'>(
    { socket: name }: Pick<Seat, 'socket'>,
    event: E,
    said: Parameters<ServerToClient[E]>[0],
  ): boolean {
    // A Buffer is a view: its slices would not be copies, and in a queue it would hold on to the whole chunk that it was read from.
    const whole = 'bytes' in said ? { ...said, bytes: new Uint8Array(said.bytes) } : said
    const resident = this.#residents.get(name)
    if (resident !== undefined) {
      ;(resident[event] as (said: unknown) => void)(whole)
      return true
    }
    const socket = this.#io.sockets.sockets.get(name)
    ;(socket?.emit as ((event: E, said: unknown) => void) | undefined)?.call(socket, event, whole)
    return socket !== undefined
  }

  #socketOf(seat: Seat): TabSocket | undefined {
    return this.#io.sockets.sockets.get(seat.socket)
  }

  /** `peer`: the address of the other end, which a request no longer knows once its TCP connection has closed. */
  #addressOf(request: IncomingMessage, peer = request.socket.remoteAddress ?? ''): string {
    const forwarded = this.#options.trustProxy ? forwardedAddress(request.headers['x-forwarded-for']) : null
    return addressKey(forwarded ?? peer)
  }
}

const refuse = (refusal: SignalingRefusal): { readonly ok: false; readonly refusal: SignalingRefusal } => ({ ok: false, refusal })

function listenOn(http: HttpServer, admits: (request: IncomingMessage) => boolean): Io {
  return new Server(http, {
    serveClient: false,
    // Pages of other origins may use this server. There are no cookies that they could misuse.
    cors: { origin: '*' },
    allowRequest: (request, answer) => (admits(request) ? answer(null, true) : answer(TOO_MANY_CONNECTIONS, false)),
    maxHttpBufferSize: FRAME_BYTES,
    // Signals are encrypted and hardly shrink, and a compressor would hold bytes that no limit sees.
    httpCompression: false,
    // A crashed tab is noticed within ten seconds.
    pingInterval: 5_000,
    pingTimeout: 5_000,
    connectTimeout: 5_000,
  })
}
