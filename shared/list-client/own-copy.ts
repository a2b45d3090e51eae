/**
 * Anyone with an old link can make a list that claims to continue it. So before a stored list is moved into a successor
 * that lacks some of its items, it is stored as an independent list, which only the user deletes (G23).
 */
import type { Item, List } from '../list/list.ts'
import { overlay } from '../list/optimistic.ts'
import type { SupervisorOptions } from '../supervisor/options.ts'
import { putFact, splitRecords } from '../supervisor/records.ts'
import type { ListReplica } from './list-replica.ts'
import { storedState } from './stored-list.ts'
import { storeIndependent } from './successor.ts'

/** `old` is the stored list's room. Safe to repeat after a crash. Rejects if the copy could not be stored. */
export async function copyIfIncomplete(
  options: SupervisorOptions,
  old: string,
  successor: ListReplica,
  createSecret: () => string,
): Promise<void> {
  const { registry } = options
  const stored = await storedState(options, old)
  if (stored === null) return
  const { replica, pending } = stored
  // The successor's session table stops these commands from being proposed again, so it must have their effects.
  const claimed = pending.filter(({ session, seq }) => seq <= successor.lastSeq(session))
  if (overlay(replica.level, replica.agreed, claimed).items.every((item) => hasText(successor.agreed, item))) return
  const secret = splitRecords(await registry.nodes(old)).link.copySecret ?? createSecret()
  await putFact(registry, old, 'copySecret', secret)
  // A settled command may lie beyond the log's stored commit index. The copy must then apply it from its outbox.
  const sessions = stored.sessions.map((one) =>
    replica.isExpired(one.session) ? one : { ...one, settled: Math.min(one.settled, replica.lastSeq(one.session)) },
  )
  await storeIndependent(options, replica, secret, sessions)
}

/** True if the user can get the item's text from the list, from its deleted items or from the item's history. */
function hasText({ order, past }: List, { id, text }: Item): boolean {
  const slot = order.find(id)
  return slot !== null && (slot.item.text === text || past?.of(id).some(({ was }) => was === text) === true)
}
