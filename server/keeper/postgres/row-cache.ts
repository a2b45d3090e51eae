/**
 * The rows that this server has in memory: those of its signaling rooms and its transactions. It follows other servers'
 * changes through `flotilla_changes`, so a poll costs as much as has changed, however many logs are open or stored.
 * Nothing that safety depends on is decided from here.
 */
import type { Clock, Millis } from '../../../shared/host/ports.ts'
import { Batcher } from './batcher.ts'
import type { Postgres } from './database.ts'
import { EVERYTHING, INCARNATION, type LogRow } from './schema.ts'

/** `xmin` changes with every update of the row. */
export type CachedRow = LogRow & { readonly xmin: string }

interface Slot {
  /** Null if there is no row, and undefined until the database has answered. */
  row: CachedRow | null | undefined
  /** The number of the query that `row` comes from. */
  query: number
  pins: number
}

interface Position {
  /** Which transactions had ended. */
  readonly snapshot: string
  readonly incarnation: string
  /** By the database's clock. */
  readonly at: Millis
  /** The file of the table of logs. `TRUNCATE` and `DROP` change it, and leave no trace in `flotilla_changes`. */
  readonly file: number
  readonly has_logs: boolean
}

interface RowCachePorts {
  readonly database: Postgres
  readonly clock: Pick<Clock, 'now' | 'wake'>
  /** Every read waits for it. */
  readonly ready: () => Promise<void>
  readonly onRead: (id: string) => void
  /** The table of logs was rewritten. `wasEmptied`: it had rows before, and has none now. */
  readonly onRewritten: (wasEmptied: boolean) => void
}

const CHANGES_LAST: Millis = 10 * 60_000
const ROWS_PER_QUERY = 1_000
/** A change is new if its transaction had not begun or not ended at the last poll. */
const POLL = `SELECT pg_current_snapshot()::text AS snapshot, ${INCARNATION} AS incarnation,
  (1000 * extract(epoch FROM now()))::bigint AS at, pg_relation_filenode('flotilla_logs') AS file,
  EXISTS (SELECT FROM flotilla_logs) AS has_logs,
  ARRAY(SELECT DISTINCT id FROM flotilla_changes
    WHERE xid >= pg_snapshot_xmax($1::pg_snapshot) OR xid = ANY(ARRAY(SELECT pg_snapshot_xip($1::pg_snapshot)))) AS changed`

export class RowCache {
  readonly #ports: RowCachePorts
  /** Any client can cause reads, so their cost must not grow with their number. */
  readonly #reads: Batcher<string>
  readonly #slots = new Map<string, Slot>()
  readonly #unpinned = new Set<string>()
  /** The ids whose last query has failed. */
  readonly #stale = new Set<string>()
  #position: Position | null = null
  #queries = 0

  constructor(ports: RowCachePorts) {
    this.#ports = ports
    this.#reads = new Batcher({
      clock: ports.clock,
      keyOf: (id) => id,
      send: (ids) => this.#readAll(ids).then(() => ids),
    })
  }

  get(id: string): CachedRow | null | undefined {
    return this.#slots.get(id)?.row
  }

  /** Keeps the row in memory until the returned function is called, and then until `dropUnpinned`. */
  pin(id: string): () => void {
    const slot = this.#slots.get(id) ?? { row: undefined, query: 0, pins: 0 }
    if (slot.row === undefined) this.#stale.add(id)
    this.#slots.set(id, slot)
    this.#unpinned.delete(id)
    slot.pins++
    return () => {
      if (--slot.pins === 0) this.#unpinned.add(id)
    }
  }

  /** Afterwards, `get` has what was committed before this call. */
  async read(id: string): Promise<void> {
    await this.#reads.add(id)
  }

  dropUnpinned(): void {
    for (const id of this.#unpinned) {
      this.#slots.delete(id)
      this.#stale.delete(id)
    }
    this.#unpinned.clear()
  }

  /** Reads the rows that have changed since the last poll. Calls must not overlap. */
  async poll(): Promise<void> {
    const last = this.#position
    const [now] = await this.#ports.database.lookUp<Position & { readonly changed: readonly string[] }>(
      POLL,
      last?.snapshot,
    )
    const { changed, incarnation, at, file, has_logs: hasLogs } = now!
    const isRewritten = last !== null && last.file !== file
    // A failover may have undone changes, and a sweep may have deleted some that this server has not seen.
    const hasGap = last?.incarnation !== incarnation || at - last.at > CHANGES_LAST / 2 || changed.includes(EVERYTHING)
    const ids = [...new Set([...(hasGap || isRewritten ? this.#slots.keys() : changed), ...this.#stale])].filter((id) =>
      this.#slots.has(id),
    )
    for (let first = 0; first < ids.length; first += ROWS_PER_QUERY) {
      await this.#readAll(ids.slice(first, first + ROWS_PER_QUERY))
    }
    this.#position = now!
    if (isRewritten) this.#ports.onRewritten(last.has_logs && !hasLogs)
  }

  async deleteOldChanges(): Promise<void> {
    await this.#ports.database.write(
      "DELETE FROM flotilla_changes WHERE at < now() - $1 * interval '1 ms'",
      CHANGES_LAST,
    )
  }

  async #readAll(ids: readonly string[]): Promise<void> {
    const unpins = ids.map((id) => this.pin(id))
    try {
      await this.#ports.ready()
      const query = ++this.#queries
      const rows = await this.#ports.database.lookUp<CachedRow>(
        'SELECT *, xmin::text FROM flotilla_logs WHERE id = ANY($1)',
        ids,
      )
      const byId = new Map(rows.map((row) => [row.id, row]))
      for (const id of ids) this.#set(id, byId.get(id) ?? null, query)
    } catch (error) {
      for (const id of ids) this.#stale.add(id)
      throw error
    } finally {
      for (const unpin of unpins) unpin()
    }
  }

  #set(id: string, row: CachedRow | null, query: number): void {
    const slot = this.#slots.get(id)!
    if (query < slot.query) return
    Object.assign(slot, { row, query })
    this.#stale.delete(id)
    this.#ports.onRead(id)
  }
}
