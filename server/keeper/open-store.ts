/**
 * Chooses the store for a location. Each store loads its driver itself. The imports are static, because a command that
 * acts as a folder's owner may no longer be able to read this program.
 */
import { FolderStore } from './folder/folder-store.ts'
import { isDatabase } from './location.ts'
import { PostgresStore } from './postgres/postgres-store.ts'
import type { KeeperStore, StoreOptions } from './store.ts'

export const storeAt = (location: string, options: StoreOptions): KeeperStore =>
  isDatabase(location) ? new PostgresStore(location, options) : new FolderStore(location, options)
