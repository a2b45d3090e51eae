/** UI texts about deleted items. */
import { textsOf } from '../../i18n/language.svelte.ts'
import type { DeletedItem, Millis } from '../../view.ts'
import { short, when, authorName } from './general.ts'

export const DELETED = textsOf('deleted')
const EVENT_TEXTS = textsOf('events')

/** Equals `LIMITS.tombstones`, which the UI may not import. */
const DELETED_MAX = 1_000

export const deletedLimitText = (): string => DELETED.limit(DELETED_MAX)

/** "Ben deleted this, yesterday" */
export function deletedByText({ by, at }: Pick<DeletedItem, 'by' | 'at'>, now: Millis): string {
  const event = EVENT_TEXTS.didThis(authorName(by), 'deleted')
  return at === null ? event : EVENT_TEXTS.withTime(event, when(at, now))
}

export function restoreLabel(text: string): string {
  return DELETED.restoreOf(short(text))
}

export function historyLabel(text: string): string {
  return DELETED.historyOf(short(text))
}
