/**
 * The socket.io signaling server: validates events, applies them through rooms.ts, and notifies the affected tabs.
 * Every event gets an answer or a counted refusal. No client input can cause an uncaught exception.
 */
import type { Server as HttpServer, IncomingMessage } from 'node:http'
import { setTimeout as delay } from 'node:timers/promises'
import { Server, type Socket } from 'socket.io'
import { readPeekRequest, type PeekedPart, type PeekRequest } from '../../shared/keeper/encrypted/peek-protocol.ts'
import {
  PART_BYTES,
  readStoreRequest,
  WINDOW_BYTES,
  windowCost,
  type DecisionRequest,
} from '../../shared/keeper/encrypted/protocol.ts'
import { LIMITS } from '../../shared/limits.ts'
import { MarkerStore } from '../../shared/marker-store.ts'
import {
  isMarker,
  signalCost,
  pushOutcome,
  readDeleteRequest,
  readJoinRequest,
  readKeepRequest,
  readSignalRequest,
  type Answer,
  type ClientToServer,
  type DeleteRequest,
  type Deletion,
  type IceServer,
  type Joined,
  type JoinRequest,
  type KeepRequest,
  type KeepStatus,
  type SignalingRefusal,
  type ServerToClient,
  type RelayedSignal,
} from '../../shared/signaling.ts'
import { addressKey, forwardedAddress } from '../ip-address.ts'
import type { Authorizer } from './authorizer.ts'
import { Connections, FRAME_BYTES } from './connections.ts'
import { take, type Bucket } from '../../shared/token-bucket.ts'
import { AddressRate, Throttle, type ServerLimits } from './limits.ts'
import { createAnonymizer, type Logger } from '../log.ts'
import { PushForwarder } from './push-forwarder.ts'
import type { PushSettings } from './push-hosts.ts'
import type { RedisBridge } from './redis-bridge.ts'
import type { ListKeeper, VirtualPeerSlot } from './virtual-peers.ts'
import { roomAccess, type RoomAccess, type RoomConsent } from './room-consent.ts'
import { join, leave, route, type Rooms, type RoomSlot } from './rooms.ts'
import { DELAY_MAX, StoreSession } from './store-session.ts'
import { limitTcp } from '../tcp-limits.ts'

type Io = Server<ClientToServer, Required<ServerToClient>>
type TabSocket = Socket<ClientToServer, Required<ServerToClient>>

interface EngineError {
  readonly context?: { readonly message?: string }
}

const TOO_MANY_CONNECTIONS = 'too-many-connections'
/** What a request costs its address at least, in bytes of its rate, because the store has to look it up. */
const PEEK_COST_MIN = 16 * 1024
const KEEP_COST = PART_BYTES
const PENDING_DELETES_MAX = Math.floor(WINDOW_BYTES / KEEP_COST)

interface Options extends RoomConsent {
  readonly http: HttpServer
  readonly limits: ServerLimits
  readonly ice: readonly IceServer[]
  /** This server's STUN port, or null if STUN is disabled. */
  readonly stun: number | null
  /** The number of proxies whose X-Forwarded-For entries are trusted. True is one. */
  readonly trustProxy: boolean | number
  /** Null if this server keeps no lists. */
  readonly keeper: ListKeeper | null
  /** True if the server has a folder or a database. While `keeper` is null, it cannot use that. */
  readonly hasFolder?: boolean
  /** Connections wait for this, so that their join already tells whether there is a keeper. It must not reject. */
  readonly ready?: () => Promise<unknown>
  /** Without it, every connection within the limits is admitted. */
  readonly authorizer?: Authorizer | undefined
  /** The bridge to other servers behind the same address. Null without Redis. */
  readonly neighbours?: RedisBridge | null
  /** The markers of replaced links, if the keeper shares them. */
  readonly markers?: MarkerStore
  /** Without it, no push message is forwarded. */
  readonly push?: PushSettings | undefined
  readonly log: Logger
}

