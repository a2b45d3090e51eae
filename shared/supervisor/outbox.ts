/** Persists this tab's commands until they are agreed, so that they survive a reload or a crash (C18). */
import type { Millis } from '../host/ports.ts'
import type { CommandStore } from '../host/proposals.ts'
import type { SupervisorOptions } from './options.ts'
import { TIMES } from '../limits.ts'
import { storageErrorOf, type StorageError } from './storage-errors.ts'
import { NotStored } from './ports.ts'

/**
 * Write delay. Nearly every edit is agreed sooner, and is then never written. A closing page writes the rest at once.
 */
const WRITE_DELAY_MS: Millis = 100
/** Deletions of agreed commands are batched for this long, to avoid one write per edit. */
const SETTLE_MS: Millis = 500

interface UnwrittenCommand {
  readonly session: string
  readonly seq: number
  readonly bytes: Uint8Array
}

/**
 * Writes commands to the outbox in the background. Proposing never waits for it, because an agreed command no longer
 * needs storing.
 */
export class OutboxWriter implements CommandStore {
  readonly #options: Pick<SupervisorOptions, 'outbox' | 'room' | 'clock'>
  readonly #onStorageError: (error: StorageError | null) => void
  #unwritten: UnwrittenCommand[] = []
  /** Writes run one after the other, so that the stored commands have no gaps. */
  #isWriting = false
  /** The newest stored seq of each session. A session taken over from another page has no entry. */
  readonly #writtenSeqs = new Map<string, number>()
  readonly #settledSeqs = new Map<string, number>()
  /** For each session, the settled seq last written to the outbox. */
  readonly #settledWritten = new Map<string, number>()
  /** The sessions whose `drop` has failed. */
  readonly #failedDrops = new Set<string>()
  #isDeletionScheduled = false

  constructor(
    options: Pick<SupervisorOptions, 'outbox' | 'room' | 'clock'>,
    onStorageError: (error: StorageError | null) => void,
  ) {
    this.#options = options
    this.#onStorageError = onStorageError
  }

  put(session: string, seq: number, bytes: Uint8Array): void {
    this.#failedDrops.delete(session)
    if (!this.#writtenSeqs.has(session)) this.#writtenSeqs.set(session, 0)
    if (this.#unwritten.length === 0 && !this.#isWriting) this.#scheduleFlush(WRITE_DELAY_MS)
    this.#unwritten.push({ session, seq, bytes })
  }

  settle(session: string, settled: number): void {
    const { clock } = this.#options
    this.#settledSeqs.set(session, settled)
    if (this.#isDeletionScheduled || !this.#isInOutbox(session)) return
    this.#isDeletionScheduled = true
    clock.wake(clock.now() + SETTLE_MS, () => this.#deleteSettled())
  }

  drop(session: string): void {
    const { outbox, room } = this.#options
    this.#unwritten = this.#unwritten.filter((command) => command.session !== session)
    this.#failedDrops.delete(session)
    outbox.drop(room, session).catch(() => this.#failedDrops.add(session))
    for (const seqs of [this.#writtenSeqs, this.#settledSeqs, this.#settledWritten]) seqs.delete(session)
  }

  /** Repeats failed deletions. An agreed command that stays in the outbox may later be reported as expired. */
  retryDeletions(): void {
    for (const session of this.#failedDrops) this.drop(session)
    if (!this.#isDeletionScheduled) this.#deleteSettled()
  }

  /** Writes all commands that are not agreed yet, without delay. */
  flush(): void {
    const { outbox, room } = this.#options
    const due = this.#unwritten.filter(({ session, seq }) => seq > (this.#settledSeqs.get(session) ?? 0))
    this.#unwritten = []
    if (due.length === 0) return this.#onStorageError(null)
    this.#isWriting = true
    const writes = due.map(({ session, seq, bytes }) => {
      this.#writtenSeqs.set(session, seq)
      return outbox.put(room, session, seq, bytes)
    })
    void Promise.all(writes).then(
      () => this.#afterWrite(null),
      (error: unknown) => {
        // The commands stay in memory, in order, until they can be stored.
        this.#unwritten = [...due.filter(({ session }) => this.#writtenSeqs.has(session)), ...this.#unwritten]
        this.#afterWrite(error)
      },
    )
    // A page that takes a session over fills every missing seq below the newest with a no-op, unless it is settled. So
    // write the settled seq too.
    for (const session of new Set(due.map((command) => command.session))) this.#writeSettled(session)
  }

  #afterWrite(error: unknown): void {
    this.#isWriting = false
    this.#onStorageError(error instanceof NotStored ? storageErrorOf(error.reason) : null)
    if (this.#unwritten.length > 0) this.#scheduleFlush(error === null ? WRITE_DELAY_MS : TIMES.storeAgain)
  }

  #scheduleFlush(ms: Millis): void {
    const { clock } = this.#options
    clock.wake(clock.now() + ms, () => this.#isWriting || this.flush())
  }

  #deleteSettled(): void {
    this.#isDeletionScheduled = false
    for (const session of this.#settledSeqs.keys()) if (this.#isInOutbox(session)) this.#writeSettled(session)
  }

  /** True if the outbox may still hold commands of this session. */
  #isInOutbox(session: string): boolean {
    return (this.#writtenSeqs.get(session) ?? Infinity) > (this.#settledWritten.get(session) ?? 0)
  }

  #writeSettled(session: string): void {
    const { outbox, room } = this.#options
    const settled = this.#settledSeqs.get(session) ?? 0
    if (settled <= (this.#settledWritten.get(session) ?? 0)) return
    this.#settledWritten.set(session, settled)
    outbox.settle(room, session, settled).catch(() => this.#settledWritten.delete(session))
  }
}
