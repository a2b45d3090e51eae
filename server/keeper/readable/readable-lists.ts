/** The kept lists whose secret the server has. It stores their journals and runs their members itself (K10). */
import type { Millis } from '../../../shared/host/ports.ts'
import type { KeepDecision } from '../../../shared/keeper/decision.ts'
import { KeeperDisk } from '../../../shared/keeper/disk.ts'
import { KeeperRegistry } from '../../../shared/keeper/registry.ts'
import { stateOf } from '../../../shared/supervisor/node-state.ts'
import { splitRecords } from '../../../shared/supervisor/records.ts'
import { lastOf, readJournal } from '../../../shared/supervisor/stored-log.ts'
import type { EditSecret } from '../../../shared/wire/share-link.ts'
import type { KeeperStorage } from '../leveldb/storage.ts'
import { readableOf, type Kept, type ReadableStore, type StoreOptions } from '../store.ts'
import { ListQuota } from './list-quota.ts'
import { OpenLists } from './open-lists.ts'

interface ReadableListsOptions extends StoreOptions {
  readonly storage: KeeperStorage
  readonly decisions: ReadonlyMap<string, KeepDecision>
  /** Includes the encrypted lists. */
  readonly bytesOfAllLists: () => Promise<number>
  readonly onReplaced: (id: string) => void
}

export class ReadableLists implements ReadableStore {
  /** The catalog adds and removes the lists. */
  readonly secrets = new Map<string, EditSecret>()
  readonly decisions: ReadonlyMap<string, KeepDecision>
  readonly #storage: KeeperStorage
  readonly #registry: KeeperRegistry
  readonly #disk: KeeperDisk
  readonly #quota: ListQuota
  readonly #openLists: OpenLists
  readonly #suspended = new Set<string>()
  readonly #name: string

  constructor(options: ReadableListsOptions) {
    const { storage, limits, bytesOfAllLists } = options
    const secretOf = (id: string): EditSecret | undefined =>
      this.#suspended.has(id) ? undefined : this.secrets.get(id)
    this.decisions = options.decisions
    this.#storage = storage
    this.#registry = new KeeperRegistry(storage)
    this.#disk = new KeeperDisk(storage)
    this.#quota = new ListQuota({ checkSpace: () => storage.checkSpace(), size: bytesOfAllLists }, limits)
    this.#openLists = new OpenLists({ ...options, quota: this.#quota, secretOf })
    this.#name = options.name
  }

  get openCount(): number {
    return this.#openLists.size
  }

  /** Reports damaged lists, and leaves them out. */
  async load(): Promise<readonly (readonly [id: string, kept: Kept])[]> {
    const records = await this.#registry.lists()
    return records.map(({ room, secret, visitedAt }) => [room, { ...readableOf(secret), keptAt: visitedAt }])
  }

  /** Data that the folder already has of this list stays. */
  async create(id: string, secret: EditSecret, keptAt: Millis): Promise<void> {
    const record = { room: id, secret, name: '', visitedAt: keptAt, items: 0, pending: 0, agreedAt: null }
    await this.#registry.setPersonName(this.#name)
    await this.#registry.putList(record)
  }

  /** The approximate bytes of all journals. */
  async size(): Promise<number> {
    return this.#storage.isNew ? 0 : this.#storage.size('journal/')
  }

  hasSlot(address: string | null): boolean {
    return this.#quota.hasSlot(address)
  }

  entered(id: string, address: string | null): void {
    this.#openLists.entered(id, address)
  }

  async open(id: string, address: string | null): Promise<boolean> {
    return (await this.#openLists.open(id, address)) !== null
  }

  /** True while the list's data may be on its way. */
  isReceiving(id: string): boolean {
    return this.#openLists.isReceiving(id)
  }

  /** Reads the journals, because the registry's hints may be seconds behind. */
  async hasData(id: string): Promise<boolean> {
    const stored = await this.#registry.nodes(id).catch(() => null)
    if (stored === null) return true
    const { nodes, hasOnlyNodes } = splitRecords(stored)
    if (!hasOnlyNodes) return true
    for (const record of nodes) {
      if (record.lastIndex !== 0 || stateOf(record) !== 'usable') return true
      const read = await readJournal(this.#disk, record.node)
      if (read.ok ? lastOf(read.value).lastIndex !== 0 : read.error !== 'missing') return true
    }
    return false
  }

  async hasRecords(id: string): Promise<boolean> {
    return !this.#storage.isNew && this.#registry.hasRecords(id)
  }

  async replaced(): Promise<readonly string[]> {
    const found: string[] = []
    for (const id of this.secrets.keys()) {
      if (splitRecords(await this.#registry.nodes(id).catch(() => [])).link.replacedBy !== null) found.push(id)
    }
    return found
  }

  close(id: string, timeout: Millis): Promise<void> {
    return this.#openLists.close(id, timeout)
  }

  async whileClosed<T>(id: string, task: () => Promise<T>): Promise<T> {
    this.#suspended.add(id)
    try {
      await this.close(id, 0)
      await this.#storage.settled()
      return await task()
    } finally {
      this.#suspended.delete(id)
      this.entered(id, null)
    }
  }

  closeAll(): Promise<void> {
    return this.#openLists.closeAll()
  }

  /** Deletes the records of a closed list. The bytes stay in the folder's files until the next purge. */
  async delete(id: string): Promise<void> {
    // Wait for the registry write that the list made when it closed.
    await this.#storage.settled()
    for (const key of splitRecords(await this.#registry.nodes(id)).contentKeys) await this.#disk.remove(key)
    await this.#registry.forgetList(id)
  }
}
