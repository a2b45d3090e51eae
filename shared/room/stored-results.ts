/**
 * Bounds the results in a kept room's snapshots (O28). Only a session's next command confirms a result, so each
 * short visit leaves its last ones behind.
 */
import type { Millis } from '../host/ports.ts'
import type { SessionRow } from '../replica/sessions.ts'
import { pack } from '../wire/msgpack.ts'
import type { RoomReplica } from './room-replica.ts'

/** The bytes of results at which a log of this size is due for `dropOldResults`. */
export const resultLimitFor = (logBytes: number): number => Math.floor(logBytes / 8)

/** The size of the results in the history and in the session table. */
export const resultBytes = (replica: RoomReplica): number => replica.history.answerBytes + idleResultBytes(replica, 0)

/** The size of the results of the sessions that have been unused for `idleFor` of log time. */
export function idleResultBytes({ table, time }: RoomReplica, idleFor: Millis): number {
  return table.sessions.reduce((sum, row) => sum + (time - row[3] >= idleFor ? sizeOf(row) : 0), 0)
}

/**
 * Drops the oldest results until at most `bytes` are left, of which the history may have half. In the session table they
 * count as confirmed. Only for a replica that is about to seed a cluster.
 */
export function dropOldResults(replica: RoomReplica, bytes: number): void {
  replica.history.limitAnswers(bytes / 2)
  let excess = resultBytes(replica) - bytes
  const sessions = replica.table.sessions.map((row): SessionRow => {
    if (excess <= 0) return row
    excess -= sizeOf(row)
    const [session, last, , usedAt] = row
    return [session, last, last, usedAt, []]
  })
  replica.replaceSessions(sessions)
}

const sizeOf = ([, , , , results]: SessionRow): number => (results.length === 0 ? 0 : pack(results).length)
