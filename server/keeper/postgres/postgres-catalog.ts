/**
 * What a database keeps. Transactions are optimistic: each change is a compare-and-set of the row that the task began
 * with, and the task runs again if another server came first.
 */
import { randomUUID } from 'node:crypto'
import { setTimeout as delay } from 'node:timers/promises'
import type { Millis } from '../../../shared/host/ports.ts'
import { KeyedQueue } from '../../../shared/keeper/keyed-queue.ts'
import { pageWrites } from '../encrypted/paged-log.ts'
import { HOUR, type Pool, type Usage } from '../limits.ts'
import { poolOf, type Catalog, type CatalogEntry, type Kept, type NewList, type StoredDecision } from '../store.ts'
import { codeOf, type Postgres } from './database.ts'
import { columnsOf } from './postgres-pages.ts'
import type { CachedRow, RowCache } from './row-cache.ts'
import type { LogRow } from './schema.ts'

class Conflict extends Error {
  constructor() {
    super('other servers keep changing it')
  }
}

const ATTEMPTS_MAX = 8
/** SQLSTATE: a serialization failure, and a deadlock. */
const ROLLED_BACK = /^40(?:001|P01)$/
/** Each sweep renews its server's holds. One that is older than this is left over from a crash. */
const HOLD_LASTS: Millis = 2 * HOUR
const POLL_RELEASE_EVERY: Millis = 50

/** The lock on the pool's row makes the limit exact. */
const CREATE = `
WITH place AS (SELECT FROM flotilla_usage WHERE pool = $1 AND count < $2::float8 FOR UPDATE),
  log AS (
    INSERT INTO flotilla_logs AS l (id, revision, kind, token_hash, marker_id, kept_at, used_at, decision, bytes)
    SELECT $3, $4, $5, $6, $7, $8, $8, $9, $10 FROM place
    ON CONFLICT (id) DO UPDATE SET (revision, kind, token_hash, marker_id, kept_at, used_at, decision, bytes, has_data, is_unused)
      = ($4, $5, $6, $7, $8, $8, $9, $10, false, false)
    WHERE l.revision = $11 RETURNING id),
  pages AS (INSERT INTO flotilla_pages SELECT * FROM log, unnest($12::text[], $13::bytea[]))
SELECT EXISTS (SELECT FROM place) AS has_place, EXISTS (SELECT FROM log) AS is_created`
const IS_UNCHANGED = 'id = $1 AND revision = $2'
const DECIDE = `UPDATE flotilla_logs SET revision = $3, decision = $4, used_at = $5, kind = CASE WHEN $6 THEN kind END
  WHERE ${IS_UNCHANGED} RETURNING id`
const ERASE = `
WITH log AS (UPDATE flotilla_logs SET decision = decision || '{"remains": "erased"}', bytes = 0, token_hash = '', marker_id = ''
  WHERE ${IS_UNCHANGED} RETURNING id)
DELETE FROM flotilla_pages p USING log WHERE p.id = log.id`
const OLDEST_UNUSED = `SELECT id FROM flotilla_logs
  WHERE pool = $1 AND (is_unused OR NOT has_data) AND (hold IS NULL OR used_at < $2) AND id <> ALL($3) ORDER BY used_at LIMIT 1`
/** A Stop's `used_at` is when it was stored. */
const FINISHED_STOPS = `SELECT id, (decision ->> 'at')::bigint AS at FROM flotilla_logs
  WHERE pool = 'stops' AND decision ->> 'remains' <> 'pending'`
const SURPLUS_STOPS = `${FINISHED_STOPS} AND used_at <= $2
  UNION (${FINISHED_STOPS} ORDER BY used_at LIMIT (SELECT greatest(count - $1, 0) FROM flotilla_usage WHERE pool = 'stops'))`

export class PostgresCatalog implements Catalog {
  usage: Readonly<Record<Pool, Usage>> = { lists: { count: 0, bytes: 0 }, rooms: { count: 0, bytes: 0 } }
  readonly #database: Postgres
  readonly #rows: RowCache
  readonly #transactions = new KeyedQueue()
  /** For each running transaction, the row that it began with, and the revision that it has written since. */
  readonly #bases = new Map<string, CachedRow | null>()

  constructor(database: Postgres, rows: RowCache) {
    this.#database = database
    this.#rows = rows
  }

  async measure(): Promise<void> {
    const pools = await this.#database.query<Usage & { readonly pool: string }>('SELECT * FROM flotilla_usage')
    const usageOf = (name: Pool): Usage => pools.find(({ pool }) => pool === name)!
    this.usage = { lists: usageOf('lists'), rooms: usageOf('rooms') }
  }

  entry(id: string): CatalogEntry | undefined {
    const row = this.#rows.get(id)
    return row === undefined
      ? undefined
      : { kept: row && keptOf(row), decision: row?.decision ?? null, isDamaged: false }
  }

