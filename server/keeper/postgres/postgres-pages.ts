/** A log's pages in the database. For a holder, every statement checks the fence (K61). */
import type { KeyChange } from '../../../shared/keeper/key-value.ts'
import type { Problems } from '../../problems.ts'
import { Fenced } from '../encrypted/hold.ts'
import type { PageStorage } from '../encrypted/paged-log.ts'
import type { Postgres } from './database.ts'
import { PASSES, type Fence, type FencedStatements } from './fenced-statements.ts'

/** Greater than every character of a key. */
const END = '~'

type Page = readonly [key: string, value: Uint8Array]

/** The keys and the values of the puts, as `unnest` takes them. */
export function columnsOf(changes: readonly KeyChange[]): readonly [readonly string[], readonly Buffer[]] {
  const puts = changes.filter((change) => change.type === 'put')
  return [puts.map(({ key }) => key), puts.map(({ value }) => Buffer.from(value))]
}

export interface PagesAccess {
  readonly database: Postgres
  readonly statements: FencedStatements
  readonly problems: Problems
}

export class PostgresPages implements PageStorage {
  readonly problems: Problems
  /** The size to store with the next write. Null leaves the stored one. */
  sizeToStore = (): number | null => null
  readonly #database: Postgres
  readonly #statements: FencedStatements
  readonly #id: string
  readonly #fence: Fence | null

  /** Without a fence, the pages may only be read. With one, a method rejects with `Fenced` if it no longer passes. */
  constructor({ database, statements, problems }: PagesAccess, id: string, fence: Fence | null) {
    this.problems = problems
    this.#database = database
    this.#statements = statements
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
    const fence = this.#fence!
    if (changes.length === 0) {
      if (!(await this.#statements.check(fence))) throw new Fenced()
      return
    }
    // One statement cannot change a row twice.
    const latest = [...new Map(changes.map((change) => [change.key, change])).values()]
    const deleted = latest.filter(({ type }) => type === 'del').map(({ key }) => key)
    const [keys, values] = columnsOf(latest)
    if (!(await this.#statements.write({ ...fence, size: this.sizeToStore(), deleted, keys, values }))) {
      throw new Fenced()
    }
    fence.writes++
  }

  /** The fence already excludes other writers. */
  serialized<T>(_key: string, run: () => Promise<T>): Promise<T> {
    return run()
  }

  async #read(condition: string, ...values: readonly unknown[]): Promise<readonly Page[]> {
    const pages = `SELECT key, value FROM flotilla_pages WHERE id = $1 AND ${condition}`
    const fence = this.#fence
    const query = fence === null ? this.#database.lookUp : this.#database.query
    const rows = await query<{ key: string | null; value: Uint8Array }>(
      `SELECT key, value FROM flotilla_logs l LEFT JOIN (${pages}) p ON true WHERE ${PASSES} ORDER BY key`,
      this.#id,
      fence?.hold,
      fence?.writes,
      fence?.incarnation,
      ...values,
    )
    if (rows.length === 0 && fence !== null) throw new Fenced()
    return rows.flatMap(({ key, value }) => (key === null ? [] : [[key, value] as const]))
  }
}
