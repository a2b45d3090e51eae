/** A page's signaling client over a modelled socket: ordered, with latency, limited bandwidth and a ping timeout. */
import type { VirtualPeerSlot } from '../../../server/signaling/virtual-peers.ts'
import { SignalQueue } from '../../../shared/adapters/signal-queue.ts'
import type { Millis, TabId } from '../../../shared/host/ports.ts'
import type { SignalingEvents, StoreChannel } from '../../../shared/mesh/types.ts'
import type { SimPage } from '../../../shared/sim/page.ts'
import type { Simulation } from '../../../shared/sim/simulation.ts'
import { joined } from '../../keeper/memory-log.ts'
import { containsPlaintext } from './secret.ts'
import type { AppendStage, Backend, Endpoint, ServerSocket } from './server.ts'

/** A device's access to the server. */
export interface Route {
  server: Backend
  roundTrip: Millis
  /** In bytes per millisecond. At 0, messages wait. */
  up: number
  down: number
  /** If set, counts the bytes that are sent in each direction. */
  traffic?: { up: number; down: number }
}

interface SocketOwner {
  readonly simulation: Simulation
  reached(stage: AppendStage): void
}

interface Connection {
  readonly server: Endpoint
  readonly up: Pipe
  readonly down: Pipe
  readonly socket: ServerSocket
  seat: VirtualPeerSlot | null
}

/** The server's ping interval, and also its ping timeout. */
const PING: Millis = 5_000
const RECONNECT_AFTER: Millis = 300
/** The size of a message without its payload. */
const ENVELOPE_BYTES = 120

export class SimSocket {
  readonly store: StoreChannel = {
    request: (request) => this.#request(request),
    deliver: (from, bytes) => this.#events.signal(from, bytes),
    holder: null,
  }
  readonly #owner: SocketOwner
  readonly #page: SimPage
  readonly #route: Route
  readonly #signals: SignalQueue
  /** Set by `open`, before anything can arrive. */
  #events!: SignalingEvents
  readonly #unanswered = new Set<(answer: unknown) => void>()
  /** Set while the page considers itself connected. */
  #connection: Connection | null = null
  /** The server's log when it last granted it to this socket. */
  #granted: readonly Uint8Array[] = []
  #isClosed = false

