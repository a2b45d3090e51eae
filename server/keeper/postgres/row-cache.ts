/**
 * The rows that this server has in memory: those of its signaling rooms and its transactions. It follows other servers'
 * changes through `flotilla_changes`, so a poll costs as much as has changed, however many logs are open or stored.
 * Nothing that safety depends on is decided from here.
 */
import type { Millis } from '../../../shared/host/ports.ts'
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
  /** Every transaction before this one has ended. */
  readonly xid: string
  readonly incarnation: string
  /** By the database's clock. */
  readonly at: Millis
}

const CHANGES_LAST: Millis = 10 * 60_000
const ROWS_PER_QUERY = 1_000
const POLL = `SELECT pg_snapshot_xmin(pg_current_snapshot())::text AS xid, ${INCARNATION} AS incarnation,
  (1000 * extract(epoch FROM now()))::bigint AS at,
  ARRAY(SELECT DISTINCT id FROM flotilla_changes WHERE xid >= $1::xid8) AS changed`

export class RowCache {
  readonly #database: Postgres
  readonly #onRead: (id: string) => void
  readonly #slots = new Map<string, Slot>()
  readonly #unpinned = new Set<string>()
  /** The ids whose last query has failed. */
  readonly #stale = new Set<string>()
  #position: Position | null = null
  #queries = 0

  constructor(database: Postgres, onRead: (id: string) => void) {
    this.#database = database
    this.#onRead = onRead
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
  async read(...ids: readonly string[]): Promise<void> {
    const [query, unpins] = [++this.#queries, ids.map((id) => this.pin(id))]
    try {
      const rows = await this.#database.lookUp<CachedRow>(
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
    const [now] = await this.#database.query<Position & { readonly changed: readonly string[] }>(POLL, last?.xid)
    const { changed, incarnation, at } = now!
    // A failover may have undone changes, and a sweep may have deleted some that this server has not seen.
    const hasGap = last?.incarnation !== incarnation || at - last.at > CHANGES_LAST / 2 || changed.includes(EVERYTHING)
    const ids = [...new Set([...(hasGap ? this.#slots.keys() : changed), ...this.#stale])].filter((id) =>
      this.#slots.has(id),
    )
    for (let first = 0; first < ids.length; first += ROWS_PER_QUERY) {
      await this.read(...ids.slice(first, first + ROWS_PER_QUERY))
    }
    this.#position = now!
  }

  async deleteOldChanges(): Promise<void> {
    await this.#database.write("DELETE FROM flotilla_changes WHERE at < now() - $1 * interval '1 ms'", CHANGES_LAST)
  }

  #set(id: string, row: CachedRow | null, query: number): void {
    const slot = this.#slots.get(id)!
    if (query < slot.query) return
    Object.assign(slot, { row, query })
    this.#stale.delete(id)
    this.#onRead(id)
  }
}
