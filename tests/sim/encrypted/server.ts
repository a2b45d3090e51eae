/** A signaling server with one room. It runs the real `LogLock`. Its disk, its seats, Keep and Stop are modelled. */
import type { OpenLog } from '../../../server/keeper/encrypted/hold.ts'
import { LogLock } from '../../../server/keeper/encrypted/log-lock.ts'
import type { StoreClient, VirtualPeerSlot } from '../../../server/signaling/virtual-peers.ts'
import type { Millis, TabId } from '../../../shared/host/ports.ts'
import { decideOn, type KeepDecision } from '../../../shared/keeper/decision.ts'
import {
  LOG_BYTES_MAX,
  readStoreRequest,
  type AppendRequest,
  type DecisionRequest,
} from '../../../shared/keeper/encrypted/protocol.ts'
import { STOP_WITHIN } from '../../../shared/keeper/headless-member.ts'
import type { Answer, KeepStatus, ServerToClient, SignalingRefusal } from '../../../shared/signaling.ts'
import { WALL_ORIGIN } from '../../../shared/sim/clock.ts'
import type { Simulation } from '../../../shared/sim/simulation.ts'
import { joined } from '../../keeper/memory-log.ts'

export interface ServerDisk {
  readonly decision: KeepDecision | null
  readonly records: readonly Uint8Array[]
  /** The keeper's declaration with the last record (K54b). */
  readonly isUnused?: boolean
}

/** The server's end of a socket. */
export interface ServerSocket extends StoreClient {
  kept(status: KeepStatus): void
  close(): void
}

/** How far an append has come. */
export type AppendStage = 'sent' | 'received' | 'durable' | 'acknowledged'

export interface ServerOwner {
  readonly isFull?: boolean
  readonly simulation: Simulation
  reached(stage: AppendStage): void
  /** Runs the deletion of the log after a Stop. */
  erase(deletion: () => void): void
  /** Called after each record is stored. */
  appended?(disk: ServerDisk): void
}

export type Seats = Map<TabId, ServerToClient>

/** The server process that a socket is connected to. */
export interface Endpoint extends Pick<SimServer, 'sockets' | 'takeSeat' | 'request' | 'disconnected'> {
  /** The log, when a grant is answered. */
  readonly granted: readonly Uint8Array[]
  /** What a join has to wait for, if anything. It resolves to a test of whether the server still runs. */
  prepareJoin?(): Promise<() => boolean> | null
  /** Runs an event in the process, once that is not frozen. */
  run(event: () => void): void
}

/** What devices connect to: one server with a folder, or two with a database. */
export interface Backend
  extends
    Pick<SimServer, 'disk' | 'history' | 'seats' | 'keeps' | 'keeper' | 'decideInTurn' | 'kill' | 'start' | 'heal'>,
    Pick<SimServer, 'writeTime' | 'keepsRooms' | 'maxSize'>,
    Readonly<Pick<SimServer, 'isRunning' | 'grants' | 'sockets' | 'status'>> {
  nextWrite: SimServer['nextWrite'] | 'late'
  /** How long visitors have had to wait for a suspended database, in total. */
  readonly wakingTime?: Millis
  /** The server for a new connection. Null if none runs. */
  accept(): Endpoint | null
}

export class SimServer implements Backend, Endpoint {
  disk: ServerDisk = { decision: null, records: [] }
  /** Every earlier state of the disk. */
  readonly history: ServerDisk[] = []
  readonly sockets = new Set<ServerSocket>()
  readonly seats: Seats
  isRunning = true
  writeTime: Millis = 2
  /** The next write reports a failure, although it may be stored. */
  nextWrite: 'lost' | 'stored' | null = null
  /** The operator lets the server keep rooms. */
  keepsRooms = false
  /** The length in bytes beyond which appends are refused. */
  maxSize = LOG_BYTES_MAX
  /** How many times the log was opened for a holder. */
  grants = 0
  readonly #owner: ServerOwner
  #lock: LogLock
  #deciding: Promise<unknown> = Promise.resolve()
  #kills = 0

  /** Servers that share `seats` look like one server that grants its log twice. */
  constructor(owner: ServerOwner, seats: Seats = new Map()) {
    this.#owner = owner
    this.seats = seats
    this.#lock = this.#newLock()
  }

  get keeps(): boolean {
    return this.disk.decision?.on === true
  }

  get keeper(): TabId | null {
    return this.#lock.keeper
  }

  get status(): KeepStatus {
    return statusOf(this.disk, this.keeper, this.keepsRooms)
  }

  get granted(): readonly Uint8Array[] {
    return this.disk.records
  }

  accept(): Endpoint | null {
    return this.isRunning ? this : null
  }

  run(event: () => void): void {
    event()
  }

  /** All its faults end by themselves. */
  heal(): void {}

  takeSeat(tab: TabId, listener: ServerToClient): VirtualPeerSlot {
    return takeSeat(this.seats, tab, listener, this.status)
  }

  async request(socket: ServerSocket, value: object): Promise<Answer<object>> {
    const request = readStoreRequest(value)
    if (request === null) throw new Error('a tab sent a malformed request')
    if (request.type === 'keep' || request.type === 'stop') return this.decideInTurn(request)
    if (request.type !== 'acquire') return this.#lock.request(socket, request)
    return this.keeps ? this.#lock.acquire(socket, request) : { ok: false, refusal: 'not-here' }
  }

  /** Takes a tab's Keep or Stop, or the operator's Stop. */
  decideInTurn(request: DecisionRequest): Promise<Answer<object>> {
    const answer = this.#deciding.then(() => this.#decide(request))
    this.#deciding = answer
    return answer
  }

  disconnected(socket: ServerSocket): void {
    this.sockets.delete(socket)
    this.#lock.disconnected(socket)
  }

