/** The label and the handler of a toast's button. */
import type { Controls } from './controls.svelte.ts'
import type { Toast, Action } from '../../view.ts'
import { GENERAL } from '../messages/general.ts'
import { ITEM } from '../messages/items.ts'

/** Null if the toast has no button. */
export function toastLabel({ is }: Toast): string | null {
  if (is === 'unsure') return GENERAL.sendAgain
  if (is === 'renamed') return ITEM.useMine
  return is === 'deleted' || is === 'deleted-done' || is === 'unticked' || is === 'added' || is === 'brought-back' ? GENERAL.undo : null
}

/** `onaction` receives the actions that are not edits of the list. */
export function handleToastAction(toast: Toast, controls: Controls, onaction: (action: Action) => void): void {
  if (toast.is === 'renamed') controls.action({ do: 'rename', name: toast.mine })
  else controls.action(toast.is === 'unsure' ? { do: 'send-again', toast: toast.id } : { do: 'undo', of: toast.id })
  onaction({ do: 'dismiss-toast', toast: toast.id })
}
