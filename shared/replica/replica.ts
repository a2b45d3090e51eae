/**
 * Turns a state machine into a replicated one: log entries go in, outcomes come out, and each command is applied
 * exactly once (C3).
 */
import { assert, unreachable } from '../assert.ts'
import { Checksums } from './checksum.ts'
import type { Batch, Hashing } from './checksum.ts'
import type { StateMachine, ReplicaEntry, ReplicaHeader, Union } from './state-machine.ts'
import { isTime, Sessions } from './sessions.ts'
import type { SessionLimits, SessionTable } from './sessions.ts'
import { formatOf, joinLevels, reaches } from './levels.ts'

/** The level of a log that has no level entry yet. */
const FIRST_LEVEL = 1

export interface ReplicaLevels {
  readonly min: number
  readonly max: number
}

export type Stop =
  /** The log is at a level that this build does not have. */
  | { readonly type: 'level'; readonly level: number }
  /** A newer build wrote this command. This build does not know it at the current level. */
  | { readonly type: 'unknown-command' }
  /** After the entry at `index`, the leader's state differed from this replica's. */
  | { readonly type: 'checksum'; readonly index: number }

export type Outcome<R> =
  /** No client waits for this entry. */
  | { readonly type: 'none' }
  | { readonly type: 'applied'; readonly session: string; readonly seq: number; readonly result: R }
  /** The command was applied before, with this result. */
  | { readonly type: 'repeated'; readonly session: string; readonly seq: number; readonly result: R }
  /** The command was applied before, and its client confirmed the result. */
  | { readonly type: 'settled'; readonly session: string; readonly seq: number }
  /**
   * Not applied, and no command of this session ever will be: the session expired, or is indistinguishable from an
   * expired one.
   */
  | { readonly type: 'expired'; readonly session: string; readonly seq: number }
  /** Not applied and not remembered. The command with seq `expected` has to come first. */
  | { readonly type: 'gap'; readonly session: string; readonly seq: number; readonly expected: number }
  | { readonly type: 'level'; readonly level: number }
  /** Not applied, and nothing will be applied from here on. */
  | { readonly type: 'stopped'; readonly stop: Stop }

export class Replica<R> {
  /** The levels that this build can apply. */
  readonly levels: ReplicaLevels
  readonly #machine: StateMachine<R>
  readonly #limits: SessionLimits
  readonly #hashing: Hashing
  readonly #checksums: Checksums
  #sessions: Sessions<R>
  #lastApplied = 0
  #level = FIRST_LEVEL
  #time = 0
  #stop: Stop | null = null

