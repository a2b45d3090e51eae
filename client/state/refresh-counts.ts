/** Brings the front page's counts up to date, from this browser's copies and from the server's encrypted logs (K15). */
import { REPLICA } from '../../shared/limits.ts'
import type { List } from '../../shared/list/list.ts'
import { storedList, withPendingEdits } from '../../shared/list-client/stored-list.ts'
import type { ListRecord } from '../../shared/supervisor/ports.ts'
import type { Browser } from '../tab/browser.ts'
import { KeeperMemory } from '../tab/keeper-memory.ts'
import { readKeptList } from '../tab/read-kept-list.ts'
import { countList } from './count-list.ts'
import { countsOf, storeCounts } from './list-counts.ts'

/**
 * Resolves to true if it has counted. `mayBeKept`: ask the server. `isWanted` turns false once a list is opened, or
 * this one is forgotten.
 */
export async function refreshCounts(
  browser: Browser,
  record: ListRecord,
  { mayBeKept, isWanted }: { readonly mayBeKept: boolean; readonly isWanted: () => boolean },
): Promise<boolean> {
  const { room } = record
  const ports = { ...browser, replication: REPLICA }
  const { id: me } = await browser.registry.person()
  let hasCounted = false
  const count = (list: List, version?: string): void => {
    if (!isWanted()) return
    hasCounted = true
    storeCounts(record, { ...countList(list, { room, me, isShown: false }), ...(version !== undefined && { version }) })
  }
  if (countsOf(record) === null) {
    const stored = await storedList(ports, room)
    if (stored !== null) count(stored.list)
  }
  const kept = mayBeKept ? await readKeptList(browser, record, countsOf(record)?.version) : null
  if (kept === null || !isWanted()) return hasCounted
  new KeeperMemory(room).remember({ isEncrypted: true, isKept: true })
  count((await withPendingEdits(ports, room, kept.replica)).list, kept.version)
  return hasCounted
}
