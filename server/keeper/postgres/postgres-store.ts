/** The keeper's store in a PostgreSQL database, which any number of servers use at once (K60). It has no readable lists. */
import { setTimeout as delay } from 'node:timers/promises'
import { systemClock } from '../../../shared/adapters/clock.ts'
import type { Millis, TabId } from '../../../shared/host/ports.ts'
import { reasonOf } from '../../log.ts'
import type { LogMessage } from '../../signaling/virtual-peers.ts'
import { RemoteProbes } from '../encrypted/remote-probes.ts'
import type { KeeperStore, Metadata, SharedStore, StoreEvents, StoreOptions } from '../store.ts'
import { Postgres } from './database.ts'
import { PostgresCatalog } from './postgres-catalog.ts'
import { PostgresLogs } from './postgres-logs.ts'
import { RowCache } from './row-cache.ts'

const STATEMENT_TIMEOUT: Millis = 5_000
/** A database that hangs must not stop signaling. The status then follows the join. */
const JOIN_WAIT_MAX: Millis = 1_000

export class PostgresStore implements KeeperStore, SharedStore {
  readonly catalog: PostgresCatalog
  readonly logs: PostgresLogs
  readonly metadata: Metadata
  readonly readable = null
  readonly shared: SharedStore = this
  readonly isNew = false
  readonly #options: StoreOptions
  readonly #database: Postgres
  readonly #rows: RowCache
  readonly #probes: RemoteProbes
  readonly #clock = systemClock()
  #events!: StoreEvents
  #isAway = false

  constructor(address: string, options: StoreOptions) {
    const database = new Postgres(address, options.problems, STATEMENT_TIMEOUT)
    this.#options = options
    this.#database = database
    this.#rows = new RowCache(database, (id) => this.#handleRow(id))
    this.#probes = new RemoteProbes({
      clock: this.#clock,
      send: (message) => options.neighbours?.send(message),
      probe: (id, holder, isHidden) =>
        this.logs.grantOf(id)?.holder === holder ? this.#events.wanted(id, isHidden) : null,
    })
    this.catalog = new PostgresCatalog(database, this.#rows)
    this.logs = new PostgresLogs(database, options.problems, this.#probes)
    const put = 'INSERT INTO flotilla_meta VALUES ($1, $2) ON CONFLICT (key) DO UPDATE SET value = $2'
    this.metadata = {
      get: async (key) =>
        (await database.query<{ value: Buffer }>('SELECT value FROM flotilla_meta WHERE key = $1', key))[0]?.value,
      put: async (key, value) => {
        await database.write(put, key, Buffer.from(value))
      },
    }
  }

  async load(events: StoreEvents): Promise<void> {
    this.#events = events
    await this.#synchronize()
  }

  async check(): Promise<void> {
    const { problems, neighbours } = this.#options
    const failure = await this.#synchronize().then(() => null, reasonOf)
    this.#isAway = failure !== null
    if (failure === null) problems.resolve('no-keeper')
    else problems.report('no-keeper', failure)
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
    this.#clock.close()
    await this.#database.close()
  }

  read(id: string): Promise<void> {
    return this.#rows.read(id)
  }

  async prepare(id: string): Promise<void> {
    if (!this.#isAway) {
      await Promise.race([this.#rows.read(id).catch(() => {}), delay(JOIN_WAIT_MAX, null, { ref: false })])
    }
  }

  watch(id: string): () => void {
    return this.#rows.pin(id)
  }

  holderOf(id: string): TabId | null {
    const holder = this.#rows.get(id)?.holder ?? null
    // The row of a server that has crashed still names its holder.
    return holder !== null && this.#options.neighbours?.isSeated(id, holder) === true ? holder : null
  }

  handle(message: LogMessage): void {
    void this.#probes.handle(message)
  }

  async #synchronize(): Promise<void> {
    this.#rows.dropUnpinned()
    await this.#database.verify('write')
    // The database reports a refused write itself, and the next call tries again.
    await Promise.all([this.#rows.poll(), this.catalog.measure(), this.logs.retryReleases().catch(() => {})])
  }

  #handleRow(id: string): void {
    const grant = this.logs.grantOf(id)
    // The row may be older than the grant, so only the fence can tell.
    if (grant !== undefined && this.#rows.get(id)?.hold !== grant.hold) this.#events.mayBeDisplaced(id)
    this.#events.changed(id)
  }
}
