/**
 * Signaling servers behind one address, which tell each other over Redis who sits where. A tab on another server is a resident here: it
 * takes a seat in its room, and what it hears is passed on. Only this file uses socket.io's adapter for Redis.
 */
import { createAdapter } from '@socket.io/redis-adapter'
import { Redis } from 'ioredis'
import { isKeeper } from '../../shared/mesh/tab-id.ts'
import type { JoinRequest, ServerToClient, RelayedSignal } from '../../shared/signaling.ts'
import type { Logger } from '../log.ts'
import type { ListKeeper, Seated } from './virtual-peers.ts'
import type { Rooms, Seat } from './rooms.ts'
import { KeeperRedundancy, type KeeperMessage, type KeepingServer } from './keeper-redundancy.ts'

/** A tab and its address, which limits count on all servers together. */
export interface Placed {
  readonly seat: Seat
  readonly address: string | null
}

type ServerNews =
  /** Said every second, with the number of changes told so far, and whether it keeps lists. A server that is silent for some seconds is gone. */
  | { readonly is: 'here'; readonly changes: number; readonly keeps: boolean; readonly key?: string | undefined }
  /** Asked by a new server, and by one that has missed a change, because Redis was away. The others answer with everybody. */
  | { readonly is: 'who' }
  | { readonly is: 'everybody'; readonly placed: readonly Placed[]; readonly changes: number }
  | { readonly is: 'seated'; readonly placed: Placed }
  | { readonly is: 'left'; readonly socket: string }
  | { readonly is: 'signal'; readonly to: string; readonly socket: string; readonly tab: string; readonly text: string }
  | KeeperMessage
type ServerMessage = ServerNews & { readonly from: string }

/** socket.io's server. */
interface Bus {
  adapter(adapter: ReturnType<typeof createAdapter>): unknown
  on(event: typeof EVENT, hear: (message: ServerMessage) => void): unknown
  /** Reaches all other servers. */
  serverSideEmit(event: typeof EVENT, message: ServerMessage): unknown
}

/** The switchboard. */
interface Board {
  readonly rooms: Rooms
  seat(request: JoinRequest, hears: ServerToClient, neighbours: null): Seated
  deliver(socket: string, signal: RelayedSignal): void
  count(what: string): void
}

interface Neighbour {
  heardAt: number
  /** How many of its changes are known here. */
  changes: number
  keeps: boolean
  /** See `KeepingServer`. */
  key?: string | undefined
  /** By the name that the other server has for its socket. */
  readonly seats: Map<string, NeighbourSeat>
}

interface NeighbourSeat extends Placed {
  /** Another server, or this one, had the tab in this seat. */
  readonly hasReplaced: boolean
  leave(): void
}

/** The adapter handles no errors. One of a command while Redis is away would end the process. */
class Connection extends Redis {
  override sendCommand(...sent: Parameters<Redis['sendCommand']>): unknown {
    const answer = super.sendCommand(...sent)
    Promise.resolve(answer).catch(() => {})
    return answer
  }
}

const CONNECTION = { lazyConnect: true, connectTimeout: 5_000 } as const
/** Nothing waits for Redis while it does not answer. Neighbours notice that they have missed something, and ask. */
const SPEAKER = { ...CONNECTION, enableOfflineQueue: false, commandTimeout: 2_000, socketTimeout: 2_000 } as const
const EVENT = 'neighbour'
const SAY_EVERY_MS = 1_000
const GONE_AFTER_MS = 4_000
/** How often it is checked that lists have two keepers, in rounds of the above. */
const KEEPERS_EVERY = 3
/** While so many bytes wait for Redis, signals for other servers are dropped. */
const BUFFERED_MAX = 8 * 1024 * 1024

export class RedisBridge {
  readonly #id = crypto.randomUUID()
  /** The connection on which other parts may count what all servers share. */
  readonly redis: Redis
  readonly #listener: Redis
  readonly #log: Logger
  readonly #others = new Map<string, Neighbour>()
  readonly #here = new Map<string, Placed>()
  #io: Bus | null = null
  #switchboard: Board | null = null
  #keeper: ListKeeper | null = null
  #keepers: KeeperRedundancy | null = null
  #rounds = 0
  #changes = 0
  #isEnding = false
  #timer: NodeJS.Timeout | undefined

