/**
 * Sends the user to a proxy's sign-in page and back to the list. A redirect would carry the URL's fragment, and with it
 * the secret, to that page, so the fragment waits in sessionStorage.
 */
import { read, write } from '../storage/web-storage.ts'

/** With this query, the service worker waits for the server's answer. */
const QUERY = '?sign-in'
const KEY = 'flotilla-return'

/**
 * `inNewTab`: this page must stay open, because it holds edits that are not stored. It reconnects by itself afterwards.
 */
export function goToSignIn(inNewTab: boolean): void {
  if (inNewTab) return void open(`./${QUERY}`, '_blank', 'noopener')
  write('sessionStorage', KEY, location.hash)
  location.assign(`./${QUERY}`)
}

/** Restores the URL from before the sign-in. Call it before the URL is read. */
export function returnFromSignIn(): void {
  const fragment = read('sessionStorage', KEY)
  if (fragment === null && location.search !== QUERY) return
  write('sessionStorage', KEY, null)
  history.replaceState(null, '', location.pathname + (location.hash || (fragment ?? '')))
}
