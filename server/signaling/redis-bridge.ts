/**
 * Shares rooms between signaling servers behind one address, through Redis (N14). A tab on another server is a virtual
 * peer here: it occupies a room slot, and signals for it are forwarded.
 */
import type { MarkerStore } from '../../shared/marker-store.ts'
import { isKeeper } from '../../shared/mesh/tab-id.ts'
import type { JoinRequest, ServerToClient, RelayedSignal } from '../../shared/signaling.ts'
import type { Logger } from '../log.ts'
import type { ListKeeper, LogMessage, VirtualPeerSlot } from './virtual-peers.ts'
import type { RedisConnection } from './redis-connection.ts'
import type { Rooms, RoomSlot } from './rooms.ts'
import { KeeperRedundancy, type KeeperMessage, type KeepingServer } from './keeper-redundancy.ts'
import { MarkerReplication, type MarkerMessage } from './marker-replication.ts'

/** A tab's room slot and IP address. Per-address limits count the tabs on all servers. */
export interface AnnouncedSlot {
  readonly seat: RoomSlot
  readonly address: string | null
}

type ServerPayload =
  /**
   * A heartbeat, sent every second, with the number of slot changes announced so far and whether the server keeps
   * lists in a folder. A server that is silent for several seconds counts as gone.
   */
  | {
      readonly is: 'here'
      readonly changes: number
      readonly keeps: boolean
      readonly key?: string | undefined
      /** Without it, a server of 1.2.0 sends all its markers after each gap. */
      readonly comparesMarkers: true
    }
  /**
   * Sent by a new server, or by one that missed a change during a Redis outage. The server `to`, or else each
   * one, replies with `everybody`.
   */
  | { readonly is: 'who'; readonly to?: string }
  | { readonly is: 'everybody'; readonly placed: readonly AnnouncedSlot[]; readonly changes: number }
  | { readonly is: 'seated'; readonly placed: AnnouncedSlot }
  | { readonly is: 'left'; readonly socket: string }
  | { readonly is: 'signal'; readonly to: string; readonly socket: string; readonly tab: string; readonly text: string }
  | KeeperMessage
  | MarkerMessage
  | LogMessage
type ServerMessage = ServerPayload & { readonly from: string }

/** The part of `SocketServer` that the bridge uses. */
interface LocalServer {
  readonly rooms: Rooms
  readonly markers: MarkerStore
  seat(request: JoinRequest, listener: ServerToClient, neighbours: null): VirtualPeerSlot
  deliver(socket: string, signal: RelayedSignal): void
  count(counter: string): void
}

interface PeerServer {
  heardAt: number
  /** The number of that server's slot changes that were received here. */
  changes: number
  keeps: boolean
  /** See `KeepingServer`. */
  key?: string | undefined
  /** That server's tabs, by its own socket ids. */
  readonly seats: Map<string, RemoteSlot>
}

interface RemoteSlot extends AnnouncedSlot {
  /** True if this slot replaced one that the tab had on another server or on this one. */
  readonly hasReplaced: boolean
  leave(): void
}

const HEARTBEAT_INTERVAL_MS = 1_000
const SERVER_TIMEOUT_MS = 4_000
/** Check that lists have two keepers once in this many heartbeats. */
const KEEPERS_EVERY = 3
/** Signals for other servers are dropped while more than this many bytes are queued for Redis. */
const BUFFERED_MAX = 8 * 1024 * 1024

export class RedisBridge {
  readonly #id = crypto.randomUUID()
  readonly #connection: RedisConnection
  readonly #log: Logger
  readonly #peerServers = new Map<string, PeerServer>()
  readonly #localSlots = new Map<string, AnnouncedSlot>()
  #socketServer: LocalServer | null = null
  #keeper: ListKeeper | null = null
  #redundancy: KeeperRedundancy | null = null
  #markers: MarkerReplication | null = null
  #heartbeats = 0
  #changes = 0
  #hasAnsweredSinceHeartbeat = false
  #isShuttingDown = false
  #timer: NodeJS.Timeout | undefined

  /** During a Redis outage, each server keeps serving its own tabs. */
  constructor(connection: RedisConnection, log: Logger) {
    this.#connection = connection
    this.#log = log
  }

  /** The command connection, which rate limiters also use for counts that all servers share. */
  get redis(): RedisConnection['commands'] {
    return this.#connection.commands
  }

  /** True while Redis is up, but this server's tabs cannot meet those of the others. */
  get isCutOff(): boolean {
    return this.#connection.isCutOff
  }

