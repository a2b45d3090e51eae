/** Handlers for the buttons of notices. */
import { tick } from 'svelte'
import type { Controls } from './controls.svelte.ts'
import type { NoticeAction, ShownNotice } from './notices.ts'
import { conflictTexts } from '../messages/recovery.ts'
import type { Action } from '../../view.ts'

/** `onaction` receives the actions that are not edits of the list. */
export function handleNoticeAction(
  notice: ShownNotice,
  act: NoticeAction,
  controls: Controls,
  onaction: (action: Action) => void,
): void {
  // The page dismisses this one itself.
  if (notice.is === 'keeper-refused') return
  if (notice.is === 'keeper-lost' && notice.keep === 'ask') controls.sheet = 'share'
  else if (notice.is === 'keeper-lost') {
    onaction({ do: 'keep-on-server', on: true, encrypt: notice.keep === 'encrypted' })
  } else if (notice.is === 'force-cluster' || notice.is === 'keeper-stopped') controls.sheet = 'force-cluster'
  else if (notice.is === 'old-changes') controls.sheet = 'old-changes'
  else if (notice.is === 'back') {
    onaction({ do: 'dismiss-device-back' })
    if (act === 'look') void showFirstConflict(controls)
  } else if (act === 'who' || act === 'look') onaction({ do: 'panel', open: true })
  else if (act === 'another-tab') open(location.href.replace(/\/\w+$/, ''), '_blank', 'noopener')
  else if (notice.is === 'sign-in') onaction({ do: 'sign-in', inNewTab: notice.unstored === true })
  else if (act === 'move-lists') location.assign('./')
  // A new tab, because this one may hold edits that are not stored.
  else if (notice.is === 'moved' && act === 'new-address') open(notice.to + location.hash, '_blank', 'noopener')
  else if (act === 'options') controls.sheet = 'share'
  else if (act === 'save') controls.sheet = 'save'
  else if (act === 'by-https') {
    if (notice.is === 'guest' && notice.byHttps !== null) location.assign(notice.byHttps)
    // Open a new tab, because this one may hold the only copy of the list.
    if (notice.is === 'no-majority') open(notice.byHttps, '_blank', 'noopener')
  } else if (act === 'offer-keep') {
    // Share has the choice of encryption, which must come before a Keep can send the link.
    onaction({ do: 'dismiss-notice', notice: notice.is })
    controls.sheet = 'share'
  } else if (act === 'set-name') {
    onaction({ do: 'dismiss-notice', notice: notice.is })
    controls.sheet = 'name'
  } else if (act === 'got-it' || act === 'ok' || act === 'later') onaction({ do: 'dismiss-notice', notice: notice.is })
  else if (act === 'reload' || act === 'fresh-copy' || act === 'end-faults') onaction({ do: act })
}

/**
 * Sends an edit. Also dismisses the name prompt, since a user who starts editing has read it or chosen to ignore it.
 */
export function sendEdit(action: Action, notice: ShownNotice | null, onaction: (action: Action) => void): void {
  if (notice?.is === 'name-prompt' && action.do !== 'caret') onaction({ do: 'dismiss-notice', notice: 'name-prompt' })
  onaction(action)
}

/** Reveals and highlights the first conflict, preferably one of an item, which also gets the focus. */
async function showFirstConflict(controls: Controls): Promise<void> {
  const { offline } = controls
  const item = controls.order.latest.find(({ id }) => offline.conflicts.has(id))
  const conflict = item === undefined ? offline.allConflicts[0] : offline.conflicts.get(item.id)?.[0]
  if (conflict === undefined) return
  // A row hides its conflicts while it is edited.
  controls.finishEditing()
  controls.search = null
  offline.reviewed = conflict.id
  if (item?.done === true) controls.showDone()
  if (item !== undefined) controls.focus(item.id)
  await tick()
  const place = document.querySelector('.reviewed')
  place?.scrollIntoView({ block: 'center' })
  // A read-only list does not render its conflicts.
  if (!place?.querySelector('.decide')) controls.showToast(conflictTexts(conflict, offline.device)[0])
}
