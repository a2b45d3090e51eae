/**
 * Share links to the same list at the server's other addresses, mainly for other devices, where a localhost link does
 * not work.
 */
import { reminder } from '../messages/front.ts'
import { GENERAL } from '../messages/general.ts'

const LOCAL = /^(?:localhost|127\.[\d.]+|\[::1\])$/
/** Share has no link to offer until the server has answered. */
const ADDRESSES_TIMEOUT_MS = 5_000

const isLocal = (link: string): boolean => LOCAL.test(new URL(link).hostname)

/** Links that work from other devices, best first. Empty if only this computer can reach the server. */
export async function phoneLinks(link: string): Promise<readonly string[]> {
  if (!isLocal(link)) return [link]
  return (await knownLinks(link)).filter((other) => !isLocal(other))
}

/**
 * Links to the same list at this computer's other origins. Browser storage is per origin, so the list may be stored
 * there. Empty if the server runs on another computer. Plain http origins other than localhost are left out, because
 * they store nothing.
 */
export async function linksAtOtherOrigins(link: string): Promise<readonly string[]> {
  const others = (await knownLinks(link)).filter((other) => new URL(other).origin !== new URL(link).origin)
  const stored = others.filter((other) => isLocal(other) || other.startsWith('https:'))
  return stored.toSorted((a, b) => Number(isLocal(b)) - Number(isLocal(a)))
}

/**
 * The link at each address that the server reports. The server reports them only to pages on its own computer, and
 * never sees the secret.
 */
async function knownLinks(link: string): Promise<readonly string[]> {
  try {
    const response = await fetch('./addresses', { signal: AbortSignal.timeout(ADDRESSES_TIMEOUT_MS) })
    const { addresses } = (await response.json()) as { readonly addresses: readonly string[] }
    return addresses.map((address) => new URL(address).href + new URL(link).hash)
  } catch {
    // The server is unreachable, or the page is hosted elsewhere.
    return []
  }
}

/** True for https links to a home network name or an IP address. Their certificate is self-signed, so browsers warn. */
export function willWarn(link: string): boolean {
  const { protocol, hostname } = new URL(link)
  return protocol === 'https:' && isHomeNetwork(hostname)
}

/** A message that asks other members to open the list. On localhost, it uses an address that they can reach. */
export async function reminderOf(link: string): Promise<string> {
  const [best = link] = await phoneLinks(link)
  return reminder(linkMessage(best))
}

/** The link as a message, with instructions for the certificate warning if there will be one. */
export function linkMessage(link: string): string {
  return willWarn(link) ? `${link}\n${GENERAL.certificateWarningInMessage}` : link
}

const isHomeNetwork = (hostname: string): boolean => hostname.endsWith('.local') || /^[\d.]+$|^\[/.test(hostname)
