/** One session of a client, with its commands that are not agreed yet. */
import type { PendingCommand } from './hosted-replica.ts'
import type { Index } from '../raft/types.ts'
import type { Millis } from './ports.ts'

export interface WaitingCommand extends PendingCommand {
  sent: boolean
  /** Since when it has been held back because what it builds on is missing. */
  earlySince?: Millis
  readonly settle: ((result: unknown) => void) | null
  /** Its index in the log of another cluster, where it was agreed. */
  readonly place?: Index | undefined
}

/** The commands of one session that are not agreed yet. */
export interface KeptSession {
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
export interface SessionLine {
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

export function lineOf(session: string): SessionLine {
  return { session, settled: 0, last: 0, waiting: new Map(), lacksSince: null, isFirst: false, unconfirmedFrom: Infinity }
}

/** A Map keeps insertion order, and commands are inserted in order of seq. */
export function inOrder(line: SessionLine): readonly WaitingCommand[] {
  return [...line.waiting.values()]
}

export function firstOf(line: SessionLine): number {
  for (const seq of line.waiting.keys()) return seq
  return line.last + 1
}

export function isHeldBack(waiting: WaitingCommand, { is, patience }: Early, now: Millis): boolean {
  if (!is(waiting)) return false
  waiting.earlySince ??= now
  return now - waiting.earlySince < patience
}

/** The commands of a kept session by number, and those of the same session that were under way here, with their callers. */
export function allIn(
  { session, commands }: KeptSession,
  since: Millis,
  before: SessionLine | undefined,
): ReadonlyMap<number, WaitingCommand> {
  const all = new Map<number, WaitingCommand>()
  for (const { seq, command, place } of commands) all.set(seq, { session, seq, bytes: command, since, sent: false, settle: null, place })
  if (before === undefined) return all
  for (const one of inOrder(before)) all.set(one.seq, { ...one, sent: false, place: all.get(one.seq)?.place })
  return new Map([...all].toSorted(([a], [b]) => a - b))
}

/** The commands of these lines, line by line. Those that were agreed in another cluster come in the order that they had there. */
export function inTurn(lines: readonly SessionLine[]): readonly (readonly [SessionLine, Iterable<WaitingCommand>])[] {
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
