/**
 * The open journal of one node. The browser may close its connection: Safari does so in the background, and any browser when its storage
 * fails. Whether a write under way was stored can then be found out only from the journal itself.
 */
import type { Journal, Result, SaveError } from '../../shared/host/ports.ts'
import { ended, exact, isClosed, result, saveError, STRICT } from './indexeddb.ts'

export const STORE = 'records'

export class DatabaseJournal implements Journal {
  /** Null while there is no connection. */
  #database: IDBDatabase | null
  readonly #reopen: () => Promise<IDBDatabase | null>
  /** The number of the first record that this opening added. */
  readonly #begun: number
  /** It is unknown whether the last write was stored. */
  #isUnsure = false
  #isOver = false

  /** `reopen` returns null if the journal is gone. */
  constructor(database: IDBDatabase, begun: number, reopen: () => Promise<IDBDatabase | null>) {
    this.#database = database
    this.#begun = begun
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
      const added = records.map((record, k) => store.add(exact(record), first + k))
      // Commit only after the last `add` has succeeded. After commit(), Firefox reports a failure only if the last request failed (seen
      // in 153).
      added.at(-1)!.addEventListener('success', () => {
        store.delete(IDBKeyRange.upperBound(this.#begun, true))
        if (first > this.#begun) store.delete(IDBKeyRange.bound(this.#begun, first, true, true))
        transaction.commit()
      })
    })
  }

  close(): void {
    this.#isOver = true
    this.#database?.close()
  }

  /** Reopens a closed connection once. If it is lost again, the caller has to retry later. */
  async #write(first: number, records: readonly Uint8Array[], ask: Ask): Promise<Result<null, SaveError>> {
    const written = await this.#try(first, records, ask)
    return written.ok || written.error.type !== 'lost' ? written : this.#try(first, records, ask)
  }

  async #try(first: number, records: readonly Uint8Array[], ask: Ask): Promise<Result<null, SaveError>> {
    if (this.#isOver) return { ok: false, error: { type: 'aborted', why: 'the journal is closed' } }
    let outcome: Result<null, SaveError>
    try {
      if (this.#database === null) {
        this.#database = await this.#reopen()
        if (this.#isOver) this.#database?.close()
      }
      const database = this.#database
      if (database === null) return { ok: false, error: { type: 'aborted', why: 'the journal is gone' } }
      const transaction = database.transaction(STORE, 'readwrite', STRICT)
      const end = ended(transaction)
      const store = transaction.objectStore(STORE)
      const found = this.#isUnsure ? await lookFor(store, first, records) : 'nothing'
      if (found === 'others') transaction.abort()
      else if (found === 'these') transaction.commit()
      else {
        this.#isUnsure = true
        ask(store, transaction)
      }
      outcome = await end
      if (found === 'others') outcome = { ok: false, error: { type: 'collision' } }
    } catch (error) {
      outcome = { ok: false, error: saveError(error) }
    }
    if (!outcome.ok && this.#database !== null && isClosed(this.#database, STORE)) outcome = { ok: false, error: { type: 'lost' } }
    if (outcome.ok || outcome.error.type !== 'lost') this.#isUnsure = false
    else {
      this.#database?.close()
      this.#database = null
    }
    return outcome
  }
}

type Ask = (store: IDBObjectStore, transaction: IDBTransaction) => void

/**
 * Finds out whether an unconfirmed write was stored. Writes only add records, and all or none of them, so the journal ends with these
 * records or before them, or somebody else has written to it. Records that are found are written again unchanged: readable data may not
 * be on the disk yet, but it is when this transaction completes.
 */
async function lookFor(store: IDBObjectStore, first: number, records: readonly Uint8Array[]): Promise<'these' | 'nothing' | 'others'> {
  const there = (await result(store.getAll(IDBKeyRange.lowerBound(first)))) as readonly Uint8Array[]
  if (there.length === 0) return 'nothing'
  if (there.length !== records.length || !there.every((bytes, k) => isSame(bytes, records[k]!))) return 'others'
  store.put(there.at(-1)!, first + there.length - 1)
  return 'these'
}

export function isSame(a: Uint8Array, b: Uint8Array): boolean {
  return a.length === b.length && a.every((byte, k) => byte === b[k])
}
