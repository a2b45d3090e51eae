/** What a database keeps. Transactions are optimistic: a task runs again if another server has changed its row first. */
import type { Millis } from '../../../shared/host/ports.ts'
import { KeyedQueue } from '../../../shared/keeper/keyed-queue.ts'
import type { Pool, Usage } from '../limits.ts'
import type { Catalog, CatalogEntry, CatalogTransaction, Kept } from '../store.ts'
import { codeOf } from './connections.ts'
import type { Postgres } from './database.ts'
import { HOLD_LASTS, PostgresTransaction, RowConflict } from './postgres-transaction.ts'
import type { RowCache } from './row-cache.ts'
import { entryOf, NEVER_DROPPED, type LogRow } from './schema.ts'

type Task<T> = (transaction: CatalogTransaction) => Promise<T>

const ATTEMPTS_MAX = 8
/** SQLSTATE: a serialization failure, and a deadlock. */
const ROLLED_BACK = /^40(?:001|P01)$/

const OLDEST_UNUSED = `SELECT id FROM flotilla_logs
  WHERE pool = $1 AND (is_unused OR NOT has_data) AND (hold IS NULL OR used_at < $2) AND id <> ALL($3)
    AND (pool = 'lists' OR used_at <= $4) ORDER BY used_at LIMIT 1`
/** The `used_at` of a list's Stop is when it was stored. */
const FINISHED_STOPS = `SELECT id, (decision ->> 'at')::bigint AS at FROM flotilla_logs
  WHERE pool = 'stops' AND used_at < ${NEVER_DROPPED} AND decision ->> 'remains' <> 'pending'`
/** The total includes the deleted rooms, so it only tells whether the Stops of lists have to be counted. */
const SURPLUS_STOPS = `${FINISHED_STOPS} AND used_at <= $2
  UNION (${FINISHED_STOPS} AND (SELECT count > $1 FROM flotilla_usage WHERE pool = 'stops') ORDER BY used_at DESC OFFSET $1)`
/** It changes a total only if nobody else has since its snapshot. */
const RECOUNT = `
WITH actual AS (SELECT pool, count(id) AS count, coalesce(sum(bytes), 0) AS bytes
    FROM unnest('{lists,rooms,stops}'::text[]) pool LEFT JOIN flotilla_logs USING (pool) GROUP BY pool),
  wrong AS (SELECT a.*, u.xmin::text AS seen FROM actual a LEFT JOIN flotilla_usage u USING (pool)
    WHERE (a.count, a.bytes) IS DISTINCT FROM (u.count, u.bytes)),
  fixed AS (INSERT INTO flotilla_usage AS u SELECT pool, count, bytes FROM wrong
    ON CONFLICT (pool) DO UPDATE SET (count, bytes) = (excluded.count, excluded.bytes)
    WHERE u.xmin::text = (SELECT seen FROM wrong WHERE wrong.pool = u.pool) RETURNING pool)
SELECT (SELECT count(*) FROM wrong) = (SELECT count(*) FROM fixed) AS is_done`

export class PostgresCatalog implements Catalog {
  usage: Readonly<Record<Pool, Usage>> = { lists: { count: 0, bytes: 0 }, rooms: { count: 0, bytes: 0 } }
  stopCount = 0
  /** `TRUNCATE` bypasses the trigger that keeps the totals, and may have run before this server started. */
  needsRecount = true
  readonly #database: Postgres
  readonly #rows: RowCache
  readonly #transactions = new KeyedQueue()

  constructor(database: Postgres, rows: RowCache) {
    this.#database = database
    this.#rows = rows
  }

  async measure(): Promise<void> {
    const pools = await this.#database.query<Usage & { readonly pool: string }>('SELECT * FROM flotilla_usage')
    const usageOf = (name: Pool | 'stops'): Usage => pools.find(({ pool }) => pool === name) ?? { count: 0, bytes: 0 }
    this.usage = { lists: usageOf('lists'), rooms: usageOf('rooms') }
    this.stopCount = usageOf('stops').count
    if (pools.length === 0) this.needsRecount = true
  }

  /** Corrects the totals if they may be wrong. */
  async recount(): Promise<void> {
    if (!this.needsRecount) return
    const [result] = await this.#database.write<{ is_done: boolean }>(RECOUNT)
    this.needsRecount = !result!.is_done
  }

  entry(id: string): CatalogEntry | undefined {
    const row = this.#rows.get(id)
    return row === undefined ? undefined : entryOf(row)
  }

  transact<T>(id: string, task: Task<T>): Promise<T> {
    return this.#transactions.run(id, () => {
      const unpin = this.#rows.pin(id)
      return this.#attempt(id, task, ATTEMPTS_MAX).finally(unpin)
    })
  }

  settled(): Promise<void> {
    return this.#transactions.settled()
  }

  async oldestUnused(pool: Pool, except: ReadonlySet<string>, usedBy: Millis): Promise<string | null> {
    return (await this.#ids(OLDEST_UNUSED, pool, Date.now() - HOLD_LASTS, [...except], Math.floor(usedBy)))[0] ?? null
  }

  withoutData(keptBy: Millis): Promise<readonly string[]> {
    return this.#ids('SELECT id FROM flotilla_logs WHERE kind IS NOT NULL AND NOT has_data AND kept_at <= $1', keptBy)
  }

  roomsUsedBy(time: Millis): Promise<readonly string[]> {
    return this.#ids("SELECT id FROM flotilla_logs WHERE pool = 'rooms' AND used_at <= $1", Math.floor(time))
  }

  async withMarker(markerIds: readonly string[]): Promise<readonly (readonly [string, Kept])[]> {
    const marked = 'SELECT * FROM flotilla_logs WHERE kind IS NOT NULL AND marker_id = ANY($1)'
    return (await this.#database.query<LogRow>(marked, markerIds)).map((row) => [row.id, entryOf(row).kept!])
  }

  pendingStops(): Promise<readonly string[]> {
    return this.#ids("SELECT id FROM flotilla_logs WHERE decision ->> 'remains' = 'pending'")
  }

  async surplusStops(max: number, storedBy: Millis): Promise<readonly (readonly [string, number])[]> {
    const stops = await this.#database.query<{ id: string; at: number }>(SURPLUS_STOPS, max, storedBy)
    return stops.map(({ id, at }) => [id, at])
  }

  async #attempt<T>(id: string, task: Task<T>, attempts: number): Promise<T> {
    await this.#rows.read(id)
    return task(new PostgresTransaction(id, this.#database, this.#rows, () => this.measure())).catch(
      (error: unknown) => {
        const isConflict = error instanceof RowConflict || ROLLED_BACK.test(codeOf(error))
        return isConflict && attempts > 1 ? this.#attempt(id, task, attempts - 1) : Promise.reject(error)
      },
    )
  }

  async #ids(text: string, ...values: readonly unknown[]): Promise<readonly string[]> {
    return (await this.#database.query<{ id: string }>(text, ...values)).map(({ id }) => id)
  }
}
