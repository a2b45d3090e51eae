/** The text for an item where another user's concurrent edit replaced this user's, or was merged with it. */
import type { Item } from '../../view.ts'
import { authorName } from './general.ts'
import { ITEM } from './items.ts'
import { isolate } from './user-text.ts'

export function editConflictText({ by, text }: NonNullable<Item['other']>): string {
  return ITEM.changedSame(authorName(by), isolate(text))
}
