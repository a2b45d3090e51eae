/** Counts the commands for `room.pending` and `countPending` (O33). */
import type { PendingCommand } from '../../shared/host/proposals.ts'
import { personOf } from '../../shared/replica/session-name.ts'
import { readCall } from '../../shared/room/payload.ts'
import type { Outbox } from '../../shared/supervisor/ports.ts'
import { keysOf } from '../../shared/wire/keys.ts'
import { requireSecret } from './link.ts'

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
    if (isNamed.get(bytes) === true && isOfBrowser(session, browser)) count++
  }
  return count
}

export const isOfBrowser = (session: string, browser: string): boolean =>
  personOf(session).startsWith(personOf(browser))

/** Leaves out the sessions that a page of this version would not take over (O4d). A null outbox has nothing. */
export async function countStoredCommands(
  outbox: Outbox | null,
  secret: string | null,
  { version = 1 }: { readonly version?: number | undefined },
): Promise<number> {
  const { room } = keysOf(requireSecret(secret, 'countPending'))
  const sessions = (await outbox?.sessions(room)) ?? []
  return sessions
    .map(({ commands }) => commands.map(({ command }) => readCall(command)))
    .filter((calls) => calls.every((call) => (call?.version ?? 0) <= version))
    .flat()
    .filter((call) => Boolean(call?.name)).length
}
