/**
 * Disk, Registry and Outbox in memory, for guests, who store nothing, and for tests. A `MemoryStorage` outlives its
 * adapters, as a browser profile outlives its pages.
 */
import type {
  Clock,
  Disk,
  Journal,
  JournalRecord,
  JournalStart,
  MachineId,
  NodeId,
  OpenError,
  Result,
  SaveError,
} from '../host/ports.ts'
import type { ListRecord, RegistryRecord, Outbox, OutboxSession, Person, Registry } from '../supervisor/ports.ts'
import type { SupervisorPorts } from '../supervisor/options.ts'
import { randomId } from './random-id.ts'

type Records = Map<number, Uint8Array>

/** In-memory supervisor ports for a guest, which persists nothing. */
export function portsInMemory<C extends Clock>(clock: C): SupervisorPorts & { readonly clock: C } {
  const storage = new MemoryStorage()
  const [disk, registry, outbox] = [new MemoryDisk(storage), new MemoryRegistry(storage), new MemoryOutbox(storage)]
  return { clock, disk, registry, outbox, locks: null, randomId, remembered: { get: () => null, set: () => {} } }
}

export class MemoryStorage {
  readonly journals = new Map<NodeId, Records>()
  readonly lists = new Map<string, ListRecord>()
  readonly nodes = new Map<NodeId, RegistryRecord>()
  /** By room, then by session. */
  readonly outbox = new Map<string, Map<string, MemorySession>>()
  machine: MachineId | null = null
  person: Person | null = null
  /** The quota in bytes for all journals together. */
  capacity = Infinity

  hasSpaceFor(bytes: number): boolean {
    let used = bytes
    for (const records of this.journals.values()) for (const record of records.values()) used += record.byteLength
    return used <= this.capacity
  }
}

interface MemorySession {
  settled: number
  readonly commands: Map<number, Uint8Array>
}

export class MemoryDisk implements Disk {
  readonly #storage: MemoryStorage

  constructor(storage: MemoryStorage = new MemoryStorage()) {
    this.#storage = storage
  }