/** The state of one open socket. */
interface OpenSocket {
  readonly socket: TabSocket
  readonly address: string
  readonly access: RoomAccess
  seat: (RoomSlot & JoinRequest) | null
  /** The answer to a join in the handshake, until the client's `join` event has received it too. */
  welcome: Answer<Joined> | null
  /** Only a socket's first `join` event may cost a query. */
  hasPrepared?: true
  signals: Bucket | undefined
  malformed: number
  /** How many markers the socket has published. */
  markers: number
  joinTimer: NodeJS.Timeout | undefined
  store?: StoreSession
  /** The `windowCost` of its unanswered peeks. */
  peekBytes: number
  pendingDeletes: number
  unwatchMarker?: () => void
  unwatchKeeper?: (() => void) | undefined
}

/** The usage shared by all open sockets from one IP address. */
interface AddressUsage {
  sockets: number
  bytes: Bucket | undefined
  storeBytes?: Throttle
}

export class SocketServer {
  readonly rooms: Rooms = new Map()
  readonly markers: MarkerStore
  readonly #options: Options
  readonly #io: Io
  readonly #counts = new Map<string, number>()
  readonly #connects: AddressRate
  readonly #push: PushForwarder | undefined
  readonly #clients = new Set<OpenSocket>()
  readonly #usage = new Map<string, AddressUsage>()
  /** The number of unanswered Keep and Stop requests, by room id. */
  readonly #pendingKeeps = new Map<string, number>()
  readonly #anonymize = createAnonymizer()
  /** The listeners of virtual peers, by the `socket` id of their room slot. */
  readonly #virtualPeers = new Map<string, ServerToClient>()
  #virtualPeerCount = 0

