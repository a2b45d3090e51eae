/**
 * The connections to PostgreSQL. Only this file uses pg. A server runs single statements without session state, so a
 * connection pooler may sit in between, and a server that hangs holds no lock.
 */
import { createRequire } from 'node:module'
import type pg from 'pg'
import type { Millis } from '../../../shared/host/ports.ts'
import { IF_BUNDLED, reasonOf } from '../../log.ts'
import type { Problems } from '../../problems.ts'
import { CREATE_SCHEMA, SCHEMA_VERSION, TABLES } from './schema.ts'

export type Query = <Row extends object = object>(text: string, ...values: readonly unknown[]) => Promise<Row[]>

const CONNECTIONS = { main: 12, lookups: 4 }
const CONNECT_WITHIN: Millis = 5_000
const SERVER_VERSION_MIN = 13
/** SQLSTATE: insufficient resources, a system error, a missing privilege, and a read-only transaction. */
const WRITE_REFUSED = /^(?:53|58|42501|25006)/
/** SQLSTATE: what the second of two servers gets when both create the schema. */
const ALREADY_CREATED = /^(?:23505|42P07|42710)$/

const SETTINGS = `SELECT current_setting('server_version_num')::int / 10000 AS version, pg_is_in_recovery() AS is_standby,
  current_setting('synchronous_commit') AS commits, to_regclass('flotilla_meta') IS NOT NULL AS has_schema`
const FORBIDDEN = `SELECT privilege, name FROM unnest($1::text[]) name, unnest('{SELECT,INSERT,UPDATE,DELETE}'::text[]) privilege
  WHERE NOT has_table_privilege(name, privilege) LIMIT 1`

export const codeOf = (error: unknown): string => String((error as { readonly code?: unknown } | null)?.code)

export class Postgres {
  readonly #pool: pg.Pool
  readonly #lookups: pg.Pool
  readonly #problems: Problems
  /** Why this server must not use the database, although it answers. */
  #refusal: Error | null = null

  /** A statement that takes longer than `timeout` is rejected. 0 means no limit. */
  constructor(address: string, problems: Problems, timeout: Millis) {
    this.#problems = problems
    this.#pool = createPool(address, CONNECTIONS.main, timeout)
    this.#lookups = createPool(address, CONNECTIONS.lookups, timeout)
  }

  /** One statement, which is its own transaction. After a rejection it is unknown whether it took effect. */
  readonly query: Query = (text, ...values) =>
    this.#refusal === null ? run(this.#pool)(text, ...values) : Promise.reject(this.#refusal)

  /** Like `query`, for reads that any client can cause. They have connections of their own, so holders never wait for them. */
  readonly lookUp: Query = (text, ...values) =>
    this.#refusal === null ? run(this.#lookups)(text, ...values) : Promise.reject(this.#refusal)

  /** Like `query`, and reports the problem `write-failed` if the database refuses to store things. */
  readonly write: Query = async <Row extends object>(text: string, ...values: readonly unknown[]) => {
    try {
      const rows = await this.query<Row>(text, ...values)
      this.#problems.resolve('write-failed')
      return rows
    } catch (error) {
      if (WRITE_REFUSED.test(codeOf(error))) this.#problems.report('write-failed', reasonOf(error))
      throw error
    }
  }

  /** For the operator's commands, which need several statements on one snapshot. */
  async transaction<T>(mode: 'READ ONLY' | 'READ WRITE', use: (query: Query) => Promise<T>): Promise<T> {
    const client = await this.#pool.connect()
    try {
      await client.query(`BEGIN ISOLATION LEVEL REPEATABLE READ ${mode}; SET LOCAL statement_timeout = 0`)
      const result = await use(run(client))
      await client.query('COMMIT')
      return result
    } finally {
      // Closing the connection rolls back whatever is not committed.
      client.release(true)
    }
  }