  async create(node: NodeId, ...added: readonly Uint8Array[]): Promise<Result<Journal, SaveError>> {
    const { journals } = this.#storage
    if (journals.has(node)) return { ok: false, error: { type: 'collision' } }
    const bytes = added.reduce((sum, record) => sum + record.byteLength, 0)
    if (!this.#storage.hasSpaceFor(bytes)) return { ok: false, error: { type: 'full' } }
    const records: Records = new Map(added.map((record, k) => [1 + k, record.slice()]))
    journals.set(node, records)
    return { ok: true, value: new MemoryJournal(this.#storage, node, records, 1) }
  }

  async open<E>(
    node: NodeId,
    begin: (records: readonly JournalRecord[]) => Result<JournalStart, E>,
  ): Promise<Result<{ readonly journal: Journal; readonly last: number }, OpenError<E>>> {
    const records = this.#storage.journals.get(node)
    if (records === undefined) return { ok: false, error: { type: 'missing' } }
    const read = [...records]
      .map(([number, bytes]) => ({ number, bytes: bytes.slice() }))
      .sort((a, b) => a.number - b.number)
    const began = begin(read)
    if (!began.ok) return { ok: false, error: { type: 'refused', error: began.error } }
    const { records: added, replace } = began.value
    const bytes = added.reduce((sum, record) => sum + record.byteLength, 0)
    if (!this.#storage.hasSpaceFor(bytes)) return { ok: false, error: { type: 'full' } }
    if (replace) records.clear()
    const openingRecord = (read.at(-1)?.number ?? 0) + 1
    for (const [k, record] of added.entries()) records.set(openingRecord + k, record.slice())
    const journal = new MemoryJournal(this.#storage, node, records, openingRecord)
    return { ok: true, value: { journal, last: openingRecord + added.length - 1 } }
  }

  async remove(node: NodeId): Promise<void> {
    this.#storage.journals.delete(node)
  }
}

class MemoryJournal implements Journal {
  readonly #storage: MemoryStorage
  readonly #node: NodeId
  readonly #records: Records
  /** The number of the first record added when the journal was opened. Compaction never deletes it. */
  readonly #openingRecord: number
  #open = true

  constructor(storage: MemoryStorage, node: NodeId, records: Records, openingRecord: number) {
    this.#storage = storage
    this.#node = node
    this.#records = records
    this.#openingRecord = openingRecord
  }

  append(number: number, record: Uint8Array): Promise<Result<null, SaveError>> {
    return this.#add(number, [record])
  }

  async compact(first: number, records: readonly Uint8Array[]): Promise<Result<null, SaveError>> {
    const added = await this.#add(first, records)
    if (!added.ok) return added
    for (const number of this.#records.keys()) {
      if (number < first && number !== this.#openingRecord) this.#records.delete(number)
    }
    return added
  }

  async #add(first: number, records: readonly Uint8Array[]): Promise<Result<null, SaveError>> {
    if (!this.#open) return { ok: false, error: { type: 'aborted', why: 'the journal is closed' } }
    if (this.#storage.journals.get(this.#node) !== this.#records) {
      return { ok: false, error: { type: 'aborted', why: 'the journal is gone' } }
    }
    if (records.some((_, k) => this.#records.has(first + k))) return { ok: false, error: { type: 'collision' } }
    const bytes = records.reduce((sum, record) => sum + record.byteLength, 0)
    if (!this.#storage.hasSpaceFor(bytes)) return { ok: false, error: { type: 'full' } }
    for (const [k, record] of records.entries()) this.#records.set(first + k, record.slice())
    return { ok: true, value: null }
  }

  close(): void {
    this.#open = false
  }
}

/** As IndexedDB returns records. The order of insertion would hide a caller that relies on it. */
function byKey<T>(records: Iterable<readonly [string, T]>): (readonly [string, T])[] {
  return [...records].sort(([a], [b]) => (a < b ? -1 : 1))
}

export class MemoryRegistry implements Registry {
  readonly #storage: MemoryStorage

  constructor(storage: MemoryStorage = new MemoryStorage()) {
    this.#storage = storage
  }

  async machine(): Promise<MachineId> {
    this.#storage.machine ??= randomId()
    return this.#storage.machine
  }

  async person(): Promise<Person> {
    this.#storage.person ??= { id: randomId(), name: '' }
    return this.#storage.person
  }

  async setPersonName(name: string): Promise<void> {
    this.#storage.person = { id: this.#storage.person?.id ?? randomId(), name }
  }

  async lists(): Promise<readonly ListRecord[]> {
    return structuredClone(byKey(this.#storage.lists).map(([, list]) => list)).sort((a, b) => b.visitedAt - a.visitedAt)
  }

  async putList(record: ListRecord): Promise<void> {
    this.#storage.lists.set(record.room, structuredClone(record))
  }

  async removeListRecord(room: string): Promise<void> {
    this.#storage.lists.delete(room)
  }

  async forgetList(room: string, retained: readonly string[] = []): Promise<void> {
    this.#storage.lists.delete(room)
    this.#storage.outbox.delete(room)
    for (const { node, room: of } of this.#storage.nodes.values()) {
      if (of === room && !retained.includes(node)) this.#storage.nodes.delete(node)
    }
  }

  async nodes(room: string): Promise<readonly RegistryRecord[]> {
    return byKey(this.#storage.nodes).flatMap(([, record]) => (record.room === room ? [structuredClone(record)] : []))
  }

  async putNode(record: RegistryRecord): Promise<void> {
    this.#storage.nodes.set(record.node, structuredClone(record))
  }

  async removeNode(node: NodeId): Promise<void> {
    this.#storage.nodes.delete(node)
  }
}

export class MemoryOutbox implements Outbox {
  readonly #storage: MemoryStorage

  constructor(storage: MemoryStorage = new MemoryStorage()) {
    this.#storage = storage
  }

  async sessions(room: string): Promise<readonly OutboxSession[]> {
    return byKey(this.#storage.outbox.get(room) ?? []).map(([session, { settled, commands }]) => {
      const pending = [...commands]
        .filter(([seq]) => seq > settled)
        .map(([seq, command]) => ({ seq, command: command.slice() }))
        .sort((a, b) => a.seq - b.seq)
      return { session, settled, last: pending.at(-1)?.seq ?? settled, commands: pending }
    })
  }

  async put(room: string, session: string, seq: number, command: Uint8Array): Promise<void> {
    this.#session(room, session).commands.set(seq, command.slice())
  }

  async settle(room: string, session: string, settled: number): Promise<void> {
    const known = this.#session(room, session)
    known.settled = Math.max(known.settled, settled)
    for (const seq of known.commands.keys()) if (seq <= known.settled) known.commands.delete(seq)
  }

  async drop(room: string, session: string): Promise<void> {
    this.#storage.outbox.get(room)?.delete(session)
  }

  #session(room: string, session: string): MemorySession {
    const sessions = this.#storage.outbox.get(room) ?? new Map<string, MemorySession>()
    this.#storage.outbox.set(room, sessions)
    const known = sessions.get(session) ?? { settled: 0, commands: new Map<number, Uint8Array>() }
    sessions.set(session, known)
    return known
  }
}
