/**
 * Promise wrappers for IndexedDB, and the only file that imports idb. It awaits the end of a transaction itself,
 * because idb's `done` rejects on the first failed request, before the transaction has aborted and the reason is known.
 */
import { unwrap, wrap, type DBSchema, type IDBPDatabase, type IDBPTransaction, type StoreNames } from 'idb'
import type { Result, SaveError } from '../../shared/host/ports.ts'

export { unwrap }
export type { DBSchema, IDBPDatabase, IDBPTransaction, StoreNames }

/**
 * Every write is strict. A relaxed write can undo earlier strict ones at a power cut: Firefox then lets SQLite skip
 * syncing on that connection, and the write-ahead log is checkpointed without it.
 */
export const STRICT: IDBTransactionOptions = { durability: 'strict' }

/**
 * Opens an existing database. Returns null, and creates nothing, if there is none. Rejects with the browser's error.
 */
export function openExisting(factory: IDBFactory, name: string, version: number): Promise<IDBDatabase | null> {
  return new Promise((resolve, reject) => {
    const request = factory.open(name, version)
    let isNew = false
    request.addEventListener('upgradeneeded', (event) => {
      if (event.oldVersion > 0) return
      isNew = true
      request.transaction?.abort()
    })
    request.addEventListener('success', () => resolve(closeOnVersionChange(request.result)))
    request.addEventListener('error', (event) => {
      event.preventDefault()
      if (isNew) resolve(null)
      else reject(request.error ?? new Error('no reason given'))
    })
  })
}

/** Opens a database, and creates it with `upgrade` if needed. Rejects with the browser's error. */
export function openOrCreate(
  factory: IDBFactory,
  name: string,
  version: number,
  upgrade: (database: IDBDatabase, oldVersion: number) => void,
): Promise<IDBDatabase> {
  return new Promise((resolve, reject) => {
    const request = factory.open(name, version)
    request.addEventListener('upgradeneeded', (event) => upgrade(request.result, event.oldVersion))
    request.addEventListener('success', () => resolve(closeOnVersionChange(request.result)))
    request.addEventListener('error', (event) => {
      event.preventDefault()
      reject(request.error ?? new Error('no reason given'))
    })
  })
}

/** Resolves when no database of that name exists. Waits for other connections, which all close when asked. */
export async function deleteDatabase(factory: IDBFactory, name: string): Promise<void> {
  await wrap(factory.deleteDatabase(name))
}

export function result<T>(request: IDBRequest<T>): Promise<T> {
  return wrap(request)
}

/** The same database with idb's typed interface. */
export function typed<Schema extends DBSchema>(database: IDBDatabase): IDBPDatabase<Schema> {
  return wrap(database) as IDBPDatabase<Schema>
}

/**
 * How a transaction ended. Resolves on `complete`, `abort` or a forced close, not before, and never rejects. The reason comes from the
 * failed request: after commit(), Firefox gives the transaction only an AbortError (seen in 153). If all requests
 * succeeded, as at the quota, only the transaction knows the reason.
 */
export function ended(transaction: IDBTransaction): Promise<Result<null, SaveError>> {
  return new Promise((resolve) => {
    const end = (outcome: Result<null, SaveError>): void => {
      transaction.db.removeEventListener('close', handleClose)
      resolve(outcome)
    }
    // Chromium (seen in 156) never ends a transaction that began while the connection's `close` event was on its way.
    const handleClose = (): void => end({ ok: false, error: { type: 'lost' } })
    transaction.db.addEventListener('close', handleClose)
    let reason: DOMException | null = null
    transaction.addEventListener('error', ({ target }) => {
      const error = (target as IDBRequest).error
      if (error?.name !== 'AbortError') reason ??= error
    })
    transaction.addEventListener('complete', () => end({ ok: true, value: null }))
    transaction.addEventListener('abort', () => end({ ok: false, error: saveError(reason ?? transaction.error) }))
  })
}

/** Like `ended`, for a transaction of a database wrapped by `typed`. */
export function endedTyped<Schema extends DBSchema>(
  transaction: IDBPTransaction<Schema, StoreNames<Schema>[], IDBTransactionMode>,
): Promise<Result<null, SaveError>> {
  return ended(unwrap(transaction))
}

/**
 * The errors of a connection that the browser has closed, for example in the background: "Connection to Indexed
 * Database server lost".
 */
const CONNECTION_LOST_ERRORS: ReadonlySet<string> = new Set(['InvalidStateError', 'UnknownError'])

/** True if the browser closed this connection. A failed write may then report another reason. */
export function isClosed(database: IDBDatabase, store: string): boolean {
  try {
    database.transaction(store, 'readonly').commit()
    return false
  } catch (error) {
    return isNamed(error) && CONNECTION_LOST_ERRORS.has(error.name)
  }
}

/** Converts the browser's exception into an error for the caller. */
export function saveError(error: unknown): SaveError {
  if (!(error instanceof Error) && !isNamed(error)) return { type: 'aborted', why: 'no reason given' }
  if (error.name === 'ConstraintError') return { type: 'collision' }
  if (error.name === 'QuotaExceededError') return { type: 'full' }
  if (CONNECTION_LOST_ERRORS.has(error.name)) return { type: 'lost' }
  return { type: 'aborted', why: `${error.name}: ${error.message}` }
}

/** The bytes in a buffer of exactly their size. For a view, IndexedDB would store the whole underlying buffer. */
export function exact(bytes: Uint8Array): Uint8Array {
  return bytes.byteLength === bytes.buffer.byteLength ? bytes : bytes.slice()
}

/**
 * Closes the connection when another one wants to delete or upgrade the database. Our next write then returns a typed
 * error.
 */
function closeOnVersionChange(database: IDBDatabase): IDBDatabase {
  database.addEventListener('versionchange', () => database.close())
  return database
}

function isNamed(error: unknown): error is { readonly name: string; readonly message: string } {
  return typeof error === 'object' && error !== null && 'name' in error && 'message' in error
}