  /**
   * Rejects with the cause unless a keeper can use the database. If it is unsuitable, every query is refused until a
   * later call succeeds. `read` changes nothing, and needs only what reading needs. `write` creates a missing schema.
   */
  async verify(purpose: 'read' | 'write'): Promise<void> {
    const why = await this.#whyUnsuitable(purpose).catch((error: unknown) => {
      // PgBouncer refuses a connection that asks for this setting.
      if (!/unsupported startup parameter.*statement_timeout/.test(reasonOf(error))) throw error
      for (const { options } of [this.#pool, this.#lookups]) options.statement_timeout = false
      return this.#whyUnsuitable(purpose)
    })
    this.#refusal = why === null ? null : new Error(why)
    if (this.#refusal !== null) throw this.#refusal
  }

  async close(): Promise<void> {
    await Promise.all([this.#pool, this.#lookups].filter(({ ending }) => !ending).map((pool) => pool.end()))
  }

  async #whyUnsuitable(purpose: 'read' | 'write'): Promise<string | null> {
    const query = run(this.#pool)
    const [settings] = await query<{ version: number; is_standby: boolean; commits: string; has_schema: boolean }>(
      SETTINGS,
    )
    const { version, is_standby: isStandby, commits, has_schema: hasSchema } = settings!
    if (version < SERVER_VERSION_MIN) {
      return `it is PostgreSQL ${version}, and Flotilla needs ${SERVER_VERSION_MIN} or later`
    }
    if (purpose === 'read' && !hasSchema) return 'nothing was ever kept there'
    if (purpose === 'write' && isStandby) return 'it is a read-only standby'
    if (purpose === 'write' && commits === 'off') {
      return 'its setting synchronous_commit is off, so a crash would lose agreed edits'
    }
    if (!hasSchema) {
      await query(CREATE_SCHEMA).catch((error: unknown) => {
        if (!ALREADY_CREATED.test(codeOf(error))) throw new Error('its tables cannot be created', { cause: error })
      })
    }
    const [schema] = await query<{ value: Buffer }>("SELECT value FROM flotilla_meta WHERE key = 'schema'")
    if (String(schema?.value) !== SCHEMA_VERSION) {
      return `its schema has version ${String(schema?.value)}, and this program reads version ${SCHEMA_VERSION}`
    }
    const [forbidden] = purpose === 'read' ? [] : await query<{ privilege: string; name: string }>(FORBIDDEN, TABLES)
    return forbidden === undefined ? null : `this user lacks the privilege ${forbidden.privilege} on ${forbidden.name}`
  }
}

function createPool(address: string, max: number, timeout: Millis): pg.Pool {
  const { Client, Pool, types } = loadDriver()
  const pool = new Pool({
    Client: guarded(Client),
    connectionString: address,
    fallback_application_name: 'flotilla',
    max,
    connectionTimeoutMillis: CONNECT_WITHIN,
    // The first ends a statement in the database, and the second a wait for a database that does not answer.
    statement_timeout: timeout * 0.9,
    query_timeout: timeout,
    allowExitOnIdle: true,
    // No bigint here exceeds 2 ** 53.
    types: { getTypeParser: (id) => (id === types.builtins.INT8 ? Number : types.getTypeParser(id)) },
  })
  // A lost connection rejects its query, if it has one, and the pool replaces it.
  return pool.on('error', () => {}).on('connect', (client) => client.on('error', () => {}))
}

/** Makes a connection fail cleanly where the driver would crash the process, hang, or leave a socket open. */
const guarded = (Client: typeof pg.Client): typeof pg.Client =>
  class extends Client {
    constructor(config?: string | pg.ClientConfig) {
      super(config)
      if (!(this.port > 0 && this.port < 65_536)) throw new Error('its port is not a number from 1 to 65535')
      if (this.ssl && typeof this.ssl === 'string') {
        throw new Error('its parameter ssl has an unknown value; use sslmode=disable or sslmode=verify-full')
      }
      // After a login that fails on this side, as without a password, the database would wait for a minute.
      this.connection.once('error', () => this.connection.stream.destroy())
    }
  }

const run =
  (connection: pg.Pool | pg.PoolClient): Query =>
  async <Row extends object>(text: string, ...values: readonly unknown[]) =>
    (await connection.query<Row>(text, [...values])).rows

/** Required, not imported, so that the bundle of an app's server leaves it out. */
function loadDriver(): typeof pg {
  try {
    return createRequire(import.meta.url)('pg') as typeof pg
  } catch {
    throw new Error(`the package pg does not load. ${IF_BUNDLED.replace(/\.$/, '')}`)
  }
}
