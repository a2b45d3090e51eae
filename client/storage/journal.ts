/**
 * The Disk adapter. Each journal is a database of its own (J1), in a Storage Bucket of its own where the browser
 * supports them. Otherwise all tabs of a browser share one write-ahead log and wait for each other.
 */
import type {
  Disk,
  Journal,
  JournalRecord,
  JournalStart,
  NodeId,
  OpenError,
  Result,
  SaveError,
} from '../../shared/host/ports.ts'
import {
  deleteDatabase,
  ended,
  exact,
  isClosed,
  openExisting,
  openOrCreate,
  result,
  saveError,
  STRICT,
} from './indexeddb.ts'
import { bucketsOf, factoryOf, nodeStorageName, type Buckets } from './buckets.ts'
import { DatabaseJournal, isSame, STORE } from './journal-connection.ts'
import { withSpace } from './quota.ts'

/** The Disk over this browser's IndexedDB. Tests pass substitutes. */
export function journalDisk(
  factory: IDBFactory = indexedDB,
  buckets: Buckets | null = bucketsOf(globalThis.navigator),
): Disk {
  return new JournalDisk(factory, buckets)
}

const NO_BUCKETS = Promise.resolve([])
const VERSION = 1
const NAME_IN_BUCKET = 'journal'

class JournalDisk implements Disk {
  readonly #factory: IDBFactory
  readonly #buckets: Buckets | null
  /**
   * The buckets that existed when the page started. Requested early, so that opening the first journal need not wait.
   */
  #earlyBucketNames: Promise<readonly string[]>

  constructor(factory: IDBFactory, buckets: Buckets | null) {
    this.#factory = factory
    this.#buckets = buckets
    this.#earlyBucketNames = buckets?.keys().catch(() => []) ?? NO_BUCKETS
  }

