/** The Registry adapter: this browser's index of lists and nodes, and its identity, in the origin's database. */
import type { MachineId, NodeId } from '../../shared/host/ports.ts'
import { nodesInState } from '../../shared/supervisor/node-state.ts'
import type { ListRecord, RegistryRecord, Person, Registry } from '../../shared/supervisor/ports.ts'
import { splitRecords } from '../../shared/supervisor/records.ts'
import { randomId } from '../../shared/adapters/random-id.ts'
import { startingWith, type OriginDatabase, type OriginTransaction } from './origin-database.ts'

export class DatabaseRegistry implements Registry {
  readonly #database: OriginDatabase

  constructor(database: OriginDatabase) {
    this.#database = database
  }

  async machine(): Promise<MachineId> {
    return (await this.#getOrCreate('machine')).id
  }

  person(): Promise<Person> {
    return this.#getOrCreate('person')
  }

  setPersonName(name: string): Promise<void> {
    return this.#database.write(['settings'], async (transaction) => {
      const { id } = await getOrCreateIn(transaction, 'person')
      await transaction.objectStore('settings').put({ id, name }, 'person')
    })
  }

  async lists(): Promise<readonly ListRecord[]> {
    const lists = await this.#database.read(['lists'], (transaction) => transaction.objectStore('lists').getAll())
    return lists.toSorted((a, b) => b.visitedAt - a.visitedAt)
  }

  async putList(record: ListRecord): Promise<void> {
    await this.#database.write(['lists'], async (transaction) => {
      const put = transaction.objectStore('lists').put(record)
      transaction.commit()
      await put
    })
    void this.#writeNotes(record).catch(() => {}) // A backup in case this database is evicted. If the write fails, the next `putList` tries again.
  }

  removeListRecord(room: string): Promise<void> {
    return this.#database.write(['lists'], (transaction) => transaction.objectStore('lists').delete(room))
  }

  forgetList(room: string, retained: readonly string[] = []): Promise<void> {
    this.#database.unloadOutbox.forget(room)
    this.#database.deleteLogCache(room)
    return this.#database.write(['lists', 'nodes', 'commands', 'settled'], async (transaction) => {
      const nodes = transaction.objectStore('nodes')
      const keys = await nodes.index('room').getAllKeys(room)
      await Promise.all([
        ...keys.filter((key) => !retained.includes(key)).map((key) => nodes.delete(key)),
        transaction.objectStore('lists').delete(room),
        transaction.objectStore('commands').delete(startingWith(room)),
        transaction.objectStore('settled').delete(startingWith(room)),
      ])
    })
  }

  nodes(room: string): Promise<readonly RegistryRecord[]> {
    return this.#database.read(['nodes'], (transaction) => transaction.objectStore('nodes').index('room').getAll(room))
  }

  putNode(record: RegistryRecord): Promise<void> {
    return this.#database.write(['nodes'], async (transaction) => {
      const put = transaction.objectStore('nodes').put(record)
      transaction.commit()
      await put
    })
  }

  removeNode(node: NodeId): Promise<void> {
    return this.#database.write(['nodes'], async (transaction) => {
      const deletion = transaction.objectStore('nodes').delete(node)
      transaction.commit()
      await deletion
    })
  }

  async #writeNotes({ room, secret, name }: ListRecord): Promise<void> {
    const [machine, records] = await Promise.all([this.machine(), this.nodes(room)])
    const { nodes } = splitRecords(records)
    for (const { node } of nodesInState(['usable'], nodes)) {
      await this.#database.notes.write(node, { room, secret, name, machine })
    }
  }

  /** Returns the stored id, or generates one. Reads first, because a read does not wait for a disk sync. */
  async #getOrCreate(key: 'machine' | 'person'): Promise<Person> {
    const identity = await this.#database.read(['settings'], (transaction) =>
      transaction.objectStore('settings').get(key),
    )
    return identity ?? this.#database.write(['settings'], (transaction) => getOrCreateIn(transaction, key))
  }
}

/** Readwrite transactions are serialized, so if two tabs race, the second finds the id that the first generated. */
async function getOrCreateIn(transaction: OriginTransaction<'readwrite'>, key: 'machine' | 'person'): Promise<Person> {
  const settings = transaction.objectStore('settings')
  const identity = await settings.get(key)
  if (identity !== undefined) return identity
  const newIdentity = { id: randomId(), name: '' }
  await settings.add(newIdentity, key)
  return newIdentity
}
