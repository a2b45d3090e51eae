/** UI texts about deleted items. */
import { textsOf } from '../../i18n/language.svelte.ts'
import type { DeletedItem, Millis } from '../../view.ts'
import { short, when, whoWas } from './general.ts'

export const DELETED = textsOf('deleted')
const EVENT_TEXTS = textsOf('deeds')

/** "Ben deleted this, yesterday" */
export function deletedByWords({ by, at }: Pick<DeletedItem, 'by' | 'at'>, now: Millis): string {
  const event = EVENT_TEXTS.didThis(whoWas(by), 'deleted')
  return at === null ? event : EVENT_TEXTS.withTime(event, when(at, now))
}

export function bringBack(text: string): string {
  return DELETED.bringBack(short(text))
}

export function historyLabel(text: string): string {
  return DELETED.historyOf(short(text))
}
