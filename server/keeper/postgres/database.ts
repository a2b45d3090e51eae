/** A keeper's access to PostgreSQL: it runs statements only on a suitable database, and reports refused writes (K63). */
import type { Millis } from '../../../shared/host/ports.ts'
import { reasonOf } from '../../log.ts'
import type { Problems } from '../../problems.ts'
import { codeOf, DatabaseConnections, isTimeout, type ConnectionLimits, type Query } from './connections.ts'
import { CREATE_SCHEMA, SCHEMA_VERSION, TABLES } from './schema.ts'

type Purpose = 'read' | 'write'

interface DatabaseSettings {
  readonly version: number
  readonly is_standby: boolean
  readonly is_read_only: boolean
  readonly commits: string
  readonly has_schema: boolean
}

const SERVER_VERSION_MIN = 13
/** SQLSTATE: insufficient resources, a system error, a missing privilege, and a read-only transaction. */
const WRITE_REFUSED = /^(?:53|58|42501|25006)/
/** SQLSTATE: what the second of two servers gets when both create the schema. */
const ALREADY_CREATED = /^(?:23505|42P07|42710)$/
const UNKNOWN_AUTHORITY = /SELF_SIGNED|UNABLE_TO_(?:GET_ISSUER|VERIFY_LEAF)/
/** How long no write must have failed before the probe is tried. */
const PROBE_AFTER: Millis = 3_000

const SETTINGS = `SELECT current_setting('server_version_num')::int / 10000 AS version, pg_is_in_recovery() AS is_standby,
  current_setting('transaction_read_only')::boolean AS is_read_only, current_setting('synchronous_commit') AS commits,
  to_regclass('flotilla_meta') IS NOT NULL AS has_schema`
const SCHEMA = `SELECT (SELECT value FROM flotilla_meta WHERE key = 'schema') AS version,
  (SELECT privilege || ' on ' || name FROM unnest($1::text[]) name, unnest('{SELECT,INSERT,UPDATE,DELETE}'::text[]) privilege
    WHERE NOT has_table_privilege(name, privilege) LIMIT 1) AS forbidden`
/** After all tables were truncated. */
const RESTORE_VERSION = `INSERT INTO flotilla_meta SELECT 'schema', '${SCHEMA_VERSION}'
  WHERE NOT EXISTS (SELECT FROM flotilla_logs) ON CONFLICT DO NOTHING`
/**
 * A small write succeeds even on a full disk, because it needs no new block. So this stores 128 KiB in each pool and
 * rolls that back. Its last statement makes the commit wait for a synchronous standby.
 */
const PROBE = `DO $$ DECLARE probed text; BEGIN
  FOREACH probed IN ARRAY '{encrypted,room}'::text[] LOOP BEGIN
    WITH log AS (INSERT INTO flotilla_logs (id, revision, kind, token_hash, marker_id, kept_at, used_at, bytes)
      VALUES (gen_random_uuid(), gen_random_uuid(), probed, '', '', 0, 0, 0) RETURNING id)
    INSERT INTO flotilla_pages SELECT id, page, decode(repeat('00', 4096), 'hex') FROM log, generate_series(1, 32) page;
    RAISE SQLSTATE 'FL000';
  EXCEPTION WHEN SQLSTATE 'FL000' THEN NULL; END; END LOOP;
  UPDATE flotilla_meta SET value = value WHERE key = 'schema';
END $$`

export class Postgres {
  readonly #connections: DatabaseConnections
  readonly #problems: Problems
  /** Why this server must not use the database, although it answers. */
  #refusal: Error | null = null
  #hasFailedToWake = false
  #mayBeAsleep = false
  #waking: Promise<void> | null = null
  #writeFailedAt: Millis = -Infinity

  constructor(address: string, problems: Problems, limits: ConnectionLimits) {
    this.#problems = problems
    this.#connections = new DatabaseConnections(address, limits)
  }

  /** True while writes fail, or if the database was unusable when a statement last tried to wake it. */
  get isFailing(): boolean {
    return this.#hasFailedToWake || this.#problems.count('write-failed') > 0
  }

  /** One statement, which is its own transaction. After a rejection it is unknown whether it took effect. */
  readonly query: Query = async (text, ...values) => {
    await this.#ensureUsable()
    return this.#connections.run('main', text, values)
  }

  /** Like `query`, for polls and for reads that any client can cause. They neither delay holders nor wait for them. */
  readonly lookUp: Query = async (text, ...values) => {
    await this.#ensureUsable()
    return this.#connections.run('lookups', text, values)
  }

  /** Like `query`, and reports the problem `write-failed` if the database does not store things. */
  readonly write: Query = <Row extends object>(text: string, ...values: readonly unknown[]) =>
    this.query<Row>(text, ...values).catch((error: unknown) => {
      if (isTimeout(error)) {
        this.#reportWriteFailure('a write has timed out, as it does behind a lock or without the synchronous standby')
      } else if (WRITE_REFUSED.test(codeOf(error))) this.#reportWriteFailure(reasonOf(error))
      throw error
    })

