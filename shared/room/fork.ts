/** Compares two histories of a room: whether one can replace the other (O19), and what is lost if its commands run again instead (O20). */
import type { Copy } from '../recovery/strategy.ts'
import { idOf, type CommandNumber } from './history.ts'
import { callsIn, isFiller, isRetry, missingCommands, retryOf } from './missing-commands.ts'
import type { RoomReplica } from './room-replica.ts'
import { isDueCommand } from './schedule.ts'
import { isTaskSession } from './task-session.ts'

export interface Loss {
  /** How many commands cannot run again, because the history has dropped them or their session has expired. */
  readonly commands: number
  /** How many runs of timers and `onPeople` are discarded. */
  readonly tasks: number
}

/**
 * True if `copy` should replace `now`: it has all of the app's commands that `now` has, and more. If both have the same commands, the one
 * in which timers and `onPeople` ran more often stays.
 */
export function supersedes(copy: Copy<RoomReplica>, now: RoomReplica): boolean {
  const current = { log: { snapshot: null, entries: [] }, replica: now }
  if (mayHaveForgottenCommands(now, copy.replica)) return false
  const [ours, theirs] = [lossOf(current, copy.replica), lossOf(copy, now)]
  if (ours.commands > 0 || !missingCommands(current, copy.replica).every(isFiller)) return false
  return theirs.commands > 0 || !missingCommands(copy, now).every(isFiller) || theirs.tasks > ours.tasks
}

/** What `now` still lacks of `copy` after the missing commands have run. The session tables reveal it, however short the history is. */
export function lossOf(copy: Copy<RoomReplica>, now: RoomReplica): Loss {
  const [calls, forkedAfter] = [callsIn(copy), sharedUntil(copy.replica, now)]
  const recorded = new Map(now.history.records.map(({ session, seq }) => [session, seq]))
  const seenUpTo = new Map<string, number>()
  let [commands, tasks] = [0, 0]
  for (const [session, last, , usedAt] of copy.replica.table.sessions) {
    // The history may outlast an expired session.
    const seen = Math.max(now.lastSeq(session), recorded.get(session) ?? 0)
    if (seen >= last || (now.isExpired(session) && usedAt <= forkedAfter)) continue
    seenUpTo.set(session, seen)
    if (isTaskSession(session)) tasks += last - seen
    else commands += last - seen
  }
  // A retry runs again only through the filler that took its original number.
  const retries = new Set([...calls.values()].filter(isFiller).map((filler) => retryOf(filler).session))
  for (const call of calls.values()) {
    if (call.seq <= (seenUpTo.get(call.session) ?? Infinity)) continue
    if (isFiller(call) || (isRetry(call.session) ? retries.has(call.session) : !now.isExpired(call.session))) commands--
    // A leader of 0.4.0 numbers tasks in its page's session.
    if (isDueCommand(call)) tasks++
  }
  return { commands, tasks }
}

/** Returns a test for commands of the app: true if one ran in `copy`, has not run in `now`, and cannot run again from `copy`. */
export function lostIn(copy: Copy<RoomReplica>, now: RoomReplica): (command: CommandNumber) => boolean {
  const calls = callsIn(copy)
  const filled = new Set(now.history.records.filter(isFiller).map(idOf))
  return (command) => {
    const { session, seq } = command
    if (seq > copy.replica.lastSeq(session) || calls.has(idOf(command)) || now.isExpired(session)) return false
    return seq > now.lastSeq(session) || (filled.has(idOf(command)) && now.lastSeq(retryOf(command).session) === 0)
  }
}

/** True if a session that `now` has forgotten may have had commands after the fork. */
function mayHaveForgottenCommands(now: RoomReplica, other: RoomReplica): boolean {
  const [ours, theirs] = [now.table.forgottenAt ?? 0, other.table.forgottenAt ?? 0]
  if (ours === theirs || ours <= sharedUntil(now, other)) return false
  const newest = now.history.records.findLast((record) => !isFiller(record))
  return ours > theirs || newest === undefined || other.lastSeq(newest.session) < newest.seq
}

/** A log time up to which both replicas had one log: that of the newest command that both tables record with the same time. */
function sharedUntil(one: RoomReplica, other: RoomReplica): number {
  const shared = one.table.sessions.filter(
    ([session, last, , usedAt]) => other.lastSeq(session) === last && other.usedAt(session) === usedAt,
  )
  return Math.max(0, ...shared.map(([, , , usedAt]) => usedAt))
}
