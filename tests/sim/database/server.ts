/**
 * One of two servers on a database, from its start to its end. It runs the real `LogLock`, `Hold`, `RemoteProbes` and
 * `PollPause`, wired as in keeper.ts and postgres-store.ts, and checks that a displaced holder confirms nothing (K61).
 */
import { refusalOf } from '../../../server/keeper/encrypted/hold.ts'
import { LogLock } from '../../../server/keeper/encrypted/log-lock.ts'
import { RemoteProbes } from '../../../server/keeper/encrypted/remote-probes.ts'
import { PollPause } from '../../../server/keeper/postgres/poll-pause.ts'
import type { VirtualPeerSlot } from '../../../server/signaling/virtual-peers.ts'
import type { Millis, TabId } from '../../../shared/host/ports.ts'
import { readStoreRequest, type HolderRequest } from '../../../shared/keeper/encrypted/protocol.ts'
import { STOP_WITHIN } from '../../../shared/keeper/headless-member.ts'
import type { Answer, KeepStatus, ServerToClient } from '../../../shared/signaling.ts'
import { WALL_ORIGIN } from '../../../shared/sim/clock.ts'
import type { Prng } from '../../../shared/sim/prng.ts'
import {
  statusOf,
  takeSeat,
  type Endpoint,
  type Seats,
  type ServerOwner,
  type ServerSocket,
} from '../encrypted/server.ts'
import type { Row, SimDatabase } from './database.ts'
import { SimDecisions } from './decisions.ts'
import { SimLogs, type LogSettings } from './logs.ts'
import { CHECK_EVERY, ServerProcess } from './process.ts'

const WAKING_JOIN_WAIT_MAX: Millis = 8_000

export const FENCED = 'a displaced holder confirms nothing'

interface Platform extends LogSettings {
  readonly owner: ServerOwner
  readonly database: SimDatabase
  readonly keepsRooms: boolean
  readonly losesProbes: boolean
  readonly prng: Prng
  readonly pauseAfter: Millis
  /** Called when a server's polls pause. */
  paused(): void
  /** Runs `receive` in the other server, if there is a Redis. */
  publish(from: DatabaseServer, receive: (other: DatabaseServer) => void): void
}

export class DatabaseServer implements Endpoint {
  readonly name: string
  readonly process: ServerProcess
  readonly decisions: SimDecisions
  readonly sockets = new Set<ServerSocket>()
  isClosing = false
  /** True from the pause of its polls until it has caught up (K65). */
  isPaused = false
  /** The socket that got this server's last grant. */
  holderSocket: ServerSocket | null = null
  readonly #platform: Platform
  readonly #seats: Seats
  readonly #ownSeats = new Set<VirtualPeerSlot>()
  readonly #probes: RemoteProbes
  readonly #logs: SimLogs
  readonly #pause: PollPause
  /** The signals that arrived after their holder's displacement. */
  readonly #lateSignals = new WeakMap<Uint8Array, string>()
  #lock: LogLock
  /** Null until the database has answered. */
  #cached: { readonly row: Row; readonly query: number } | null = null
  #queries = 0
  #reported = ''

