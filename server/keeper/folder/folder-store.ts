/** The keeper's store in a folder, which one process uses at a time. It is created when the first list is kept. */
import { existsSync } from 'node:fs'
import { reasonOf } from '../../log.ts'
import { ReadableLists } from '../readable/readable-lists.ts'
import type { KeeperStore, StoreEvents, StoreOptions } from '../store.ts'
import { DecisionStore } from '../decision-store.ts'
import { ExpiryClock, type Metadata } from '../expiry-clock.ts'
import { serveDeletions } from './delete-requests.ts'
import { FolderCatalog } from './folder-catalog.ts'
import { checkCreatable } from '../leveldb/folder-files.ts'
import { FolderLogs } from './folder-logs.ts'
import { FolderMonitor } from './folder-monitor.ts'
import { loadLevelDb } from '../leveldb/database.ts'
import { PurgeSchedule } from './purge-schedule.ts'
import { KeeperStorage } from '../leveldb/storage.ts'

export class FolderStore implements KeeperStore {
  readonly catalog: FolderCatalog
  readonly logs: FolderLogs
  readonly readable: ReadableLists
  readonly metadata: Metadata
  readonly expiryClock: ExpiryClock
  readonly shared = null
  readonly #folder: string
  readonly #options: StoreOptions
  readonly #storage: KeeperStorage
  readonly #purges: PurgeSchedule
  readonly #monitor: FolderMonitor
  #events!: StoreEvents

  constructor(folder: string, options: StoreOptions) {
    const { problems, log } = options
    const storage = new KeeperStorage(folder, problems, !existsSync(folder))
    const decisions = new DecisionStore(storage)
    this.#folder = folder
    this.#options = options
    this.#storage = storage
    this.#purges = new PurgeSchedule(storage)
    this.#monitor = new FolderMonitor(folder, problems)
    this.metadata = {
      get: (key) => storage.get(key),
      put: (key, value) => storage.write([{ type: 'put', key, value }]),
    }
    this.expiryClock = new ExpiryClock(this.metadata)
    this.logs = new FolderLogs(storage, this.expiryClock, log)
    this.readable = new ReadableLists({
      ...options,
      storage,
      decisions: decisions.all,
      bytesOfAllLists: () => this.catalog.measure().then(() => this.catalog.usage.lists.bytes),
      onReplaced: (id) => this.#events.replaced(id),
    })
    const parts = { storage, decisions, logs: this.logs, readable: this.readable, purges: this.#purges }
    this.catalog = new FolderCatalog({
      ...parts,
      clock: this.expiryClock,
      log,
      changed: (id) => this.#events.changed(id),
    })
  }

  get isNew(): boolean {
    return this.#storage.isNew
  }

  async load(events: StoreEvents): Promise<void> {
    this.#events = events
    // A missing folder is opened only at the first Keep, which would be too late to find these faults.
    loadLevelDb()
    await (this.isNew ? checkCreatable(this.#folder) : this.catalog.load())
  }

  async check(): Promise<void> {
    const { log } = this.#options
    const remove = async (id: string): Promise<void> =>
      log('deleted', { refusal: await this.#events.deletionRequested(id) })
    serveDeletions(this.#folder, await this.#monitor.check(), remove).catch((error: unknown) =>
      log('not-forgotten', { why: reasonOf(error) }),
    )
  }

  async purge(when: 'due' | 'now'): Promise<void> {
    if (when === 'now' || this.#purges.isDue) await this.#purges.flush()
  }

  async close(): Promise<void> {
    await this.catalog.settled()
    await this.#storage.close()
  }
}
