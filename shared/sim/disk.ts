/** Simulated `Disk`, `Registry` and `Outbox` of one page, backed by its machine's storage. */
import type {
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
import { nodesInState } from '../supervisor/node-state.ts'
import type { ListRecord, RegistryRecord, Outbox, OutboxSession, Person, Registry } from '../supervisor/ports.ts'
import { splitRecords } from '../supervisor/records.ts'
import type { Prng } from './prng.ts'
import type { DiskProfile } from './parameters.ts'
import type { Records, Storage } from './storage.ts'

/**
 * How a page's writes reach the disk: delayed, in order per journal, and possibly not at all if the page dies first.
 */
export interface DiskWriter {
  /**
   * Runs `what` on the disk after a delay, and returns the result to the page if that is still running. `isAdd` marks a
   * blind write, which may land after the page has died.
   */
  write<T>(place: string, what: () => T, isAdd: boolean): Promise<T>
  readonly prng: Prng
  /** Decides what the ports leave open, such as the order of results. */
  readonly unspecified: Prng
  readonly profile: () => DiskProfile
  /** A record has become durable under `number`, after all earlier ones. */
  landed(node: NodeId, number: number, record: Uint8Array, replaces: boolean): void
  retired(node: NodeId): void
  /** Called when the page closes a journal. `hasFailed`: its last write failed. */
  closed(node: NodeId, hasFailed: boolean): void
}

type Failure = { readonly ok: false; readonly error: SaveError } | null

export class SimDisk implements Disk {
  readonly #storage: Storage
  readonly #writer: DiskWriter

  constructor(storage: Storage, writer: DiskWriter) {
    this.#storage = storage
    this.#writer = writer
  }

  create(node: NodeId, ...given: readonly Uint8Array[]): Promise<Result<Journal, SaveError>> {
    const { journals } = this.#storage
    const added = given.map((record) => record.slice())
    return this.#writer.write(
      node,
      () => {
        if (journals.has(node)) return { ok: false, error: { type: 'collision' } }
        const failure = failureOf(this.#writer)
        if (failure !== null) return failure
        const records: Records = new Map(added.map((bytes, k) => [1 + k, bytes]))
        journals.set(node, records)
        for (const [k, bytes] of added.entries()) this.#writer.landed(node, 1 + k, bytes, k === 0)
        return { ok: true, value: new SimJournal(node, records, this.#writer, 1) }
      },
      true,
    )
  }

  open<E>(
    node: NodeId,
    begin: (records: readonly JournalRecord[]) => Result<JournalStart, E>,
  ): Promise<Result<{ readonly journal: Journal; readonly last: number }, OpenError<E>>> {
    return this.#writer.write(
      node,
      () => {
        const records = this.#storage.journals.get(node)
        if (records === undefined) return { ok: false, error: { type: 'missing' } }
        const failure = failureOf(this.#writer)
        if (failure !== null) return failure
        const read = [...records]
          .map(([number, bytes]) => ({ number, bytes: bytes.slice() }))
          .sort((a, b) => a.number - b.number)
        const began = begin(read)
        if (!began.ok) return { ok: false, error: { type: 'refused', error: began.error } }
        if (began.value.replace) records.clear()
        const begun = (read.at(-1)?.number ?? 0) + 1
        for (const [k, record] of began.value.records.entries()) {
          records.set(begun + k, record.slice())
          this.#writer.landed(node, begun + k, record, began.value.replace && k === 0)
        }
        const journal = new SimJournal(node, records, this.#writer, begun)
        return { ok: true, value: { journal, last: begun + began.value.records.length - 1 } }
      },
      false,
    )
  }

  remove(node: NodeId): Promise<void> {
    return this.#writer.write(node, () => void this.#storage.journals.delete(node), true)
  }
}

class SimJournal implements Journal {
  readonly #node: NodeId
  readonly #records: Records
  readonly #writer: DiskWriter
  /** The number of the first record that was added when the journal was opened. */
  readonly #begun: number
  #isOpen = true
  #hasFailed = false

  constructor(node: NodeId, records: Records, writer: DiskWriter, begun: number) {
    this.#node = node
    this.#records = records
    this.#writer = writer
    this.#begun = begun
  }

  append(number: number, record: Uint8Array): Promise<Result<null, SaveError>> {
    return this.#write(number, [record], false)
  }

  compact(first: number, records: readonly Uint8Array[]): Promise<Result<null, SaveError>> {
    return this.#write(first, records, true)
  }

  #write(first: number, given: readonly Uint8Array[], replaces: boolean): Promise<Result<null, SaveError>> {
    if (!this.#isOpen) return Promise.resolve({ ok: false, error: { type: 'aborted', why: 'the journal is closed' } })
    const added = given.map((record) => record.slice())
    return this.#writer.write(
      this.#node,
      () => {
        if (added.some((_, k) => this.#records.has(first + k))) return { ok: false, error: { type: 'collision' } }
        const failure = failureOf(this.#writer)
        this.#hasFailed = failure !== null
        if (failure !== null) return failure
        if (replaces) {
          for (const number of this.#records.keys()) {
            if (number < first && number !== this.#begun) this.#records.delete(number)
          }
        }
        for (const [k, bytes] of added.entries()) {
          this.#records.set(first + k, bytes)
          this.#writer.landed(this.#node, first + k, bytes, replaces && k === 0)
        }
        return { ok: true, value: null }
      },
      true,
    )
  }

  close(): void {
    if (this.#isOpen) this.#writer.closed(this.#node, this.#hasFailed)
    this.#isOpen = false
  }
}

function failureOf({ prng, profile }: DiskWriter): Failure {
  if (!prng.chance(profile().failure)) return null
  return { ok: false, error: prng.chance(0.5) ? { type: 'full' } : { type: 'aborted', why: 'the dice said so' } }
}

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
    return this.#do(() => this.#machine)
  }

  person(): Promise<Person> {
    return this.#do(() => ({ id: this.#machine, name: '' }))
  }

  setPersonName(_name: string): Promise<void> {
    return this.#do(() => undefined)
  }

  lists(): Promise<readonly ListRecord[]> {
    return this.#do(() => [...this.#storage.lists.values()])
  }

  putList(record: ListRecord): Promise<void> {
    return this.#do(() => void this.#storage.lists.set(record.room, record), true)
  }

  removeListRecord(room: string): Promise<void> {
    return this.#do(() => void this.#storage.lists.delete(room), true)
  }

  forgetList(_room: string): Promise<void> {
    return this.#do(() => undefined)
  }

  nodes(room: string): Promise<readonly RegistryRecord[]> {
    return this.#do(() => [...this.#storage.nodes.values()].filter((record) => record.room === room))
  }

  putNode(record: RegistryRecord): Promise<void> {
    if (nodesInState(['retired', 'copied'], splitRecords([record]).nodes).length > 0) this.#writer.retired(record.node)
    return this.#do(() => void this.#storage.nodes.set(record.node, record), true)
  }

  removeNode(node: NodeId): Promise<void> {
    return this.#do(() => void this.#storage.nodes.delete(node), true)
  }

  #do<T>(what: () => T, isAdd = false): Promise<T> {
    return this.#writer.write('origin', what, isAdd)
  }
}

export class SimOutbox implements Outbox {
  readonly #storage: Storage
  readonly #writer: DiskWriter
  readonly #stored: (session: string, seq: number, bytes: Uint8Array) => void

  /** `stored` is called once a command is durable and must no longer be lost. */
  constructor(storage: Storage, writer: DiskWriter, stored: (session: string, seq: number, bytes: Uint8Array) => void) {
    this.#storage = storage
    this.#writer = writer
    this.#stored = stored
  }

  sessions(_room: string): Promise<readonly OutboxSession[]> {
    return this.#do(() =>
      this.#writer.unspecified.shuffled(this.#storage.sessions).map(([session, { settled, commands }]) => {
        const pending = [...commands]
          .map(([seq, command]) => ({ seq, command: command.slice() }))
          .sort((a, b) => a.seq - b.seq)
        return { session, settled, last: pending.at(-1)?.seq ?? settled, commands: pending }
      }),
    )
  }

  put(_room: string, session: string, seq: number, command: Uint8Array): Promise<void> {
    const bytes = command.slice()
    return this.#do(() => {
      this.#storage.session(session).commands.set(seq, bytes)
      this.#stored(session, seq, bytes)
    }, true)
  }

  settle(_room: string, session: string, settled: number): Promise<void> {
    return this.#do(() => {
      const known = this.#storage.session(session)
      known.settled = Math.max(known.settled, settled)
      for (const seq of known.commands.keys()) if (seq <= known.settled) known.commands.delete(seq)
    }, true)
  }

  drop(_room: string, session: string): Promise<void> {
    return this.#do(() => void this.#storage.sessions.delete(session), true)
  }

  #do<T>(what: () => T, isAdd = false): Promise<T> {
    return this.#writer.write('origin', what, isAdd)
  }
}
