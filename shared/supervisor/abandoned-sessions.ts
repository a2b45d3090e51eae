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
  readonly #held: HeldLocks
  readonly #person: string
  readonly #proposals: Proposals<R>
  readonly #replica: HostedReplica<R>
  #polledAt: Millis = -Infinity
  #hasRead = false
  #isClosed = false

  constructor(
    options: SupervisorOptions,
    { held, person }: { readonly held: HeldLocks; readonly person: Person },
    proposals: Proposals<R>,
    replica: HostedReplica<R>,
  ) {
    this.#options = options
    this.#held = held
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
    const taken = new Set<string>()
    const isTaken = ({ session }: OutboxSession): boolean => taken.has(sessionLock(session))
    try {
      const found = await outbox.sessions(room)
      await this.#takeLocks(found, taken, timeout)
      // Read again, because the closing page may have kept writing until this tab got the lock.
      const stored = taken.size === 0 ? found : await outbox.sessions(room)
      // That version may have been withdrawn, and this page's commands would wait behind it for good (O4d).
      const left = stored.filter(
        (one) => isTaken(one) && !one.commands.some(({ command }) => this.#replica.isTooNew(command)),
      )
      // A page that has just opened also follows the sessions that it cannot take over yet.
      await this.rankAfter(this.#hasRead ? left : stored)
      this.#hasRead = true
      if (this.#isClosed) return
      for (const one of inSessionOrder(left)) {
        taken.delete(sessionLock(one.session))
        this.#proposals.takeOver(one, this.#replica.lastSeq(one.session), clock.wall())
      }
      this.#proposals.expire(this.#replica, clock.now())
    } catch {
      // The outbox failed. The next poll retries.
    } finally {
      for (const lock of taken) this.#held.release(lock)
    }
  }

  /** Begins a session that outranks the `earlier` ones, unless this page's session does already. */
  async rankAfter(earlier: readonly OutboxSession[]): Promise<void> {
    const proposals = this.#proposals
    const waiting = earlier.filter(({ session, commands }) => commands.length > 0 && !proposals.isOwn(session))
    const rank = Math.max(0, ...waiting.map(({ session }) => rankOf(session) + 1))
    if (rank <= rankOf(proposals.session)) return
    const owner = ownerFor(this.#person, this.#options.randomId(), rank)
    const session = sessionName(sessionCreatedAt(proposals.session), owner)
    const isLocked = await this.#held.take(sessionLock(session), 0)
    if (isLocked && !this.#isClosed && rank > rankOf(proposals.session)) proposals.beginSession(session)
  }

  /** Call when the page closes or switches clusters. A takeover in progress then leaves its sessions in the outbox. */
  close(): void {
    this.#isClosed = true
  }

  /** Adds the locks that it gets to `taken`. */
  async #takeLocks(sessions: readonly OutboxSession[], taken: Set<string>, timeout: Millis): Promise<void> {
    const held = this.#held
    const wanted = [...new Set(sessions.map(({ session }) => sessionLock(session)))].filter((lock) => !held.has(lock))
    // Tabs take turns. If two shared the sessions out between them, neither could keep them in order.
    const turn = `takeover:${this.#options.room}`
    const hasTurn = wanted.length > 1 && (await held.take(turn, TAKEOVER_MS))
    const pending = sessions.filter(({ commands }) => commands.length > 0).map(({ session }) => sessionLock(session))
    const take = (lock: string): Promise<boolean> => held.take(lock, pending.includes(lock) ? timeout : 0)
    await Promise.all(wanted.map(async (lock) => (await take(lock)) && taken.add(lock)))
    if (hasTurn) held.release(turn)
    this.foundLocked = taken.size < wanted.length
  }
}
