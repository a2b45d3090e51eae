/** The Disk adapter of a keeper. The journals of all nodes are in its one database, as `journal/<node>/<number>`. */
import type { Disk, Journal, JournalRecord, JournalStart, NodeId, OpenError, Result, SaveError } from '../host/ports.ts'
import { equalBytes } from '../wire/fields.ts'
import type { KeyChange, KeyValueStore } from './key-value.ts'

const DIGITS = 12
const OK = { ok: true, value: null } as const
const COLLISION = { ok: false, error: { type: 'collision' } } as const

const journalOf = (node: NodeId): string => `journal/${node}/`
const keyOf = (node: NodeId, number: number): string => journalOf(node) + String(number).padStart(DIGITS, '0')
const put = (node: NodeId, first: number, records: readonly Uint8Array[]): readonly KeyChange[] =>
  records.map((value, k) => ({ type: 'put', key: keyOf(node, first + k), value }))

type OpenedJournal<E> = Result<{ readonly journal: Journal; readonly last: number }, OpenError<E>>
interface Failed {
  readonly ok: false
  readonly error: SaveError
}

export class KeeperDisk implements Disk {
  readonly #storage: KeyValueStore

  constructor(storage: KeyValueStore) {
    this.#storage = storage
  }

  create(node: NodeId, ...records: readonly Uint8Array[]): Promise<Result<Journal, SaveError>> {
    return this.#serialized<Result<Journal, SaveError>>(node, async () => {
      if ((await this.#storage.keysUnder(journalOf(node))).length > 0) return COLLISION
      await this.#storage.write(put(node, 1, records))
      return { ok: true, value: new KeeperJournal(this.#storage, node, 1) }
    })
  }

  open<E>(
    node: NodeId,
    begin: (records: readonly JournalRecord[]) => Result<JournalStart, E>,
  ): Promise<OpenedJournal<E>> {
    return this.#serialized<OpenedJournal<E>>(node, async () => {
      const stored = await this.#storage.under(journalOf(node))
      if (stored.length === 0) return { ok: false, error: { type: 'missing' } }
      const records = stored.map(([key, bytes]) => ({ number: Number(key), bytes }))
      const began = runCallback(() => begin(records))
      if (!began.ok) return { ok: false, error: { type: 'refused', error: began.error } }
      const { records: added, replace } = began.value
      const first = records.at(-1)!.number + 1
      const old = replace ? records.map(({ number }): KeyChange => ({ type: 'del', key: keyOf(node, number) })) : []
      await this.#storage.write([...old, ...put(node, first, added)])
      return {
        ok: true,
        value: { journal: new KeeperJournal(this.#storage, node, first), last: first + added.length - 1 },
      }
    })
  }

  remove(node: NodeId): Promise<void> {
    return this.#storage.serialized(node, async () => {
      const keys = await this.#storage.keysUnder(journalOf(node))
      await this.#storage.write(keys.map((key) => ({ type: 'del', key: journalOf(node) + key })))
    })
  }

  /**
   * Runs `run` in the node's queue. Database errors become results; exceptions from the caller's callback are rethrown.
   */
  #serialized<R>(node: NodeId, run: () => Promise<R>): Promise<R | Failed> {
    const failed = (error: unknown): Failed => {
      if (error instanceof CallbackError) throw error.cause
      return { ok: false, error: this.#storage.saveErrorOf(error) }
    }
    return this.#storage.serialized(node, () => run().catch(failed))
  }
}

class CallbackError extends Error {}

function runCallback<T>(run: () => T): T {
  try {
    return run()
  } catch (cause) {
    throw new CallbackError('the caller failed', { cause })
  }
}

class KeeperJournal implements Journal {
  readonly #storage: KeyValueStore
  readonly #node: NodeId
  /** The number of the first record added when the journal was opened. Compaction never deletes it. */
  readonly #openingRecord: number
  /** The last write failed, so its records may be stored already. */
  #lastWriteFailed = false
  #isOpen = true

  constructor(storage: KeyValueStore, node: NodeId, openingRecord: number) {
    this.#storage = storage
    this.#node = node
    this.#openingRecord = openingRecord
  }

  append(number: number, record: Uint8Array): Promise<Result<null, SaveError>> {
    return this.#add(number, [record], false)
  }

  compact(first: number, records: readonly Uint8Array[]): Promise<Result<null, SaveError>> {
    return this.#add(first, records, true)
  }

  close(): void {
    this.#isOpen = false
  }

  async #add(first: number, given: readonly Uint8Array[], replaces: boolean): Promise<Result<null, SaveError>> {
    if (!this.#isOpen) return { ok: false, error: { type: 'aborted', why: 'the journal is closed' } }
    const records = given.map((record) => record.slice()) // Copied, because the caller may change its buffer afterwards.
    return this.#storage.serialized(this.#node, async () => {
      try {
        const stored = await Promise.all(records.map((_, k) => this.#storage.get(keyOf(this.#node, first + k))))
        const isStored =
          this.#lastWriteFailed && stored.every((one, k) => one !== undefined && equalBytes(one, records[k]!))
        if (!isStored && stored.some((one) => one !== undefined)) return COLLISION
        const keys = await this.#storage.keysUnder(journalOf(this.#node), replaces ? Infinity : 1)
        if (keys.length === 0) return { ok: false, error: { type: 'aborted', why: 'the journal is gone' } }
        const outdated = keys
          .map(Number)
          .filter((number) => replaces && number < first && number !== this.#openingRecord)
        const old = outdated.map((number): KeyChange => ({ type: 'del', key: keyOf(this.#node, number) }))
        if (!isStored) await this.#storage.write([...old, ...put(this.#node, first, records)])
        this.#lastWriteFailed = false
        return OK
      } catch (error) {
        this.#lastWriteFailed = true
        return { ok: false, error: this.#storage.saveErrorOf(error) }
      }
    })
  }
}
