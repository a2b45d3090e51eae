/** What the buttons of the notices do. */
import type { Controls } from './controls.svelte.ts'
import type { NoticeAct, ShownNotice } from './notices.ts'
import type { Action } from '../../view.ts'

/** `onwish` is for wishes that are no edits of the list. */
export function answer(notice: ShownNotice, act: NoticeAct, controls: Controls, onaction: (action: Action) => void): void {
  if (notice.is === 'go-on' || notice.is === 'newcomer') controls.sheet = 'go-on'
  else if (notice.is === 'back') {
    onaction({ do: 'seen-back' })
    if (act === 'look') lookAtConflict(controls)
  } else if (act === 'who' || act === 'look') onaction({ do: 'panel', open: true })
  else if (act === 'another-tab') open(location.href.replace(/\/\w+$/, ''), '_blank', 'noopener')
  else if (act === 'save') controls.sheet = 'save'
  else if (act === 'by-https') {
    if (notice.is === 'guest' && notice.byHttps !== null) location.assign(notice.byHttps)
    // Perhaps only this tab still has the list, so it stays open.
    if (notice.is === 'too-few') open(notice.byHttps, '_blank', 'noopener')
  } else if (act === 'use-my-name') {
    onaction({ do: 'dismiss-notice', notice: notice.is })
    controls.sheet = 'name'
  } else if (act === 'got-it' || act === 'fine' || act === 'later') onaction({ do: 'dismiss-notice', notice: notice.is })
  else if (act === 'reload' || act === 'fresh-copy' || act === 'end-lab') onaction({ do: act })
}

/** Sends an edit of the list. Whoever goes on with the list has read the question for a name, or does not want to answer. */
export function edit(action: Action, notice: ShownNotice | null, onaction: (action: Action) => void): void {
  if (notice?.is === 'opened' && action.do !== 'caret') onaction({ do: 'dismiss-notice', notice: 'opened' })
  onaction(action)
}

/** Goes to the first item of which this browser had another version. */
function lookAtConflict(controls: Controls): void {
  const met = controls.calm.latest.find(({ id }) => controls.apart.conflicts.has(id))
  if (met?.done === true) controls.unfold()
  if (met !== undefined) controls.focus(met.id)
  else document.querySelector('.conflict')?.scrollIntoView({ block: 'center' })
}