  transact<T>(id: string, task: () => Promise<T>): Promise<T> {
    return this.#transactions.run(id, () => {
      const unpin = this.#rows.pin(id)
      return this.#attempt(id, task, ATTEMPTS_MAX).finally(() => {
        this.#bases.delete(id)
        unpin()
      })
    })
  }

  settled(): Promise<void> {
    return this.#transactions.settled()
  }

  async create(id: string, list: NewList, decision: StoredDecision, max: number): Promise<boolean> {
    const { kind, tokenHash, markerId, checkpoint } = list
    const revision = randomUUID()
    const [result] = await this.#database.write<{ has_place: boolean; is_created: boolean }>(
      CREATE,
      poolOf(kind),
      max,
      id,
      revision,
      kind,
      tokenHash,
      markerId,
      decision.at,
      kind === 'room' ? null : decision,
      checkpoint.length,
      this.#bases.get(id)?.revision,
      ...columnsOf(pageWrites(id, 0, checkpoint)),
    )
    if (!result!.has_place) return false
    await this.#changed(id, result!.is_created, revision)
    return true
  }

  /** A Stop is stored only for a list that has a row, because no other store needs to hear of it. */
  async saveDecision(id: string, decision: StoredDecision | null): Promise<void> {
    const [before, after] = [this.#bases.get(id)?.revision, randomUUID()]
    const rows = await (decision === null
      ? this.#database.write(`DELETE FROM flotilla_logs WHERE ${IS_UNCHANGED} RETURNING id`, id, before)
      : this.#database.write(DECIDE, id, before, after, decision, decision.storedAt, decision.on))
    await this.#changed(id, rows.length > 0, after)
  }

  /** Gives a holder on another server up to `timeout` to hand over (K48). */
  async awaitRelease(id: string, timeout: Millis): Promise<void> {
    const held = `SELECT FROM flotilla_logs WHERE ${IS_UNCHANGED} AND hold IS NOT NULL`
    const [revision, end] = [this.#bases.get(id)?.revision, performance.now() + timeout]
    while (performance.now() < end && (await this.#database.query(held, id, revision)).length > 0) {
      await delay(POLL_RELEASE_EVERY)
    }
  }

  /** Does nothing if another server has decided since, because that server finishes the Stop first. */
  async erase(id: string): Promise<void> {
    const base = this.#bases.get(id) ?? null
    if (base?.decision?.on !== false) throw new Conflict()
    // A statement of its own, because the next one must see the pages of a write that this one has waited for.
    await this.#database.write(
      `UPDATE flotilla_logs SET hold = NULL, holder = NULL WHERE ${IS_UNCHANGED}`,
      id,
      base.revision,
    )
    await this.#database.write(ERASE, id, base.revision)
    await this.#rows.read(id)
  }

  /** Any grant or append since the transaction began is a conflict. */
  async forget(id: string): Promise<void> {
    const unchanged = 'DELETE FROM flotilla_logs WHERE id = $1 AND xmin::text = $2 RETURNING id'
    const rows = await this.#database.write(unchanged, id, this.#bases.get(id)?.xmin)
    await this.#changed(id, rows.length > 0, '')
  }

  async hasRecords(id: string): Promise<boolean> {
    return this.#bases.get(id) !== null
  }

  async hasData(id: string): Promise<boolean> {
    return this.#bases.get(id)?.has_data ?? true
  }

  async isUnused(id: string): Promise<boolean> {
    const row = this.#bases.get(id) ?? null
    if (row === null || (row.hold !== null && row.used_at >= Date.now() - HOLD_LASTS)) return false
    return row.is_unused || !row.has_data
  }

  usedAt(id: string): Millis {
    const row = this.#bases.get(id)
    return row?.kind === 'room' ? row.used_at : Infinity
  }

  async oldestUnused(pool: Pool, except: ReadonlySet<string>): Promise<string | null> {
    return (await this.#ids(OLDEST_UNUSED, pool, Date.now() - HOLD_LASTS, [...except]))[0] ?? null
  }

  withoutData(keptBy: Millis): Promise<readonly string[]> {
    return this.#ids('SELECT id FROM flotilla_logs WHERE kind IS NOT NULL AND NOT has_data AND kept_at <= $1', keptBy)
  }

  roomsUsedBy(time: Millis): Promise<readonly string[]> {
    return this.#ids("SELECT id FROM flotilla_logs WHERE pool = 'rooms' AND used_at <= $1", Math.floor(time))
  }

  async withMarker(markerIds: readonly string[]): Promise<readonly (readonly [string, Kept])[]> {
    const marked = 'SELECT * FROM flotilla_logs WHERE kind IS NOT NULL AND marker_id = ANY($1)'
    return (await this.#database.query<LogRow>(marked, markerIds)).map((row) => [row.id, keptOf(row)!])
  }

  pendingStops(): Promise<readonly string[]> {
    return this.#ids("SELECT id FROM flotilla_logs WHERE decision ->> 'remains' = 'pending'")
  }

  async surplusStops(max: number, storedBy: Millis): Promise<readonly (readonly [string, number])[]> {
    const stops = await this.#database.query<{ id: string; at: number }>(SURPLUS_STOPS, max, storedBy)
    return stops.map(({ id, at }) => [id, at])
  }

  async #attempt<T>(id: string, task: () => Promise<T>, attempts: number): Promise<T> {
    await this.#rows.read(id)
    this.#bases.set(id, this.#rows.get(id)!)
    return task().catch((error: unknown) => {
      const isConflict = error instanceof Conflict || ROLLED_BACK.test(codeOf(error))
      return isConflict && attempts > 1 ? this.#attempt(id, task, attempts - 1) : Promise.reject(error)
    })
  }

  /** Follows a compare-and-set that was to store `revision`. */
  async #changed(id: string, isSet: boolean, revision: string): Promise<void> {
    if (!isSet) throw new Conflict()
    await Promise.all([this.#rows.read(id), this.measure()])
    const row = this.#rows.get(id)!
    this.#bases.set(id, row && { ...row, revision })
  }

  async #ids(text: string, ...values: readonly unknown[]): Promise<readonly string[]> {
    return (await this.#database.query<{ id: string }>(text, ...values)).map(({ id }) => id)
  }
}

function keptOf({ kind, token_hash: tokenHash, marker_id: markerId, kept_at: keptAt }: LogRow): Kept | null {
  return kind === null ? null : { kind, secret: null, tokenHash, markerId, keptAt }
}
