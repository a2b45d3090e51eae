/** Simulated `Registry` and `Outbox` of one page, backed by its machine's storage. */
import type { MachineId, NodeId } from '../host/ports.ts'
import { nodesInState } from '../supervisor/node-state.ts'
import { NotStored } from '../supervisor/ports.ts'
import type { ListRecord, RegistryRecord, Outbox, OutboxSession, Person, Registry } from '../supervisor/ports.ts'
import { splitRecords } from '../supervisor/records.ts'
import type { DiskWriter } from './disk.ts'
import type { Storage } from './storage.ts'

/** The places of the origin's database, whose writes stay in order even if their page dies. */
export const ORIGIN_PLACES: readonly string[] = ['registry', 'outbox']

/** These writes are much rarer than a journal's, so each fails more often. */
const FAILURE_FACTOR = 10

export class SimRegistry implements Registry {
  readonly #storage: Storage
  readonly #writer: DiskWriter
  readonly #machine: MachineId

  constructor(storage: Storage, writer: DiskWriter, machine: MachineId) {
    this.#storage = storage
    this.#writer = writer
    this.#machine = machine
  }

  machine(): Promise<MachineId> {
    return this.#read(() => this.#machine)
  }

  person(): Promise<Person> {
    return this.#read(() => ({ id: this.#machine, name: this.#storage.personName }))
  }

  /** Never fails, unlike the other writes. */
  setPersonName(name: string): Promise<void> {
    return this.#read(() => void (this.#storage.personName = name))
  }

  lists(): Promise<readonly ListRecord[]> {
    return this.#read(() => this.#found(this.#storage.lists.values()).sort((a, b) => b.visitedAt - a.visitedAt))
  }

  putList(record: ListRecord): Promise<void> {
    const copy = this.#copy(record)
    return change(this.#writer, 'registry', () => this.#storage.lists.set(copy.room, copy))
  }

  removeListRecord(room: string): Promise<void> {
    return change(this.#writer, 'registry', () => this.#storage.lists.delete(room))
  }

  forgetList(room: string, retained: readonly string[] = []): Promise<void> {
    const { lists, nodes, outbox } = this.#storage
    return change(this.#writer, 'registry', () => {
      lists.delete(room)
      outbox.delete(room)
      for (const record of nodes.values()) {
        if (record.room === room && !retained.includes(record.node)) nodes.delete(record.node)
      }
    })
  }

  nodes(room: string): Promise<readonly RegistryRecord[]> {
    return this.#read(() => this.#found([...this.#storage.nodes.values()].filter((record) => record.room === room)))
  }

  putNode(record: RegistryRecord): Promise<void> {
    if (nodesInState(['retired', 'copied'], splitRecords([record]).nodes).length > 0) this.#writer.retired(record.node)
    const copy = this.#copy(record)
    return change(this.#writer, 'registry', () => this.#storage.nodes.set(copy.node, copy))
  }

  removeNode(node: NodeId): Promise<void> {
    return change(this.#writer, 'registry', () => this.#storage.nodes.delete(node))
  }

  #read<T>(query: () => T): Promise<T> {
    return this.#writer.write('registry', query, false)
  }

  #found<T>(records: Iterable<T>): T[] {
    return this.#writer.unspecified.shuffled(records).map((record) => this.#copy(record))
  }

  /** A keeper's JSON omits the fields that are undefined, and a browser keeps them. */
  #copy<T>(record: T): T {
    const copy = JSON.parse(JSON.stringify(record)) as T
    return this.#writer.unspecified.chance(0.5) ? copy : { ...record, ...copy }
  }
}

export interface OutboxObserver {
  dropping(session: string): void
  /** Called once a command is durable and must no longer be lost. */
  stored(session: string, seq: number, bytes: Uint8Array): void
}

export class SimOutbox implements Outbox {
  readonly #storage: Storage
  readonly #writer: DiskWriter
  readonly #observer: OutboxObserver

  constructor(storage: Storage, writer: DiskWriter, observer: OutboxObserver) {
    this.#storage = storage
    this.#writer = writer
    this.#observer = observer
  }

  sessions(room: string): Promise<readonly OutboxSession[]> {
    const query = (): readonly OutboxSession[] =>
      this.#writer.unspecified
        .shuffled(this.#storage.outbox.get(room) ?? [])
        .map(([session, { settled, commands }]) => {
          const pending = [...commands]
            .map(([seq, command]) => ({ seq, command: command.slice() }))
            .sort((a, b) => a.seq - b.seq)
          return { session, settled, last: pending.at(-1)?.seq ?? settled, commands: pending }
        })
    return this.#writer.write('outbox', query, false)
  }

  put(room: string, session: string, seq: number, command: Uint8Array): Promise<void> {
    const bytes = command.slice()
    return change(this.#writer, 'outbox', () => {
      const { settled, commands } = this.#storage.session(room, session)
      if (seq > settled) commands.set(seq, bytes)
      this.#observer.stored(session, seq, bytes)
    })
  }

  settle(room: string, session: string, settled: number): Promise<void> {
    return change(this.#writer, 'outbox', () => {
      const known = this.#storage.session(room, session)
      known.settled = Math.max(known.settled, settled)
      for (const seq of known.commands.keys()) if (seq <= known.settled) known.commands.delete(seq)
    })
  }

  drop(room: string, session: string): Promise<void> {
    this.#observer.dropping(session)
    return change(this.#writer, 'outbox', () => this.#storage.outbox.get(room)?.delete(session))
  }
}

/** Makes a write that may fail. One whose connection is lost may have been stored. */
function change(writer: DiskWriter, place: 'registry' | 'outbox', apply: () => unknown): Promise<void> {
  const { unspecified } = writer
  const fails = unspecified.chance(writer.profile().failure * FAILURE_FACTOR)
  if (!fails) return writer.write(place, () => void apply(), true)
  const type = unspecified.pick(['full', 'lost'] as const)
  const isStored = type === 'lost' && unspecified.chance(0.5)
  return writer.write(place, () => isStored && apply(), true).then(() => Promise.reject(new NotStored({ type })))
}
