/**
 * Writes this tab's pending commands to the outbox (C18), and takes over those that closed tabs of this machine left
 * there (C5).
 */
import type { Millis } from '../host/ports.ts'
import type { Proposals, CommandStore } from '../host/proposals.ts'
import type { HostedReplica } from '../host/hosted-replica.ts'
import { sessionLock, type HeldLocks } from './held-locks.ts'
import type { SupervisorOptions } from './options.ts'
import { TIMES } from '../limits.ts'
import { storageErrorOf, type StorageError } from './storage-errors.ts'
import { NotStored } from './ports.ts'

/** The outbox is also polled, because a tab may close without ever having been connected to this one. */
const POLL_MS: Millis = 5_000

/** Takes over the sessions of closed tabs. The tab that gets a session's lock completes its commands. */
export class AbandonedSessions<R> {
  readonly #options: SupervisorOptions
  readonly #held: HeldLocks
  readonly #proposals: Proposals<R>
  readonly #replica: HostedReplica<R>
  #polledAt: Millis = -Infinity

  constructor(options: SupervisorOptions, held: HeldLocks, proposals: Proposals<R>, replica: HostedReplica<R>) {
    this.#options = options
    this.#held = held
    this.#proposals = proposals
    this.#replica = replica
  }

  /** True if it is time to check the outbox. `leftAt`: when a tab of this machine was last seen to close. */
  isDue(now: Millis, leftAt: Millis): boolean {
    return this.#polledAt < leftAt || now - this.#polledAt >= POLL_MS
  }

  async takeOver(): Promise<void> {
    const { outbox, room, clock } = this.#options
    this.#polledAt = clock.now()
    const taken = new Set<string>()
    try {
      for (const lock of new Set((await outbox.sessions(room)).map(({ session }) => sessionLock(session)))) {
        if (!this.#held.has(lock) && (await this.#held.take(lock, 0))) taken.add(lock)
      }
      // Read again, because the closing page may have kept writing until this tab got the lock.
      const left =
        taken.size === 0 ? [] : (await outbox.sessions(room)).filter(({ session }) => taken.has(sessionLock(session)))
      for (const stored of left) {
        // That version may have been withdrawn, and this page's commands would wait behind it for good (O4d).
        if (stored.commands.some(({ command }) => this.#replica.isTooNew(command))) continue
        taken.delete(sessionLock(stored.session))
        this.#proposals.takeOver(stored, this.#replica.lastSeq(stored.session), clock.wall())
      }
      this.#proposals.expire(this.#replica, clock.now())
    } catch {
      // The outbox failed. The next poll retries.
    }
    for (const lock of taken) this.#held.release(lock)
  }
}

// Persisting this tab's commands until they are agreed, so that they survive a reload or a crash (C18).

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
  readonly #written = new Map<string, number>()
  readonly #settled = new Map<string, number>()
  /** For each session, the settled seq last written to the outbox. */
  readonly #settledWritten = new Map<string, number>()
  #isClearing = false

  constructor(
    options: Pick<SupervisorOptions, 'outbox' | 'room' | 'clock'>,
    onStorageError: (error: StorageError | null) => void,
  ) {
    this.#options = options
    this.#onStorageError = onStorageError
  }

  put(session: string, seq: number, bytes: Uint8Array): void {
    if (!this.#written.has(session)) this.#written.set(session, 0)
    if (this.#unwritten.length === 0 && !this.#isWriting) this.#scheduleFlush(WRITE_DELAY_MS)
    this.#unwritten.push({ session, seq, bytes })
  }

  settle(session: string, settled: number): void {
    const { clock } = this.#options
    this.#settled.set(session, settled)
    if (this.#isClearing || !this.#isInOutbox(session)) return
    this.#isClearing = true
    clock.wake(clock.now() + SETTLE_MS, () => this.#clear())
  }

  drop(session: string): void {
    const { outbox, room } = this.#options
    this.#unwritten = this.#unwritten.filter((one) => one.session !== session)
    outbox.drop(room, session).catch(() => {}) // The page that takes the session over will find the command applied.
    for (const known of [this.#written, this.#settled, this.#settledWritten]) known.delete(session)
  }

  /** Writes all commands that are not agreed yet, without delay. */
  flush(): void {
    const { outbox, room } = this.#options
    const due = this.#unwritten.filter(({ session, seq }) => seq > (this.#settled.get(session) ?? 0))
    this.#unwritten = []
    if (due.length === 0) return this.#onStorageError(null)
    this.#isWriting = true
    const stored = due.map(({ session, seq, bytes }) => {
      this.#written.set(session, seq)
      return outbox.put(room, session, seq, bytes)
    })
    void Promise.all(stored).then(
      () => this.#afterWrite(null),
      (error: unknown) => {
        // The commands stay in memory, in order, until they can be stored.
        this.#unwritten = [...due.filter(({ session }) => this.#written.has(session)), ...this.#unwritten]
        this.#afterWrite(error)
      },
    )
    // A page that takes a session over fills every missing seq below the newest with a no-op, unless it is settled. So
    // write the settled seq too.
    for (const session of new Set(due.map((one) => one.session))) this.#writeSettled(session)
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

  #clear(): void {
    this.#isClearing = false
    for (const session of this.#settled.keys()) if (this.#isInOutbox(session)) this.#writeSettled(session)
  }

  /** True if the outbox may still hold commands of this session. */
  #isInOutbox(session: string): boolean {
    return (this.#written.get(session) ?? Infinity) > (this.#settledWritten.get(session) ?? 0)
  }

  /**
   * Writes a session's settled seq. A failure is harmless: a page that takes the session over finds those commands
   * already applied.
   */
  #writeSettled(session: string): void {
    const { outbox, room } = this.#options
    const settled = this.#settled.get(session) ?? 0
    if (settled <= (this.#settledWritten.get(session) ?? 0)) return
    this.#settledWritten.set(session, settled)
    outbox.settle(room, session, settled).catch(() => this.#settledWritten.delete(session)) // The next agreed command tries again.
  }
}
