/**
 * The fence checks and the writes of all holders on this server. A fence passes if its grant is still the log's latest,
 * the database has all its writes, and it has not restarted or failed over since (K61).
 */
import type { Clock } from '../../../shared/host/ports.ts'
import { Batcher } from './batcher.ts'
import { isRolledBack } from './connections.ts'
import type { Postgres } from './database.ts'
import { INCARNATION } from './schema.ts'

export interface Fence {
  readonly id: string
  readonly hold: string
  /** Counts the writes of all holders. */
  writes: number
  readonly incarnation: string
}

interface FencedWrite extends Fence {
  /** The log's new size. Null leaves the stored one. */
  readonly size: number | null
  readonly deleted: readonly string[]
  readonly keys: readonly string[]
  readonly values: readonly Buffer[]
}

/** Larger writes gain little from sharing a statement, and would delay the others in it. */
const SHARED_PAGES_MAX = 2

const passes = (hold: string, writes: string, incarnation: string): string =>
  `l.hold = ${hold} AND l.writes = ${writes} AND ${INCARNATION} = ${incarnation}`
/** For one log. Without a fence, its values are null. */
export const PASSES = `l.id = $1 AND ($2::uuid IS NULL OR (${passes('$2', '$3', '$4')}))`
/** The logs whose fences pass, of many. */
const PASSING = `flotilla_logs l JOIN unnest($1::text[], $2::uuid[], $3::bigint[], $4::text[]) f (id, hold, writes, incarnation)
  ON l.id = f.id AND ${passes('f.hold', 'f.writes', 'f.incarnation')}`

const CHECK_ONE = `SELECT hold FROM flotilla_logs l WHERE ${PASSES}`
const CHECK_MANY = `SELECT l.hold FROM ${PASSING}`
/** The lock on the log's row makes a grant wait for this write (K42). */
const WRITE_ONE = `
WITH log AS (UPDATE flotilla_logs l SET writes = writes + 1, has_data = true, bytes = coalesce($5, bytes)
    WHERE ${PASSES} RETURNING id),
  deleted AS (DELETE FROM flotilla_pages WHERE id = (SELECT id FROM log) AND key = ANY($6)),
  put AS (INSERT INTO flotilla_pages SELECT * FROM log, unnest($7::text[], $8::bytea[])
    ON CONFLICT (id, key) DO UPDATE SET value = excluded.value)
SELECT FROM log`
/** It skips locked rows and leaves the totals alone, so it waits for no row and cannot deadlock. */
const WRITE_MANY = `
WITH locked AS (SELECT l.id FROM ${PASSING} FOR NO KEY UPDATE OF l SKIP LOCKED),
  log AS (UPDATE flotilla_logs SET writes = writes + 1, has_data = true WHERE id = ANY(ARRAY(SELECT id FROM locked))
    RETURNING id, hold),
  put AS (INSERT INTO flotilla_pages
    SELECT id, key, value FROM log JOIN unnest($5::uuid[], $6::text[], $7::bytea[]) p (hold, key, value) USING (hold)
    ON CONFLICT (id, key) DO UPDATE SET value = excluded.value)
SELECT hold FROM log`

const valuesOf = ({ id, hold, writes, incarnation }: Fence): readonly unknown[] => [id, hold, writes, incarnation]
const columnsOf = (fences: readonly Fence[]): readonly unknown[] =>
  (['id', 'hold', 'writes', 'incarnation'] as const).map((name) => fences.map((fence) => fence[name]))
const holdOf = ({ hold }: Pick<Fence, 'hold'>): string => hold

export class FencedStatements {
  readonly #database: Postgres
  readonly #checks: Batcher<Fence>
  readonly #writes: Batcher<FencedWrite>

  constructor(database: Postgres, clock: Pick<Clock, 'now' | 'wake'>) {
    this.#database = database
    this.#checks = new Batcher<Fence>({ clock, keyOf: holdOf, send: (fences) => this.#checkAll(fences) })
    this.#writes = new Batcher<FencedWrite>({ clock, keyOf: holdOf, send: (writes) => this.#writeAll(writes) })
  }

  /** Resolves to whether the fence passes, by a statement that is sent after this call. */
  check(fence: Fence): Promise<boolean> {
    return this.#checks.add(fence)
  }

  /** Resolves to true once the write is durable, or to false if its fence does not pass. */
  async write(write: FencedWrite): Promise<boolean> {
    const { size, deleted, keys, values } = write
    const mayShare = size === null && deleted.length === 0 && keys.length <= SHARED_PAGES_MAX
    if (mayShare && (await this.#writes.add(write))) return true
    return (await this.#database.write(WRITE_ONE, ...valuesOf(write), size, deleted, keys, values)).length > 0
  }

  async #checkAll(fences: readonly Fence[]): Promise<readonly string[]> {
    const [text, values] = fences.length === 1 ? [CHECK_ONE, valuesOf(fences[0]!)] : [CHECK_MANY, columnsOf(fences)]
    return (await this.#database.query<Fence>(text, ...values)).map(holdOf)
  }

  /** Each write that this leaves out is then tried alone, so one log's lock or failure affects no other. */
  async #writeAll(writes: readonly FencedWrite[]): Promise<readonly string[]> {
    if (writes.length === 1) return []
    const holds = writes.flatMap(({ hold, keys }) => keys.map(() => hold))
    const pages = [holds, writes.flatMap(({ keys }) => keys), writes.flatMap(({ values }) => values)]
    try {
      return (await this.#database.write<Fence>(WRITE_MANY, ...columnsOf(writes), ...pages)).map(holdOf)
    } catch (error) {
      if (isRolledBack(error)) return []
      throw error
    }
  }
}
