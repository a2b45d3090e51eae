/** The client's side of exactly once: numbers commands, keeps them until they are agreed, and sends them again (C1, 8). */
import type { RefusedProposal } from '../raft/step-context.ts'
import type { Command, NodeId, Term, Index } from '../raft/types.ts'
import { LIMITS, TIMES } from '../limits.ts'
import { birthOf, ownerOf, sessionName } from '../replica/session-name.ts'
import type { HostedReplica, PendingCommand } from './hosted-replica.ts'
import type { Millis } from './ports.ts'

export type { PendingCommand } from './hosted-replica.ts'

/** What is asked of the state machine that the commands are for. */
export type Agreed = Pick<HostedReplica<unknown>, 'time' | 'lastSeq' | 'resultOf' | 'isExpired' | 'isStale' | 'decide'>

/** Gives a command the words that the cluster knows. Null if that is not possible. */
type Reworded = (bytes: Uint8Array) => Uint8Array | null

/** A command under the number that it got. */
export interface Submitted<R> {
  readonly session: string
  readonly seq: number
  /** Resolves once this tab has applied the command. Waits through elections and partitions. */
  readonly result: Promise<R>
}

/** Stores commands until they are agreed. The host does not wait for it. */
export interface CommandStore {
  put(session: string, seq: number, bytes: Uint8Array): void
  settle(session: string, settled: number): void
  drop(session: string): void
}

/** Called with the outcome of each own command, including those of sessions taken over. */
export type Settled<R> = (command: PendingCommand, result: R) => void

export class Proposals<R> {
  readonly #store: CommandStore
  readonly #settled: Settled<unknown>
  /** Fills a number whose command cannot be found any more. */
  readonly #skip: Uint8Array
  readonly #reworded: Reworded
  /** The names under which this page has begun sessions, one for each cluster in which it was. */
  readonly #owners = new Set<string>()
  #own: SessionQueue
  readonly #older: SessionQueue[] = []
  #sentTo: string | null = null
  #isHeld = false
  #heldUntil: Millis = -Infinity
  /** Checked after every turn, so that commands under way need not be searched each time. */
  #hasUnsent = false
  #progressAt: Millis = -Infinity
  #refusedAt: Millis = -Infinity

  constructor(session: string, store: CommandStore, skip: Uint8Array, settled: Settled<R> = () => {}, reworded: Reworded = () => null) {
    this.#reworded = reworded
    this.#store = store
    this.#settled = settled as Settled<unknown> // Results come from the replica that these commands are for, so they are of type R.
    this.#skip = skip
    this.#own = lineOf(session)
    this.#owners.add(ownerOf(session))
  }

  /** The session that numbers the next command of this page. */
  get session(): string {
    return this.#own.session
  }

  /** True for all sessions of this page. It starts a new one before the old one can expire, and in each cluster. */
  isOwn(session: string): boolean {
    return this.#owners.has(ownerOf(session))
  }

  /** Takes over a session of an earlier page load. Its remaining commands are completed; new commands never use its numbers (C5). */
  takeOver(kept: StoredSession, appliedUpTo: number, since: Millis, isFirst = false): void {
    const { session } = kept
    // Of a session that was agreed on in another cluster, later commands may be under way here.
    const before = this.#older.find((line) => line.session === session)
    this.abandon(session)
    const last = Math.max(kept.last, appliedUpTo, before?.last ?? 0)
    const line: SessionQueue = { ...lineOf(session), isFirst: isFirst || before?.isFirst === true, settled: kept.settled, last }
    for (const [seq, waiting] of allIn(kept, since, before)) if (seq > appliedUpTo) line.waiting.set(seq, waiting)
    if (line.waiting.size === 0) return this.#store.drop(session)
    // Commands that were never stored are lost. Fill all their numbers now, or the leader would ask for them one by one.
    for (let seq = Math.max(line.settled, appliedUpTo) + 1; seq < line.last; seq++) if (!line.waiting.has(seq)) this.#fill(line, seq)
    this.#older.push(line)
    this.#hasUnsent = true
  }

