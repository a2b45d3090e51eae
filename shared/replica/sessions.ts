/**
 * Client sessions: each command of a session is applied once and in order (8, dissertation 6.3). Long-unused sessions
 * expire at the same entry on every replica. Their commands are then rejected as expired, never mistaken for those of a
 * new session.
 */
import type { ReplicaHeader } from './state-machine.ts'
import { sessionCreatedAt } from './session-name.ts'

interface Session<R> {
  /** The newest applied seq. */
  last: number
  /** The client has confirmed all results up to this seq. */
  settled: number
  /** The log time of its newest command, which decides when it expires. */
  usedAt: number
  /** The results of seq `settled + 1` to `last`. */
  readonly results: R[]
}

export interface SessionLimits {
  /** The state machine level from which sessions expire. */
  readonly from: number
  /** The maximum number of sessions. The least recently used one is evicted first. */
  readonly count: number
  /** A session is forgotten after this much log time without a command. */
  readonly idle: number
}

/**
 * A session in a snapshot: name, newest seq, newest confirmed seq, log time of its last use, and the results that are
 * not confirmed.
 */
export type SessionRow = readonly [
  session: string,
  last: number,
  settled: number,
  usedAt: number,
  results: readonly unknown[],
]

export interface SessionTable {
  readonly sessions: readonly SessionRow[]
  readonly forgottenAt: number | null
}

/** How a command fits into its session. */
export type CommandPosition<R> =
  | { readonly type: 'next' }
  | { readonly type: 'repeat'; readonly result: R }
  | { readonly type: 'settled' }
  /** Earlier commands are missing, or the command's sequence numbers are invalid. */
  | { readonly type: 'gap'; readonly expected: number }
  /** The session was forgotten, or may have been. */
  | { readonly type: 'expired' }

export class Sessions<R> {
  readonly #limits: SessionLimits
  /** In least-recently-used order once expiry is enabled. */
  #sessions = new Map<string, Session<R>>()
  #isExpiring = false
  /**
   * The last-use time of the most recently expired session, or null if none has expired. A session created after it
   * cannot have expired.
   */
  #forgottenAt: number | null = null

  constructor(limits: SessionLimits) {
    this.#limits = limits
  }

  get forgottenAt(): number | null {
    return this.#forgottenAt
  }

  /** The newest applied seq. 0 for a session that is unknown or forgotten. */
  last(session: string): number {
    return this.#sessions.get(session)?.last ?? 0
  }

  /** True if no further command will be applied: the session expired, or is indistinguishable from an expired one. */
  isExpired(session: string): boolean {
    return this.#forgottenAt !== null && !this.#sessions.has(session) && sessionCreatedAt(session) <= this.#forgottenAt
  }

  /** The log time by which the session's last command was applied. */
  usedAt(session: string): number {
    return this.#sessions.get(session)?.usedAt ?? this.#forgottenAt ?? 0
  }

  /**
   * True if half of the session's idle limit has passed. The page should then start a new session once no command is in
   * flight.
   */
  isStale(session: string, time: number): boolean {
    const usedAt = this.#sessions.get(session)?.usedAt ?? sessionCreatedAt(session)
    return this.isExpired(session) || time - usedAt > this.#limits.idle / 2
  }

  classify({ session, seq, settled }: ReplicaHeader, time: number): CommandPosition<R> {
    const state = this.#sessions.get(session)
    // A session created later than the current log time could not be recognised after it was forgotten.
    const isFromFuture = this.#isExpiring && state === undefined && sessionCreatedAt(session) > time
    if (isFromFuture || this.isExpired(session)) return { type: 'expired' }
    const last = state?.last ?? 0
    if (!isSeq(seq) || !Number.isSafeInteger(settled) || seq > last + 1) return { type: 'gap', expected: last + 1 }
    if (seq === last + 1) return { type: 'next' }
    if (state === undefined || seq <= state.settled) return { type: 'settled' }
    return { type: 'repeat', result: state.results[seq - state.settled - 1] as R }
  }

  /** Null if the command was not applied, or if its client has confirmed the result. */
  resultOf(session: string, seq: number): R | null {
    const state = this.#sessions.get(session)
    return state?.results[seq - state.settled - 1] ?? null
  }

  unconfirmedResults(session: string): readonly R[] {
    return this.#sessions.get(session)?.results ?? []
  }

