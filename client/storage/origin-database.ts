/** The origin's shared IndexedDB database, which backs the Registry and the Outbox. */
import type { SaveError } from '../../shared/host/ports.ts'
import { NotStored, type ListRecord, type RegistryRecord } from '../../shared/supervisor/ports.ts'
import { BucketNotes } from './bucket-metadata.ts'
import { deleteLogCache } from './log-cache-name.ts'
import { deleteLogCaches } from './quota.ts'
import { UnloadOutbox } from './unload-outbox.ts'
import {
  ended,
  endedTyped,
  isClosed,
  openOrCreate,
  saveError,
  STRICT,
  typed,
  unwrap,
  type DBSchema,
  type IDBPDatabase,
  type IDBPTransaction,
  type StoreNames,
} from './indexeddb.ts'

export interface OriginSchema extends DBSchema {
  /** `machine` and `person` of this profile. */
  readonly settings: { readonly key: string; readonly value: { readonly id: string; readonly name: string } }
  readonly lists: { readonly key: string; readonly value: ListRecord }
  readonly nodes: { readonly key: string; readonly value: RegistryRecord; readonly indexes: { readonly room: string } }
  /** By room, session, seq. */
  readonly commands: { readonly key: [string, string, number]; readonly value: Uint8Array }
  /** The highest settled sequence number, by room and session. */
  readonly settled: { readonly key: [string, string]; readonly value: number }
}

export type StoreName = StoreNames<OriginSchema>
export type OriginTransaction<Mode extends IDBTransactionMode> = IDBPTransaction<OriginSchema, StoreName[], Mode>

const NAME = 'flotilla'
const VERSION = 1

export class OriginDatabase {
  readonly #factory: IDBFactory
  readonly #name: string
  readonly notes: BucketNotes
  readonly unloadOutbox: UnloadOutbox
  #connection: Promise<IDBPDatabase<OriginSchema>> | null = null

  /** `scope` is that of `portsOfBrowser`. */
  constructor(
    factory: IDBFactory = indexedDB,
    notes = new BucketNotes(),
    unloadOutbox = new UnloadOutbox(),
    scope = '',
  ) {
    this.#name = NAME + scope
    this.#factory = factory
    this.unloadOutbox = unloadOutbox
    this.notes = notes
  }

  deleteLogCache(room: string): void {
    deleteLogCache(room, this.#factory)
  }

  async read<T>(stores: StoreName[], query: (transaction: OriginTransaction<'readonly'>) => Promise<T>): Promise<T> {
    return this.#withRetry((database) => {
      const transaction = database.transaction(stores, 'readonly')
      transaction.done.catch(() => {}) // The failed requests report the reason.
      return query(transaction)
    })
  }

  /**
   * Runs `change` in a transaction, and resolves with its result once the transaction is complete. A change that reads
   * nothing calls commit() at once, because more writes of a closing page then survive. If the browser closes the
   * database, or cached logs had used up the quota, the change is made a second time, so it must be harmless to repeat.
   */
  async write<T>(stores: StoreName[], change: (transaction: OriginTransaction<'readwrite'>) => Promise<T>): Promise<T> {
    try {
      return await this.#write(stores, change)
    } catch (error) {
      if (reasonOf(error).type !== 'full' || !(await deleteLogCaches(this.#factory))) throw error
      return this.#write(stores, change)
    }
  }

  #write<T>(stores: StoreName[], change: (transaction: OriginTransaction<'readwrite'>) => Promise<T>): Promise<T> {
    return this.#withRetry(async (database) => {
      const transaction = database.transaction(stores, 'readwrite', STRICT)
      transaction.done.catch(() => {}) // `done` rejects too early, and without the reason.
      const end = endedTyped(transaction)
      const pendingResult = change(transaction)
      pendingResult.catch(() => {}) // The end of the transaction reports the reason.
      const outcome = await end
      if (!outcome.ok) throw new NotStored(outcome.error)
      return pendingResult
    })
  }

  close(): void {
    const connection = this.#connection
    this.#connection = null
    connection?.then((database) => database.close()).catch(() => {})
  }

  /** Runs an operation, and retries it once on a new connection if the old one was lost. */
  async #withRetry<T>(operation: (database: IDBPDatabase<OriginSchema>) => Promise<T>): Promise<T> {
    const connection = this.#open()
    let database: IDBPDatabase<OriginSchema> | null = null
    try {
      database = await connection
      return await operation(database)
    } catch (error) {
      const reason = reasonOf(error)
      if (reason.type !== 'lost' && (database === null || !isClosed(unwrap(database), 'settings'))) {
        throw new NotStored(reason)
      }
      if (this.#connection === connection) this.#connection = null
      database?.close()
    }
    try {
      return await operation(await this.#open())
    } catch (error) {
      throw new NotStored(reasonOf(error))
    }
  }

  /** If another page closed the connection (a new version, or deleted site data), the next request opens it again. */
  #open(): Promise<IDBPDatabase<OriginSchema>> {
    if (this.#connection !== null) return this.#connection
    let isNew = false
    const initialize = (database: IDBDatabase): void => {
      isNew = true
      upgrade(database)
    }
    const connection = openOrCreate(this.#factory, this.#name, VERSION, initialize).then(async (database) => {
      if (isNew) await restore(database, await this.notes.all().catch(() => []))
      const forget = (): void => {
        if (this.#connection === connection) this.#connection = null
      }
      database.addEventListener('versionchange', forget)
      database.addEventListener('close', forget)
      return typed<OriginSchema>(database)
    })
    this.#connection = connection
    connection.catch(() => {
      if (this.#connection === connection) this.#connection = null
    })
    return connection
  }
}

function reasonOf(error: unknown): SaveError {
  return error instanceof NotStored ? error.reason : saveError(error)
}

/** Rebuilds a lost registry from the notes in the remaining buckets. */
async function restore(database: IDBDatabase, notes: Awaited<ReturnType<BucketNotes['all']>>): Promise<void> {
  const [first] = notes
  if (first === undefined) return
  const transaction = database.transaction(['settings', 'lists', 'nodes'], 'readwrite', STRICT)
  const end = ended(transaction)
  transaction.objectStore('settings').put({ id: first.machine, name: '' }, 'machine')
  for (const { node, room, secret, name } of notes) {
    const list: ListRecord = { room, secret, name, visitedAt: 0, items: 0, pending: 0, agreedAt: null }
    const record: RegistryRecord = { node, room, lastTerm: 0, lastIndex: 0, incarnation: 1, retired: false }
    transaction.objectStore('lists').put(list)
    transaction.objectStore('nodes').put(record)
  }
  transaction.commit()
  await end
}

function upgrade(database: IDBDatabase): void {
  database.createObjectStore('settings')
  database.createObjectStore('lists', { keyPath: 'room' })
  database.createObjectStore('nodes', { keyPath: 'node' }).createIndex('room', 'room')
  database.createObjectStore('commands')
  database.createObjectStore('settled')
}

/** All keys that begin with these parts. Arrays sort after strings and numbers. */
export function startingWith(...parts: readonly string[]): IDBKeyRange {
  return IDBKeyRange.bound([...parts], [...parts, []])
}
