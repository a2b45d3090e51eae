/** Deletes a list or room without a Stop, so that it can be kept again. Other servers may still have it. */
import type { Millis } from '../../shared/host/ports.ts'
import type { KeeperContext } from './context.ts'
import type { CatalogTransaction } from './store.ts'

/**
 * `isDue` is asked again once the list is closed, because data may have arrived meanwhile. Resolves to whether the list
 * was deleted.
 */
export async function forgetIf(
  { store, logs, log }: KeeperContext,
  tx: CatalogTransaction,
  why: string,
  isDue: () => boolean | Promise<boolean>,
): Promise<boolean> {
  const { kept, decision } = tx.entry
  if (kept === null || !(await isDue())) return false
  return (kept.kind === 'readable' ? store.readable! : logs).whileClosed(tx.id, async () => {
    if (!(await isDue())) return false
    await tx.forget()
    // The list was kept under the id of a deleted room.
    if (decision?.isRoomDeleted) await tx.saveDecision({ ...decision, on: false, remains: 'erased' })
    log('forgotten', { why })
    return true
  })
}

/** A room that was used later is not evicted: its `start` may be a user's work, and its link on the way to others. */
export const evictionCutoff = ({ store, limits }: KeeperContext): Millis =>
  store.expiryClock.cutoff(limits.evictRoomsAfter) ?? 0

/** True for a list without data, and for a room without commands that nobody has visited for long (K10b, K54a). */
export async function isEvictable(context: KeeperContext, tx: CatalogTransaction): Promise<boolean> {
  if (context.logs.isInUse(tx.id) || tx.isHeldElsewhere) return false
  if (tx.entry.kept?.kind === 'room' && tx.usedAt > evictionCutoff(context)) return false
  return (await tx.isMarkedUnused()) || !(await tx.hasData())
}
