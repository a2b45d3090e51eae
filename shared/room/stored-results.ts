/**
 * Bounds the results in a kept room's snapshots (O28). Only a session's next command confirms a result, so each
 * short visit leaves its last ones behind.
 */
import type { Millis } from '../host/ports.ts'
import { LIMITS } from '../limits.ts'
import type { SessionRow } from '../replica/sessions.ts'
import { pack } from '../wire/msgpack.ts'
import type { RoomReplica } from './room-replica.ts'
import { isTaskSession } from './task-session.ts'

/** The bytes of results at which a log of this size is due for `dropOldResults`. */
export const resultLimitFor = (logBytes: number): number => Math.floor(logBytes / 8)

/** The size of the results that `dropOldResults` could drop. */
export const resultBytes = (replica: RoomReplica): number => replica.history.answerBytes + idleResultBytes(replica, 0)

/** The same for the sessions that have been unused for `idleFor` of log time, without the history. */
export function idleResultBytes(replica: RoomReplica, idleFor: Millis): number {
  const idle = droppable(replica.table.sessions).filter(([, , , usedAt]) => replica.time - usedAt >= idleFor)
  return idle.reduce((sum, row) => sum + sizeOf(row), 0)
}

/**
 * Drops the oldest results until at most `bytes` are left, of which the history may have half. In the session table they
 * count as confirmed. Only for a replica that is about to seed a cluster.
 */
export function dropOldResults(replica: RoomReplica, bytes: number): void {
  replica.history.limitAnswers(bytes / 2)
  let excess = resultBytes(replica) - bytes
  const { sessions } = replica.table
  const mayDrop = new Set(droppable(sessions))
  const left = sessions.map((row): SessionRow => {
    if (excess <= 0 || !mayDrop.has(row)) return row
    excess -= sizeOf(row)
    const [session, last, , usedAt] = row
    return [session, last, last, usedAt, []]
  })
  replica.replaceSessions(left)
}

/** Spares the newest session of a page, up to the size of one result, because its caller may still be waiting. */
function droppable(sessions: readonly SessionRow[]): readonly SessionRow[] {
  const newest = sessions.findLast(([session, , , , results]) => results.length > 0 && !isTaskSession(session))
  return sessions.filter((row) => row !== newest || sizeOf(row) > LIMITS.roomChangeBytes)
}

const sizeOf = ([, , , , results]: SessionRow): number => (results.length === 0 ? 0 : pack(results).length)
