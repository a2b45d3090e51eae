/**
 * A log's pages in the database. For a holder, every statement checks the fence (K61): the grant is still the log's
 * latest, the database has all its writes, and it has not restarted or failed over since.
 */
import type { KeyChange } from '../../../shared/keeper/key-value.ts'
import type { Problems } from '../../problems.ts'
import { Fenced } from '../encrypted/hold.ts'
import type { PageStorage } from '../encrypted/paged-log.ts'
import type { Postgres, Query } from './database.ts'
import { INCARNATION } from './schema.ts'

export interface Fence {
  readonly hold: string
  /** Counts the writes of all holders. */
  writes: number
  readonly incarnation: string
}

/** Without a fence, its values are null. */
const PASSES = `l.id = $1 AND ($2::uuid IS NULL OR (hold = $2 AND writes = $3 AND ${INCARNATION} = $4))`
/** The lock on the log's row makes a grant wait for this write (K42). */
const WRITE = `
WITH log AS (UPDATE flotilla_logs l SET writes = writes + 1, has_data = true, bytes = coalesce($5, bytes)
    WHERE ${PASSES} RETURNING id),
  deleted AS (DELETE FROM flotilla_pages WHERE id = (SELECT id FROM log) AND key = ANY($6)),
  put AS (INSERT INTO flotilla_pages SELECT * FROM log, unnest($7::text[], $8::bytea[])
    ON CONFLICT (id, key) DO UPDATE SET value = excluded.value)
SELECT FROM log`
/** Greater than every character of a key. */
const END = '~'

type Page = readonly [key: string, value: Uint8Array]

/** The keys and the values of the puts, as `unnest` takes them. */
export function columnsOf(changes: readonly KeyChange[]): readonly [readonly string[], readonly Buffer[]] {
  const puts = changes.filter((change) => change.type === 'put')
  return [puts.map(({ key }) => key), puts.map(({ value }) => Buffer.from(value))]
}

export class PostgresPages implements PageStorage {
  readonly problems: Problems
  /** The size to store with the next write. Null leaves the stored one. */
  sizeToStore = (): number | null => null
  readonly #database: Postgres
  readonly #id: string
  readonly #fence: Fence | null

  /** Without a fence, the pages may only be read. With one, a method rejects with `Fenced` if it no longer passes. */
  constructor(database: Postgres, problems: Problems, id: string, fence: Fence | null) {
    this.problems = problems
    this.#database = database
    this.#id = id
    this.#fence = fence
  }

  async get(key: string): Promise<Uint8Array | undefined> {
    return (await this.getMany([key]))[0]
  }

  async getMany(keys: readonly string[]): Promise<readonly (Uint8Array | undefined)[]> {
    const pages = new Map(await this.#read('key = ANY($5)', keys))
    return keys.map((key) => pages.get(key))
  }

  async keysUnder(prefix: string, limit?: number): Promise<readonly string[]> {
    const pages = await this.#read('key >= $5 AND key < $6 ORDER BY key LIMIT $7', prefix, prefix + END, limit)
    return pages.map(([key]) => key.slice(prefix.length))
  }

  async lastUnder(prefix: string): Promise<Page | undefined> {
    const [last] = await this.#read('key >= $5 AND key < $6 ORDER BY key DESC LIMIT 1', prefix, prefix + END)
    return last && [last[0].slice(prefix.length), last[1]]
  }

  /** Without changes, it only checks the fence. */
  async write(changes: readonly KeyChange[]): Promise<void> {
    const { query, write } = this.#database
    if (changes.length === 0) {
      await this.#run(query, `SELECT FROM flotilla_logs l WHERE ${PASSES}`)
      return
    }
    // One statement cannot change a row twice.
    const latest = [...new Map(changes.map((change) => [change.key, change])).values()]
    const deleted = latest.filter(({ type }) => type === 'del').map(({ key }) => key)
    await this.#run(write, WRITE, this.sizeToStore(), deleted, ...columnsOf(latest))
    this.#fence!.writes++
  }

  /** The fence already excludes other writers. */
  serialized<T>(_key: string, run: () => Promise<T>): Promise<T> {
    return run()
  }

  async #read(condition: string, ...values: readonly unknown[]): Promise<readonly Page[]> {
    const pages = `SELECT key, value FROM flotilla_pages WHERE id = $1 AND ${condition}`
    const rows = await this.#run<{ key: string | null; value: Uint8Array }>(
      this.#fence === null ? this.#database.lookUp : this.#database.query,
      `SELECT key, value FROM flotilla_logs l LEFT JOIN (${pages}) p ON true WHERE ${PASSES} ORDER BY key`,
      ...values,
    )
    return rows.flatMap(({ key, value }) => (key === null ? [] : [[key, value] as const]))
  }

  async #run<Row extends object>(query: Query, text: string, ...values: readonly unknown[]): Promise<Row[]> {
    const fence = this.#fence
    const rows = await query<Row>(text, this.#id, fence?.hold, fence?.writes, fence?.incarnation, ...values)
    if (rows.length === 0 && fence !== null) throw new Fenced()
    return rows
  }
}
