/**
 * The keeper's Registry adapter, which indexes the kept lists and their nodes as JSON records. A damaged record affects
 * only its own list.
 */
import { randomId } from '../adapters/random-id.ts'
import type { MachineId, NodeId } from '../host/ports.ts'
import type { ListRecord, RegistryRecord, Person, Registry } from '../supervisor/ports.ts'
import { isNodeKey } from '../supervisor/records.ts'
import { keysOf } from '../wire/keys.ts'
import { isSecret } from '../wire/share-link.ts'
import type { KeyChange, KeyValueStore } from './key-value.ts'

type Unchecked<T> = { readonly [K in keyof T]?: unknown }

const LISTS = 'list/'
const nodesOf = (room: string): string => `node/${room}/`
/** The key of the reverse index from a node to its room. */
const roomOf = (node: NodeId): string => `room-of/${node}`

export class KeeperRegistry implements Registry {
  readonly #storage: KeyValueStore
  readonly #newId: () => string

  constructor(storage: KeyValueStore, newId = randomId) {
    this.#newId = newId
    this.#storage = storage
  }

  async machine(): Promise<MachineId> {
    return (await this.#getOrCreateId('machine')).id
  }

  person(): Promise<Person> {
    return this.#getOrCreateId('person')
  }

  async setPersonName(name: string): Promise<void> {
    await this.#storage.write([put('person', { id: (await this.person()).id, name })])
  }

  async lists(): Promise<readonly ListRecord[]> {
    const lists = (await this.#storage.under(LISTS)).flatMap(([room, value]) => {
      const record = readListRecord(room, value)
      if (record === null) {
        this.#storage.problems.report('damaged-list', 'its link is lost, until somebody asks to keep it again', room)
      }
      return record ?? []
    })
    return lists.toSorted((a, b) => b.visitedAt - a.visitedAt)
  }

  async putList(record: ListRecord): Promise<void> {
    const before = await this.#storage.get(LISTS + record.room)
    await this.#storage.write([put(LISTS + record.room, record)])
    if (before !== undefined && readListRecord(record.room, before) === null) {
      this.#storage.problems.resolve('damaged-list', record.room)
    }
  }

  async removeListRecord(room: string): Promise<void> {
    await this.#storage.write([{ type: 'del', key: LISTS + room }])
  }

  /** True if any record of this list is stored, readable or not. */
  async hasRecords(room: string): Promise<boolean> {
    return (
      (await this.#storage.get(LISTS + room)) !== undefined ||
      (await this.#storage.keysUnder(nodesOf(room), 1)).length > 0
    )
  }

  async forgetList(room: string, retained: readonly string[] = []): Promise<void> {
    const [nodes, waiting] = await Promise.all([
      this.#storage.keysUnder(nodesOf(room)),
      this.#storage.keysUnder(`outbox/${room}/`),
    ])
    await this.#storage.write([
      { type: 'del', key: LISTS + room },
      ...nodes.filter((node) => !retained.includes(node)).flatMap((node) => deletionsOf(node, room)),
      ...waiting.map((key): KeyChange => ({ type: 'del', key: `outbox/${room}/${key}` })),
    ])
    this.#storage.problems.resolve('damaged-list', room)
  }

  async nodes(room: string): Promise<readonly RegistryRecord[]> {
    return (await this.#storage.under(nodesOf(room))).flatMap(([node, value]) => {
      const record = readNodeRecord(room, node, value)
      if (record !== null) return record
      this.#storage.problems.warn('damaged-record', 'the record of a node cannot be read, so its journal decides', room)
      if (!isNodeKey(node, room)) return []
      // Substitute hints for the damaged record. `lastIndex` is 1 because 0 would claim that the journal is empty.
      return { node, room, lastTerm: 0, lastIndex: 1, incarnation: 0, retired: false }
    })
  }

  putNode(record: RegistryRecord): Promise<void> {
    const { node, room } = record
    return this.#storage.write([put(nodesOf(room) + node, record), put(roomOf(node), room)])
  }

  async removeNode(node: NodeId): Promise<void> {
    const stored = await this.#storage.get(roomOf(node))
    if (stored === undefined) return
    const named = parseJson(stored)
    const room = typeof named === 'string' ? named : await this.#findRoomOf(node)
    await this.#storage.write(deletionsOf(node, room))
  }

  async #findRoomOf(node: NodeId): Promise<string> {
    const keys = await this.#storage.keysUnder('node/')
    return keys.find((key) => key.endsWith(`/${node}`))?.split('/')[0] ?? ''
  }

  #getOrCreateId(key: 'machine' | 'person'): Promise<Person> {
    return this.#storage.serialized(key, async () => {
      const known = await this.#storage.get(key)
      const person: Unchecked<Person> = known === undefined ? {} : fieldsOf(known)
      if (typeof person.id === 'string' && typeof person.name === 'string') return person as Person
      if (known !== undefined) {
        this.#storage.problems.warn('damaged-record', `the id of the ${key} is replaced by a new one`)
      }
      const created = { id: this.#newId(), name: '' }
      await this.#storage.write([put(key, created)])
      return created
    })
  }
}

const deletionsOf = (node: NodeId, room: string): readonly KeyChange[] => [
  { type: 'del', key: nodesOf(room) + node },
  { type: 'del', key: roomOf(node) },
]

const put = (key: string, value: unknown): KeyChange => ({
  type: 'put',
  key,
  value: new TextEncoder().encode(JSON.stringify(value)),
})

/** Parses a list record. Returns null if it is damaged. */
export function readListRecord(room: string, value: Uint8Array): ListRecord | null {
  const record: Unchecked<ListRecord> = fieldsOf(value)
  const { secret, visitedAt } = record
  if (record.room !== room || typeof visitedAt !== 'number' || typeof secret !== 'string' || !isSecret(secret)) {
    return null
  }
  // The Registry interface allows any room name. But a name in the format of a derived id must be derived from this
  // secret.
  return isSecret(room) && keysOf(secret).room !== room ? null : (record as ListRecord)
}

/** Parses a node record. Returns null if it is damaged. */
export function readNodeRecord(room: string, node: NodeId, value: Uint8Array): RegistryRecord | null {
  const record: Unchecked<RegistryRecord> = fieldsOf(value)
  const hasNumbers = [record.lastTerm, record.lastIndex, record.incarnation].every((field) => typeof field === 'number')
  return record.room === room && record.node === node && hasNumbers && typeof record.retired === 'boolean'
    ? (record as RegistryRecord)
    : null
}

function fieldsOf(value: Uint8Array): Readonly<Record<string, unknown>> {
  const record = parseJson(value)
  return typeof record === 'object' && record !== null ? { ...record } : {}
}

/** Returns null if the value is not valid JSON. */
function parseJson(value: Uint8Array): unknown {
  try {
    return JSON.parse(new TextDecoder().decode(value))
  } catch {
    return null
  }
}