  async create(node: NodeId, ...records: readonly Uint8Array[]): Promise<Result<Journal, SaveError>> {
    const outcome = await withSpace(this.#factory, () => this.#create(node, records, false))
    return outcome.ok || outcome.error.type !== 'lost' ? outcome : this.#create(node, records, true)
  }

  /** `mayBeStored` means that an earlier write with an unknown outcome may already have stored these records. */
  async #create(
    node: NodeId,
    records: readonly Uint8Array[],
    mayBeStored: boolean,
  ): Promise<Result<Journal, SaveError>> {
    let database: IDBDatabase | null = null
    try {
      database = (await this.#find(node)) ?? (await this.#createDatabase(node))
      const write = await addFirstRecords(database, records, mayBeStored)
      if (write.ok) return { ok: true, value: new DatabaseJournal(database, 1, () => this.#find(node), this.#factory) }
      return { ok: false, error: lostOr(write.error, database) }
    } catch (error) {
      return { ok: false, error: lostOr(saveError(error), database) }
    }
  }

  /**
   * Retries once if the connection is lost. The first start record may then be stored too, but the node never ran with
   * it.
   */
  async open<E>(
    node: NodeId,
    begin: (records: readonly JournalRecord[]) => Result<JournalStart, E>,
  ): Promise<Result<{ readonly journal: Journal; readonly last: number }, OpenError<E>>> {
    const outcome = await withSpace(this.#factory, () => this.#open(node, begin))
    return outcome.ok || outcome.error.type !== 'lost' ? outcome : this.#open(node, begin)
  }

  async #open<E>(
    node: NodeId,
    begin: (records: readonly JournalRecord[]) => Result<JournalStart, E>,
  ): Promise<Result<{ readonly journal: Journal; readonly last: number }, OpenError<E>>> {
    let openRead: OpenRead
    try {
      const database = await this.#find(node)
      if (database === null) return { ok: false, error: { type: 'missing' } }
      openRead = await readAll(database)
    } catch (error) {
      return { ok: false, error: saveError(error) }
    }
    const started = await writeStartRecords(openRead, begin)
    if (!started.ok) return started
    const { begun, last } = started.value
    return {
      ok: true,
      value: { journal: new DatabaseJournal(openRead.database, begun, () => this.#find(node), this.#factory), last },
    }
  }

  async remove(node: NodeId): Promise<void> {
    await this.#buckets?.delete(nodeStorageName(node))
    await deleteDatabase(this.#factory, nodeStorageName(node))
  }

  /**
   * Searches the node's bucket and then the default factory, because the journal may have been created without a
   * bucket. Calls `keys` first, because opening a bucket creates it.
   */
  async #find(node: NodeId): Promise<IDBDatabase | null> {
    const name = nodeStorageName(node)
    const earlyBucketNames = this.#earlyBucketNames
    this.#earlyBucketNames = NO_BUCKETS
    if (
      this.#buckets !== null &&
      ((await earlyBucketNames).includes(name) || (await this.#buckets.keys()).includes(name))
    ) {
      const database = await openExisting(factoryOf(await this.#buckets.open(name)), NAME_IN_BUCKET, VERSION)
      if (database !== null) return database
    }
    return openExisting(this.#factory, name, VERSION)
  }

  async #createDatabase(node: NodeId): Promise<IDBDatabase> {
    const upgrade = (database: IDBDatabase): void => {
      database.createObjectStore(STORE)
    }
    const bucket = await this.#createBucket(node)
    if (bucket === null) return openOrCreate(this.#factory, nodeStorageName(node), VERSION, upgrade)
    return openOrCreate(bucket, NAME_IN_BUCKET, VERSION, upgrade)
  }

  /** Null if the browser has no buckets, or none left: Chromium allows one for each 20 MiB of quota, even if empty (J9). */
  async #createBucket(node: NodeId): Promise<IDBFactory | null> {
    if (this.#buckets === null) return null
    try {
      return factoryOf(await this.#buckets.open(nodeStorageName(node), { durability: 'strict', persisted: true }))
    } catch (error) {
      if (saveError(error).type === 'full') return null
      throw error
    }
  }
}

/**
 * The upgrade that creates the store cannot be strict, so the first records follow in a separate, strict transaction.
 * An empty journal therefore belongs to no node and may be reused; a non-empty one is a collision.
 */
async function addFirstRecords(
  database: IDBDatabase,
  records: readonly Uint8Array[],
  mayBeStored: boolean,
): Promise<Result<null, SaveError>> {
  const transaction = database.transaction(STORE, 'readwrite', STRICT)
  const end = ended(transaction)
  const store = transaction.objectStore(STORE)
  const existing = (await result(store.getAll())) as readonly Uint8Array[]
  const isAlreadyStored =
    mayBeStored && existing.length === records.length && existing.every((bytes, k) => isSame(bytes, records[k]!))
  if (existing.length > 0 && !isAlreadyStored) {
    transaction.abort()
    await end
    return { ok: false, error: { type: 'collision' } }
  }
  for (const [k, record] of records.entries()) store.put(exact(record), 1 + k)
  transaction.commit()
  return end
}

/** A transaction that has read all records and can still add those that `begin` returns. */
interface OpenRead {
  readonly database: IDBDatabase
  readonly transaction: IDBTransaction
  readonly end: Promise<Result<null, SaveError>>
  readonly records: readonly JournalRecord[]
}

async function readAll(database: IDBDatabase): Promise<OpenRead> {
  const transaction = database.transaction(STORE, 'readwrite', STRICT)
  const end = ended(transaction)
  const store = transaction.objectStore(STORE)
  try {
    // Only this file writes to the store: numbers as keys, bytes as values.
    const keys = result(store.getAllKeys()) as Promise<number[]>
    const values = result(store.getAll()) as Promise<Uint8Array[]>
    const [numbers, bytes] = await Promise.all([keys, values])
    return { database, transaction, end, records: numbers.map((number, i) => ({ number, bytes: bytes[i]! })) }
  } catch (error) {
    database.close()
    throw error
  }
}

/** There must be no await before the commit, because IndexedDB ends a transaction without open requests. */
async function writeStartRecords<E>(
  { database, transaction, end, records }: OpenRead,
  begin: (records: readonly JournalRecord[]) => Result<JournalStart, E>,
): Promise<Result<{ readonly begun: number; readonly last: number }, OpenError<E>>> {
  const abort = (): void => {
    transaction.abort()
    database.close()
  }
  const newest = records.at(-1)
  if (newest === undefined) {
    abort()
    return { ok: false, error: { type: 'missing' } }
  }
  let journalStart: Result<JournalStart, E>
  try {
    journalStart = begin(records)
  } catch (error) {
    abort()
    throw error // A bug, not a failure of the disk.
  }
  if (!journalStart.ok) {
    abort()
    return { ok: false, error: { type: 'refused', error: journalStart.error } }
  }
  const store = transaction.objectStore(STORE)
  if (journalStart.value.replace) store.clear()
  const begun = newest.number + 1
  for (const [k, record] of journalStart.value.records.entries()) store.add(exact(record), begun + k)
  transaction.commit()
  const outcome = await end
  if (outcome.ok) return { ok: true, value: { begun, last: newest.number + journalStart.value.records.length } }
  return { ok: false, error: lostOr(outcome.error, database) }
}

/**
 * Closes the database after a failure, and reports an abort as `lost` if the browser had already closed the connection.
 */
function lostOr(error: SaveError, database: IDBDatabase | null): SaveError {
  if (database === null) return error
  const isLost = error.type === 'aborted' && isClosed(database, STORE)
  database.close()
  return isLost ? { type: 'lost' } : error
}
