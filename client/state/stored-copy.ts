/** A list for a saved copy, read from what this browser stored, as the list's own page would save it. */
import { storedList } from '../../shared/open-list/stored-list.ts'
import { REPLICA } from '../../shared/limits.ts'
import type { Browser } from '../tab/browser.ts'
import type { ListCopy } from '../ui/view.ts'
import { withRefused } from './items.ts'
import { Refusals } from './refusals.ts'

/** Null if this browser has no copy that it can read. */
export async function storedCopy(browser: Browser, room: string): Promise<ListCopy | null> {
  const list = await storedList({ ...browser, replication: REPLICA }, room)
  return list === null ? null : { name: list.name, items: withRefused(list.items, new Refusals(room).all) }
}
