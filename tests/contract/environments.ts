/** The environments for the contract tests: memory, and IndexedDB (a substitute under Node, the real one in a page). */
import { type Buckets } from '../../client/storage/buckets.ts'
import { journalDisk } from '../../client/storage/journal.ts'
import { MemoryDisk, MemoryOutbox, MemoryRegistry, MemoryStorage } from '../../shared/adapters/memory-storage.ts'
import { OriginDatabase } from '../../client/storage/origin-database.ts'
import { DatabaseOutbox } from '../../client/storage/outbox.ts'
import { DatabaseRegistry } from '../../client/storage/registry.ts'
import type { DiskEnvironment } from './disk-environment.ts'
import { loseNext } from './lose.ts'
import type { OriginEnvironment } from './registry.ts'

export function memoryDiskEnvironment(): DiskEnvironment {
  const storage = new MemoryStorage()
  return {
    disk: () => new MemoryDisk(storage),
    node: unused,
    names: async () => [...storage.journals.keys()],
    flip: async (node, number) => {
      const record = storage.journals.get(node)?.get(number)
      if (record === undefined) throw new Error(`no record ${number}`)
      record[0]! ^= 1
    },
    destroy: async (node) => {
      storage.journals.delete(node)
    },
    room: async (room) => {
      storage.capacity = room === 'tight' ? 500_000 : Infinity
    },
  }
}

export function memoryOriginEnvironment(): OriginEnvironment {
  const storage = new MemoryStorage()
  return {
    page: () => ({ registry: new MemoryRegistry(storage), outbox: new MemoryOutbox(storage) }),
    room: unused,
    isBrowser: true,
  }
}

export function databaseDiskEnvironment(buckets: Buckets | null, setRoom?: DiskEnvironment['room']): DiskEnvironment {
  /** Locates a journal's database, which the adapter does not expose, so that tests can damage it. */
  const place = async (node: string): Promise<{ readonly factory: IDBFactory; readonly name: string }> => {
    const name = `flotilla-node-${node}`
    if (buckets === null) return { factory: indexedDB, name }
    if (!(await buckets.keys()).includes(name)) throw new Error(`no bucket ${name}`)
    return { factory: (await buckets.open(name)).indexedDB, name: 'journal' }
  }
  return {
    disk: () => journalDisk(indexedDB, buckets),
    node: unused,
    names: async () => [
      ...(await indexedDB.databases()).map(({ name }) => name ?? ''),
      ...((await buckets?.keys()) ?? []),
    ],
    flip: async (node, number) => {
      const { factory, name } = await place(node)
      await flip(factory, name, number)
    },
    destroy: async (node) => {
      const { factory, name } = await place(node)
      await done(factory.deleteDatabase(name))
    },
    abortNext,
    lose: loseNext,
    ...(setRoom === undefined ? {} : { room: setRoom }),
  }
}

/** Every page has its own connection, as a tab does. */
export function databaseOriginEnvironment(): OriginEnvironment {
  return {
    page: () => {
      const origin = new OriginDatabase(indexedDB)
      return { registry: new DatabaseRegistry(origin), outbox: new DatabaseOutbox(origin) }
    },
    room: unused,
    isBrowser: true,
    lose: loseNext,
  }
}

export function unused(): string {
  return Array.from(crypto.getRandomValues(new Uint8Array(12)), (byte) => byte.toString(16).padStart(2, '0')).join('')
}

async function flip(factory: IDBFactory, name: string, number: number): Promise<void> {
  const database = await done(factory.open(name, 1))
  const transaction = database.transaction('records', 'readwrite')
  const store = transaction.objectStore('records')
  const record = (await done(store.get(number))) as Uint8Array
  record[0]! ^= 1
  await done(store.put(record, number))
  database.close()
}

/**
 * Aborts the next transaction after all its writes have succeeded, as a browser does that exceeds its quota at commit.
 */
function abortNext(): void {
  const commit = Object.getOwnPropertyDescriptor(IDBTransaction.prototype, 'commit')
  if (commit === undefined) throw new Error('no commit() to replace')
  Object.defineProperty(IDBTransaction.prototype, 'commit', {
    configurable: true,
    value(this: IDBTransaction) {
      Object.defineProperty(IDBTransaction.prototype, 'commit', commit)
      const last = this.objectStore(this.objectStoreNames[0]!).count()
      last.addEventListener('success', () => this.abort())
    },
  })
}

function done<T>(request: IDBRequest<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    request.addEventListener('success', () => resolve(request.result))
    request.addEventListener('error', () => reject(request.error ?? new Error('no reason given')))
  })
}
