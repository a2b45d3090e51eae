/**
 * The LogCache adapter. Each list has a database of its own, so that deleting it also ends the writes of every tab, and
 * so that its relaxed writes cannot undo strict ones (see `STRICT`).
 */
import type { LogCache, LogPart } from '../../shared/keeper/encrypted/log-cache.ts'
import { openOrCreate, result } from './indexeddb.ts'
import { logCacheName } from './log-cache-name.ts'

const VERSION = 1
const STORE = 'parts'

export class DatabaseLogCache implements LogCache {
  readonly #name: string
  #database: IDBDatabase | null = null

  constructor(room: string) {
    this.#name = logCacheName(room)
  }

  /** Connects anew, because a deletion or the browser may have closed the last connection. */
  async load(): Promise<readonly LogPart[]> {
    const database = await openOrCreate(indexedDB, this.#name, VERSION, (newDatabase) =>
      newDatabase.createObjectStore(STORE, { keyPath: 'offset' }),
    )
    this.#database?.close()
    this.#database = database
    return result<LogPart[]>(database.transaction(STORE).objectStore(STORE).getAll())
  }

  write(part: LogPart): void {
    try {
      const store = this.#database?.transaction(STORE, 'readwrite', { durability: 'relaxed' }).objectStore(STORE)
      store?.delete(IDBKeyRange.lowerBound(part.offset))
      store?.put(part)
      store?.transaction.commit()
    } catch {
      // The connection is closed, so the next run downloads this part.
    }
  }
}
