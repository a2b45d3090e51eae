/** The text for an item where another user's concurrent edit replaced this user's. */
import type { Item } from '../../view.ts'
import { whoWas } from './general.ts'
import { ITEM } from './items.ts'
import { theirs } from './user-text.ts'

export function otherWords({ by, text }: NonNullable<Item['other']>): string {
  return ITEM.changedSame(whoWas(by), theirs(text))
}
