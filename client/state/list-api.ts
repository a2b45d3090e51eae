/**
 * What the page needs to open, create, leave and delete lists: the whole cluster. The page loads it beside its first picture, because the
 * front page appears sooner without it.
 */
import { forgetList } from '../tab/delete-list.ts'
import { createList } from '../tab/create-list.ts'
import { retireStored } from '../tab/reset-list.ts'
import { leaveClosedList, leaveList } from '../tab/leave-list.ts'
import { ListState } from './list-state.ts'
import { actionOfList } from './list-actions.ts'
import { storedList } from '../../shared/list-client/stored-list.ts'
import { REPLICA } from '../../shared/limits.ts'
import type { Browser } from '../tab/browser.ts'
import type { ListCopy } from '../view.ts'
import { withRefused } from './items.ts'
import { Refusals } from './refused-edits.ts'

export const lists = {
  openList: (...given: Parameters<typeof ListState.of>) => ListState.of(...given),
  actionOfList,
  createList,
  retireStored,
  leaveList,
  leaveClosedList,
  forgetList,
  storedCopy,
}
export type Lists = typeof lists

// A list for a saved copy, read from what this browser stored, as the list's own page would save it.

/** Null if this browser has no copy that it can read. */
async function storedCopy(browser: Browser, room: string): Promise<ListCopy | null> {
  const list = await storedList({ ...browser, replication: REPLICA }, room)
  return list === null ? null : { name: list.name, items: withRefused(list.items, new Refusals(room).all) }
}
