/**
 * Finds the site's new address after a move to another origin, where the lists stored in this browser are not visible.
 */

/** The address in the server's `MOVED_TO` setting. Null if there is none, or if this page is already at that origin. */
export function announcedAddress(): string | null {
  return atOtherOrigin(document.querySelector<HTMLMetaElement>('meta[name=moved]')?.content ?? '')
}

/**
 * The address of the Flotilla page to which this one redirects. Only the service worker may follow a redirect to
 * another origin.
 */
export async function redirectedAddress(): Promise<string | null> {
  if (!navigator.serviceWorker?.controller) return null
  const response = await fetch('./moved', { redirect: 'manual' }).catch(() => null)
  return response?.ok === true ? atOtherOrigin(await response.text()) : null
}

/** The new address, if any. Sends a request only if the service worker has marked its cached page as stale. */
export async function newAddress(): Promise<string | null> {
  const stale = await globalThis.caches?.match('./stale').catch(() => undefined)
  return announcedAddress() ?? (stale === undefined ? null : redirectedAddress())
}

const atOtherOrigin = (address: string): string | null =>
  /^https?:\/\/\S+$/.test(address) && !address.startsWith(`${location.origin}/`) ? address : null
