/** One attempt at a transaction of the catalog. Each change is a compare-and-set of the row that it began with. */
import { randomUUID } from 'node:crypto'
import { setTimeout as delay } from 'node:timers/promises'
import type { Millis } from '../../../shared/host/ports.ts'
import { pageWrites } from '../encrypted/paged-log.ts'
import { HOUR } from '../limits.ts'
import { poolOf, type CatalogEntry, type CatalogTransaction, type NewList, type StoredDecision } from '../store.ts'
import type { Postgres } from './database.ts'
import { columnsOf } from './postgres-pages.ts'
import type { CachedRow, RowCache } from './row-cache.ts'
import { entryOf, usedAtOf } from './schema.ts'

/** Another server has changed the row first. */
export class RowConflict extends Error {
  constructor() {
    super('other servers keep changing it')
  }
}

/** Each sweep renews its server's holds. One that is older than this is left over from a crash. */
export const HOLD_LASTS: Millis = 2 * HOUR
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
const INSERT_STOP = `INSERT INTO flotilla_logs (id, revision, decision, used_at, token_hash, marker_id, kept_at, bytes)
  VALUES ($1, $2, $3, $4, '', '', 0, 0) ON CONFLICT DO NOTHING RETURNING id`
const ERASE = `
WITH log AS (UPDATE flotilla_logs SET decision = decision || '{"remains": "erased"}', bytes = 0,
    token_hash = '', marker_id = '', kept_at = 0
  WHERE ${IS_UNCHANGED} RETURNING id)
DELETE FROM flotilla_pages p USING log WHERE p.id = log.id`

export class PostgresTransaction implements CatalogTransaction {
  readonly id: string
  readonly #database: Postgres
  readonly #rows: RowCache
  readonly #measure: () => Promise<void>
  /** The row that the transaction began with, or the one that it has written since. */
  #base: CachedRow | null

  /** `rows` must have read the row, and keep it pinned. `measure` is called after each change. */
  constructor(id: string, database: Postgres, rows: RowCache, measure: () => Promise<void>) {
    this.id = id
    this.#database = database
    this.#rows = rows
    this.#measure = measure
    this.#base = rows.get(id)!
  }

  get entry(): CatalogEntry {
    return entryOf(this.#rows.get(this.id)!)
  }

  get usedAt(): Millis {
    return this.#base?.kind === 'room' ? this.#base.used_at : Infinity
  }

  get logBytes(): number {
    return this.#base?.bytes ?? 0
  }

  get isHeldElsewhere(): boolean {
    return this.#base !== null && this.#base.hold !== null && this.#base.used_at >= Date.now() - HOLD_LASTS
  }

  async hasRecords(): Promise<boolean> {
    return this.#base !== null
  }

  async hasData(): Promise<boolean> {
    return this.#base?.has_data ?? true
  }

  async isMarkedUnused(): Promise<boolean> {
    return this.#base?.is_unused ?? false
  }

  async create(list: NewList, decision: StoredDecision, max: number): Promise<boolean> {
    const { kind, tokenHash, markerId, checkpoint } = list
    const revision = randomUUID()
    const [result] = await this.#database.write<{ has_place: boolean; is_created: boolean }>(
      CREATE,
      poolOf(kind),
      max,
      this.id,
      revision,
      kind,
      tokenHash,
      markerId,
      decision.at,
      kind === 'room' ? null : decision,
      checkpoint.length,
      this.#base?.revision,
      ...columnsOf(pageWrites(this.id, 0, checkpoint)),
    )
    if (!result!.has_place) return false
    await this.#changed(result!.is_created, revision)
    return true
  }

  /** Without a row, the decision is the deletion of a room. */
  async saveDecision(decision: StoredDecision | null): Promise<void> {
    const [before, after] = [this.#base?.revision, randomUUID()]
    const rows = await (decision === null
      ? this.#database.write(`DELETE FROM flotilla_logs WHERE ${IS_UNCHANGED} RETURNING id`, this.id, before)
      : before === undefined
        ? this.#database.write(INSERT_STOP, this.id, after, decision, usedAtOf(decision))
        : this.#database.write(DECIDE, this.id, before, after, decision, usedAtOf(decision), decision.on))
    await this.#changed(rows.length > 0, after)
  }

  /** Gives a holder on another server up to `timeout` to hand over (K48). */
  async awaitRelease(timeout: Millis): Promise<void> {
    const held = `SELECT FROM flotilla_logs WHERE ${IS_UNCHANGED} AND hold IS NOT NULL`
    const end = performance.now() + timeout
    while (performance.now() < end && (await this.#database.query(held, this.id, this.#base?.revision)).length > 0) {
      await delay(POLL_RELEASE_EVERY)
    }
  }

  /** Does nothing if another server has decided since, because that server finishes the Stop first. */
  async erase(): Promise<void> {
    const base = this.#base
    if (base?.decision?.on !== false) throw new RowConflict()
    // A statement of its own, because the next one must see the pages of a write that this one has waited for.
    const fence = `UPDATE flotilla_logs SET hold = NULL, holder = NULL WHERE ${IS_UNCHANGED}`
    await this.#database.write(fence, this.id, base.revision)
    await this.#database.write(ERASE, this.id, base.revision)
    await this.#rows.read(this.id)
  }

  /** Any grant or append since the transaction began is a conflict. */
  async forget(): Promise<void> {
    const unchanged = 'DELETE FROM flotilla_logs WHERE id = $1 AND xmin::text = $2 RETURNING id'
    const rows = await this.#database.write(unchanged, this.id, this.#base?.xmin)
    await this.#changed(rows.length > 0, '')
  }

  /** Follows a compare-and-set that was to store `revision`. */
  async #changed(isSet: boolean, revision: string): Promise<void> {
    if (!isSet) throw new RowConflict()
    await Promise.all([this.#rows.read(this.id), this.#measure()])
    const row = this.#rows.get(this.id)!
    this.#base = row && { ...row, revision }
  }
}
