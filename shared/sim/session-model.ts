/**
 * Reference model of client sessions: decides which commands of the committed log take effect. Written independently of
 * the replica, it remembers every session, including the evicted ones.
 */
import type { Millis } from '../host/ports.ts'
import type { Entry, Index } from '../raft/types.ts'
import { sessionCreatedAt } from '../replica/session-name.ts'
import type { SessionLimits } from '../replica/sessions.ts'

interface KnownSession {
  last: number
  usedAt: Millis
  /** The log index of the session's newest command. */
  index: Index
}

export type CommandFate = 'next' | 'repeat' | 'gap' | 'expired'

export class SessionModel {
  readonly #limits: SessionLimits
  readonly #known = new Map<string, KnownSession>()
  /** Evicted sessions, with the log time of their last use. */
  readonly #evicted = new Map<string, Millis>()
  #time: Millis = 0
  #level = 1

  constructor(limits: SessionLimits) {
    this.#limits = limits
  }

  /** True for evicted sessions, and for unknown ones that cannot be distinguished from an evicted one. */
  isExpired(session: string): boolean {
    return (
      !this.#known.has(session) && [...this.#evicted.values()].some((usedAt) => sessionCreatedAt(session) <= usedAt)
    )
  }

  /** Applies the next log entry and classifies its command. Null if it has no command. */
  take({ index, time, body }: Entry): CommandFate | null {
    this.#time = Math.max(this.#time, time)
    if (body.type === 'level') this.#level = Math.max(this.#level, body.level)
    const fate = body.type === 'command' ? this.#classify(body.command.header, index) : null
    if (this.#level > 1) this.#evict()
    return fate
  }

  #classify({ session, seq }: { readonly session: string; readonly seq: number }, index: Index): CommandFate {
    const isAhead = this.#level > 1 && !this.#known.has(session) && sessionCreatedAt(session) > this.#time
    if (this.isExpired(session) || isAhead) return 'expired'
    const last = this.#known.get(session)?.last ?? 0
    if (seq !== last + 1) return seq <= last ? 'repeat' : 'gap'
    this.#known.set(session, { last: seq, usedAt: this.#time, index })
    return 'next'
  }

  #evict(): void {
    const newest = [...this.#known].toSorted(([, a], [, b]) => b.index - a.index)
    for (const [at, [session, { usedAt }]] of newest.entries()) {
      if (at < this.#limits.count && this.#time - usedAt <= this.#limits.idle) continue
      this.#known.delete(session)
      this.#evicted.set(session, usedAt)
    }
  }
}
