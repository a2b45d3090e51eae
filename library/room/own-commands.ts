/** Counts the commands for `room.pending` (O33). */
import type { PendingCommand } from '../../shared/host/proposals.ts'
import { personOf } from '../../shared/replica/session-name.ts'
import { readCall } from '../../shared/room/payload.ts'

/** Each change of a room counts again, so a command is decoded only once. */
const isNamed = new WeakMap<Uint8Array, boolean>()

/**
 * Leaves out the room's internal commands, and those of other browsers that a merge runs again. `browser` is the
 * browser's own person id, which names its sessions.
 */
export function countOwnCommands(pending: readonly PendingCommand[], browser: string): number {
  let count = 0
  for (const { session, bytes } of pending) {
    if (!isNamed.has(bytes)) isNamed.set(bytes, Boolean(readCall(bytes)?.name))
    if (isNamed.get(bytes) === true && personOf(session).startsWith(personOf(browser))) count++
  }
  return count
}
