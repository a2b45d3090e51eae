/** The share dialog's statement on who can read a list. */
import { textsOf } from '../../i18n/language.svelte.ts'
import type { Elsewhere, ServerCopy } from '../../view.ts'
import { GENERAL, sentences } from './general.ts'

const SERVER = textsOf('server')
const SERVER_COPY = textsOf('serverCopy')

/** `onServer` is null if the server keeps no lists, and undefined if the list is not open. */
export function whoCanRead(serverCopy: Elsewhere['serverCopy'], onServer: ServerCopy | null | undefined): string {
  const isKeptNow = onServer?.is !== undefined && !['off', 'lost', 'unreachable'].includes(onServer.is)
  // The keeper's status, shown right below, says that the operator can read the list.
  if (isKeptNow) return SERVER.link
  if (serverCopy === 'present' && onServer === undefined) {
    return sentences(SERVER.link, SERVER.keeps + GENERAL.stop, SERVER.keepsHelp)
  }
  if (serverCopy !== undefined) return sentences(SERVER.link, SERVER_COPY.wasKept)
  return onServer === null ? GENERAL.whoeverHasTheLink : sentences(SERVER.link, SERVER_COPY.unlessKept)
}