  /** Call regularly. Resolves the problem `write-failed` once the database stores a test write. */
  async probeWrites(): Promise<void> {
    if (this.#problems.count('write-failed') === 0 || performance.now() - this.#writeFailedAt < PROBE_AFTER) return
    const failedAt = this.#writeFailedAt
    await this.write(PROBE)
    if (this.#writeFailedAt === failedAt) this.#problems.resolve('write-failed')
  }

  /** For the operator's commands, which need several statements on one snapshot. */
  transaction<T>(mode: 'READ ONLY' | 'READ WRITE', use: (query: Query) => Promise<T>): Promise<T> {
    return this.#connections.transaction(mode, use)
  }

  /** Call while nothing verifies the database. The next statement then waits for it to wake, and verifies it first. */
  mayFallAsleep(): void {
    this.#mayBeAsleep = true
  }

  /**
   * Rejects with the cause unless a keeper can use the database. If it is unsuitable, every query is refused until a
   * later call succeeds. `read` changes nothing, and needs only what reading needs. `write` creates a missing schema.
   */
  verify(purpose: Purpose): Promise<void> {
    this.#hasFailedToWake = false
    if (!this.#mayBeAsleep) return this.#verify(purpose)
    this.#waking ??= this.#connections
      .whileWaking(() => this.#verify(purpose))
      .catch((error: unknown) => {
        this.#hasFailedToWake = true
        throw error
      })
      .finally(() => {
        this.#waking = null
        this.#mayBeAsleep = false
      })
    return this.#waking
  }

  close(): Promise<void> {
    return this.#connections.close()
  }

  async #ensureUsable(): Promise<void> {
    if (this.#mayBeAsleep) await this.verify('write')
    if (this.#refusal !== null) throw this.#refusal
  }

  async #verify(purpose: Purpose): Promise<void> {
    const why = await this.#whyUnsuitable(purpose).catch((error: unknown) => {
      if (UNKNOWN_AUTHORITY.test(codeOf(error))) {
        throw new Error("its certificate is not trusted; name its authority's file with sslrootcert=FILE", {
          cause: error,
        })
      }
      // PgBouncer and RDS Proxy refuse a connection that asks for this setting.
      if (!reasonOf(error).includes('statement_timeout')) throw error
      this.#connections.omitStatementTimeout()
      return this.#whyUnsuitable(purpose)
    })
    this.#refusal = why === null ? null : new Error(why)
    if (this.#refusal !== null) throw this.#refusal
  }

  async #whyUnsuitable(purpose: Purpose): Promise<string | null> {
    const [settings] = await this.#connections.run<DatabaseSettings>('lookups', SETTINGS, [])
    const { version, is_standby: isStandby, is_read_only: isReadOnly, commits, has_schema: hasSchema } = settings!
    if (version < SERVER_VERSION_MIN) {
      return `it is PostgreSQL ${version}, and Flotilla needs ${SERVER_VERSION_MIN} or later`
    }
    if (purpose === 'read') return hasSchema ? this.#whyWrongSchema(purpose) : 'nothing was ever kept there'
    if (isStandby) return 'it is a read-only standby'
    if (commits === 'off') return 'its setting synchronous_commit is off, so a crash would lose agreed edits'
    if (isReadOnly) {
      this.#reportWriteFailure('the database is read-only')
      // The setting lasts as long as a connection does.
      await this.#connections.renew('lookups')
    }
    if (!hasSchema) {
      await this.#connections.run('main', CREATE_SCHEMA, []).catch((error: unknown) => {
        if (!ALREADY_CREATED.test(codeOf(error))) throw new Error('its tables cannot be created', { cause: error })
      })
    }
    return this.#whyWrongSchema(purpose)
  }

  async #whyWrongSchema(purpose: Purpose): Promise<string | null> {
    type Schema = { readonly version: Buffer | null; readonly forbidden: string | null }
    const read = async (): Promise<Schema> => (await this.#connections.run<Schema>('lookups', SCHEMA, [TABLES]))[0]!
    let schema = await read()
    if (schema.version === null && purpose === 'write') {
      await this.#connections.run('main', RESTORE_VERSION, [])
      schema = await read()
    }
    if (String(schema.version) !== SCHEMA_VERSION) {
      return `its schema has version ${String(schema.version)}, and this program reads version ${SCHEMA_VERSION}`
    }
    return purpose === 'read' || schema.forbidden === null ? null : `this user lacks the privilege ${schema.forbidden}`
  }

  #reportWriteFailure(why: string): void {
    this.#writeFailedAt = performance.now()
    this.#problems.report('write-failed', why)
  }
}
