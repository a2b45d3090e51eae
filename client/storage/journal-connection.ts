/**
 * The open journal of one node. The browser may close its connection: Safari does so in the background, and any browser
 * when its storage fails. Only the journal's contents then show whether a write in flight was stored.
 */
import type { Journal, Result, SaveError } from '../../shared/host/ports.ts'
import { ended, exact, isClosed, result, saveError, STRICT } from './indexeddb.ts'
import { withSpace } from './quota.ts'

export const STORE = 'records'

export class DatabaseJournal implements Journal {
  /** Null while there is no connection. */
  #database: IDBDatabase | null
  readonly #reopen: () => Promise<IDBDatabase | null>
  /** Has the origin's cached logs. */
  readonly #factory: IDBFactory
  /** The number of the first record written since the journal was opened. */
  readonly #startNumber: number
  /** True while it is unknown whether the last write was stored. */
  #hasUnconfirmedWrite = false
  #isClosed = false

  /** `reopen` returns null if the journal is gone. */
  constructor(
    database: IDBDatabase,
    startNumber: number,
    reopen: () => Promise<IDBDatabase | null>,
    factory: IDBFactory,
  ) {
    this.#factory = factory
    this.#database = database
    this.#startNumber = startNumber
    this.#reopen = reopen
  }

  append(number: number, record: Uint8Array): Promise<Result<null, SaveError>> {
    return this.#write(number, [record], (store, transaction) => {
      store.add(exact(record), number)
      transaction.commit()
    })
  }

  compact(first: number, records: readonly Uint8Array[]): Promise<Result<null, SaveError>> {
    return this.#write(first, records, (store, transaction) => {
      const requests = records.map((record, k) => store.add(exact(record), first + k))
      // Commit only after the last `add` has succeeded. After commit(), Firefox reports a failure only if the last
      // request failed (seen in 153).
      requests.at(-1)!.addEventListener('success', () => {
        store.delete(IDBKeyRange.upperBound(this.#startNumber, true))
        if (first > this.#startNumber) store.delete(IDBKeyRange.bound(this.#startNumber, first, true, true))
        transaction.commit()
      })
    })
  }

  close(): void {
    this.#isClosed = true
    this.#database?.close()
  }

  /** Reopens a closed connection once. If it is lost again, the caller has to retry later. */
  async #write(
    first: number,
    records: readonly Uint8Array[],
    issueRequests: IssueRequests,
  ): Promise<Result<null, SaveError>> {
    const outcome = await withSpace(this.#factory, () => this.#writeOnce(first, records, issueRequests))
    return outcome.ok || outcome.error.type !== 'lost' ? outcome : this.#writeOnce(first, records, issueRequests)
  }

  async #writeOnce(
    first: number,
    records: readonly Uint8Array[],
    issueRequests: IssueRequests,
  ): Promise<Result<null, SaveError>> {
    if (this.#isClosed) return { ok: false, error: { type: 'aborted', why: 'the journal is closed' } }
    let outcome: Result<null, SaveError>
    try {
      if (this.#database === null) {
        this.#database = await this.#reopen()
        if (this.#isClosed) this.#database?.close()
      }
      const database = this.#database
      if (database === null) return { ok: false, error: { type: 'aborted', why: 'the journal is gone' } }
      const transaction = database.transaction(STORE, 'readwrite', STRICT)
      const end = ended(transaction)
      const store = transaction.objectStore(STORE)
      const storedRecords = this.#hasUnconfirmedWrite ? await findUnconfirmedWrite(store, first, records) : 'nothing'
      if (storedRecords === 'others') transaction.abort()
      else if (storedRecords === 'these') transaction.commit()
      else {
        this.#hasUnconfirmedWrite = true
        issueRequests(store, transaction)
      }
      outcome = await end
      if (storedRecords === 'others') outcome = { ok: false, error: { type: 'collision' } }
    } catch (error) {
      outcome = { ok: false, error: saveError(error) }
    }
    if (!outcome.ok && this.#database !== null && isClosed(this.#database, STORE)) {
      outcome = { ok: false, error: { type: 'lost' } }
    }
    if (outcome.ok || outcome.error.type !== 'lost') this.#hasUnconfirmedWrite = false
    else {
      this.#database?.close()
      this.#database = null
    }
    return outcome
  }
}

type IssueRequests = (store: IDBObjectStore, transaction: IDBTransaction) => void

/**
 * Checks whether an unconfirmed write was stored. Writes are atomic and only add records, so the journal ends with
 * these records or before them, unless another writer has appended. If the records are found, the last one is rewritten
 * unchanged: readable data may not be on disk yet, but it is once this strict transaction completes.
 */
async function findUnconfirmedWrite(
  store: IDBObjectStore,
  first: number,
  records: readonly Uint8Array[],
): Promise<'these' | 'nothing' | 'others'> {
  const existing = (await result(store.getAll(IDBKeyRange.lowerBound(first)))) as readonly Uint8Array[]
  if (existing.length === 0) return 'nothing'
  if (existing.length !== records.length || !existing.every((bytes, k) => isSame(bytes, records[k]!))) return 'others'
  store.put(existing.at(-1)!, first + existing.length - 1)
  return 'these'
}

export function isSame(a: Uint8Array, b: Uint8Array): boolean {
  return a.length === b.length && a.every((byte, k) => byte === b[k])
}
