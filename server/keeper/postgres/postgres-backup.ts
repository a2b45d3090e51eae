/** Converts between a database's rows and the records of a backup, which are those of a folder (docs/formats.md). */
import { randomUUID } from 'node:crypto'
import { readBackup } from '../backup.ts'
import { PAGE_BYTES } from '../encrypted/paged-log.ts'
import { DECISION_PREFIX, encodeDecision, readDecision } from '../decision-store.ts'
import type { StoredRecord } from '../leveldb/snapshot.ts'
import { VERSION, VERSION_KEY } from '../leveldb/storage.ts'
import {
  encodeStoreRecord,
  isStopped,
  keptOf,
  readStoreRecord,
  STORE_PREFIX,
  type StoreRecord,
} from '../store-record.ts'
import { MARKERS_KEY } from '../marker-archive.ts'
import { RESTORED_KEY } from '../expiry-clock.ts'
import type { StoredDecision } from '../store.ts'
import type { Query } from './connections.ts'
import { EVERYTHING, usedAtOf, type LogRow } from './schema.ts'

const BATCH = 500
const PAGE_BYTES_STORED =
  "SELECT coalesce(sum(length(value)), 0) AS bytes FROM flotilla_pages WHERE key LIKE 'record/%'"

type NewRow = Omit<LogRow, 'hold' | 'holder'>

/** What a backup has, apart from the pages. */
export interface BackupContents {
  readonly rows: readonly NewRow[]
  readonly markers: Uint8Array | null
  /** How many lists a database cannot take. */
  readonly readable: number
  readonly damaged: number
}

/** Call inside a transaction. */
export async function* recordsOf(query: Query): AsyncGenerator<StoredRecord> {
  yield [VERSION_KEY, Buffer.from(VERSION)]
  for (const { value } of await query<{ value: Buffer }>(
    'SELECT value FROM flotilla_meta WHERE key = $1',
    MARKERS_KEY,
  )) {
    yield [MARKERS_KEY, value]
  }
  for await (const row of rowsOf<LogRow>(query, 'SELECT * FROM flotilla_logs')) {
    if (row.decision !== null) yield [DECISION_PREFIX + row.id, encodeDecision(row.decision)]
    if (row.kind !== null) yield [STORE_PREFIX + row.id, encodeStoreRecord(storeRecordOf(row))]
  }
  const pages = 'SELECT key, value FROM flotilla_pages JOIN flotilla_logs USING (id) WHERE kind IS NOT NULL'
  for await (const { key, value } of rowsOf<{ key: string; value: Buffer }>(query, pages)) yield [key, value]
}

/** Rejects if the file is no sound backup. */
export function contentsOf(file: string): Promise<BackupContents> {
  return readBackup(file, async (records) => {
    const [logs, decisions] = [new Map<string, StoreRecord | null>(), new Map<string, StoredDecision | null>()]
    const [readable, extents] = [new Set<string>(), new Map<string, { bytes: number; end: number }>()]
    let markers: Uint8Array | null = null
    for await (const [key, value] of records) {
      const [table, id = '', page = ''] = key.split('/')
      if (table === MARKERS_KEY) markers = value
      else if (table === 'list') readable.add(id)
      else if (table === 'decision') decisions.set(id, readDecision(value))
      else if (table === 'store') logs.set(id, readStoreRecord(value))
      else if (table === 'record') {
        const { bytes = 0, end = 0 } = extents.get(id) ?? {}
        extents.set(id, { bytes: bytes + value.length, end: Math.max(end, Number(page) * PAGE_BYTES + value.length) })
      }
    }
    const isLive = (id: string): boolean => decisions.get(id)?.remains !== 'pending'
    const rows = [...new Set([...logs.keys(), ...decisions.keys()])].flatMap((id) => {
      const record = readable.has(id) ? null : (logs.get(id) ?? null)
      return rowOf(id, record, decisions.get(id) ?? null, extents.get(id) ?? { bytes: 0, end: 0 }) ?? []
    })
    const damaged = [...logs].filter(([id, record]) => record === null && isLive(id) && !readable.has(id))
    return { rows, markers, readable: [...readable].filter(isLive).length, damaged: damaged.length }
  })
}

/**
 * Call inside a transaction that has locked the logs. Every holder is fenced, because no new row has a hold. The pages
 * keep their keys, so tabs and their caches notice no change.
 */
