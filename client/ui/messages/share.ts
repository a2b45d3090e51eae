/** The share dialog's statements on who can read a list. */
import { textsOf } from '../../i18n/language.svelte.ts'
import type { Elsewhere, Privacy, ServerCopy } from '../../view.ts'
import { GENERAL, sentences } from './general.ts'

const SERVER = textsOf('server')
const SERVER_COPY = textsOf('serverCopy')

/** `onServer` is null if the server keeps no lists, and undefined if the list is not open. */
export function whoCanRead(
  serverCopy: Elsewhere['serverCopy'],
  onServer: ServerCopy | null | undefined,
  privacy: Privacy = {},
): string {
  const isKeptNow = onServer?.is !== undefined && !['off', 'lost', 'unreachable'].includes(onServer.is)
  // The keeper's status, shown in the same dialog, says whether the operator can read the list.
  if (isKeptNow) return SERVER.link
  if (serverCopy === 'present' && onServer === undefined) {
    return sentences(SERVER.link, keptTitle(privacy) + GENERAL.stop, SERVER.keepsHelp, privacyText(privacy))
  }
  const wasReadable = privacy.isLinkKnown === true || (serverCopy !== undefined && privacy.isEncrypted !== true)
  if (wasReadable) return sentences(SERVER.link, SERVER_COPY.wasKept)
  if (privacy.isUnverified === true || onServer?.onlyEncrypted === true) return SERVER.link
  return onServer === null ? GENERAL.whoeverHasTheLink : sentences(SERVER.link, SERVER_COPY.unlessKept)
}

export function keptTitle({ isEncrypted }: Privacy): string {
  return isEncrypted === true ? SERVER.keepsEncrypted : SERVER.keeps
}

/** Whether the operator can read a kept list. `promise` is the text for a list that is private. */
export function privacyText(
  { isEncrypted, isLinkKnown, isUnverified }: Privacy,
  promise: string = SERVER.cannotRead,
): string {
  if (isEncrypted !== true) return SERVER.canRead
  if (isLinkKnown === true) return SERVER.linkKnown
  return isUnverified === true ? SERVER.storedEncrypted : promise
}