  /** Starts the bridge. Call it once, before any tab joins. */
  begin(socketServer: LocalServer, keeper: ListKeeper | null): void {
    this.#socketServer = socketServer
    // Only this installation's servers publish on its channel.
    this.#connection.onMessage((message) => this.#handle(message as ServerMessage))
    this.#publish({ is: 'who' })
    this.#markers = new MarkerReplication(socketServer.markers, (message) => this.#publish(message))
    this.#markers.synchronize()
    this.#connection.onGapEnded(() => this.#markers?.synchronize())
    if (keeper !== null) this.attachKeeper(keeper, socketServer)
    this.#timer = setInterval(() => this.#tick(), HEARTBEAT_INTERVAL_MS)
  }

  /**
   * Attaches the keeper. Called once, by `begin` or later, because the keeper's folder may become usable while the
   * server runs.
   */
  attachKeeper(keeper: ListKeeper, socketServer: LocalServer): void {
    this.#keeper = keeper
    if (keeper.shared === null) this.#redundancy = this.#createRedundancy(keeper, socketServer)
  }

  /** True while another server keeps lists in a folder. */
  get hasFolderServer(): boolean {
    return [...this.#peerServers.values()].some(({ keeps }) => keeps)
  }

  sendLogMessage(message: LogMessage): void {
    this.#publish(message)
  }

  /** Announces that a tab on this server has joined a room. */
  joined(announcedSlot: AnnouncedSlot): void {
    this.#localSlots.set(announcedSlot.seat.socket, announcedSlot)
    this.#publishChange({ is: 'seated', placed: announcedSlot })
  }

  left({ socket }: RoomSlot): void {
    if (this.#localSlots.delete(socket) && !this.#isShuttingDown) this.#publishChange({ is: 'left', socket })
  }

  /** The number of tabs from this IP address on the other servers. */
  openFrom(address: string): number {
    let count = 0
    for (const { seats } of this.#peerServers.values()) {
      for (const slot of seats.values()) if (slot.address === address) count++
    }
    return count
  }

  /**
   * Stops announcing at shutdown, when this server's tabs are about to reconnect elsewhere. The other servers hold the
   * tabs' slots until the tabs arrive or this server times out, so peers see no `left` event.
   */
  handOver(): void {
    this.#isShuttingDown = true
    clearInterval(this.#timer)
    this.#markers?.close()
  }

  end(): void {
    this.handOver()
    this.#connection.end()
  }

  #createRedundancy(keeper: ListKeeper, { rooms }: LocalServer): KeeperRedundancy {
    const keepersIn = (room: string): number => [...(rooms.get(room)?.keys() ?? [])].filter(isKeeper).length
    const keepingServers = (): readonly KeepingServer[] =>
      [...this.#peerServers].flatMap(([id, { keeps, key }]) => (keeps && key !== undefined ? [{ id, key }] : []))
    const redundancy = new KeeperRedundancy({
      redis: this.redis,
      keeper,
      keepersIn,
      keeping: keepingServers,
      send: (message) => this.#publish(message),
    })
    void redundancy.compareAll()
    this.#connection.onReconnect(() => void redundancy.compareAll())
    return redundancy
  }

  #publishChange(payload: ServerPayload): void {
    this.#changes += 1
    this.#publish(payload)
  }

  #publish(message: ServerPayload): void {
    this.#connection.publish({ ...message, from: this.#id })
  }

  #handle(message: ServerMessage): void {
    const { from } = message
    if (from === this.#id) return undefined
    const peerServer: PeerServer = this.#peerServers.get(from) ?? {
      heardAt: 0,
      changes: 0,
      keeps: false,
      seats: new Map(),
    }
    this.#peerServers.set(from, peerServer)
    peerServer.heardAt = performance.now()
    switch (message.is) {
      case 'who':
        return this.#answerSlotsRequest(message.to)
      case 'everybody':
        return this.#replaceSlots(from, peerServer, message)
      case 'seated':
        peerServer.changes += 1
        return this.#addSlot(from, peerServer, message.placed)
      case 'left':
        peerServer.changes += 1
        return this.#removeSlot(peerServer, message.socket)
      case 'signal':
        return message.to === this.#id ? this.#deliver(message) : undefined
      case 'markers':
      case 'markers-wanted':
        return this.#markers?.handle(message, from)
      case 'markers-differ':
        return message.to === this.#id ? this.#markers?.handle(message, from) : undefined
      case 'log-wanted':
      case 'log-answer':
        return this.#keeper?.shared?.handle(message)
      case 'decided':
        return void this.#redundancy?.handle(message)
      case 'copy':
        return message.to === this.#id ? void this.#redundancy?.handle(message) : undefined
      case 'here':
        peerServer.keeps = message.keeps
        peerServer.key = message.key
        return message.changes === peerServer.changes ? undefined : this.#publish({ is: 'who', to: from })
    }
  }