export async function replaceContents(query: Query, file: string, { rows, markers }: BackupContents): Promise<void> {
  await query("SET LOCAL flotilla.restoring = 'on'")
  await query('DELETE FROM flotilla_logs')
  await query("DELETE FROM flotilla_meta WHERE key <> 'schema'")
  await query('INSERT INTO flotilla_meta VALUES ($1, $2)', RESTORED_KEY, Buffer.from(String(Date.now())))
  if (markers !== null) await query('INSERT INTO flotilla_meta VALUES ($1, $2)', MARKERS_KEY, markers)
  const columns = 'id, revision, kind, token_hash, marker_id, kept_at, decision, bytes, has_data, is_unused, used_at'
  const insert = `INSERT INTO flotilla_logs (${columns}) SELECT ${columns} FROM jsonb_populate_recordset(NULL::flotilla_logs, $1)`
  for (let first = 0; first < rows.length; first += BATCH) {
    await query(insert, JSON.stringify(rows.slice(first, first + BATCH)))
  }
  const kept = new Set(rows.flatMap(({ id, kind }) => (kind === null ? [] : id)))
  await readBackup(file, (records) => insertPages(query, records, kept))
  const [stored] = await query<{ bytes: number }>(PAGE_BYTES_STORED)
  if (stored!.bytes !== rows.reduce((sum, { bytes }) => sum + bytes, 0)) {
    throw new Error(`${file} changed while it was read`)
  }
  await query(`UPDATE flotilla_usage u SET (count, bytes) =
    (SELECT count(*), coalesce(sum(bytes), 0) FROM flotilla_logs WHERE pool = u.pool)`)
  await query('INSERT INTO flotilla_changes (id) VALUES ($1)', EVERYTHING)
}

async function insertPages(
  query: Query,
  records: AsyncIterable<StoredRecord>,
  kept: ReadonlySet<string>,
): Promise<void> {
  const batch: (readonly [id: string, key: string, value: Uint8Array])[] = []
  const flush = (pages = batch.splice(0)): Promise<unknown> =>
    query(
      'INSERT INTO flotilla_pages SELECT * FROM unnest($1::text[], $2::text[], $3::bytea[])',
      ...[0, 1, 2].map((column) => pages.map((page) => page[column])),
    )
  for await (const [key, value] of records) {
    const [table, id = ''] = key.split('/')
    if ((table === 'record' || table === 'unfinished') && kept.has(id)) batch.push([id, key, value])
    if (batch.length >= BATCH) await flush()
  }
  await flush()
}

/** A cursor, so that a large table does not have to fit into memory. */
async function* rowsOf<Row extends object>(query: Query, select: string): AsyncGenerator<Row> {
  await query(`DECLARE found NO SCROLL CURSOR FOR ${select}`)
  for (let rows; (rows = await query<Row>(`FETCH ${BATCH} FROM found`)).length > 0;) yield* rows
  await query('CLOSE found')
}

function storeRecordOf({ kind, bytes, ...row }: LogRow): StoreRecord {
  const roomUse = { at: row.used_at, bytes, ...(row.is_unused && { isUnused: true as const }) }
  return {
    tokenHash: row.token_hash,
    markerId: row.marker_id,
    keptAt: row.kept_at,
    // A folder counts a log of any other length as delivered.
    initialBytes: row.has_data ? 0 : bytes,
    ...(kind === 'room' ? { roomUse } : { bytes }),
  }
}

/** Null if there is neither a log nor a Stop. */
function rowOf(
  id: string,
  record: StoreRecord | null,
  decision: StoredDecision | null,
  { bytes, end }: { readonly bytes: number; readonly end: number },
): NewRow | null {
  const [revision, kept] = [randomUUID(), record && keptOf(record)]
  if (record === null || kept === null || isStopped(kept, decision)) {
    const empty = { kind: null, token_hash: '', marker_id: '', kept_at: 0, bytes: 0, has_data: true, is_unused: false }
    if (decision?.on !== false) return null
    return {
      ...empty,
      id,
      revision,
      decision: { ...decision, remains: 'erased' },
      used_at: usedAtOf(decision),
    }
  }
  const { keptAt, roomUse } = record
  const keep = decision?.on === true ? decision : { on: true, at: keptAt, storedAt: keptAt }
  return {
    id,
    revision,
    kind: roomUse === undefined ? 'encrypted' : 'room',
    token_hash: kept.tokenHash,
    marker_id: kept.markerId,
    kept_at: keptAt,
    decision: roomUse === undefined ? keep : null,
    bytes,
    has_data: end !== record.initialBytes,
    is_unused: roomUse?.isUnused === true && roomUse.bytes === bytes,
    used_at: roomUse?.at ?? keptAt,
  }
}
