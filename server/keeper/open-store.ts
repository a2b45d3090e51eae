/** Chooses the store for a location. Only the chosen one's code is loaded. */
import { isDatabase } from './location.ts'
import type { KeeperStore, StoreOptions } from './store.ts'

export async function storeAt(location: string, options: StoreOptions): Promise<KeeperStore> {
  return isDatabase(location)
    ? new (await import('./postgres/postgres-store.ts')).PostgresStore(location, options)
    : new (await import('./folder/folder-store.ts')).FolderStore(location, options)
}
