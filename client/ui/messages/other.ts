/** The texts for an item whose text was replaced by somebody else. */
import type { Item } from '../../view.ts'
import { whoWas } from './general.ts'
import { ITEM } from './items.ts'
import { theirs } from './user-text.ts'

export function otherWords({ by, text }: NonNullable<Item['other']>): string {
  return ITEM.changedSame(whoWas(by), theirs(text))
}