  /** Takes over the commands that this page had under way in another cluster, with their waiting callers. */
  inherit(before: Proposals<R>): void {
    for (const owner of before.#owners) this.#owners.add(owner)
    const lines = [...before.#older, before.#own].filter(({ waiting }) => waiting.size > 0)
    // A member that has started again finds the same sessions in the outbox, without their callers.
    for (const { session } of lines) this.abandon(session)
    this.#older.push(...lines)
    this.#hasUnsent = true
  }

  /** Holds commands back while edits that they may build on are still missing in this cluster. */
  hold(isHeld: boolean): void {
    this.#isHeld = isHeld
    this.#hasUnsent = true
  }

  /** Other clients will ask for the result of this command, so it is never confirmed. */
  keepResult(session: string, seq: number): void {
    const line = this.#lineOf(session)
    if (line !== null) line.unconfirmedFrom = Math.min(line.unconfirmedFrom, seq)
  }

  /** Drops what is left of a session that has no meaning in this cluster. */
  abandon(session: string): void {
    const at = this.#older.findIndex((line) => line.session === session)
    if (at >= 0) this.#older.splice(at, 1)
  }

  /** The seq that the next command of this page gets. */
  get nextSeq(): number {
    return this.#own.last + 1
  }

  /** See `Submitted`. */
  submit(bytes: Uint8Array, since: Millis): Promise<R> {
    return this.enqueue(bytes, since).result
  }

  enqueue(bytes: Uint8Array, since: Millis): Submitted<R> {
    const { session } = this.#own
    const seq = ++this.#own.last
    this.#store.put(session, seq, bytes)
    const result = new Promise<R>((resolve) => {
      const settle = (value: unknown): void => resolve(value as R)
      this.#own.waiting.set(seq, { session, seq, bytes, since, sent: false, settle })
      this.#hasUnsent = true
    })
    return { session, seq, result }
  }

  /** In the order in which they will be proposed. */
  pending(): readonly PendingCommand[] {
    return [...this.#older, this.#own].flatMap((line) => inOrder(line))
  }

  get count(): number {
    return this.#older.reduce((sum, line) => sum + line.waiting.size, this.#own.waiting.size)
  }

  /**
   * The commands to propose now. Each is sent once for a leader and term, and again after a refusal or two seconds without progress. New
   * commands wait until the sessions taken over are complete.
   */
  due(leader: NodeId | null, term: Term, now: Millis, early?: Early): readonly Command[] {
    if (leader === null || this.count === 0) return []
    const to = `${leader} ${term}`
    if (to !== this.#sentTo) this.resend(now)
    else if (now - this.#progressAt >= TIMES.resend) this.resend(now)
    if (now < this.#heldUntil || !this.#hasUnsent) return []
    this.#sentTo = to
    this.#hasUnsent = false
    const first = this.#older.filter(({ isFirst }) => isFirst)
    const lines = this.#older.length > 0 ? this.#older : [this.#own]
    const allowed = this.#isHeld || first.length > 0 ? first : lines
    const commands: Command[] = []
    let inFlight = 0
    for (const [line, waitings] of inTurn(allowed)) {
      for (const waiting of waitings) {
        if (++inFlight > LIMITS.proposalsInFlight) {
          this.#hasUnsent = true
          return commands
        }
        if (waiting.sent) continue
        if (line !== this.#own && early !== undefined && isHeldBack(waiting, early, now)) {
          this.#hasUnsent = true
          break
        }
        waiting.sent = true
        const { session, seq, bytes } = waiting
        const settled = Math.min(line.settled, line.unconfirmedFrom - 1)
        commands.push({ header: { session, seq, settled }, bytes })
      }
    }
    return commands
  }

  /** When to call `due` again if nothing else happens. */
  wakeAt(now: Millis): Millis {
    if (this.count === 0) return Infinity
    return this.#heldUntil > now ? this.#heldUntil : Math.max(this.#progressAt + TIMES.resend, now + 1)
  }

  /** Marks all commands as not sent, for example after a new link to the leader. */
  resend(now: Millis): void {
    for (const line of [...this.#older, this.#own]) for (const waiting of line.waiting.values()) waiting.sent = false
    this.#hasUnsent = true
    this.#heldUntil = -Infinity
    this.#progressAt = now
  }

  /** `patience`: how long to wait for a command that was agreed in another cluster, before its number is filled. */
  refused({ session, seq, reason, expected }: RefusedProposal, now: Millis, patience: Millis = Infinity): void {
    const line = this.#lineOf(session)
    if (line === null) return
    this.#hasUnsent = true
    const from = reason === 'gap' ? expected : seq
    for (const waiting of line.waiting.values()) if (waiting.seq >= from) waiting.sent = false
    const isMissing = reason === 'gap' && !line.waiting.has(expected)
    if (isMissing && expected <= line.settled) line.lacksSince ??= now
    if (isMissing && line.lacksSince !== null && now - line.lacksSince >= patience) line.settled = Math.min(line.settled, expected - 1)
    if (isMissing && expected > line.settled) this.#fill(line, expected)
    if (reason === 'invalid') this.#reword(line, seq)
    // Of the refusals of a moment, one is answered at once and the others together. If each had its own answer, and this was refused in
    // several parts, their number would double with each round trip.
    const isAnswered = reason === 'gap' && now - this.#refusedAt < TIMES.heartbeat
    if (reason === 'busy' || isAnswered) this.#heldUntil = Math.max(this.#heldUntil, now + TIMES.heartbeat)
    this.#refusedAt = now
    // That node no longer leads, or has a shorter log than we knew. Wait for another leader, or for two seconds.
    if (reason === 'not-leader' || (isMissing && expected <= line.settled))
      this.#heldUntil = Math.max(this.#heldUntil, this.#progressAt + TIMES.resend)
  }

  /** A command was applied here. True if it was one of ours. */
  applied(session: string, seq: number, result: unknown, now: Millis): boolean {
    const waiting = this.#agreed(session, seq, now)
    if (waiting === null) return false
    waiting.settle?.(result)
    this.#settled(waiting, result)
    return true
  }

  /** The state machine started from a snapshot. Commands that it contains were applied without being reported one by one. */
  restored(machine: Agreed, now: Millis): void {
    for (const line of [...this.#older, this.#own]) {
      const { session } = line
      const last = machine.lastSeq(session)
      for (const { seq } of inOrder(line).filter((waiting) => waiting.seq <= last)) {
        const result = machine.resultOf(session, seq)
        // The result is gone only if an earlier page load of this client had confirmed it.
        if (result === null) this.#agreed(session, seq, now)
        else this.applied(session, seq, result, now)
      }
    }
  }

  /**
   * Settles the commands of expired sessions, whether they were applied or not. They are never sent again under another name. Also starts
   * a new session for this page before its own can expire.
   */
  expire(machine: Agreed, now: Millis): void {
    const expired = [...this.#older, this.#own].filter(({ session }) => machine.isExpired(session))
    for (const waiting of expired.flatMap(inOrder)) this.applied(waiting.session, waiting.seq, machine.decide(waiting), now)
    const { session, last, waiting } = this.#own
    if (waiting.size > 0 || !machine.isStale(session)) return
    const next = sessionName(machine.time, ownerOf(session))
    // A session with the same name would use the same numbers again.
    if (birthOf(next) <= birthOf(session)) return
    if (last > 0) this.#store.drop(session)
    this.#own = lineOf(next)
  }

  #agreed(session: string, seq: number, now: Millis): WaitingCommand | null {
    const line = this.#lineOf(session)
    const waiting = line?.waiting.get(seq)
    if (!line || !waiting) return null
    line.waiting.delete(seq)
    line.lacksSince = null
    this.#progressAt = now
    line.settled = line.waiting.size === 0 ? Math.max(line.settled, seq) : firstOf(line) - 1
    if (line !== this.#own && line.waiting.size === 0) {
      this.#older.splice(this.#older.indexOf(line), 1)
      this.#hasUnsent = true
      this.#store.drop(session)
    } else this.#store.settle(session, line.settled)
    return waiting
  }

  #lineOf(session: string): SessionQueue | null {
    return session === this.#own.session ? this.#own : (this.#older.find((line) => line.session === session) ?? null)
  }

  /** No leader takes the command `refused` as it is. The others are reworded at once, so that each need not be refused first. */
  #reword(line: SessionQueue, refused: number): void {
    for (const { seq, bytes } of inOrder(line)) {
      const reworded = this.#reworded(bytes)
      if (reworded !== null || seq === refused) this.#fill(line, seq, reworded ?? this.#skip)
    }
  }

  #fill(line: SessionQueue, seq: number, bytes = this.#skip): void {
    const before = line.waiting.get(seq)
    const filled = { session: line.session, seq, bytes, since: before?.since ?? 0, sent: false, settle: before?.settle ?? null }
    const others = before === undefined ? inOrder(line).filter((waiting) => waiting.seq > seq) : []
    for (const other of others) line.waiting.delete(other.seq)
    for (const one of [filled, ...others]) line.waiting.set(one.seq, one)
    this.#hasUnsent = true
    this.#store.put(line.session, seq, bytes)
  }
}

// One session of a client, with its commands that are not agreed yet.

export interface WaitingCommand extends PendingCommand {
  sent: boolean
  /** Since when it has been held back because what it builds on is missing. */
  earlySince?: Millis
  readonly settle: ((result: unknown) => void) | null
  /** Its index in the log of another cluster, where it was agreed. */
  readonly place?: Index | undefined
}

/** The commands of one session that are not agreed yet. */
export interface StoredSession {
  readonly session: string
  /** The client knows all results up to this seq. */
  readonly settled: number
  readonly last: number
  /** `place`: see `WaitingCommand`. */
  readonly commands: readonly { readonly seq: number; readonly command: Uint8Array; readonly place?: Index }[]
}

/** Commands of earlier pages and clusters can arrive before those that they build on. They wait, but not for ever. */
export interface Early {
  readonly is: (command: PendingCommand) => boolean
  readonly patience: Millis
}

/** One session. Its commands are numbered without gaps and applied in that order. */
export interface SessionQueue {
  readonly session: string
  settled: number
  last: number
  readonly waiting: Map<number, WaitingCommand>
  /** Since when the leader has been asking for a command that was agreed in another cluster of the list. Null if it is not. */
  lacksSince: Millis | null
  /** This session goes out before all others, even while they are held back. */
  readonly isFirst: boolean
  /** The results from this seq on stay known to the state machine, though this client knows them. */
  unconfirmedFrom: number
}

function lineOf(session: string): SessionQueue {
  return { session, settled: 0, last: 0, waiting: new Map(), lacksSince: null, isFirst: false, unconfirmedFrom: Infinity }
}

/** A Map keeps insertion order, and commands are inserted in order of seq. */
function inOrder(line: SessionQueue): readonly WaitingCommand[] {
  return [...line.waiting.values()]
}

function firstOf(line: SessionQueue): number {
  for (const seq of line.waiting.keys()) return seq
  return line.last + 1
}

function isHeldBack(waiting: WaitingCommand, { is, patience }: Early, now: Millis): boolean {
  if (!is(waiting)) return false
  waiting.earlySince ??= now
  return now - waiting.earlySince < patience
}

/** The commands of a kept session by number, and those of the same session that were under way here, with their callers. */
function allIn({ session, commands }: StoredSession, since: Millis, before: SessionQueue | undefined): ReadonlyMap<number, WaitingCommand> {
  const all = new Map<number, WaitingCommand>()
  for (const { seq, command, place } of commands) all.set(seq, { session, seq, bytes: command, since, sent: false, settle: null, place })
  if (before === undefined) return all
  for (const one of inOrder(before)) all.set(one.seq, { ...one, sent: false, place: all.get(one.seq)?.place })
  return new Map([...all].toSorted(([a], [b]) => a - b))
}

/** The commands of these lines, line by line. Those that were agreed in another cluster come in the order that they had there. */
function inTurn(lines: readonly SessionQueue[]): readonly (readonly [SessionQueue, Iterable<WaitingCommand>])[] {
  if (!lines.some((line) => line.isFirst && inOrder(line).some(({ place }) => place !== undefined)))
    return lines.map((line) => [line, line.waiting.values()])
  const placed = lines.flatMap((line) => {
    let next = Infinity
    // A number without a place goes right before the next one that has one.
    const places = inOrder(line)
      .toReversed()
      .map((waiting) => [(next = waiting.place ?? next), [line, [waiting]]] as const)
    return places.toReversed()
  })
  return placed.toSorted(([a], [b]) => a - b).map(([, one]) => one)
}
