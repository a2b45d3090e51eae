/** Commands that closed tabs of this machine left in the outbox (C5). */
import type { Millis } from '../host/ports.ts'
import type { Proposals, CommandStore } from '../host/proposals.ts'
import type { HostedReplica } from '../host/hosted-replica.ts'
import { sessionLock, type HeldLocks } from './held-locks.ts'
import type { SupervisorOptions } from './options.ts'
import { TIMES } from '../limits.ts'
import { lackOf, type StorageError } from './storage-errors.ts'
import { NotStored } from './ports.ts'

/** A tab may close without ever having been connected to this one, so the outbox is checked now and then. */
const SEEK_MS: Millis = 5_000

/** The tab that gets the lock of a session completes its commands. */
export class AbandonedSessions<R> {
  readonly #options: SupervisorOptions
  readonly #held: HeldLocks
  readonly #proposals: Proposals<R>
  readonly #replica: HostedReplica<R>
  #soughtAt: Millis = -Infinity

  constructor(options: SupervisorOptions, held: HeldLocks, proposals: Proposals<R>, replica: HostedReplica<R>) {
    this.#options = options
    this.#held = held
    this.#proposals = proposals
    this.#replica = replica
  }

  /** True if it is time to look for them. `leftAt`: when a tab of this machine was last seen to close. */
  isDue(now: Millis, leftAt: Millis): boolean {
    return this.#soughtAt < leftAt || now - this.#soughtAt >= SEEK_MS
  }

  async takeOver(): Promise<void> {
    const { outbox, room, clock } = this.#options
    this.#soughtAt = clock.now()
    const taken = new Set<string>()
    try {
      for (const lock of new Set((await outbox.sessions(room)).map(({ session }) => sessionLock(session)))) {
        if (!this.#held.has(lock) && (await this.#held.take(lock, 0))) taken.add(lock)
      }
      // Read again, because the page may have continued to write until this tab got the lock.
      const left = taken.size === 0 ? [] : (await outbox.sessions(room)).filter(({ session }) => taken.has(sessionLock(session)))
      for (const kept of left) {
        taken.delete(sessionLock(kept.session))
        this.#proposals.takeOver(kept, this.#replica.lastSeq(kept.session), clock.wall())
      }
      this.#proposals.expire(this.#replica, clock.now())
    } catch {
      // The outbox did not answer. This is tried again soon.
    }
    for (const lock of taken) this.#held.release(lock)
  }
}

// Stores this tab's commands in the outbox until they are agreed, so that they survive a reload or a crash (C18).

/** Nearly every edit is agreed before this time, and is then never written. A page that closes stores the rest at once. */
const KEEP_MS: Millis = 100
/** Deleting agreed commands can wait, so that it does not cost a write for each edit. */
const SETTLE_MS: Millis = 500

interface Unkept {
  readonly session: string
  readonly seq: number
  readonly bytes: Uint8Array
}

/** Nothing waits for the outbox. A command that is agreed before it is stored has lost nothing. */
export class OutboxWriter implements CommandStore {
  readonly #options: Pick<SupervisorOptions, 'outbox' | 'room' | 'clock'>
  readonly #lacks: (lack: StorageError | null) => void
  #unkept: Unkept[] = []
  /** Writes run one after the other, so that the stored commands have no gaps. */
  #isKeeping = false
  /** The newest stored command of each session. A session of another page has none until it is complete. */
  readonly #kept = new Map<string, number>()
  readonly #settled = new Map<string, number>()
  /** For each session, how far the outbox was told that it is settled. */
  readonly #told = new Map<string, number>()
  #isClearing = false

  constructor(options: Pick<SupervisorOptions, 'outbox' | 'room' | 'clock'>, lacks: (lack: StorageError | null) => void) {
    this.#options = options
    this.#lacks = lacks
  }

  put(session: string, seq: number, bytes: Uint8Array): void {
    if (!this.#kept.has(session)) this.#kept.set(session, 0)
    if (this.#unkept.length === 0 && !this.#isKeeping) this.#keepIn(KEEP_MS)
    this.#unkept.push({ session, seq, bytes })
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
    this.#unkept = this.#unkept.filter((one) => one.session !== session)
    outbox.drop(room, session).catch(() => {}) // The page that takes the session over will find the command applied.
    for (const known of [this.#kept, this.#settled, this.#told]) known.delete(session)
  }

  /** Stores all commands that are not agreed yet, at once. */
  keep(): void {
    const { outbox, room } = this.#options
    const due = this.#unkept.filter(({ session, seq }) => seq > (this.#settled.get(session) ?? 0))
    this.#unkept = []
    if (due.length === 0) return this.#lacks(null)
    this.#isKeeping = true
    const kept = due.map(({ session, seq, bytes }) => {
      this.#kept.set(session, seq)
      return outbox.put(room, session, seq, bytes)
    })
    void Promise.all(kept).then(
      () => this.#goOn(null),
      (error: unknown) => {
        // The commands stay in memory, in order, until they can be stored.
        this.#unkept = [...due.filter(({ session }) => this.#kept.has(session)), ...this.#unkept]
        this.#goOn(error)
      },
    )
    // The page that takes a session over fills all missing numbers below the newest one, unless they are settled. So say first how far it
    // is settled.
    for (const session of new Set(due.map((one) => one.session))) this.#tell(session)
  }

  #goOn(error: unknown): void {
    this.#isKeeping = false
    this.#lacks(error instanceof NotStored ? lackOf(error.reason) : null)
    if (this.#unkept.length > 0) this.#keepIn(error === null ? KEEP_MS : TIMES.storeAgain)
  }

  #keepIn(ms: Millis): void {
    const { clock } = this.#options
    clock.wake(clock.now() + ms, () => this.#isKeeping || this.keep())
  }

  #clear(): void {
    this.#isClearing = false
    for (const session of this.#settled.keys()) if (this.#isInOutbox(session)) this.#tell(session)
  }

  /** True if the outbox does not know yet how far this session is settled. */
  #isInOutbox(session: string): boolean {
    return (this.#kept.get(session) ?? Infinity) > (this.#told.get(session) ?? 0)
  }

  /** Agreed commands may stay for a while, because the page that takes the session over will find them applied. */
  #tell(session: string): void {
    const { outbox, room } = this.#options
    const settled = this.#settled.get(session) ?? 0
    if (settled <= (this.#told.get(session) ?? 0)) return
    this.#told.set(session, settled)
    outbox.settle(room, session, settled).catch(() => this.#told.delete(session)) // The next agreed command tries again.
  }
}
