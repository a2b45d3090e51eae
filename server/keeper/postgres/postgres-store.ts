/** The keeper's store in a PostgreSQL database, which any number of servers use at once (K60). It has no readable lists. */
import { setTimeout as delay } from 'node:timers/promises'
import { systemClock, type TabClock } from '../../../shared/adapters/clock.ts'
import type { Millis, TabId } from '../../../shared/host/ports.ts'
import { reasonOf } from '../../log.ts'
import type { LogMessage } from '../../signaling/virtual-peers.ts'
import { RemoteProbes } from '../encrypted/remote-probes.ts'
import { ExpiryClock, type Metadata } from '../expiry-clock.ts'
import type { KeeperStore, SharedStore, StoreEvents, StoreOptions } from '../store.ts'
import { Postgres } from './database.ts'
import { FencedStatements } from './fenced-statements.ts'
import { PollPause } from './poll-pause.ts'
import { PostgresCatalog } from './postgres-catalog.ts'
import { PostgresLogs } from './postgres-logs.ts'
import { RowCache } from './row-cache.ts'

const STATEMENT_TIMEOUT: Millis = 5_000
/** A database that hangs must not stop signaling. The status then follows the join. */
const JOIN_WAIT_MAX: Millis = 1_000
/** After a pause, when the database may have to wake. Tabs give up on a join after ten seconds. */
const WAKING_JOIN_WAIT_MAX: Millis = 8_000

export class PostgresStore implements KeeperStore, SharedStore {
  readonly catalog: PostgresCatalog
  readonly logs: PostgresLogs
  readonly metadata: Metadata
  readonly expiryClock: ExpiryClock
  readonly readable = null
  readonly shared: SharedStore = this
  readonly isNew = false
  readonly #options: StoreOptions
  readonly #database: Postgres
  readonly #rows: RowCache
  readonly #probes: RemoteProbes
  readonly #pause: PollPause
  readonly #clock: TabClock
  #events!: StoreEvents
  #isAway = false
  #watchers = 0
  #isMaintaining = false

  constructor(address: string, options: StoreOptions) {
    const { problems, limits } = options
    const database = new Postgres(address, problems, { connections: limits.connections, timeout: STATEMENT_TIMEOUT })
    // After the call that may throw, because an open clock keeps the process alive.
    const clock = systemClock()
    this.#options = options
    this.#database = database
    this.#clock = clock
    this.#pause = new PollPause({
      now: () => clock.now(),
      pauseAfter: limits.pausePollsAfter,
      catchUp: () => this.#events.resumed(),
    })
    this.#rows = new RowCache({
      database,
      clock,
      ready: () => this.#pause.caughtUp(),
      onRead: (id) => this.#handleRow(id),
      onRewritten: (wasEmptied) => this.#handleRewrite(wasEmptied),
    })
    this.#probes = new RemoteProbes({
      clock,
      send: (message) => options.neighbours?.send(message),
      probe: (id, holder, isHidden) =>
        this.logs.grantOf(id)?.holder === holder ? this.#events.wanted(id, isHidden) : null,
    })
    this.catalog = new PostgresCatalog(database, this.#rows)
    const put = 'INSERT INTO flotilla_meta VALUES ($1, $2) ON CONFLICT (key) DO UPDATE SET value = $2'
    this.metadata = {
      get: async (key) =>
        (await database.query<{ value: Buffer }>('SELECT value FROM flotilla_meta WHERE key = $1', key))[0]?.value,
      put: async (key, value) => {
        await database.write(put, key, Buffer.from(value))
      },
    }
    this.expiryClock = new ExpiryClock(this.metadata)
    this.logs = new PostgresLogs(
      { database, statements: new FencedStatements(database, clock), problems },
      this.#rows,
      this.#probes,
      this.expiryClock,
    )
  }

  async load(events: StoreEvents): Promise<void> {
    this.#events = events
    await this.#synchronize()
    await this.#maintain()
  }

  async check(): Promise<void> {
    const { problems, neighbours } = this.#options
    const isInUse = this.#watchers > 0 || this.logs.hasGrants || this.#isAway || this.#database.isFailing
    this.#rows.dropUnpinned()
    if (this.#pause.shouldPoll(isInUse)) await this.#poll()
    else this.#database.mayFallAsleep()
    if (neighbours?.hasFolderServer() !== true) problems.resolve('mixed-stores')
    else {
      problems.report(
        'mixed-stores',
        'a server on the same Redis keeps lists in a folder, so this one keeps no new ones',
      )
    }
  }

  /** PostgreSQL's vacuum removes deleted pages. */
  purge(): Promise<void> {
    return this.#rows.deleteOldChanges()
  }

  async close(): Promise<void> {
    await this.catalog.settled()
    await this.#database.close()
    this.#clock.close()
  }

  read(id: string): Promise<void> {
    this.#pause.use()
    return this.#rows.read(id)
  }

  async prepare(id: string): Promise<void> {
    this.#pause.use()
    if (this.#isAway) return
    const timeout = this.#pause.isBehind ? WAKING_JOIN_WAIT_MAX : JOIN_WAIT_MAX
    await Promise.race([this.#rows.read(id).catch(() => {}), delay(timeout, null, { ref: false })])
  }

  watch(id: string): () => void {
    const unpin = this.#rows.pin(id)
    this.#pause.use()
    this.#watchers++
    return () => {
      this.#watchers--
      unpin()
    }
  }

  holderOf(id: string): TabId | null {
    const holder = this.#rows.get(id)?.holder ?? null
    // The row of a server that has crashed still names its holder.
    return holder !== null && this.#options.neighbours?.isSeated(id, holder) === true ? holder : null
  }

  handle(message: LogMessage): void {
    void this.#probes.handle(message)
  }

  async #poll(): Promise<void> {
    const { problems } = this.#options
    const failure = await this.#synchronize().then(() => null, reasonOf)
    this.#isAway = failure !== null
    if (failure !== null) return problems.report('no-keeper', failure)
    problems.resolve('no-keeper')
    // Writes may hang while reads work, and must not hold the polls up.
    if (!this.#isMaintaining) void this.#maintain()
  }

  async #synchronize(): Promise<void> {
    await this.#database.verify('write')
    await this.#pause.caughtUp()
    await this.#rows.poll()
  }

  /** The database reports a refused write itself, and the next call tries again. */
  async #maintain(): Promise<void> {
    this.#isMaintaining = true
    const measured = this.catalog
      .recount()
      .catch(() => {})
      .then(() => this.catalog.measure())
    await Promise.allSettled([measured, this.logs.retryReleases(), this.#database.probeWrites()])
    this.#isMaintaining = false
  }

  #handleRewrite(wasEmptied: boolean): void {
    this.catalog.needsRecount = true
    if (wasEmptied) {
      this.#options.problems.report('database-lost', 'its tables were emptied or dropped while the server runs')
    }
  }

  #handleRow(id: string): void {
    const grant = this.logs.grantOf(id)
    // The row may be older than the grant, so only the fence can tell.
    if (grant !== undefined && this.#rows.get(id)?.hold !== grant.hold) this.#events.mayBeDisplaced(id)
    this.#events.changed(id)
  }
}