  constructor(owner: SocketOwner, page: SimPage, route: Route) {
    this.#owner = owner
    this.#page = page
    this.#signals = new SignalQueue(page.clock, ({ to, bytes }) =>
      this.#send({ to, bytes }, ({ seat }) => seat?.signal(to, bytes)),
    )
    this.#route = route
  }

  open(events: SignalingEvents): void {
    this.#events = events
    this.#connectAfter(this.#route.roundTrip)
  }

  signal(to: TabId, bytes: Uint8Array): void {
    if (this.#connection === null) return
    if (to === this.store.holder?.keeper) this.store.holder.signal(bytes)
    else this.#signals.push({ to, bytes })
  }

  /** Closes the socket after what was sent. */
  close(): void {
    this.#send({}, ({ socket }) => socket.close())
    this.#isClosed = true
    this.#connection = null
  }

  /** Breaks the connection, and loses what is in flight. */
  reset(): void {
    this.#connection?.socket.close()
  }

  /** Checks the bytes from which a run of the keeper starts. */
  checkLog(bytes: Uint8Array): void {
    if (Buffer.compare(bytes, joined(this.#granted)) === 0) return
    this.#owner.simulation.fail("a run starts from the server's log", `${this.#page.name} has other bytes`)
  }

  async #request(request: object): Promise<unknown> {
    if (this.#connection === null) return null
    const isAppend = 'isCheckpoint' in request
    if (isAppend) this.#owner.reached('sent')
    return new Promise((resolve) => {
      this.#unanswered.add(resolve)
      this.#send(request, ({ server, socket, down }) => {
        void server.request(socket, request).then((answer) => {
          const { granted } = server
          this.#receive(down, answer, () => {
            if ('size' in answer) this.#granted = granted
            if (isAppend) this.#owner.reached('acknowledged')
            this.#unanswered.delete(resolve)
            resolve(answer)
          })
        })
      })
    })
  }

  #send(message: object, arrive: (connection: Connection) => void): void {
    const connection = this.#connection
    if (containsPlaintext(message)) {
      this.#owner.simulation.fail(
        'the server receives no plaintext',
        `${this.#page.name} sent {${Object.keys(message).join()}}`,
      )
    }
    if (this.#page.isAlive) connection?.up.send(message, () => connection.server.run(() => arrive(connection)))
  }

  #receive(down: Pipe, message: object, arrive: () => void): void {
    down.send(message, () => this.#page.deliver(() => this.#isClosed || arrive()))
  }

  #connectAfter(delay: Millis): void {
    this.#owner.simulation.after(delay, () => this.#page.deliver(() => this.#isClosed || this.#connect()))
  }

  #connect(server = this.#route.server.accept(), isPrepared = false): void {
    const { simulation } = this.#owner
    const [route, events] = [this.#route, this.#events]
    if (server === null) events.count('signaling:connect')
    if (server === null || route.up === 0 || route.down === 0) return this.#connectAfter(RECONNECT_AFTER)
    const preparing = isPrepared ? null : (server.prepareJoin?.() ?? null)
    if (preparing !== null) {
      void preparing.then((isUp) =>
        this.#page.deliver(() => this.#isClosed || this.#connect(isUp() ? server : null, true)),
      )
      return
    }
    const [up, down] = [new Pipe(simulation, route, 'up'), new Pipe(simulation, route, 'down')]
    const socket: ServerSocket = {
      address: this.#page.name,
      emit: (event) => this.#receive(down, event, () => this.store.holder?.event(event)),
      kept: (status) => this.#receive(down, status, () => events.kept?.(status)),
      close: () => this.#disconnect(connection),
    }
    const seat = server.takeSeat(this.#page.tab, {
      joined: ({ tab }) => this.#receive(down, {}, () => events.joined(tab)),
      left: ({ tab }) => this.#receive(down, {}, () => events.left(tab)),
      signal: (signal) => this.#receive(down, signal, () => events.signal(signal.from, signal.bytes)),
      replaced: () => socket.close(),
    })
    const connection: Connection = { server, up, down, socket, seat }
    server.sockets.add(socket)
    this.#receive(down, {}, () => {
      this.#connection = connection
      events.up(seat.joined)
    })
    this.#pingLater(connection)
  }

  /** As in socket.io, pings wait behind data. */
  #pingLater(connection: Connection): void {
    const { simulation } = this.#owner
    const timeout = simulation.after(2 * PING, () => this.#disconnect(connection))
    const handlePong = (): void => {
      timeout.run = null
      this.#pingLater(connection)
    }
    const ping = (): void => this.#receive(connection.down, {}, () => connection.up.send({}, handlePong))
    simulation.after(PING, () => connection.server.run(ping))
  }

  #disconnect(connection: Connection): void {
    const { simulation } = this.#owner
    const { server, socket, seat, up, down } = connection
    if (seat === null) return
    simulation.trace(this.#page.name, 'loses its socket')
    simulation.touch()
    connection.seat = null
    up.close()
    down.close()
    server.run(() => {
      server.disconnected(socket)
      seat.leave()
    })
    // A page that is cut off learns this only from its own timeout.
    const delay = this.#route.down === 0 ? PING / 2 : this.#route.roundTrip / 2
    simulation.after(delay, () => this.#page.deliver(() => this.#isClosed || this.#handleDown()))
  }

  #handleDown(): void {
    this.#signals.clear()
    if (this.#connection !== null) this.#events.down()
    this.#connection = null
    this.store.holder?.down()
    for (const resolve of this.#unanswered) resolve(null)
    this.#unanswered.clear()
    this.#connectAfter(RECONNECT_AFTER)
  }
}

const STALL_POLL: Millis = 100

/** One direction of a connection. */
class Pipe {
  readonly #simulation: Simulation
  readonly #route: Route
  readonly #direction: 'up' | 'down'
  readonly #queue: { readonly dueAt: Millis; readonly size: number; readonly arrive: () => void }[] = []
  #isClosed = false

  constructor(simulation: Simulation, route: Route, direction: 'up' | 'down') {
    this.#simulation = simulation
    this.#route = route
    this.#direction = direction
  }

  send(message: object, arrive: () => void): void {
    const size = ENVELOPE_BYTES + ('bytes' in message && message.bytes instanceof Uint8Array ? message.bytes.length : 0)
    if (this.#route.traffic !== undefined) this.#route.traffic[this.#direction] += size
    const dueAt = this.#simulation.now + this.#route.roundTrip / 2
    if (this.#queue.push({ dueAt, size, arrive }) === 1) this.#transmit()
  }

  close(): void {
    this.#isClosed = true
  }

  #transmit(): void {
    const simulation = this.#simulation
    const [next] = this.#queue
    if (next === undefined || this.#isClosed) return
    const rate = this.#route[this.#direction]
    if (rate === 0) return void simulation.after(STALL_POLL, () => this.#transmit())
    simulation.at(Math.max(next.dueAt, simulation.now) + next.size / rate, () => {
      if (this.#isClosed || this.#route[this.#direction] === 0) return this.#transmit()
      this.#queue.shift()
      this.#transmit()
      simulation.touch()
      next.arrive()
    })
  }
}