  /** Ends the process. A write in progress is lost. */
  kill(): void {
    const { keeper } = this
    this.#owner.simulation.trace('server', 'is killed')
    this.isRunning = false
    this.#kills++
    this.#lock = this.#newLock()
    this.#deciding = Promise.resolve()
    for (const socket of this.sockets) socket.close()
    if (keeper !== null) unseat(this.seats, keeper)
  }

  start(): void {
    this.isRunning = true
    if (!this.keeps) this.#deleteLog()
  }

  async #decide(request: DecisionRequest): Promise<Answer<object>> {
    const { simulation } = this.#owner
    // A room's Keep overrules no decision (K51d).
    if (request.type === 'keep' && request.isRoom === true && this.disk.decision !== null) {
      return this.keeps ? { ok: true } : { ok: false, refusal: 'no-keeper' }
    }
    if (request.type === 'keep' && this.#owner.isFull === true) return { ok: false, refusal: 'too-many-lists' }
    const decision = decideOn({ ...request, on: request.type === 'keep' }, this.disk.decision, simulation.now)
    if (decision === null) return { ok: true }
    simulation.trace('server', `stores a ${request.type}`)
    this.#store({
      decision,
      records: request.type === 'keep' && !this.keeps ? [request.checkpoint] : this.disk.records,
    })
    this.#announce()
    if (request.type === 'stop') {
      await this.#lock.close(STOP_WITHIN)
      this.#lock = this.#newLock()
      this.#deleteLog()
    }
    return { ok: true }
  }

  #deleteLog(): void {
    this.#owner.erase(() => this.#store({ ...this.disk, records: [] }))
  }

  #store(disk: ServerDisk): void {
    this.history.push(this.disk)
    this.disk = disk
  }

  #announce(): void {
    this.#owner.simulation.trace('server', `reports ${JSON.stringify(this.status)}`)
    for (const socket of this.sockets) socket.kept(this.status)
  }

  #newLock(): LogLock {
    return new LogLock({
      clock: { now: () => this.#owner.simulation.now, wake: (at, callback) => this.#wake(at, callback) },
      wallTime: () => WALL_ORIGIN + this.#owner.simulation.now,
      openLog: async () => this.#openLog(++this.grants),
      takeSeat: (keeper, listener) => {
        const [seat, grant] = [this.takeSeat(keeper, listener), this.grants]
        const signal = (to: TabId, bytes: Uint8Array): void => {
          this.#checkFence(grant, 'forwarded a signal')
          seat.signal(to, bytes)
        }
        return { ...seat, signal }
      },
      changed: () => this.#announce(),
    })
  }

  #openLog(grant: number): OpenLog {
    const log = joined(this.disk.records)
    const incomplete: Uint8Array[] = []
    const append = async (parts: readonly AppendRequest[]): Promise<SignalingRefusal | null> => {
      this.#owner.reached('received')
      await this.#sleep(this.writeTime)
      const failure = this.nextWrite
      this.nextWrite = null
      if (failure === 'lost') return 'not-stored'
      this.#checkFence(grant, 'stored a record')
      for (const { bytes, more, isCheckpoint, isUnused = false } of parts) {
        incomplete.push(bytes)
        if (more) continue
        const records = [...(isCheckpoint ? [] : this.disk.records), joined(incomplete.splice(0))]
        if (records.reduce((size, { length }) => size + length, 0) > this.maxSize) return 'too-large'
        this.#store({ ...this.disk, records, isUnused })
        this.#owner.appended?.(this.disk)
      }
      this.#owner.reached('durable')
      await this.#sleep(0)
      if (failure === 'stored') throw new Error('the sync failed')
      return null
    }
    const read = (offset: number, length: number): Promise<Uint8Array> =>
      this.#sleep(1).then(() => log.slice(offset, offset + length))
    return { size: log.length, maxSize: this.maxSize, read, append, close() {} }
  }

  #checkFence(grant: number, what: string): void {
    if (grant === this.grants) return
    this.#owner.simulation.fail(
      'earlier holders are fenced',
      `the server ${what} of grant ${grant} after grant ${this.grants}`,
    )
  }

  #sleep(duration: Millis): Promise<void> {
    return new Promise((resolve) => this.#wake(this.#owner.simulation.now + duration, resolve))
  }

  /** Timers die with the process. */
  #wake(at: Millis, callback: () => void): () => void {
    const { simulation } = this.#owner
    const kills = this.#kills
    const event = simulation.at(at, () => {
      simulation.touch()
      if (kills === this.#kills) callback()
    })
    return () => void (event.run = null)
  }
}

export function statusOf({ decision }: ServerDisk, keeper: TabId | null, keepsRooms: boolean): KeepStatus {
  const keeps = decision?.on === true
  return {
    ...(!keeps && { keeps }),
    ...(decision !== null && { decidedAt: decision.at }),
    store: { keeps, ...(keeper !== null && { keeper }), ...(keepsRooms && { rooms: true }) },
  }
}

export function takeSeat(seats: Seats, tab: TabId, listener: ServerToClient, status: KeepStatus): VirtualPeerSlot {
  seats.get(tab)?.replaced()
  // A frozen or killed server does not give up the seat itself.
  unseat(seats, tab)
  const tabs = [...seats.keys()]
  for (const other of seats.values()) other.joined({ tab })
  seats.set(tab, listener)
  return {
    joined: { tabs, ice: [], ...status },
    signal: (to, bytes) => seats.get(to)?.signal({ from: tab, bytes }),
    leave: () => {
      if (seats.get(tab) === listener) unseat(seats, tab)
    },
  }
}

function unseat(seats: Seats, tab: TabId): void {
  if (seats.delete(tab)) for (const other of seats.values()) other.left({ tab })
}
