/** Deletes a list or room without a Stop, so that it can be kept again. Other servers may still have it. */
import type { KeeperContext } from './context.ts'

/**
 * Call inside a transaction. `isDue` is asked again once the list is closed, because data may have arrived meanwhile.
 * Resolves to whether the list was deleted.
 */
export async function forgetIf(
  { store, logs, log }: KeeperContext,
  id: string,
  why: string,
  isDue: () => boolean | Promise<boolean>,
): Promise<boolean> {
  const { catalog, readable } = store
  const { kept } = catalog.entry(id)!
  if (kept === null || !(await isDue())) return false
  return (kept.kind === 'readable' ? readable! : logs).whileClosed(id, async () => {
    if (!(await isDue())) return false
    await catalog.forget(id)
    log('forgotten', { why })
    return true
  })
}
