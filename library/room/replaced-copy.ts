/** Notices that a browser's copy has given way to a room that was created separately under the same secret (O36c). */
import type { Copy } from '../../shared/recovery/strategy.ts'
import { isEqual } from '../../shared/room/answer-tracker.ts'
import { sharedUntil } from '../../shared/room/fork.ts'
import type { RoomReplica } from '../../shared/room/room-replica.ts'
import { unpackState } from '../../shared/wire/snapshot.ts'

/**
 * Call once the commands of `copy` have run again in `now`. `start` is undefined in a page without `create`. A log
 * shows its creation only until it is compacted. Without that proof, a page with `create` errs towards a warning.
 */
export function wasReplaced(copy: Copy<RoomReplica>, now: Copy<RoomReplica>, start: unknown): boolean {
  const { replica } = copy
  if (replica.lastApplied === 0 || sharedUntil(replica, now.replica) > 0) return false
  const [ours, theirs] = [createdAt(copy), createdAt(now)]
  const isSeparate = ours === null || theirs === null ? start !== undefined : ours !== theirs
  return isSeparate && !isEqual(replica.agreed, now.replica.agreed) && !isEqual(replica.agreed, start)
}

/** The time of the snapshot that `RoomReplica.begin` wrote. Null if the log no longer begins with it. */
function createdAt({ log: { snapshot } }: Copy<RoomReplica>): number | null {
  const read = snapshot && unpackState(snapshot.bytes)
  if (!read?.ok) return null
  const { lastApplied, time } = read.value as { readonly lastApplied: number; readonly time: number }
  return lastApplied === 1 ? time : null
}
