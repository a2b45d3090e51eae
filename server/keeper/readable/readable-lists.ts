/** The kept lists whose secret the server has. It stores their journals and runs their members itself (K10). */
import type { Millis } from '../../../shared/host/ports.ts'
import { KeeperDisk } from '../../../shared/keeper/disk.ts'
import { storeTokenOf } from '../../../shared/keeper/encrypted/keys.ts'
import { KeeperRegistry } from '../../../shared/keeper/registry.ts'
import { stateOf } from '../../../shared/supervisor/node-state.ts'
import { splitRecords } from '../../../shared/supervisor/records.ts'
import { lastOf, readJournal } from '../../../shared/supervisor/stored-log.ts'
import { markerId } from '../../../shared/wire/link-marker.ts'
import type { EditSecret } from '../../../shared/wire/share-link.ts'
import type { KeptList, ListKind, LoadedList, RequestedList } from '../list-kind.ts'
import type { OpenLists } from './open-lists.ts'
import type { KeeperStorage } from '../folder/storage.ts'
import { hashToken } from '../token-hash.ts'

export class ReadableLists implements ListKind {
  readonly #storage: KeeperStorage
  readonly #registry: KeeperRegistry
  readonly #disk: KeeperDisk
  readonly #openLists: OpenLists
  readonly #name: string

  /** `name` is the keeper's display name. */
  constructor(storage: KeeperStorage, openLists: OpenLists, name: string) {
    this.#storage = storage
    this.#registry = new KeeperRegistry(storage)
    this.#disk = new KeeperDisk(storage)
    this.#openLists = openLists
    this.#name = name
  }

  async load(): Promise<readonly LoadedList[]> {
    const records = await this.#registry.lists()
    return records.map(({ room, secret, visitedAt }) => ({ ...this.#listOf(secret), room, keptAt: visitedAt }))
  }

  requested(room: string, secret: EditSecret): RequestedList {
    const save = async (): Promise<void> => {
      const record = { room, secret, name: '', visitedAt: Date.now(), items: 0, pending: 0, agreedAt: null }
      await this.#registry.setPersonName(this.#name)
      await this.#registry.putList(record)
    }
    return { list: this.#listOf(secret), save }
  }

  entered(room: string, address: string | null): void {
    this.#openLists.entered(room, address)
  }

  async open(room: string, address: string | null): Promise<boolean> {
    return (await this.#openLists.open(room, address)) !== null
  }

  isReceiving(room: string): boolean {
    return this.#openLists.isReceiving(room)
  }

  /** Reads the journals, because the registry's hints may be seconds behind. */
  async hasData(room: string): Promise<boolean> {
    const stored = await this.#registry.nodes(room).catch(() => null)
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

  hasRecords(room: string): Promise<boolean> {
    return this.#registry.hasRecords(room)
  }

  /** True if the list's member has stored that its link was replaced. Never rejects. */
  async isReplaced(room: string): Promise<boolean> {
    return splitRecords(await this.#registry.nodes(room).catch(() => [])).link.replacedBy !== null
  }

  close(room: string, timeout: Millis): Promise<void> {
    return this.#openLists.close(room, timeout)
  }

  closeAll(): Promise<void> {
    return this.#openLists.closeAll()
  }

  async delete(room: string): Promise<void> {
    // Wait for the registry write that the list made when it closed.
    await this.#storage.settled()
    for (const key of splitRecords(await this.#registry.nodes(room)).contentKeys) await this.#disk.remove(key)
    await this.#registry.forgetList(room)
  }

  #listOf(secret: EditSecret): KeptList {
    return { kind: this, secret, tokenHash: hashToken(storeTokenOf(secret)), markerId: markerId(secret) }
  }
}
