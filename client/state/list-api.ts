/**
 * The API for opening, creating, leaving and deleting lists. It pulls in all the cluster code, so the page loads it
 * lazily: the front page renders sooner without it.
 */
import { addLinks } from '../tab/add-links.ts'
import { isOpenElsewhere } from '../tab/delete-list.ts'
import { createList } from '../tab/create-list.ts'
import { shareOpenLock } from '../tab/open-lock.ts'
import { retireStored } from '../tab/reset-list.ts'
import { lacksCounted } from './count-list.ts'
import { duplicateList } from './duplicate-list.ts'
import { forget } from './forget-list.ts'
import { ListState } from './list-state.ts'
import { dispatchListAction } from './list-actions.ts'
import { storedList } from '../../shared/list-client/stored-list.ts'
import { REPLICA } from '../../shared/limits.ts'
import type { Browser } from '../tab/browser.ts'
import type { ListCopy } from '../view.ts'
import { withRefused } from './items.ts'
import { Refusals } from './refused-edits.ts'

export const lists = {
  openList: (...given: Parameters<typeof ListState.of>) => ListState.of(...given),
  actionOfList: dispatchListAction,
  addLinks,
  createList,
  duplicateList,
  retireStored,
  forget,
  isOpenElsewhere,
  shareOpenLock,
  storedCopy,
}
export type Lists = typeof lists

/**
 * Reads a list from this browser's storage for export, as the list's own page would export it. Null if there is no
 * readable copy.
 */
async function storedCopy(browser: Browser, room: string): Promise<ListCopy | null> {
  const list = await storedList({ ...browser, replication: REPLICA }, room)
  if (list === null) return null
  const [records, me] = await Promise.all([browser.registry.lists(), browser.registry.person()])
  const isBehind = records.some((record) => record.room === room && lacksCounted(list.list, record, me.id))
  return { name: list.name, items: withRefused(list.items, new Refusals(room).all), isBehind }
}
