/** UI texts about takes (claims on items). */
import { textsOf } from '../../i18n/language.svelte.ts'
import type { Holder, Person } from '../../view.ts'
import { short, authorName } from './general.ts'
import { isolate } from './user-text.ts'

export const TAKING = textsOf('taking')

/** Says who holds an item, for its margin. */
export function holderText({ by, me, asked }: Holder): string {
  if (asked) return TAKING.assigning
  return me ? TAKING.youHave : TAKING.has(authorName(by))
}

/** Says who holds an item, quoting the item's `text`. */
export function heldItemText({ by }: Holder, text: string): string {
  return TAKING.hasIt(authorName(by), isolate(short(text)))
}

export function takenFirstText({ by }: Holder, text: string): string {
  return TAKING.wasFirst(authorName(by), isolate(short(text)))
}

export function releasedText(by: Person | null, text: string): string {
  return TAKING.unassigned(authorName(by), isolate(short(text)))
}
