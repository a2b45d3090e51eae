/** Deletes a list or room without a Stop, so that it can be kept again. Other servers may still have it. */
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
  const { kept } = tx.entry
  if (kept === null || !(await isDue())) return false
  return (kept.kind === 'readable' ? store.readable! : logs).whileClosed(tx.id, async () => {
    if (!(await isDue())) return false
    await tx.forget()
    log('forgotten', { why })
    return true
  })
}

/** True if nobody holds the log, and it has no data or is a room in which no command has run (K54a). */
export async function isUnused({ logs }: KeeperContext, tx: CatalogTransaction): Promise<boolean> {
  if (logs.isInUse(tx.id) || tx.isHeldElsewhere) return false
  return (await tx.isMarkedUnused()) || !(await tx.hasData())
}
