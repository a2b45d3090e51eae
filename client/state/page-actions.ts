/** Distinguishes actions on the page from actions on the open list. */
import type { Action } from '../view.ts'

const PAGE_ACTIONS = [
  'create',
  'create-all',
  'add-links',
  'duplicate',
  'open',
  'forget',
  'panel',
  'reload',
  'sign-in',
  'fresh-copy',
  'set-name',
] as const

export type PageAction = Extract<Action, { do: (typeof PAGE_ACTIONS)[number] }>

export function isPageAction(action: Action): action is PageAction {
  return PAGE_ACTIONS.some((one) => one === action.do)
}
