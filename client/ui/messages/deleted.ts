/** UI texts about deleted items. */
import { textsOf } from '../../i18n/language.svelte.ts'
import { short } from './general.ts'

export const DELETED = textsOf('deleted')

/** Equals `LIMITS.tombstones`, which the UI may not import. */
const DELETED_MAX = 1_000

export const deletedLimitText = (): string => DELETED.limit(DELETED_MAX)

export function restoreLabel(text: string): string {
  return DELETED.restoreOf(short(text))
}

export function historyLabel(text: string): string {
  return DELETED.historyOf(short(text))
}