  /** Records the result of a session's next command. */
  record(header: ReplicaHeader, result: R, time: number): void {
    const session = this.#sessions.get(header.session) ?? { last: 0, settled: 0, usedAt: time, results: [] }
    if (this.#isExpiring) this.#sessions.delete(header.session)
    this.#sessions.set(header.session, session)
    session.last = header.seq
    session.usedAt = time
    session.results.push(result)
    this.confirmResults(header)
  }

  /**
   * Drops the results that the client has confirmed. Every command, even a duplicate, carries a confirmation, which
   * cannot cover the command itself or later ones.
   */
  confirmResults(header: ReplicaHeader): void {
    const session = this.#sessions.get(header.session)
    const settled = Math.min(header.settled, header.seq - 1)
    if (session === undefined || settled <= session.settled) return
    session.results.splice(0, settled - session.settled)
    session.settled = settled
  }

  /** Enables session expiry. */
  beginExpiry(): void {
    if (this.#isExpiring) return
    this.#isExpiring = true
    this.#sessions = new Map([...this.#sessions].sort(([, a], [, b]) => a.usedAt - b.usedAt))
  }

  /** Forgets sessions that were unused for too long, and the oldest if there are too many. */
  expire(time: number): void {
    if (!this.#isExpiring) return
    for (const [name, { usedAt }] of this.#sessions) {
      if (this.#sessions.size <= this.#limits.count && time - usedAt <= this.#limits.idle) return
      this.#sessions.delete(name)
      this.#forgottenAt = usedAt
    }
  }

  /**
   * Merges in the sessions that are further ahead in another cluster's table. `time` is the new log time, and
   * `timeAdvance` is how much the merge advanced it; local sessions do not count as idle for that span.
   */
  merge(other: Sessions<R>, time: number, timeAdvance: number): void {
    for (const state of this.#sessions.values()) state.usedAt += timeAdvance
    for (const [name, otherSession] of other.#sessions) {
      const localSession = this.#sessions.get(name) ?? { last: 0, settled: 0, results: [] }
      if (otherSession.last <= localSession.last || this.isExpired(name)) continue
      // If the tables' results do not overlap or adjoin, the client has confirmed those in between; otherwise the other
      // table would still hold them.
      const isContiguous = localSession.last >= otherSession.settled
      const results = isContiguous
        ? [...localSession.results, ...otherSession.results.slice(localSession.last - otherSession.settled)]
        : [...otherSession.results]
      this.#sessions.delete(name)
      this.#sessions.set(name, {
        last: otherSession.last,
        settled: isContiguous ? localSession.settled : otherSession.settled,
        usedAt: time,
        results,
      })
    }
    // Commands of sessions that the other cluster has forgotten may arrive here.
    if (other.#forgottenAt !== null) this.#forgottenAt = Math.max(this.#forgottenAt ?? 0, other.#forgottenAt)
  }

  /** Sessions in order of creation or, once expiry is enabled, of last use. The order is the same on every replica. */
  snapshot(): readonly SessionRow[] {
    return [...this.#sessions].map(([name, { last, settled, usedAt, results }]) => [
      name,
      last,
      settled,
      usedAt,
      [...results],
    ])
  }

  /** Null if the value is not such a snapshot. `forgottenAt` is undefined at levels without expiry. */
  static restore<R>(
    { sessions: table, forgottenAt }: { readonly sessions: unknown; readonly forgottenAt: unknown },
    limits: SessionLimits,
    readResult: (value: unknown) => R | null,
  ): Sessions<R> | null {
    if (!Array.isArray(table)) return null
    const sessions = new Sessions<R>(limits)
    for (const row of table) {
      if (!Array.isArray(row)) return null
      const [name, last, settled, usedAt, results] = row as readonly unknown[]
      const parsed = Array.isArray(results) ? results.map(readResult) : null
      if (row.length !== 5 || typeof name !== 'string' || sessions.#sessions.has(name) || parsed === null) return null
      if (!isSeq(last) || !Number.isSafeInteger(settled) || (settled as number) < 0) return null
      if (!isTime(usedAt)) return null
      if (parsed.length !== last - (settled as number) || parsed.includes(null)) return null
      sessions.#sessions.set(name, { last, settled: settled as number, usedAt, results: parsed as R[] })
    }
    if (forgottenAt === undefined) return sessions
    if (forgottenAt !== null && !isTime(forgottenAt)) return null
    sessions.beginExpiry()
    sessions.#forgottenAt = forgottenAt
    return sessions
  }
}

function isSeq(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 1
}

/** True if the value is a valid log time. */
export function isTime(value: unknown): value is number {
  return Number.isFinite(value) && (value as number) >= 0
}