  constructor(options: Options) {
    this.#options = options
    this.markers = options.markers ?? new MarkerStore(Date.now)
    const redis = options.neighbours?.redis ?? null
    this.#connects = new AddressRate('connects', options.limits.connects, redis)
    this.#push = options.push && new PushForwarder(options.push, options.limits.push, redis, options.log)
    const tcp = Number(options.trustProxy) > 0 ? { ...options.limits.tcp, address: Infinity } : options.limits.tcp
    limitTcp(options.http, tcp, () => this.count(`refused:${TOO_MANY_CONNECTIONS}`))
    const connections = new Connections({
      limits: options.limits,
      addressOf: (request) => this.#addressOf(request),
      dropped: (why, address) => this.#reportDisconnect(why, address),
    })
    this.#io = listenOn(options.http, (request) => connections.admits(request))
    connections.watch(this.#io.engine)
    this.#io.use(async (socket, next) => {
      await options.ready?.()
      const refusal = await this.#refusalToConnect(socket)
      if (refusal === null) {
        return (this.#prepareJoin(socket.handshake.auth['join']) ?? Promise.resolve()).then(() => next())
      }
      this.count(`refused:${refusal}`)
      return next(new Error(refusal))
    })
    this.#io.on('connection', (socket) => this.#open(socket))
    this.#io.engine.on('connection_error', ({ context }: EngineError) =>
      this.count(
        context?.message === TOO_MANY_CONNECTIONS ? `refused:${TOO_MANY_CONNECTIONS}` : 'connection-malformed',
      ),
    )
    options.neighbours?.begin(this, options.keeper)
  }

  counts(): Readonly<Record<string, number>> {
    return Object.fromEntries(this.#counts)
  }

  count(counter: string, amount = 1): void {
    this.#counts.set(counter, (this.#counts.get(counter) ?? 0) + amount)
  }

  /**
   * Adds a virtual peer to a room and announces it to the other servers. The bridge passes null for `neighbours` when
   * it adds another server's tab.
   */
  seat(request: JoinRequest, listener: ServerToClient, neighbours = this.#options.neighbours ?? null): VirtualPeerSlot {
    const slot = { ...request, socket: `resident ${(this.#virtualPeerCount += 1)}` }
    const decision = join(this.rooms, slot, { rooms: Infinity, roomTabs: Infinity })
    if (decision.type === 'refused') throw new Error(`a virtual peer was refused: ${decision.refusal}`)
    this.#virtualPeers.set(slot.socket, listener)
    neighbours?.joined({ seat: slot, address: null })
    if (decision.replaced !== null) this.#evict(decision.replaced)
    else for (const other of decision.others) this.#emit(other, 'joined', { tab: slot.tab })
    const { unwatch, ...markerField } = this.#watchMarker(request, (marker) => listener.marker?.(marker))
    return {
      joined: { tabs: decision.others.map(({ tab }) => tab), ice: [], ...markerField },
      publishMarkers: (markers) => markers.forEach((marker) => this.markers.add(marker, 'keeper')),
      signal: (to, bytes) => {
        const other = route(this.rooms, slot, to)
        if (other !== null) this.#emit(other, 'signal', { from: slot.tab, bytes })
      },
      leave: () => {
        unwatch()
        this.#virtualPeers.delete(slot.socket)
        neighbours?.left(slot)
        for (const other of leave(this.rooms, slot)) this.#emit(other, 'left', { tab: slot.tab })
      },
    }
  }

  /** Delivers a signal forwarded by another server to a local socket or virtual peer. */
  deliver(socket: string, signal: RelayedSignal): void {
    this.#emit({ socket }, 'signal', signal)
  }

  /** A server without a folder has no room. One that cannot open its folder does not know. */
  async peek(request: PeekRequest): Promise<Answer<PeekedPart>> {
    await this.#options.ready?.()
    const { keeper, hasFolder } = this.#options
    return keeper?.logs.peek(request) ?? refuse(hasFolder === true ? 'not-stored' : 'not-here')
  }

  /** Like `peek`, this finds nothing on a server without a folder. By default, no limits apply. */
  async deleteRoom(
    request: DeleteRequest,
    address: string | null = null,
    access: RoomAccess = 'unlimited',
  ): Promise<Answer<Deletion>> {
    await this.#options.ready?.()
    const { keeper, hasFolder, log } = this.#options
    if (keeper === null) return hasFolder === true ? refuse('not-stored') : { ok: true, found: 'nothing' }
    const answer = await keeper.deleteRoom(request, address, access)
    log('keep', { room: this.#anonymize(request.room), on: false, refusal: answer.ok ? null : answer.refusal })
    return answer
  }

  /** Tells the tabs that joined before the keeper's folder was usable. An encrypted list waits until they know. */
  announceKeeper(keeper: ListKeeper): void {
    for (const client of this.#clients) {
      if (client.seat === null || client.unwatchKeeper !== undefined) continue
      client.unwatchKeeper = keeper.watch(client.seat.room, (status) => emitStatus(client, keeper, status))
      emitStatus(client, keeper, keeper.statusOf(client.seat.room))
    }
  }

  /** Disconnects every socket and closes the HTTP server. */
  async close(): Promise<void> {
    this.#options.neighbours?.handOver()
    this.#push?.close()
    const closing = this.#io.close()
    this.#options.http.closeAllConnections()
    await closing
  }

  async #refusalToConnect({ request, handshake }: TabSocket): Promise<SignalingRefusal | null> {
    const address = this.#addressOf(request, handshake.address)
    if (!(await this.#connects.take(address))) return 'too-fast'
    // Not in `allowRequest`: a browser hides why a WebSocket's handshake failed, and no limit counts one that waits.
    if ((await this.#options.authorizer?.admits(request)) === false) return 'unauthorized'
    const openSockets = (this.#usage.get(address)?.sockets ?? 0) + (this.#options.neighbours?.openFrom(address) ?? 0)
    return openSockets >= this.#options.limits.addressTabs ? 'too-many-tabs' : null
  }

  #open(socket: TabSocket): void {
    const client: OpenSocket = {
      socket,
      address: this.#addressOf(socket.request, socket.handshake.address),
      access: roomAccess(this.#options, socket.handshake.headers, socket.handshake.address ?? ''),
      seat: null,
      welcome: null,
      signals: undefined,
      malformed: 0,
      markers: 0,
      peekBytes: 0,
      pendingDeletes: 0,
      joinTimer: undefined,
    }
    this.count('connected')
    this.#clients.add(client)
    const usage = this.#usage.get(client.address) ?? { sockets: 0, bytes: undefined }
    usage.sockets += 1
    this.#usage.set(client.address, usage)
    client.joinTimer = setTimeout(() => {
      // A deletion may wait as long for the holder to hand over (K48).
      if (client.pendingDeletes > 0) client.joinTimer?.refresh()
      else this.#disconnect(client, 'never-joined')
    }, this.#options.limits.joinWithin)
    // One listener for all events. The typed listeners would receive unchecked arguments.
    socket.onAny((event: unknown, ...args: readonly unknown[]) => this.#receive(client, event, args))
    socket.on('disconnect', () => this.#close(client))
    socket.on('error', () => this.#countMalformed(client))
    const request: unknown = socket.handshake.auth['join']
    if (request === undefined) return
    const welcome = this.#join(client, request)
    client.welcome = welcome
    this.#reply(client, welcome, () => socket.emit('welcome', welcome))
  }

  #receive(client: OpenSocket, event: unknown, args: readonly unknown[]): void {
    const lastArg = args.at(-1)
    const reply = typeof lastArg === 'function' ? (answer: Answer<object>) => void lastArg(answer) : () => {}
    const sendAnswer = (answer: Answer<object>): void => this.#reply(client, answer, reply)
    if (event === 'join' && client.welcome !== null) {
      // Clients repeat the handshake's join as an event. It is the same request, so it is not counted again.
      reply(client.welcome)
      client.welcome = null
    } else if (event === 'keep') void this.#queueKeep(client, readKeepRequest(args[0])).then(sendAnswer)
    else if (event === 'store') void this.#store(client, args[0]).then(sendAnswer)
    else if (event === 'peek') void this.#peekWithinLimits(client, readPeekRequest(args[0])).then(sendAnswer)
    else if (event === 'delete') void this.#deleteWithinLimits(client, readDeleteRequest(args[0])).then(sendAnswer)
    else if (event === 'push') void this.#forwardPush(client, args[0]).then(sendAnswer)
    else if (event === 'join' && !client.hasPrepared) {
      client.hasPrepared = true
      const join = (): void => {
        if (this.#clients.has(client)) sendAnswer(this.#join(client, args[0]))
      }
      if (this.#prepareJoin(args[0])?.then(join) === undefined) join()
    } else sendAnswer(this.#dispatch(client, event, args[0]))
  }

  /** A keeper with a database must read the room's status first. Undefined if there is nothing to wait for. */
  #prepareJoin(value: unknown): Promise<void> | undefined {
    const request = readJoinRequest(value)
    return request === null ? undefined : this.#options.keeper?.shared?.prepare(request.room)
  }

  #reply(client: OpenSocket, answer: Answer<object>, send: (answer: Answer<object>) => void): void {
    if (!answer.ok) this.count(`refused:${answer.refusal}`)
    send(answer)
    if (!answer.ok && (answer.refusal === 'malformed' || answer.refusal === 'unknown-event')) {
      this.#countMalformed(client)
    }
  }

  #dispatch(client: OpenSocket, event: unknown, request: unknown): Answer<object> {
    if (event === 'join') return this.#join(client, request)
    if (event === 'signal') return this.#signal(client, request)
    if (event === 'markers') return this.#addMarkers(client, request)
    return refuse('unknown-event')
  }

  #join(client: OpenSocket, value: unknown): Answer<Joined> {
    const request = readJoinRequest(value)
    if (request === null) return refuse('malformed')
    if (client.seat !== null) return refuse('already-joined')
    const slot = { ...request, socket: client.socket.id }
    const decision = join(this.rooms, slot, this.#options.limits)
    if (decision.type === 'refused') return refuse(decision.refusal)

    client.seat = slot
    clearTimeout(client.joinTimer)
    if (decision.replaced !== null) this.#evict(decision.replaced)
    else for (const other of decision.others) this.#emit(other, 'joined', { tab: slot.tab })
    this.count('joined')
    this.#options.log('joined', {
      room: this.#anonymize(slot.room),
      tabs: decision.others.length + 1,
      replaced: decision.replaced !== null,
    })
    const { ice, stun, keeper, hasFolder, neighbours } = this.#options
    neighbours?.joined({ seat: slot, address: client.address })
    keeper?.entered(slot.room, client.address)
    client.unwatchKeeper = keeper?.watch(slot.room, (status) => emitStatus(client, keeper, status))
    const { unwatch, ...markerField } = this.#watchMarker(request, (marker) => client.socket.emit('marker', marker))
    client.unwatchMarker = unwatch
    return {
      ok: true,
      tabs: decision.others.map((other) => other.tab),
      ice,
      weighted: true,
      allWeighted: true,
      ...(stun === null ? {} : { stun }),
      ...(keeper ? statusFor(client, keeper, keeper.statusOf(slot.room)) : hasFolder === true && { noFolder: true }),
      ...(this.#push && { push: this.#push.offer }),
      ...markerField,
    }
  }

  /** Returns the marker that a join asks for, if it is stored. `onFound` is called if it arrives later. */
  #watchMarker(
    { markerId }: JoinRequest,
    onFound: (marker: string) => void,
  ): Pick<Joined, 'marker'> & { readonly unwatch: () => void } {
    if (markerId === undefined) return { unwatch() {} }
    const marker = this.markers.get(markerId)
    return { unwatch: this.markers.watch(markerId, onFound), ...(marker !== undefined && { marker }) }
  }

  #addMarkers(client: OpenSocket, markers: unknown): Answer<object> {
    if (!Array.isArray(markers) || markers.length === 0 || !markers.every(isMarker)) return refuse('malformed')
    if (client.seat === null) return refuse('not-joined')
    if (client.markers + markers.length > LIMITS.tabMarkers) return refuse('too-large')
    client.markers += markers.length
    for (const marker of markers) this.markers.add(marker, client.address)
    return { ok: true }
  }

  #signal(client: OpenSocket, value: unknown): Answer<object> {
    const request = readSignalRequest(value)
    const isValid = request !== null && request !== 'too-large' && client.seat !== null
    const cost = isValid ? signalCost(request.bytes.byteLength) : 1
    const signals = take(client.signals, this.#options.limits.signals, performance.now(), cost)
    if (signals === null) return refuse('too-fast')
    client.signals = signals
    if (request === null) return refuse('malformed')
    if (request === 'too-large') return refuse('too-large')
    if (client.seat === null) return refuse('not-joined')
    if (!this.#takeBytes(client.address, request.bytes.byteLength)) return refuse('too-fast')
    const to = route(this.rooms, client.seat, request.to)
    if (to === null || !this.#emit(to, 'signal', { from: client.seat.tab, bytes: request.bytes })) {
      return refuse('not-here')
    }
    this.count('signals')
    this.count('signal-bytes', request.bytes.byteLength)
    return { ok: true }
  }

  async #forwardPush({ seat: slot, address }: OpenSocket, request: unknown): Promise<Answer<object>> {
    if (this.#push === undefined) return refuse('no-push')
    if (slot === null) return refuse('not-joined')
    const answer = await this.#push.forward(request, address)
    if (answer.ok) this.count(`push:${pushOutcome(answer.status)}`)
    return answer
  }

  #takeBytes(address: string, bytes: number): boolean {
    const usage = this.#usage.get(address)
    const bucket = take(usage?.bytes, this.#options.limits.addressBytes, performance.now(), bytes)
    if (usage !== undefined && bucket !== null) usage.bytes = bucket
    return bucket !== null
  }

  /** Must not await anything, because a holder's requests count in their order of arrival. */
  async #store(client: OpenSocket, value: unknown): Promise<Answer<object>> {
    const request = readStoreRequest(value)
    if (request === null) return client.store?.refuse('malformed') ?? refuse('malformed')
    if (request.type === 'keep' || request.type === 'stop') return this.#queueKeep(client, request)
    const { keeper, limits } = this.#options
    const { seat: slot, address, socket } = client
    const usage = this.#usage.get(address)
    // socket.io may deliver an event after the disconnect, when nothing would release the log any more.
    if (slot === null || usage === undefined || !this.#clients.has(client)) return refuse('not-joined')
    if (keeper === null || isListOnRoom(client, keeper)) return refuse('no-keeper')
    client.store ??= new StoreSession({
      room: slot.room,
      client: { address, emit: (event) => void socket.emit('store', event) },
      logs: keeper.logs,
      acquires: limits.acquires,
      bytes: (usage.storeBytes ??= new Throttle(limits.storeBytes)),
      isInRoom: (tab) => route(this.rooms, slot, tab) !== null,
      count: (counter, amount) => this.count(counter, amount),
    })
    return client.store.request(request)
  }

  /** A reader has the window of a holder, and shares its address's rate with holders. */
  async #peekWithinLimits(client: OpenSocket, request: PeekRequest | null): Promise<Answer<object>> {
    if (request === null) return refuse('malformed')
    const cost = windowCost({ type: 'read', ...request })
    const wait =
      client.peekBytes + cost > WINDOW_BYTES ? null : this.#chargeLookup(client, Math.max(cost, PEEK_COST_MIN))
    if (wait === null) return refuse('too-fast')
    client.peekBytes += cost
    if (wait > 0) await delay(wait, undefined, { ref: false })
    const answer = await this.peek(request)
    client.peekBytes -= cost
    this.count('store-peeks')
    if (answer.ok) this.#extendStay(client)
    return answer
  }

  async #deleteWithinLimits(client: OpenSocket, request: DeleteRequest | null): Promise<Answer<object>> {
    if (request === null) return refuse('malformed')
    const wait = client.pendingDeletes >= PENDING_DELETES_MAX ? null : this.#chargeLookup(client, KEEP_COST)
    if (wait === null) return refuse('too-fast')
    client.pendingDeletes++
    if (wait > 0) await delay(wait, undefined, { ref: false })
    const answer = await this.deleteRoom(request, client.address, client.access)
    client.pendingDeletes--
    if (answer.ok) this.#extendStay(client)
    return answer
  }

  /** A socket that never joins may stay while its requests succeed. */
  #extendStay(client: OpenSocket): void {
    if (client.seat === null && this.#clients.has(client)) client.joinTimer?.refresh()
  }

  /** Returns how long the request must wait, or null if its address is too far beyond its rate. */
  #chargeLookup({ address }: OpenSocket, cost: number): number | null {
    const usage = this.#usage.get(address)
    if (usage === undefined) return null
    const throttle = (usage.storeBytes ??= new Throttle(this.#options.limits.storeBytes))
    return throttle.charge(0) > DELAY_MAX ? null : throttle.charge(cost)
  }

  /**
   * Limits the pending Keep and Stop requests per room. The keeper handles them one at a time, and each may take
   * seconds.
   */
  async #queueKeep(client: OpenSocket, request: KeepRequest | DecisionRequest | null): Promise<Answer<object>> {
    if (client.seat === null) return this.#keep(client, request)
    const { room } = client.seat
    const pending = this.#pendingKeeps.get(room) ?? 0
    if (pending >= this.#options.limits.pendingKeeps) return refuse('too-fast')
    this.#pendingKeeps.set(room, pending + 1)
    try {
      return await this.#keep(client, request)
    } finally {
      const remaining = this.#pendingKeeps.get(room)! - 1
      if (remaining > 0) this.#pendingKeeps.set(room, remaining)
      else this.#pendingKeeps.delete(room)
    }
  }

  async #keep(client: OpenSocket, request: KeepRequest | DecisionRequest | null): Promise<Answer<object>> {
    const { keeper, limits } = this.#options
    const signals = take(client.signals, limits.signals, performance.now())
    if (signals === null) return refuse('too-fast')
    client.signals = signals
    if (request === null) return refuse('malformed')
    if (client.seat === null) return refuse('not-joined')
    if (keeper === null || isListOnRoom(client, keeper)) return refuse('no-keeper')
    const wait = this.#chargeLookup(client, KEEP_COST)
    if (wait === null) return refuse('too-fast')
    if (wait > 0) await delay(wait, undefined, { ref: false })
    const refusal = await keeper.keep(request, client.seat.room, client.address, client.access)
    const on = 'on' in request ? request.on : request.type === 'keep'
    this.#options.log('keep', { room: this.#anonymize(client.seat.room), on, refusal })
    return refusal === null ? { ok: true } : refuse(refusal)
  }

  #evict(stale: RoomSlot): void {
    const socket = this.#socketOf(stale)
    this.#virtualPeers.delete(stale.socket)
    this.count('replaced')
    socket?.emit('replaced')
    socket?.disconnect(true)
  }

  #close(client: OpenSocket): void {
    clearTimeout(client.joinTimer)
    this.#clients.delete(client)
    client.store?.close()
    client.unwatchKeeper?.()
    client.unwatchMarker?.()
    const usage = this.#usage.get(client.address)!
    usage.sockets -= 1
    if (usage.sockets === 0) this.#usage.delete(client.address)
    if (client.seat === null) return
    this.#options.neighbours?.left(client.seat)
    for (const other of leave(this.rooms, client.seat)) this.#emit(other, 'left', { tab: client.seat.tab })
    this.#options.log('left', { room: this.#anonymize(client.seat.room) })
  }

  /** Counts an event that the real client never sends, and disconnects the socket after too many. */
  #countMalformed(client: OpenSocket): void {
    client.malformed += 1
    if (client.malformed >= this.#options.limits.malformed) this.#disconnect(client, 'malformed')
  }

  #disconnect(client: OpenSocket, why: string): void {
    this.#reportDisconnect(why, client.address)
    client.socket.disconnect(true)
  }

  #reportDisconnect(why: string, address: string): void {
    this.count(`hung-up:${why}`)
    this.#options.log('hung-up', { why, address: this.#anonymize(address) })
  }

  /** Emits an event to a socket or virtual peer. Returns false if the recipient is gone. */
  #emit<E extends 'joined' | 'left' | 'signal'>(
    { socket: socketId }: Pick<RoomSlot, 'socket'>,
    event: E,
    payload: Parameters<ServerToClient[E]>[0],
  ): boolean {
    // Copy the bytes. A Buffer is a view: `slice` would not copy it, and while queued it would retain the whole chunk
    // that it was read from.
    const payloadCopy = 'bytes' in payload ? { ...payload, bytes: new Uint8Array(payload.bytes) } : payload
    const virtualPeer = this.#virtualPeers.get(socketId)
    if (virtualPeer !== undefined) {
      ;(virtualPeer[event] as (payload: unknown) => void)(payloadCopy)
      return true
    }
    const socket = this.#io.sockets.sockets.get(socketId)
    ;(socket?.emit as ((event: E, payload: unknown) => void) | undefined)?.call(socket, event, payloadCopy)
    return socket !== undefined
  }

  #socketOf(slot: RoomSlot): TabSocket | undefined {
    return this.#io.sockets.sockets.get(slot.socket)
  }

  /**
   * `peer` is the remote address. Pass it where known, because a request loses it once its TCP connection has closed.
   */
  #addressOf(request: IncomingMessage, peer = request.socket.remoteAddress ?? ''): string {
    const proxies = Number(this.#options.trustProxy)
    const forwarded = proxies > 0 ? forwardedAddress(request.headers['x-forwarded-for'], proxies) : null
    return addressKey(forwarded ?? peer)
  }
}

