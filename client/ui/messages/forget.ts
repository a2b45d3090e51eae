/** The texts of the question before a list is deleted from this browser. */
import { textsOf } from '../../i18n/language.svelte.ts'
import type { Elsewhere } from '../../view.ts'
import { listUsers, sentences } from './general.ts'
import { isolate } from './user-text.ts'

const FRONT = textsOf('front')
const SERVER_COPY = textsOf('serverCopy')

export function forgetTitle(name: string): string {
  return FRONT.forgetTitle(isolate(name))
}

/** `pending`: how many of this browser's edits are not agreed yet. `fromServer`: the server's copy is deleted too. */
export function forgetWarning(
  { others, onlyHere, serverCopy }: Elsewhere,
  pending: number,
  fromServer = false,
): string {
  if (onlyHere) return FRONT.willBeDeleted
  const people = new Set(others.map((person) => person.id)).size
  const lostEdits = pending > 0 ? FRONT.wouldBeLost(pending) : ''
  const staysOnServer = serverCopy === 'present' && !fromServer
  if (people === 0) {
    if (serverCopy === undefined) return sentences(FRONT.othersKeep, lostEdits)
    return staysOnServer
      ? sentences(SERVER_COPY.removed, SERVER_COPY.stays, lostEdits)
      : sentences(SERVER_COPY.removed, SERVER_COPY.mayBeLast, fromServer ? SERVER_COPY.unseenLost : '')
  }
  const theyKeep = FRONT.theyKeep(listUsers(others), people)
  if (staysOnServer) return sentences(theyKeep, SERVER_COPY.stays, lostEdits)
  return fromServer
    ? sentences(theyKeep, FRONT.whileOpen, SERVER_COPY.unseenLost)
    : sentences(theyKeep, lostEdits || FRONT.whileOpen)
}