  constructor(name: string, platform: Platform, seats: Seats) {
    const { owner, database } = platform
    const process = new ServerProcess(owner.simulation, database)
    this.name = name
    this.process = process
    this.#platform = platform
    this.#seats = seats
    this.#probes = new RemoteProbes({
      clock: process,
      send: (message) => {
        if (!platform.losesProbes) platform.publish(this, (other) => void other.#probes.handle(message))
      },
      probe: (_, holder, isHidden) => (this.#logs.held?.holder === holder ? this.#lock.defend(isHidden) : null),
    })
    this.#logs = new SimLogs(owner, platform, process, this.#probes, platform.prng)
    this.#pause = new PollPause({
      now: () => process.now(),
      pauseAfter: platform.pauseAfter,
      catchUp: async () => {
        await process.read()
        this.isPaused = false
        this.poll(platform.pauseAfter + CHECK_EVERY)
      },
    })
    this.poll(platform.pauseAfter)
    this.decisions = new SimDecisions(owner, process, {
      refresh: () => this.#refresh(),
      closeLog: (timeout) => this.#closeLog(timeout),
    })
    this.#lock = this.#newLock()
  }

  get keeper(): TabId | null {
    return this.#lock.keeper
  }

  get granted(): readonly Uint8Array[] {
    return this.#logs.granted
  }

  run(event: () => void): void {
    this.process.run(event)
  }

  prepareJoin(): Promise<() => boolean> | null {
    if (!this.isPaused) return null
    const { simulation } = this.#platform.owner
    const isUp = (): boolean => this.process.state === 'running' && !this.isClosing
    this.#pause.use()
    simulation.touch()
    // The timer is not the process's, because a tab also notices that the process has died.
    const timedOut = new Promise((resolve) => simulation.after(WAKING_JOIN_WAIT_MAX, () => resolve(simulation.touch())))
    return Promise.race([this.#refresh().catch(() => this.poll(CHECK_EVERY)), timedOut]).then(() => isUp)
  }

  /** A tab's join, which reads the row first if the database answers at once. */
  takeSeat(tab: TabId, listener: ServerToClient): VirtualPeerSlot {
    const { database } = this.#platform
    this.#pause.use()
    if (database.isUp && !this.isPaused) this.#handleRow(database.row, ++this.#queries)
    else this.poll(this.isPaused ? 0 : CHECK_EVERY)
    return this.#takeSeat(tab, listener)
  }

  async request(socket: ServerSocket, value: object): Promise<Answer<object>> {
    const request = readStoreRequest(value)
    if (request === null) throw new Error('a tab sent a malformed request')
    if (request.type === 'keep' || request.type === 'stop') return this.decisions.decide(request)
    if (request.type === 'alive') return this.#lock.request(socket, request)
    if (request.type !== 'acquire') return this.#checkedRequest(socket, request)
    if (!this.#keeps || this.isClosing) return { ok: false, refusal: 'not-here' }
    const answer = await this.#lock.acquire(socket, request)
    if (answer.ok) this.holderSocket = socket
    return answer
  }

  disconnected(socket: ServerSocket): void {
    this.sockets.delete(socket)
    this.#lock.disconnected(socket)
    if (this.sockets.size > 0) return
    this.#pause.use()
    this.poll(this.#platform.pauseAfter + CHECK_EVERY)
  }

  /** Reads the row after `delay`, and again until that succeeds, unless the polls pause. */
  poll(delay: Millis): void {
    this.process
      .sleep(delay)
      .then(() => this.#pollUnlessPaused())
      .catch(() => this.poll(CHECK_EVERY))
  }

  /** Releases the log, as before a graceful exit. */
  close(): Promise<void> {
    this.isClosing = true
    return this.#closeLog(0)
  }

  /** Statements that were sent still run. The other server sees this one's seats for `noticedAfter`. */
  kill(noticedAfter: Millis): void {
    const { simulation } = this.#platform.owner
    simulation.trace(this.name, 'ends')
    this.process.state = 'dead'
    for (const socket of this.sockets) socket.close()
    simulation.after(noticedAfter, () => {
      for (const seat of this.#ownSeats) seat.leave()
    })
  }

  get #keeps(): boolean {
    return this.#cached?.row.disk.decision?.on === true
  }

  get #status(): KeepStatus {
    if (this.#cached === null) return { noFolder: true }
    const { disk, hold } = this.#cached.row
    const keeper = this.keeper ?? (hold !== null && this.#seats.has(hold.holder) ? hold.holder : null)
    const { store, decidedAt } = statusOf(disk, keeper, this.#platform.keepsRooms)
    return { ...(decidedAt !== undefined && { decidedAt }), store: { ...store!, onlyEncrypted: true } }
  }

  async #checkedRequest(socket: ServerSocket, request: HolderRequest): Promise<Answer<object>> {
    const displacement = this.#logs.held?.displacement ?? null
    if (displacement !== null && request.type === 'signal') this.#lateSignals.set(request.bytes, displacement)
    const answer = await this.#lock.request(socket, request)
    const isConfirmed = answer.ok && (request.type === 'append' || request.type === 'barrier')
    if (displacement !== null && isConfirmed) this.#fail(`confirmed a request of type ${request.type}`, displacement)
    return answer
  }

  #fail(what: string, displacement: string): void {
    this.#platform.owner.simulation.fail(FENCED, `${this.name} ${what} that it received after ${displacement}`)
  }

  #takeSeat(tab: TabId, listener: ServerToClient): VirtualPeerSlot {
    const deferred: ServerToClient = {
      joined: (event) => this.run(() => listener.joined(event)),
      left: (event) => this.run(() => listener.left(event)),
      signal: (event) => this.run(() => listener.signal(event)),
      replaced: () => this.run(() => listener.replaced()),
    }
    const taken = takeSeat(this.#seats, tab, deferred, this.#status)
    const seat = {
      ...taken,
      leave: () => {
        if (this.#ownSeats.delete(seat)) taken.leave()
      },
    }
    this.#ownSeats.add(seat)
    return seat
  }

  #seatKeeper(keeper: TabId, listener: ServerToClient): VirtualPeerSlot {
    const taken = this.#takeSeat(keeper, listener)
    const announce = (): void => this.#platform.publish(this, (other) => other.#handleKeeperMoved())
    const seat: VirtualPeerSlot = {
      joined: taken.joined,
      signal: (to, bytes) => {
        const displacement = this.#lateSignals.get(bytes)
        if (displacement !== undefined) this.#fail('forwarded a signal', displacement)
        taken.signal(to, bytes)
      },
      leave: () => {
        this.#ownSeats.delete(seat)
        taken.leave()
        announce()
      },
    }
    this.#ownSeats.add(seat)
    announce()
    return seat
  }

  #handleKeeperMoved(): void {
    this.#report()
    this.poll(0)
  }

  async #pollUnlessPaused(): Promise<void> {
    if (this.#pause.shouldPoll(this.sockets.size > 0 || this.#logs.held !== null)) await this.#refresh()
    else if (!this.isPaused) {
      this.#platform.owner.simulation.trace(this.name, 'pauses its polls')
      this.isPaused = true
      this.#cached = null
      this.#reported = ''
      this.#platform.paused()
    }
  }

  async #refresh(): Promise<Row> {
    await this.#pause.caughtUp()
    const query = ++this.#queries
    this.#handleRow(await this.process.read(), query)
    return this.#cached!.row
  }

  #handleRow(row: Row, query: number): void {
    if (query < (this.#cached?.query ?? 0)) return
    this.#cached = { row, query }
    if (this.#logs.held !== null && row.hold !== this.#logs.held) this.#lock.verify()
    this.#report()
    if (!this.#keeps && !this.#lock.isIdle) void this.#closeLog(STOP_WITHIN)
  }

  #report(): void {
    const status = this.#status
    const [before, now] = [this.#reported, JSON.stringify(status)]
    if (now === before) return
    this.#reported = now
    this.#platform.owner.simulation.trace(this.name, `reports ${now}`)
    for (const socket of this.sockets) socket.kept(status)
  }

  async #closeLog(timeout: Millis): Promise<void> {
    const lock = this.#lock
    await lock.close(timeout)
    if (this.#lock === lock) this.#lock = this.#newLock()
  }

  #newLock(): LogLock {
    return new LogLock({
      clock: this.process,
      wallTime: () => WALL_ORIGIN + this.process.now(),
      openLog: async (request) => (this.#keeps ? this.#logs.open(request).catch(refusalOf) : 'not-here'),
      takeSeat: (keeper, listener) => this.#seatKeeper(keeper, listener),
      changed: () => this.#report(),
    })
  }
}
