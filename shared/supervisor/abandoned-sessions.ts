/**
 * Takes over the sessions that closed pages of this machine left in the outbox, and ranks this page's session after
 * them (C5). The tab that gets a session's lock completes its commands.
 */
import type { HostedReplica } from '../host/hosted-replica.ts'
import type { Millis } from '../host/ports.ts'
import type { Proposals } from '../host/proposals.ts'
import { inSessionOrder, ownerFor, rankOf, sessionCreatedAt, sessionName } from '../replica/session-name.ts'
import { sessionLock, type HeldLocks } from './held-locks.ts'
import type { SupervisorOptions } from './options.ts'
import type { OutboxSession, Person } from './ports.ts'

/** The outbox is also polled, because a tab may close without ever having been connected to this one. */
const POLL_MS: Millis = 5_000
/** How long to wait for another tab's takeover. That tab may have been frozen in the middle of it. */
const TAKEOVER_MS: Millis = 250

export class AbandonedSessions<R> {
  /** True if the last takeover found a session whose lock another document held. */
  foundLocked = false
  readonly #options: SupervisorOptions
  readonly #heldLocks: HeldLocks
  readonly #person: string
  readonly #proposals: Proposals<R>
  readonly #replica: HostedReplica<R>
  #polledAt: Millis = -Infinity
  #hasRead = false
  #isClosed = false

  constructor(
    options: SupervisorOptions,
    { held: heldLocks, person }: { readonly held: HeldLocks; readonly person: Person },
    proposals: Proposals<R>,
    replica: HostedReplica<R>,
  ) {
    this.#options = options
    this.#heldLocks = heldLocks
    this.#person = person.id
    this.#proposals = proposals
    this.#replica = replica
  }

  /** True if it is time to check the outbox. `leftAt`: when a tab of this machine was last seen to close. */
  isDue(now: Millis, leftAt: Millis): boolean {
    return this.#polledAt < leftAt || now - this.#polledAt >= POLL_MS
  }

  /** `timeout`: how long to wait for the lock of a session that has pending commands. */
  async takeOver(timeout: Millis = 0): Promise<void> {
    const { outbox, room, clock } = this.#options
    this.#polledAt = clock.now()
    const takenLocks = new Set<string>()
    const isTaken = ({ session }: OutboxSession): boolean => takenLocks.has(sessionLock(session))
    try {
      const firstRead = await outbox.sessions(room)
      await this.#takeLocks(firstRead, takenLocks, timeout)
      // Read again, because the closing page may have kept writing until this tab got the lock.
      const sessions = takenLocks.size === 0 ? firstRead : await outbox.sessions(room)
      // That version may have been withdrawn, and this page's commands would wait behind it for good (O4d).
      const abandoned = sessions.filter(
        (session) => isTaken(session) && !session.commands.some(({ command }) => this.#replica.isTooNew(command)),
      )
      // A page that has just opened also follows the sessions that it cannot take over yet.
      await this.rankAfter(this.#hasRead ? abandoned : sessions)
      this.#hasRead = true
      if (this.#isClosed) return
      for (const outboxSession of inSessionOrder(abandoned)) {
        takenLocks.delete(sessionLock(outboxSession.session))
        this.#options.handleTakeOver?.(outboxSession)
        this.#proposals.takeOver(outboxSession, this.#replica.lastSeq(outboxSession.session), clock.wall())
      }
      this.#proposals.expire(this.#replica, clock.now())
    } catch {
      // The outbox failed. The next poll retries.
    } finally {
      for (const lock of takenLocks) this.#heldLocks.release(lock)
    }
  }

  /** Begins a session that outranks the `earlier` ones, unless this page's session does already. */
  async rankAfter(earlier: readonly OutboxSession[]): Promise<void> {
    const proposals = this.#proposals
    const pendingSessions = earlier.filter(({ session, commands }) => commands.length > 0 && !proposals.isOwn(session))
    const rank = Math.max(0, ...pendingSessions.map(({ session }) => rankOf(session) + 1))
    if (rank <= rankOf(proposals.session)) return
    const owner = ownerFor(this.#person, this.#options.randomId(), rank)
    const session = sessionName(sessionCreatedAt(proposals.session), owner)
    const isLocked = await this.#heldLocks.take(sessionLock(session), 0)
    if (isLocked && !this.#isClosed && rank > rankOf(proposals.session)) proposals.beginSession(session)
  }

  /** Call when the page closes or switches clusters. A takeover in progress then leaves its sessions in the outbox. */
  close(): void {
    this.#isClosed = true
  }

  /** Adds the locks that it gets to `takenLocks`. */
  async #takeLocks(sessions: readonly OutboxSession[], takenLocks: Set<string>, timeout: Millis): Promise<void> {
    const heldLocks = this.#heldLocks
    const missingLocks = [...new Set(sessions.map(({ session }) => sessionLock(session)))].filter(
      (lock) => !heldLocks.has(lock),
    )
    // One tab takes over at a time. If two split the sessions, neither could keep them in order.
    const takeoverLock = `takeover:${this.#options.room}`
    const hasTakeoverLock = missingLocks.length > 1 && (await heldLocks.take(takeoverLock, TAKEOVER_MS))
    const pendingLocks = sessions
      .filter(({ commands }) => commands.length > 0)
      .map(({ session }) => sessionLock(session))
    const take = (lock: string): Promise<boolean> => heldLocks.take(lock, pendingLocks.includes(lock) ? timeout : 0)
    await Promise.all(missingLocks.map(async (lock) => (await take(lock)) && takenLocks.add(lock)))
    if (hasTakeoverLock) heldLocks.release(takeoverLock)
    this.foundLocked = takenLocks.size < missingLocks.length
  }
}
