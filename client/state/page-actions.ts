/** Distinguishes actions on the page from actions on the open list. */
import type { Action } from '../view.ts'

export type PageAction = Extract<
  Action,
  { do: 'create' | 'create-all' | 'open' | 'forget' | 'panel' | 'reload' | 'sign-in' | 'fresh-copy' | 'set-name' }
>

const PAGE_ACTIONS: ReadonlySet<Action['do']> = new Set<PageAction['do']>([
  'create',
  'create-all',
  'open',
  'forget',
  'panel',
  'reload',
  'sign-in',
  'fresh-copy',
  'set-name',
])

export function isPageAction(action: Action): action is PageAction {
  return PAGE_ACTIONS.has(action.do)
}
