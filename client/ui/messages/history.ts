/** UI texts for an item's history. */
import { textsOf } from '../../i18n/language.svelte.ts'
import type { ItemEvent, Millis, Person } from '../../view.ts'
import { when, authorName } from './general.ts'

export const HISTORY = textsOf('history')
const EVENT_TEXTS = textsOf('events')

/** "Ben changed this, yesterday" */
export function historyEventText({ did, by, at }: ItemEvent, me: Person, now: Millis): string {
  if (did === 'earlier') return HISTORY.earlier
  const event = by?.id === me.id ? EVENT_TEXTS.youDidThis(did) : EVENT_TEXTS.didThis(authorName(by), did)
  return at === null ? event : EVENT_TEXTS.withTime(event, when(at, now))
}