  constructor(machine: StateMachine<R>, levels: ReplicaLevels, hashing: Hashing, limits: SessionLimits) {
    this.#machine = machine
    this.#hashing = hashing
    this.#checksums = new Checksums(hashing)
    this.levels = levels
    this.#limits = limits
    this.#sessions = new Sessions(limits)
    if (this.#level >= limits.from) this.#sessions.beginExpiry()
  }

  /** True if the state machine records its commands, so that they can be replayed in another cluster. */
  get hasHistory(): boolean {
    return this.#machine.history !== undefined
  }

  get lastApplied(): number {
    return this.#lastApplied
  }

  get level(): number {
    return this.#level
  }

  /** The log time of the newest applied entry. It never goes back. */
  get time(): number {
    return this.#time
  }

  /** Why the replica stopped applying entries, or null if it is running. */
  get stop(): Stop | null {
    return this.#stop
  }

  /** The checksum that the leader adds to the log for comparison. Null if there is no new one. */
  get checksum(): { readonly index: number; readonly hash: Uint8Array } | null {
    return this.#stop === null ? this.#checksums.newest : null
  }

  /** The newest applied seq of a session, 0 if there is none. The next command must have the following number. */
  lastSeq(session: string): number {
    return this.#sessions.last(session)
  }

  /** True if no further command of this session will be applied. */
  isExpired(session: string): boolean {
    return this.#sessions.isExpired(session)
  }

  /** The log time by which the last command of this session was applied. */
  usedAt(session: string): number {
    return this.#sessions.usedAt(session)
  }

  /** True if the session may expire before long. */
  isStale(session: string): boolean {
    return this.#sessions.isStale(session, this.#time)
  }

  /** All live sessions and the time of the last expiry, in snapshot form. */
  get table(): SessionTable {
    return { sessions: this.#sessions.snapshot(), forgottenAt: this.#sessions.forgottenAt }
  }

  /** The result of an applied command. Null if it was not applied, or if its client has confirmed the result. */
  resultOf(session: string, seq: number): R | null {
    return this.#sessions.resultOf(session, seq)
  }

  /** The results of a session that its client has not confirmed, oldest first. */
  unconfirmedResults(session: string): readonly R[] {
    return this.#sessions.unconfirmedResults(session)
  }

  /**
   * Applies one entry. Entries come once each, in the order of the log. Once the replica has stopped, it applies
   * nothing more.
   */
  applyEntry(entry: ReplicaEntry, batch: Batch = { first: entry.index, last: entry.index }): Outcome<R> {
    this.compare(entry.index)
    if (this.#stop !== null) return { type: 'stopped', stop: this.#stop }
    assert(entry.index === this.#lastApplied + 1, 'entries are applied in the order of the log, without gaps')
    if (entry.time > this.#time) this.#time = entry.time
    const outcome = this.#applyBody(entry, batch)
    if (outcome.type === 'stopped') this.#stop = outcome.stop
    else {
      this.#lastApplied = entry.index
      this.#sessions.expire(this.#time)
      this.#checksums.applied(entry.index, batch, () => this.#state())
    }
    return outcome
  }

  /** Stops the replica if its state differed from the leader's at a checksum before this entry. */
  compare(index = Infinity): void {
    const divergedIndex = this.#checksums.overdue(index)
    if (divergedIndex !== null) this.#stop ??= { type: 'checksum', index: divergedIndex }
  }

  /**
   * The state as plain values. Replicas that applied the same log return the same values, apart from the state
   * machine's `history`.
   */
  snapshot(): unknown {
    const { history } = this.#machine
    return history === undefined ? this.#state() : { ...this.#state(), history: history.snapshot() }
  }

  /** Equal on all replicas that applied the same log. Null once the replica has stopped. */
  stateHash(): Uint8Array | null {
    return this.#stop === null ? this.#hashing.hash(this.#state()) : null
  }

  #state(): object {
    return {
      version: 1,
      lastApplied: this.#lastApplied,
      level: this.#level,
      time: this.#time,
      sessions: this.#sessions.snapshot(),
      ...(this.#level >= this.#limits.from && { forgottenAt: this.#sessions.forgottenAt }),
      machine: this.#machine.snapshot(),
      ...(formatOf(this.#level) > 1 && { extension: this.#machine.extension?.() }),
    }
  }

  /**
   * Starts from a snapshot. Returns false, and changes nothing, if the value is not one. A snapshot of a newer level
   * stops the replica at once.
   */
  restore(snapshot: unknown): boolean {
    const { version, lastApplied, level, time, sessions, forgottenAt, machine, extension, history } = Object(
      snapshot,
    ) as Readonly<Record<string, unknown>>
    if (version !== 1 || !isCount(lastApplied) || !isCount(level) || level < FIRST_LEVEL || !isTime(time)) return false
    if (level >= this.#limits.from !== (forgottenAt !== undefined)) return false
    const restoredSessions = Sessions.restore({ sessions, forgottenAt }, this.#limits, (value) =>
      this.#machine.readResult(value),
    )
    if (restoredSessions === null || !this.#machine.restore(machine, formatOf(level) === 2 ? extension : undefined)) {
      return false
    }
    this.#machine.history?.restore(history)
    this.#sessions = restoredSessions
    this.#lastApplied = lastApplied
    this.#level = level
    this.#time = time
    // A build that does not have this level applies nothing more.
    this.#stop = reaches(this.levels, level) ? null : { type: 'level', level }
    this.#checksums.clear()
    return true
  }

  #applyBody({ body }: ReplicaEntry, batch: Batch): Outcome<R> {
    switch (body.type) {
      case 'noop':
      case 'configuration':
        return { type: 'none' }
      case 'level':
        return this.#raiseLevel(body.level)
      case 'checksum':
        return this.#checksums.agrees(body, batch)
          ? { type: 'none' }
          : { type: 'stopped', stop: { type: 'checksum', index: body.index } }
      case 'command':
        return this.#applyCommand(body.command.header, body.command.bytes)
      default:
        return unreachable(body)
    }
  }

  #raiseLevel(loggedLevel: number): Outcome<R> {
    const level = joinLevels(this.#level, loggedLevel)
    if (!reaches(this.levels, level)) return { type: 'stopped', stop: { type: 'level', level } }
    if (level === this.#level) return { type: 'none' }
    this.#level = level
    if (level >= this.#limits.from) this.#sessions.beginExpiry()
    return { type: 'level', level }
  }

  #applyCommand(header: ReplicaHeader, bytes: Uint8Array): Outcome<R> {
    const { session, seq } = header
    const position = this.#sessions.classify(header, this.#time)
    switch (position.type) {
      case 'expired':
        return { type: 'expired', session, seq }
      case 'gap':
        return { type: 'gap', session, seq, expected: position.expected }
      case 'settled':
      case 'repeat':
        this.#sessions.confirmResults(header)
        return position.type === 'repeat'
          ? { type: 'repeated', session, seq, result: position.result }
          : { type: 'settled', session, seq }
      case 'next':
        return this.#applyNext(header, bytes)
      default:
        return unreachable(position)
    }
  }

  #applyNext(header: ReplicaHeader, bytes: Uint8Array): Outcome<R> {
    const { session, seq } = header
    if (!this.#supports(this.#level)) return { type: 'stopped', stop: { type: 'level', level: this.#level } }
    const applied = this.#machine.apply(this.#level, bytes, { session, seq, time: this.#time })
    if (!applied.known) return { type: 'stopped', stop: { type: 'unknown-command' } }
    const result = 'union' in applied ? this.#applyUnion(applied.union) : applied.result
    this.#sessions.record(header, result, this.#time)
    return { type: 'applied', session, seq, result }
  }

  #applyUnion({ time, tables, apply, results }: Union<R>): R {
    const otherTables = tables.map((table) =>
      Sessions.restore(table, this.#limits, (value) => this.#machine.readResult(value)),
    )
    const areValid = otherTables.every((table) => table !== null)
    const hasSeen = (session: string, seq: number): boolean =>
      this.#sessions.last(session) >= seq || this.#sessions.isExpired(session)
    if (!areValid || !apply(hasSeen)) return results.refused
    // Raise log time to that of the other cluster. Otherwise its sessions would seem to be created in the future.
    const timeAdvance = Math.max(time - this.#time, 0)
    this.#time += timeAdvance
    for (const [at, table] of otherTables.entries()) this.#sessions.merge(table, this.#time, at === 0 ? timeAdvance : 0)
    return results.done
  }

  #supports(level: number): boolean {
    return this.levels.min <= level && reaches(this.levels, level)
  }
}

function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0
}
