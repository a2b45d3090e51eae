/**
 * The connections to PostgreSQL. Only this file uses pg. A server runs single statements without session state, so a
 * connection pooler may sit in between.
 */
import { createRequire } from 'node:module'
import type pg from 'pg'
import type { Millis } from '../../../shared/host/ports.ts'
import { IF_BUNDLED, reasonOf } from '../../log.ts'

export type Query = <Row extends object = object>(text: string, ...values: readonly unknown[]) => Promise<Row[]>

/** Reads that any client can cause have a pool of their own, so holders never wait for them. */
type PoolName = 'main' | 'lookups'

export interface ConnectionLimits {
  /** Of both pools together. At least 2. */
  readonly connections: number
  /** A statement that takes longer is rejected. 0 means no limit. */
  readonly timeout: Millis
}

const CONNECT_WITHIN: Millis = 5_000
/** The extra time for a serverless database that has been suspended. */
const WAKE_WITHIN: Millis = 10_000
/** SQLSTATE. */
const TOO_MANY_CONNECTIONS = '53300'
/** After the database has refused a connection, the pools do not grow for this long. */
const GROW_AFTER: Millis = 30_000
/** A backend that waits for a synchronous standby notices neither its closed socket nor `statement_timeout`. */
const END_WAITING_BACKEND = `SELECT pg_terminate_backend(pid) FROM pg_stat_activity
  WHERE pid = $1 AND wait_event = 'SyncRep' AND usename = current_user`

export const codeOf = (error: unknown): string => String((error as { readonly code?: unknown } | null)?.code)
/** True if the driver or the database has given up on a statement that was sent. */
export const isTimeout = (error: unknown): boolean =>
  codeOf(error) === '57014' || reasonOf(error) === 'Query read timeout'
/** True if the database has answered a statement with an error other than a timeout, so it took no effect. */
export const isRolledBack = (error: unknown): boolean =>
  (error as { readonly severity?: unknown } | null)?.severity === 'ERROR' && !isTimeout(error)

export class DatabaseConnections {
  readonly #pools: Readonly<Record<PoolName, pg.Pool>>
  readonly #sizes: Readonly<Record<PoolName, number>>
  readonly #timeout: Millis
  #extraTime: Millis = 0
  #refusedAt: Millis = -Infinity

  /** Throws if the driver does not load, or a file that the address names is missing. */
  constructor(address: string, { connections, timeout }: ConnectionLimits) {
    const lookups = Math.ceil(connections / 4)
    this.#sizes = { main: connections - lookups, lookups }
    this.#pools = { main: createPool(address, timeout), lookups: createPool(address, timeout) }
    this.#timeout = timeout
  }

