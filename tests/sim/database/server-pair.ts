/** Two servers behind a load balancer, with one database and perhaps a Redis (K60). To a workload they look like one. */
import type { Millis, TabId } from '../../../shared/host/ports.ts'
import { LOG_BYTES_MAX, type DecisionRequest } from '../../../shared/keeper/encrypted/protocol.ts'
import type { Answer, KeepStatus } from '../../../shared/signaling.ts'
import type { Prng } from '../../../shared/sim/prng.ts'
import {
  SimServer,
  statusOf,
  type Backend,
  type Seats,
  type ServerDisk,
  type ServerOwner,
  type ServerSocket,
} from '../encrypted/server.ts'
import { SimDatabase } from './database.ts'
import { SimDecisions } from './decisions.ts'
import type { LogSettings } from './logs.ts'
import { CHECK_EVERY, ServerProcess } from './process.ts'
import { DatabaseServer } from './server.ts'

/** Seeds from here on have two servers and a database, so that the lower ones keep their runs. */
export const FIRST_DATABASE_SEED = 1_000_000

const REDIS_LATENCY: Millis = 1
/** The other server misses a killed one's heartbeats after this long. */
const GONE_AFTER: Millis = 3_000

export const backendOf = (owner: ServerOwner): Backend =>
  owner.simulation.options.seed < FIRST_DATABASE_SEED ? new SimServer(owner) : new ServerPair(owner)

export class ServerPair implements Backend {
  readonly owner: ServerOwner
  readonly database: SimDatabase
  readonly hasRedis: boolean
  /** With Redis, those of both servers. */
  readonly seats: Seats = new Map()
  nextWrite: LogSettings['nextWrite'] = null
  keepsRooms = false
  maxSize = LOG_BYTES_MAX
  losesProbes = false
  /** The server that gets new connections. Without Redis there always is one, because tabs meet only on one server. */
  preferred: DatabaseServer | null = null
  readonly prng: Prng
  readonly pauseAfter: Millis
  readonly #servers: DatabaseServer[]
  readonly #cures = new Set<() => void>()

  constructor(owner: ServerOwner) {
    const { simulation } = owner
    this.owner = owner
    this.prng = simulation.prng('database')
    this.hasRedis = this.prng.chance(0.7)
    this.pauseAfter = this.prng.pick([0, 2_000, 15_000])
    this.database = new SimDatabase(simulation, this.prng, () => {
      for (const server of this.#servers) server.poll(this.prng.between(0, CHECK_EVERY))
    })
    this.#servers = [this.#newServer(0), this.#newServer(1)]
  }

  get disk(): ServerDisk {
    return this.database.row.disk
  }

  set disk(disk) {
    this.database.restore(disk)
  }

  get writeTime(): Millis {
    return this.database.writeTime
  }

  set writeTime(time) {
    this.database.writeTime = time
  }

  get history(): ServerDisk[] {
    return this.database.history
  }

  get grants(): number {
    return this.database.grants
  }

  get wakingTime(): Millis {
    return this.database.wakingTime
  }

  get keeps(): boolean {
    return this.disk.decision?.on === true
  }

  /** That of the latest grant, if it is seated. */
  get keeper(): TabId | null {
    return this.#holding?.keeper ?? null
  }

  get status(): KeepStatus {
    return statusOf(this.disk, this.keeper, this.keepsRooms)
  }

  get sockets(): Set<ServerSocket> {
    return new Set(this.#servers.flatMap(({ process, sockets }) => (process.state === 'dead' ? [] : [...sockets])))
  }

  get isRunning(): boolean {
    return this.#available.length > 0
  }

  /** The holder's server, or else one with tabs. */
  get busiest(): DatabaseServer {
    return this.#holding ?? this.#servers.toSorted((a, b) => b.sockets.size - a.sockets.size)[0]!
  }

  otherThan(server: DatabaseServer): DatabaseServer {
    return this.#servers.find(({ name }) => name !== server.name)!
  }

  accept(): DatabaseServer | null {
    const available = this.#available
    if (available.length === 0) return null
    if (this.preferred !== null && available.includes(this.preferred)) return this.preferred
    const server = this.prng.pick(available)
    if (!this.hasRedis) this.preferred = server
    return server
  }

  /** The operator's command, which is a process of its own. */
  decideInTurn(request: DecisionRequest): Promise<Answer<object>> {
    const process = new ServerProcess(this.owner.simulation, this.database)
    return new SimDecisions(this.owner, process, { refresh: () => process.read(), async closeLog() {} }).decide(request)
  }

  publish(from: DatabaseServer, receive: (other: DatabaseServer) => void): void {
    const other = this.otherThan(from)
    if (this.hasRedis) this.owner.simulation.after(REDIS_LATENCY, () => other.run(() => receive(other)))
  }

  paused(): void {
    const isUnused = this.#servers.every(({ isPaused, process }) => isPaused || process.state === 'dead')
    if (isUnused) this.database.suspend(this.prng.pick([300, 1_500, 4_900]))
  }

  /** Kills both servers. */
  kill(): void {
    this.heal()
    for (const server of this.#servers) server.kill(0)
  }

  killOne(server: DatabaseServer): void {
    server.kill(GONE_AFTER)
  }

  /** Replaces the servers that have ended. */
  start(): void {
    for (const [k, { process }] of this.#servers.entries()) {
      if (process.state !== 'dead') continue
      this.#servers[k] = this.#newServer(k)
      this.#servers[k].decisions.sweep()
    }
  }

  /** Ends a fault after this long, or at `heal`. */
  cureAfter(duration: Millis, cure: () => void): void {
    this.#cures.add(cure)
    this.owner.simulation.after(duration, () => this.#cures.delete(cure) && cure())
  }

  heal(): void {
    const cures = [...this.#cures]
    this.#cures.clear()
    for (const cure of cures) cure()
  }

  /** Without Redis, tabs must end up on one server again. */
  endOverlap(): void {
    if (this.hasRedis) this.preferred = null
    else if (this.preferred !== null) for (const socket of this.otherThan(this.preferred).sockets) socket.close()
  }

  get #available(): readonly DatabaseServer[] {
    return this.#servers.filter(({ process, isClosing }) => process.state === 'running' && !isClosing)
  }

  get #holding(): DatabaseServer | undefined {
    const holder = this.database.row.hold?.holder
    return this.#servers.find(({ process, keeper }) => process.state !== 'dead' && keeper === holder)
  }

  #newServer(index: number): DatabaseServer {
    return new DatabaseServer(`server ${'AB'[index]}`, this, this.hasRedis ? this.seats : new Map())
  }
}
