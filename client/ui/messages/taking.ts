/** UI texts about takes (claims on items). */
import { textsOf } from '../../i18n/language.svelte.ts'
import type { Holder, Person } from '../../view.ts'
import { short, whoWas } from './general.ts'
import { theirs } from './user-text.ts'

export const TAKING = textsOf('taking')

/** Says who holds an item, for its margin. */
export function hasThis({ by, me, asked }: Holder): string {
  if (asked) return TAKING.asking
  return me ? TAKING.youHave : TAKING.has(whoWas(by))
}

/** Says who holds an item, quoting the item's `text`. */
export function hasIt({ by }: Holder, text: string): string {
  return TAKING.hasIt(whoWas(by), theirs(short(text)))
}

export function wasFirst({ by }: Holder, text: string): string {
  return TAKING.wasFirst(whoWas(by), theirs(short(text)))
}

export function gaveBack(by: Person | null, text: string): string {
  return TAKING.gaveBack(whoWas(by), theirs(short(text)))
}