  /** One statement, which is its own transaction. After a rejection it is unknown whether it took effect. */
  async run<Row extends object>(pool: PoolName, text: string, values: readonly unknown[]): Promise<Row[]> {
    const client = await this.#connect(pool)
    const statement = { text, values: [...values], query_timeout: this.#timeout && this.#timeout + this.#extraTime }
    try {
      const { rows } = await client.query<Row>(statement)
      client.release()
      return rows
    } catch (error) {
      if (pool === 'main' && isTimeout(error)) void this.#abandon(client)
      else client.release(true)
      throw error
    }
  }

  /** For the operator's commands, which need several statements on one snapshot. */
  async transaction<T>(mode: 'READ ONLY' | 'READ WRITE', use: (query: Query) => Promise<T>): Promise<T> {
    const client = await this.#connect('main')
    try {
      await client.query(`BEGIN ISOLATION LEVEL REPEATABLE READ ${mode}; SET LOCAL statement_timeout = 0`)
      const result = await use(async (text, ...values) => (await client.query(text, [...values])).rows)
      await client.query('COMMIT')
      return result
    } finally {
      // Closing the connection rolls back whatever is not committed.
      client.release(true)
    }
  }

  /** Extends the timeouts while `task` runs. Calls must not overlap. */
  async whileWaking<T>(task: () => Promise<T>): Promise<T> {
    this.#extraTime = WAKE_WITHIN
    try {
      return await task()
    } finally {
      this.#extraTime = 0
    }
  }

  /** Closes the connection that the pool would use next. */
  async renew(pool: PoolName): Promise<void> {
    ;(await this.#connect(pool)).release(true)
  }

  /** For a pooler that refuses a connection which asks for this setting. */
  omitStatementTimeout(): void {
    for (const { options } of Object.values(this.#pools)) options.statement_timeout = false
  }

  async close(): Promise<void> {
    const open = Object.values(this.#pools).filter(({ ending }) => !ending)
    await Promise.all(open.map((pool) => pool.end()))
  }

  /** At the database's limit of connections, it waits for one that this server already has. */
  async #connect(name: PoolName, attempts = this.#sizes.main + this.#sizes.lookups): Promise<pg.PoolClient> {
    const isAtLimit = performance.now() - this.#refusedAt < GROW_AFTER
    const own = this.#pools[name]
    const connected = [own, ...Object.values(this.#pools)].find(({ totalCount }) => totalCount > 0)
    const pool = (isAtLimit ? connected : undefined) ?? own
    if (!isAtLimit) pool.options.max = this.#sizes[name]
    pool.options.connectionTimeoutMillis = CONNECT_WITHIN + this.#extraTime
    try {
      return await pool.connect()
    } catch (error) {
      if (codeOf(error) !== TOO_MANY_CONNECTIONS) throw error
      this.#refusedAt = performance.now()
      pool.options.max = Math.max(pool.totalCount, 1)
      if (attempts === 0 || Object.values(this.#pools).every(({ totalCount }) => totalCount === 0)) throw error
      return this.#connect(name, attempts - 1)
    }
  }

  /** Keeps the connection's place in the pool until its backend has ended, so that backends cannot pile up. */
  async #abandon(client: pg.PoolClient): Promise<void> {
    const { processID } = client as { readonly processID?: number }
    await this.run('lookups', END_WAITING_BACKEND, [processID]).catch(() => {})
    client.release(true)
  }
}

function createPool(address: string, timeout: Millis): pg.Pool {
  const { Client, Pool, types } = load('pg') as typeof pg
  const pool = new Pool({
    Client: guarded(Client, address),
    fallback_application_name: 'flotilla',
    // Ends a statement in the database a little before the driver stops waiting for it.
    statement_timeout: timeout * 0.9,
    allowExitOnIdle: true,
    // No bigint here exceeds 2 ** 53.
    types: { getTypeParser: (id) => (id === types.builtins.INT8 ? Number : types.getTypeParser(id)) },
  })
  // A lost connection rejects its query, if it has one, and the pool replaces it.
  return pool.on('error', () => {}).on('connect', (client) => client.on('error', () => {}))
}

/** Makes a connection fail cleanly where the driver would crash the process, hang, or leave a socket open. */
function guarded(Client: typeof pg.Client, address: string): typeof pg.Client {
  let settings = settingsOf(address)
  return class extends Client {
    constructor(config?: string | pg.ClientConfig) {
      try {
        settings = settingsOf(address)
      } catch {
        // A certificate's file is being replaced. The pool also calls this outside any promise, so it must not throw.
      }
      super({ ...(config as pg.ClientConfig), ...settings })
      if (!(this.port > 0 && this.port < 65_536)) throw new Error('its port is not a number from 1 to 65535')
      if (this.ssl && typeof this.ssl === 'string') {
        throw new Error('its parameter ssl has an unknown value; use sslmode=disable or sslmode=verify-full')
      }
      // After a login that fails on this side, as without a password, the database would wait for a minute.
      this.connection.once('error', () => this.connection.stream.destroy())
    }
  }
}

/** Reads the files that the address names. pg would take libpq's `sslrootcert=system` for one. */
function settingsOf(address: string): pg.ClientConfig {
  const instead = /[?&]sslmode=/.test(address) ? 'sslrootcert=' : 'sslmode=verify-full'
  const usable = address.replace(/(?<=[?&])sslrootcert=system(?=&|$)/, instead)
  const { parse } = load('pg-connection-string') as { readonly parse: (address: string) => pg.ClientConfig }
  return parse(usable)
}

/** Required, not imported, so that the bundle of an app's server leaves it out. */
function load(name: string): unknown {
  try {
    return createRequire(import.meta.url)(name)
  } catch {
    throw new Error(`the package ${name} does not load. ${IF_BUNDLED.replace(/\.$/, '')}`)
  }
}