  private constructor(redis: Redis, listener: Redis, log: Logger) {
    this.redis = redis
    this.#listener = listener
    this.#log = log
  }

  /** Rejects if Redis does not answer. If it is lost later, each server goes on with its own tabs until it is back. */
  static async connect(url: string, log: Logger): Promise<RedisBridge> {
    const [speaker, listener] = [new Connection(url, SPEAKER), new Connection(url, CONNECTION)]
    for (const connection of [speaker, listener]) connection.on('error', (error) => log('redis', { why: String(error) }))
    try {
      await Promise.all([speaker.connect(), listener.connect()])
    } catch (error) {
      for (const connection of [speaker, listener]) connection.disconnect()
      const { host } = new URL(url)
      throw new Error(`Redis at ${host} does not answer. REDIS_URL can name another one`, { cause: error })
    }
    return new RedisBridge(speaker, listener, log)
  }

  /** Called once, before any tab is seated. */
  begin(io: Bus, switchboard: Board, keeper: ListKeeper | null): void {
    this.#io = io
    this.#switchboard = switchboard
    // Channels ignore the database. Database 0 has the adapter's default name, as older servers have for all.
    const { db = 0 } = this.redis.options
    io.adapter(createAdapter(this.redis, this.#listener, db === 0 ? {} : { key: `socket.io-db${db}` }))
    io.on(EVENT, (message: ServerMessage) => this.#hear(message))
    this.#say({ is: 'who' })
    if (keeper !== null) this.keepWith(keeper, switchboard)
    this.#timer = setInterval(() => this.#look(), SAY_EVERY_MS)
  }

  /** Called once, by `begin` or later: the keeper's folder may become usable while the server runs. */
  keepWith(keeper: ListKeeper, switchboard: Board): void {
    this.#keeper = keeper
    this.#keepers = this.#keepersBeside(keeper, switchboard)
  }

  /** A tab of this server has taken a seat. */
  seated(placed: Placed): void {
    this.#here.set(placed.seat.socket, placed)
    this.#change({ is: 'seated', placed })
  }

  left({ socket }: Seat): void {
    if (this.#here.delete(socket) && !this.#isEnding) this.#change({ is: 'left', socket })
  }

  /** How many tabs of this address other servers have. */
  openFrom(address: string): number {
    let count = 0
    for (const { seats } of this.#others.values()) for (const seat of seats.values()) if (seat.address === address) count++
    return count
  }

  /**
   * The tabs of this server are about to connect to others. Nothing more is said, so that these keep the seats until the tabs have come,
   * or until the server has been silent for too long. Nobody in the rooms notices.
   */
  handOver(): void {
    this.#isEnding = true
    clearInterval(this.#timer)
  }

  /** Waits for nothing, because Redis may be away. */
  end(): void {
    this.handOver()
    for (const connection of [this.redis, this.#listener]) connection.disconnect()
  }

  #keepersBeside(keeper: ListKeeper, { rooms }: Board): KeeperRedundancy {
    const keepersIn = (room: string): number => [...(rooms.get(room)?.keys() ?? [])].filter(isKeeper).length
    const keeping = (): readonly KeepingServer[] => [...this.#others].flatMap(([id, { keeps, key }]) => (keeps ? [{ id, key }] : []))
    const keepers = new KeeperRedundancy({ redis: this.redis, keeper, keepersIn, keeping, send: (message) => this.#say(message) })
    void keepers.compareAll()
    for (const connection of [this.redis, this.#listener]) connection.on('ready', () => void keepers.compareAll())
    return keepers
  }

  #change(news: ServerNews): void {
    this.#changes += 1
    this.#say(news)
  }

  #say(message: ServerNews): void {
    this.#io?.serverSideEmit(EVENT, { ...message, from: this.#id })
  }

  #hear(message: ServerMessage): void {
    const { from } = message
    const other: Neighbour = this.#others.get(from) ?? { heardAt: 0, changes: 0, keeps: false, seats: new Map() }
    this.#others.set(from, other)
    other.heardAt = performance.now()
    switch (message.is) {
      case 'who':
        return this.#say({ is: 'everybody', placed: [...this.#here.values()], changes: this.#changes })
      case 'everybody':
        return this.#replace(from, other, message)
      case 'seated':
        other.changes += 1
        return this.#seat(from, other, message.placed)
      case 'left':
        other.changes += 1
        return this.#leave(other, message.socket)
      case 'signal':
        return message.to === this.#id ? this.#deliver(message) : undefined
      case 'decided':
        return void this.#keepers?.handle(message, from)
      case 'copy':
      case 'keep':
        return message.to === null || message.to === this.#id ? void this.#keepers?.handle(message, from) : undefined
      case 'here':
        other.keeps = message.keeps
        other.key = message.key
        return message.changes === other.changes ? undefined : this.#say({ is: 'who' })
    }
  }

  #replace(server: string, other: Neighbour, { placed, changes }: Extract<ServerNews, { is: 'everybody' }>): void {
    other.changes = changes
    const sockets = new Set(placed.map(({ seat }) => seat.socket))
    for (const socket of other.seats.keys()) if (!sockets.has(socket)) this.#leave(other, socket)
    for (const one of placed) this.#seat(server, other, one)
  }

  #deliver({ socket, tab, text }: Extract<ServerNews, { is: 'signal' }>): void {
    this.#switchboard?.deliver(socket, { from: tab, bytes: Buffer.from(text, 'base64') })
  }

  #seat(server: string, other: Neighbour, { seat, address }: Placed): void {
    const { room, tab, token, socket } = seat
    const before = this.#switchboard!.rooms.get(room)?.get(tab)
    // Two tabs have claimed one seat at the same moment. Each stays with its own server.
    if (other.seats.has(socket) || (before !== undefined && before.token !== token)) return
    const seated = this.#switchboard!.seat(
      { room, tab, token },
      {
        // Its own server tells it who comes and goes.
        joined() {},
        left() {},
        replaced() {},
        signal: (signal) => this.#forward(server, socket, signal),
      },
      null,
    )
    other.seats.set(socket, { seat, address, hasReplaced: before !== undefined, leave: () => seated.leave() })
    if (!isKeeper(tab)) this.#keeper?.entered(room, address)
  }

  #forward(server: string, socket: string, { from, bytes }: RelayedSignal): void {
    if (this.redis.stream.writableLength > BUFFERED_MAX) return this.#switchboard?.count('refused:redis-busy')
    // Redis carries JSON.
    this.#say({ is: 'signal', to: server, socket, tab: from, text: Buffer.from(bytes).toString('base64') })
  }

  #leave(other: Neighbour, socket: string): void {
    const left = other.seats.get(socket)
    other.seats.delete(socket)
    left?.leave()
    if (left?.hasReplaced === true) this.#seatAgain(left.seat)
  }

  /** A slow server may tell of a tab when that sits on another one already, and then that it has left. */
  #seatAgain({ room, tab }: Seat): void {
    if (this.#switchboard!.rooms.get(room)?.has(tab) === true) return
    for (const [server, other] of this.#others) {
      const still = [...other.seats.values()].find(({ seat }) => seat.room === room && seat.tab === tab)
      if (still === undefined) continue
      other.seats.delete(still.seat.socket)
      return this.#seat(server, other, still)
    }
  }

  #look(): void {
    this.#say({ is: 'here', changes: this.#changes, keeps: this.#keeper !== null, key: this.#keepers?.publicKey })
    if ((this.#rounds += 1) % KEEPERS_EVERY === 0) this.#keepers?.look()
    const now = performance.now()
    for (const [server, { heardAt }] of this.#others) if (now - heardAt > GONE_AFTER_MS) this.#lose(server)
  }

  /** Its tabs are on their way to another server. Their links to others stay up. */
  #lose(server: string): void {
    const other = this.#others.get(server)
    this.#others.delete(server)
    if (other === undefined) return
    this.#log('neighbour-lost', { tabs: other.seats.size })
    for (const socket of other.seats.keys()) this.#leave(other, socket)
  }
}
