/** Which wishes are about the page, not the list. */
import type { Action } from '../view.ts'

export type PageAction = Extract<
  Action,
  { do: 'create' | 'create-all' | 'open' | 'forget' | 'panel' | 'reload' | 'fresh-copy' | 'call-me' }
>

const OF_PAGE: ReadonlySet<Action['do']> = new Set<PageAction['do']>([
  'create',
  'create-all',
  'open',
  'forget',
  'panel',
  'reload',
  'fresh-copy',
  'call-me',
])

export function isOfPage(action: Action): action is PageAction {
  return OF_PAGE.has(action.do)
}
