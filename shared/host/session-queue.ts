/** Per-session queues of commands that are not agreed yet. */
import type { Index } from '../raft/types.ts'
import { rankOf } from '../replica/session-name.ts'
import type { PendingCommand } from './hosted-replica.ts'
import type { Millis } from './ports.ts'
import type { SendTimes } from './send-window.ts'

export interface WaitingCommand extends PendingCommand {
  sent: boolean
  sentAt?: SendTimes | undefined
  /** When the command began to wait for a missing dependency (C22). */
  earlySince?: Millis
  readonly settle: ((result: unknown) => void) | null
  /** The command's index in the log of another cluster, where it was agreed. */
  readonly place?: Index | undefined
}

/** The commands of one session that are not agreed yet. */
export interface StoredSession {
  readonly session: string
  /** The client knows all results up to this seq. */
  readonly settled: number
  readonly last: number
  readonly commands: readonly {
    readonly seq: number
    readonly command: Uint8Array
    /** See `WaitingCommand`. */
    readonly place?: Index
    /** It replaces a pending command with the same seq, and gets its caller. */
    readonly isFinal?: boolean
  }[]
}

/** One session. Its commands are numbered without gaps and applied in that order. */
export interface SessionQueue {
  readonly session: string
  readonly rank: number
  settled: number
  last: number
  readonly waiting: Map<number, WaitingCommand>
  /**
   * When the leader first asked for a command that was agreed in another cluster of the list. Null if it is not asking.
   */
  missingSince: Millis | null
  /** This session is sent before all others, even during a hold. */
  readonly isFirst: boolean
  /** This page maintains the session in the outbox. Otherwise another tab may have later commands of it there (O5d). */
  readonly isStored: boolean
  /** Results from this seq on are never acknowledged, so the session table retains them. */
  unconfirmedFrom: number
  /** The seq of the newest no-op that `confirmResultsIf` has added, or 0. */
  confirmation: number
  /** The newest seq whose result that method has considered. */
  checkedUpTo: number
}

export function newQueue(session: string): SessionQueue {
  return {
    session,
    rank: rankOf(session),
    settled: 0,
    last: 0,
    waiting: new Map(),
    missingSince: null,
    isFirst: false,
    isStored: true,
    unconfirmedFrom: Infinity,
    confirmation: 0,
    checkedUpTo: 0,
  }
}

export const pendingIn = ({ waiting, confirmation }: SessionQueue): number =>
  waiting.size - Number(waiting.has(confirmation))

/** A Map keeps insertion order, and commands are inserted in order of seq. */
export function inOrder(queue: SessionQueue): readonly WaitingCommand[] {
  return [...queue.waiting.values()]
}

export function firstSeq(queue: SessionQueue): number {
  for (const seq of queue.waiting.keys()) return seq
  return queue.last + 1
}

/**
 * Merges a stored session's commands with those of the same session that are pending here, preserving their callers.
 * Sorted by seq.
 */
export function mergeCommands(
  { session, commands }: StoredSession,
  since: Millis,
  before: SessionQueue | undefined,
): ReadonlyMap<number, WaitingCommand> {
  const merged = new Map<number, WaitingCommand>()
  for (const { seq, command, place } of commands) {
    merged.set(seq, { session, seq, bytes: command, since, sent: false, settle: null, place })
  }
  if (before === undefined) return merged
  const finals = new Map(commands.filter(({ isFinal }) => isFinal === true).map(({ seq, command }) => [seq, command]))
  for (const waiting of inOrder(before)) {
    const [bytes, place] = [finals.get(waiting.seq) ?? waiting.bytes, merged.get(waiting.seq)?.place ?? waiting.place]
    merged.set(waiting.seq, { ...waiting, bytes, sent: false, place })
  }
  return new Map([...merged].toSorted(([a], [b]) => a - b))
}

/** True if the queue has commands that were agreed in another cluster, and run again in their order there. */
export function isRerun(queue: SessionQueue): boolean {
  return queue.isFirst && inOrder(queue).some(({ place }) => place !== undefined)
}
