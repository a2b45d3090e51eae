/** Tells whether a room has ever had a command of the app. A full server erases one that has not (K54b). */
import type { RaftNode } from '../raft/node.ts'
import type { Entry } from '../raft/types.ts'
import { refusalIn } from './final-refusal.ts'
import { readCall, type RoomCall } from './payload.ts'
import type { RoomReplica } from './room-replica.ts'
import { isForcedMarker, isTaskSession } from './task-session.ts'

/** False when in doubt. `replica` is the one to which `node` applies its log. */
export function hasNoCommand(replica: RoomReplica, { log }: Pick<RaftNode, 'log'>): boolean {
  const hasSeenSnapshot = replica.stop === null && replica.lastApplied >= Math.max(log.base.index, 1)
  return hasSeenSnapshot && hasRunNoCommand(replica) && log.slice(log.base.index + 1).every(isNoCommand)
}

/** The history may have dropped commands, so it must account for every number that the sessions have used. */
function hasRunNoCommand(replica: RoomReplica): boolean {
  const { history } = replica
  // Spares a room that is in use the decoding below.
  if (history.lastKept !== null || history.records.some(({ name }) => name !== '')) return false
  const { sessions, forgottenAt } = replica.table
  const numbered = sessions.filter(([session]) => !isTaskSession(session) && !isForcedMarker(session))
  const { calls } = history
  return (
    forgottenAt === null &&
    calls.length === numbered.reduce((sum, [, last]) => sum + last, 0) &&
    calls.every(isInternal)
  )
}

/** A part cannot be read alone, and counts as a command. */
function isNoCommand({ body }: Entry): boolean {
  return (
    body.type !== 'command' || isTaskSession(body.command.header.session) || isInternal(readCall(body.command.bytes))
  )
}

/** A tombstone has no name either, but stands for a command that was refused. */
const isInternal = (call: RoomCall | null): boolean => call?.name === '' && refusalIn(call) === null
