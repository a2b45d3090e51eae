/**
 * Applies each command of a session once and in order (8, dissertation 6.3). Sessions that were unused for long are forgotten, on every
 * replica at the same entry. Their commands are then expired, and are never taken for those of a new session.
 */
import type { ReplicaHeader } from './state-machine.ts'
import { birthOf } from './session-name.ts'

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
  /** Sessions expire from this level of the machine on. */
  readonly from: number
  /** How many sessions are remembered. The one that was unused for longest is forgotten first. */
  readonly count: number
  /** A session is forgotten after this much log time without a command. */
  readonly idle: number
}

/** A session in a snapshot: name, newest seq, newest confirmed seq, log time of its last use, and the results that are not confirmed. */
export type SessionRow = readonly [session: string, last: number, settled: number, usedAt: number, results: readonly unknown[]]

export interface SessionTable {
  readonly sessions: readonly SessionRow[]
  readonly forgottenAt: number | null
}

/** How a command fits into its session. */
export type Fit<R> =
  | { readonly type: 'next' }
  | { readonly type: 'repeat'; readonly result: R }
  | { readonly type: 'settled' }
  /** Earlier commands are missing, or its numbers are invalid. */
  | { readonly type: 'gap'; readonly expected: number }
  /** The session was forgotten, or may have been. */
  | { readonly type: 'expired' }

export class Sessions<R> {
  readonly #limits: SessionLimits
  /** Once sessions expire, they are in the order of their last use. */
  #sessions = new Map<string, Session<R>>()
  #isExpiring = false
  /** When the last forgotten session had been used last. A session created later cannot have been forgotten. Null before the first. */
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

  /** True if no further command will be applied: the session was forgotten, or cannot be told from a forgotten one. */
  isExpired(session: string): boolean {
    return this.#forgottenAt !== null && !this.#sessions.has(session) && birthOf(session) <= this.#forgottenAt
  }

  /** The log time by which its last command was applied. */
  usedAt(session: string): number {
    return this.#sessions.get(session)?.usedAt ?? this.#forgottenAt ?? 0
  }

  /** True if half of the time until it expires has passed. A page should then start a new session once nothing is under way. */
  isStale(session: string, time: number): boolean {
    const usedAt = this.#sessions.get(session)?.usedAt ?? birthOf(session)
    return this.isExpired(session) || time - usedAt > this.#limits.idle / 2
  }

  turn({ session, seq, settled }: ReplicaHeader, time: number): Fit<R> {
    const known = this.#sessions.get(session)
    // A session created later than the current log time could not be recognised after it was forgotten.
    const isFromAhead = this.#isExpiring && known === undefined && birthOf(session) > time
    if (isFromAhead || this.isExpired(session)) return { type: 'expired' }
    const last = known?.last ?? 0
    if (!isSeq(seq) || !Number.isSafeInteger(settled) || seq > last + 1) return { type: 'gap', expected: last + 1 }
    if (seq === last + 1) return { type: 'next' }
    if (known === undefined || seq <= known.settled) return { type: 'settled' }
    return { type: 'repeat', result: known.results[seq - known.settled - 1] as R }
  }

  /** Null if the command was not applied, or if its client has confirmed the result. */
  resultOf(session: string, seq: number): R | null {
    const known = this.#sessions.get(session)
    return known?.results[seq - known.settled - 1] ?? null
  }

  /** Notes the result of the next command of a session. */
  record(header: ReplicaHeader, result: R, time: number): void {
    const session = this.#sessions.get(header.session) ?? { last: 0, settled: 0, usedAt: time, results: [] }
    if (this.#isExpiring) this.#sessions.delete(header.session)
    this.#sessions.set(header.session, session)
    session.last = header.seq
    session.usedAt = time
    session.results.push(result)
    this.heard(header)
  }

  /** Each command, even a repeated one, says which results its client knows. It cannot know its own result or a later one. */
  heard(header: ReplicaHeader): void {
    const session = this.#sessions.get(header.session)
    const settled = Math.min(header.settled, header.seq - 1)
    if (session === undefined || settled <= session.settled) return
    session.results.splice(0, settled - session.settled)
    session.settled = settled
  }

  /** Sessions expire from here on. */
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
   * Adds what another cluster's table has seen beyond this one. `time` is the log time from now on. `gained` is by how much it was just
   * raised; sessions here do not count as unused for that time.
   */
  unite(other: Sessions<R>, time: number, gained: number): void {
    for (const known of this.#sessions.values()) known.usedAt += gained
    for (const [name, theirs] of other.#sessions) {
      const ours = this.#sessions.get(name) ?? { last: 0, settled: 0, results: [] }
      if (theirs.last <= ours.last || this.isExpired(name)) continue
      // The client has confirmed the results between the two tables. Otherwise the other table would still have them.
      const isFollowed = ours.last >= theirs.settled
      const results = isFollowed ? [...ours.results, ...theirs.results.slice(ours.last - theirs.settled)] : [...theirs.results]
      this.#sessions.delete(name)
      this.#sessions.set(name, { last: theirs.last, settled: isFollowed ? ours.settled : theirs.settled, usedAt: time, results })
    }
    // Commands of sessions that the other cluster has forgotten may arrive here.
    if (other.#forgottenAt !== null) this.#forgottenAt = Math.max(this.#forgottenAt ?? 0, other.#forgottenAt)
  }

  /** In the order in which the sessions were first seen or, once they expire, last used. That is the same on every replica. */
  snapshot(): readonly SessionRow[] {
    return [...this.#sessions].map(([name, { last, settled, usedAt, results }]) => [name, last, settled, usedAt, [...results]])
  }

  /** Null if the value is not such a snapshot. `forgottenAt` is undefined at levels without expiry. */
  static restore<R>(
    { sessions: table, forgottenAt }: { readonly sessions: unknown; readonly forgottenAt: unknown },
    limits: SessionLimits,
    readResult: (value: unknown) => R | null,
  ): Sessions<R> | null {
    if (!Array.isArray(table)) return null
    const sessions = new Sessions<R>(limits)
    for (const one of table) {
      if (!Array.isArray(one)) return null
      const [name, last, settled, usedAt, results] = one as readonly unknown[]
      const read = Array.isArray(results) ? results.map(readResult) : null
      if (one.length !== 5 || typeof name !== 'string' || sessions.#sessions.has(name) || read === null) return null
      if (!isSeq(last) || !Number.isSafeInteger(settled) || (settled as number) < 0) return null
      if (!isTime(usedAt)) return null
      if (read.length !== last - (settled as number) || read.includes(null)) return null
      sessions.#sessions.set(name, { last, settled: settled as number, usedAt, results: read as R[] })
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

/** A log time. */
export function isTime(value: unknown): value is number {
  return Number.isFinite(value) && (value as number) >= 0
}
