/** Runs a command on a single replica without a cluster. */
import { PART_HEADER } from '../raft/proposal.ts'
import type { Body, Command, Entry } from '../raft/types.ts'
import type { RoomReplica } from './room-replica.ts'

/** Applies the entries that a leader would log for the command, and returns them. `replica.resultOf` has the answer. */
export function applyAlone(replica: RoomReplica, command: Command, time = replica.time): readonly Entry[] {
  const append = (body: Body): Entry => {
    const entry = { index: replica.lastApplied + 1, term: 1, time, body }
    replica.apply(entry)
    return entry
  }
  const completion = replica.leaderExecution.complete(replica.leaderExecution.applied(), command.bytes)
  if (typeof completion === 'number') {
    return [append({ type: 'level', level: completion }), ...applyAlone(replica, command, time)]
  }
  const { bytes, parts = [] } = completion
  const commands = [...parts.map((part) => ({ header: PART_HEADER, bytes: part })), { ...command, bytes }]
  return commands.map((one) => append({ type: 'command', command: one }))
}
