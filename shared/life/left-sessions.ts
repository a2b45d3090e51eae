/** Commands that closed tabs of this machine left in the outbox (C5). */
import type { Millis } from '../host/ports.ts'
import type { Proposals } from '../host/proposals.ts'
import type { HostedReplica } from '../host/hosted-replica.ts'
import { sessionLock } from './held-locks.ts'
import type { HeldLocks } from './held-locks.ts'
import type { LifeOptions } from './options.ts'

/** A tab may close without ever having been connected to this one, so the outbox is checked now and then. */
const SEEK_MS: Millis = 5_000

/** The tab that gets the lock of a session completes its commands. */
export class LeftSessions<R> {
  readonly #options: LifeOptions
  readonly #held: HeldLocks
  readonly #proposals: Proposals<R>
  readonly #replica: HostedReplica<R>
  #soughtAt: Millis = -Infinity

  constructor(options: LifeOptions, held: HeldLocks, proposals: Proposals<R>, replica: HostedReplica<R>) {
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