const refuse = (refusal: SignalingRefusal): { readonly ok: false; readonly refusal: SignalingRefusal } => ({
  ok: false,
  refusal,
})

/** A list's page would run a list's keeper on the room's log. Only such a page asks for a marker, in every release. */
const isListOnRoom = ({ seat: slot }: OpenSocket, keeper: ListKeeper): boolean =>
  slot?.markerId !== undefined && keeper.keepsRoom(slot.room)

function statusFor(client: OpenSocket, keeper: ListKeeper, status: KeepStatus): KeepStatus {
  if (isListOnRoom(client, keeper)) return { isRoom: true }
  return client.access === 'refused' && status.store ? { ...status, store: { ...status.store, rooms: false } } : status
}

const emitStatus = (client: OpenSocket, keeper: ListKeeper, status: KeepStatus): void =>
  void client.socket.emit('kept', statusFor(client, keeper, status))

function listenOn(http: HttpServer, admits: (request: IncomingMessage) => boolean): Io {
  return new Server(http, {
    serveClient: false,
    // Pages of other origins may use this server. Where the user's cookie counts, `Authorizer` checks their origin.
    cors: { origin: '*' },
    allowRequest(request, callback) {
      // `j` selects JSONP. A <script> sends no Origin, so any site could pass for the server's own (K51a).
      if (new URL(request.url ?? '', 'http://localhost').searchParams.has('j')) return callback('no-jsonp', false)
      return admits(request) ? callback(null, true) : callback(TOO_MANY_CONNECTIONS, false)
    },
    maxHttpBufferSize: FRAME_BYTES,
    // Signals are encrypted and hardly compress, and a compressor would buffer bytes that no limit accounts for.
    httpCompression: false,
    // A crashed tab is noticed within ten seconds.
    pingInterval: 5_000,
    pingTimeout: 5_000,
    // Includes a join's wait for a database that has to wake.
    connectTimeout: 10_000,
  })
}
