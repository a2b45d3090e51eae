/** The simulated `Disk` of one page, backed by its machine's storage. */
import type { Disk, Journal, JournalRecord, JournalStart, NodeId, OpenError, Result, SaveError } from '../host/ports.ts'
import { equalBytes } from '../wire/fields.ts'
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

const SAVED = { ok: true, value: null } as const
const LOST = { ok: false, error: { type: 'lost' } } as const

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
        return { ok: true, value: new SimJournal(this.#storage, node, this.#writer, 1) }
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
        const journal = new SimJournal(this.#storage, node, this.#writer, begun)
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
  readonly #storage: Storage
  readonly #node: NodeId
  readonly #records: Records
  readonly #writer: DiskWriter
  /** The number of the first record that was added when the journal was opened. */
  readonly #begun: number
  #isOpen = true
  #hasFailed = false
  /** The last write was stored, although it was reported as lost. */
  #isUnconfirmed = false

  constructor(storage: Storage, node: NodeId, writer: DiskWriter, begun: number) {
    this.#storage = storage
    this.#node = node
    this.#records = storage.journals.get(node)!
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
        if (this.#storage.journals.get(this.#node) !== this.#records) {
          this.#hasFailed = true
          return { ok: false, error: { type: 'aborted', why: 'the journal is gone' } }
        }
        const found = added.map((_, k) => this.#records.get(first + k))
        const isRepeated = this.#isUnconfirmed && found.every((bytes, k) => bytes && equalBytes(bytes, added[k]!))
        if (!isRepeated && found.some(Boolean)) return { ok: false, error: { type: 'collision' } }
        const failure = failureOf(this.#writer)
        this.#hasFailed = failure !== null
        if (isRepeated) {
          this.#isUnconfirmed = failure !== null
          return failure === null ? SAVED : LOST
        }
        this.#isUnconfirmed = failure === LOST && this.#writer.unspecified.chance(0.5)
        if (failure !== null && !this.#isUnconfirmed) return failure
        if (replaces) {
          for (const number of this.#records.keys()) {
            if (number < first && number !== this.#begun) this.#records.delete(number)
          }
        }
        for (const [k, bytes] of added.entries()) {
          this.#records.set(first + k, bytes)
          this.#writer.landed(this.#node, first + k, bytes, replaces && k === 0)
        }
        return failure ?? SAVED
      },
      true,
    )
  }

  close(): void {
    if (this.#isOpen) this.#writer.closed(this.#node, this.#hasFailed)
    this.#isOpen = false
  }
}

function failureOf({ prng, unspecified, profile }: DiskWriter): Failure {
  if (!prng.chance(profile().failure)) return null
  if (!prng.chance(0.5)) return { ok: false, error: { type: 'aborted', why: 'the dice said so' } }
  return unspecified.chance(0.5) ? LOST : { ok: false, error: { type: 'full' } }
}