  /** All servers that ask because of the same heartbeat receive the first answer. */
  #answerSlotsRequest(to: string | undefined): void {
    if (to !== undefined && (to !== this.#id || this.#hasAnsweredSinceHeartbeat)) return
    this.#hasAnsweredSinceHeartbeat = true
    this.#publish({ is: 'everybody', placed: [...this.#localSlots.values()], changes: this.#changes })
  }

  #replaceSlots(
    serverId: string,
    peerServer: PeerServer,
    { placed, changes }: Extract<ServerPayload, { is: 'everybody' }>,
  ): void {
    peerServer.changes = changes
    const sockets = new Set(placed.map(({ seat: slot }) => slot.socket))
    for (const socket of peerServer.seats.keys()) if (!sockets.has(socket)) this.#removeSlot(peerServer, socket)
    for (const slot of placed) this.#addSlot(serverId, peerServer, slot)
  }

  #deliver({ socket, tab, text }: Extract<ServerPayload, { is: 'signal' }>): void {
    this.#socketServer?.deliver(socket, { from: tab, bytes: Buffer.from(text, 'base64') })
  }

  #addSlot(serverId: string, peerServer: PeerServer, { seat: slot, address }: AnnouncedSlot): void {
    const { room, tab, token, socket } = slot
    const previous = this.#socketServer!.rooms.get(room)?.get(tab)
    // Skip a known slot. If two tabs claimed the same tab id at the same moment, each stays on its own server only.
    if (peerServer.seats.has(socket) || (previous !== undefined && previous.token !== token)) return
    const virtualPeer = this.#socketServer!.seat(
      { room, tab, token },
      {
        // The tab's own server notifies it of joins and leaves.
        joined() {},
        left() {},
        replaced() {},
        signal: (signal) => this.#forward(serverId, socket, signal),
      },
      null,
    )
    peerServer.seats.set(socket, {
      seat: slot,
      address,
      hasReplaced: previous !== undefined,
      leave: () => virtualPeer.leave(),
    })
    if (isKeeper(tab)) this.#keeper?.shared?.keeperMoved(room)
    else this.#keeper?.entered(room, address)
  }

  #forward(serverId: string, socket: string, { from, bytes }: RelayedSignal): void {
    if (this.redis.stream.writableLength > BUFFERED_MAX) return this.#socketServer?.count('refused:redis-busy')
    // Base64, because Redis messages are JSON.
    this.#publish({ is: 'signal', to: serverId, socket, tab: from, text: Buffer.from(bytes).toString('base64') })
  }

  #removeSlot(peerServer: PeerServer, socket: string): void {
    const slot = peerServer.seats.get(socket)
    peerServer.seats.delete(socket)
    slot?.leave()
    if (slot !== undefined && isKeeper(slot.seat.tab)) this.#keeper?.shared?.keeperMoved(slot.seat.room)
    if (slot?.hasReplaced === true) this.#restoreSlot(slot.seat)
  }

  /**
   * Restores a tab's slot on the server where it really is. A slow server may announce a tab that has already moved to
   * another server, and then announce that it left.
   */
  #restoreSlot({ room, tab }: RoomSlot): void {
    if (this.#socketServer!.rooms.get(room)?.has(tab) === true) return
    for (const [serverId, peerServer] of this.#peerServers) {
      const remoteSlot = [...peerServer.seats.values()].find(({ seat: slot }) => slot.room === room && slot.tab === tab)
      if (remoteSlot === undefined) continue
      peerServer.seats.delete(remoteSlot.seat.socket)
      return this.#addSlot(serverId, peerServer, remoteSlot)
    }
  }

  #tick(): void {
    this.#hasAnsweredSinceHeartbeat = false
    this.#connection.publishHeartbeat({
      is: 'here',
      from: this.#id,
      changes: this.#changes,
      keeps: this.#redundancy !== null,
      key: this.#redundancy?.publicKey,
      comparesMarkers: true,
    } satisfies ServerMessage)
    if ((this.#heartbeats += 1) % KEEPERS_EVERY === 0) this.#redundancy?.tick()
    const now = performance.now()
    for (const [serverId, { heardAt }] of this.#peerServers) {
      if (now - heardAt > SERVER_TIMEOUT_MS) this.#dropServer(serverId)
    }
  }

  /**
   * Removes the tabs of a server that has timed out. They are reconnecting to another server, and their peer
   * connections stay up.
   */
  #dropServer(serverId: string): void {
    const peerServer = this.#peerServers.get(serverId)
    this.#peerServers.delete(serverId)
    if (peerServer === undefined) return
    this.#log('neighbour-lost', { tabs: peerServer.seats.size })
    for (const socket of peerServer.seats.keys()) this.#removeSlot(peerServer, socket)
  }
}
