/** The texts about what happened to an item. */
import { textsOf } from '../../i18n/language.svelte.ts'
import type { ItemDeed, Millis, Person } from '../../view.ts'
import { when, whoWas } from './general.ts'

export const HISTORY = textsOf('history')
const DEEDS = textsOf('deeds')

/** "Ben changed this, yesterday" */
export function deedWords({ did, by, at }: ItemDeed, me: Person, now: Millis): string {
  if (did === 'earlier') return HISTORY.earlier
  const deed = by?.id === me.id ? DEEDS.youDidThis(did) : DEEDS.didThis(whoWas(by), did)
  return at === null ? deed : DEEDS.withTime(deed, when(at, now))
}
