/** UI texts for an item's history. */
import { textsOf } from '../../i18n/language.svelte.ts'
import type { ItemDeed, Millis, Person } from '../../view.ts'
import { when, whoWas } from './general.ts'

export const HISTORY = textsOf('history')
const EVENT_TEXTS = textsOf('deeds')

/** "Ben changed this, yesterday" */
export function deedWords({ did, by, at }: ItemDeed, me: Person, now: Millis): string {
  if (did === 'earlier') return HISTORY.earlier
  const event = by?.id === me.id ? EVENT_TEXTS.youDidThis(did) : EVENT_TEXTS.didThis(whoWas(by), did)
  return at === null ? event : EVENT_TEXTS.withTime(event, when(at, now))
}
