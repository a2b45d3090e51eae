/** Opens and creates LevelDB databases. Only this file uses classic-level. */
import { createHash } from 'node:crypto'
import { createRequire } from 'node:module'
import type { ClassicLevel } from 'classic-level'
import type { StoredRecord } from './snapshot.ts'

export type Database = ClassicLevel<string, Uint8Array>

const BATCH_BYTES = 1024 * 1024

export class FolderInUse extends Error {
  constructor() {
    super('another process is using it')
  }
}

export class LevelDbMissing extends Error {
  constructor(cause: unknown) {
    const reason = (cause instanceof Error ? cause.message : String(cause)).trim().split('\n')[0]
    super(
      `LevelDB does not load on this platform (${reason}). To compile it, allow its install script and run "npm rebuild classic-level"`,
    )
  }
}

/** Throws `LevelDbMissing` if the native module does not load. */
export function loadLevelDb(): typeof ClassicLevel {
  try {
    return (createRequire(import.meta.url)('classic-level') as { readonly ClassicLevel: typeof ClassicLevel })
      .ClassicLevel
  } catch (error) {
    throw new LevelDbMissing(error)
  }
}

export async function openDatabase(
  folder: string,
  options: { readonly createIfMissing: boolean; readonly errorIfExists?: boolean },
): Promise<Database> {
  const database: Database = new (loadLevelDb())(folder, { keyEncoding: 'utf8', valueEncoding: 'view', ...options })
  await database.open().catch((error: unknown) => {
    throw hasCode(error, 'LEVEL_LOCKED') ? new FolderInUse() : error
  })
  return database
}

/** Whether a process has the database open. Only LevelDB's LOCK and LOG files are written. */
export function isInUse(folder: string): Promise<boolean> {
  // With these options LevelDB takes its lock, and then fails whether the database exists or not.
  return openDatabase(folder, { createIfMissing: false, errorIfExists: true }).then(
    (database) => database.close().then(() => false),
    (error: unknown) => error instanceof FolderInUse,
  )
}

/** Writes a new database, reopens it, and rejects unless it contains exactly `records`. */
export async function createDatabase(folder: string, records: AsyncIterable<StoredRecord>): Promise<void> {
  const written = new RecordDigest()
  const database = await openDatabase(folder, { createIfMissing: true, errorIfExists: true })
  try {
    let batch: { type: 'put'; key: string; value: Uint8Array }[] = []
    let bytes = 0
    for await (const [key, value] of records) {
      written.add([key, value])
      batch.push({ type: 'put', key, value })
      bytes += key.length + value.length
      if (bytes < BATCH_BYTES) continue
      await database.batch(batch, { sync: true })
      ;[batch, bytes] = [[], 0]
    }
    await database.batch(batch, { sync: true })
  } finally {
    await database.close()
  }
  const reopened = await openDatabase(folder, { createIfMissing: false })
  try {
    if (!(await written.matches(reopened.iterator()))) {
      throw new Error('the disk returns other records than were written')
    }
  } finally {
    await reopened.close()
  }
}

export const isCorruption = (error: unknown): boolean => hasCode(error, 'LEVEL_CORRUPTION')

function hasCode(error: unknown, code: string): boolean {
  return error instanceof Error && (('code' in error && error.code === code) || hasCode(error.cause, code))
}

/** A hash of records that does not depend on their order. */
export class RecordDigest {
  #sum = 0n

  add([key, value]: StoredRecord): void {
    this.#sum += BigInt(`0x${createHash('sha256').update(`${key}\0`).update(value).digest('hex')}`)
  }

  async matches(records: AsyncIterable<StoredRecord>): Promise<boolean> {
    const other = new RecordDigest()
    for await (const record of records) other.add(record)
    return other.#sum === this.#sum
  }
}
