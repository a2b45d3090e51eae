/** The same list at other addresses: for other devices, where a localhost link does not work, and for this computer. */
import { reminder } from '../messages/front.ts'
import { WORDS } from '../messages/general.ts'

const LOCAL = /^(?:localhost|127\.[\d.]+|\[::1\])$/

const isLocal = (link: string): boolean => LOCAL.test(new URL(link).hostname)

/** The best link first. Empty if only this computer can reach the server. Only the server knows its addresses. */
export async function phoneLinks(link: string): Promise<readonly string[]> {
  if (!isLocal(link)) return [link]
  return (await knownLinks(link)).filter((other) => !isLocal(other))
}

/**
 * Links to the same list at other addresses of this computer. Browsers keep the lists of each address apart, so the list may be stored
 * there. Empty if the server runs on another computer. Pages by http store nothing, except at localhost.
 */
export async function linksHere(link: string): Promise<readonly string[]> {
  const others = (await knownLinks(link)).filter((other) => new URL(other).origin !== new URL(link).origin)
  const stored = others.filter((other) => isLocal(other) || other.startsWith('https:'))
  return stored.toSorted((a, b) => Number(isLocal(b)) - Number(isLocal(a)))
}

/** The link with each address that the server names. It names them only to pages on its own computer, and learns no secret. */
async function knownLinks(link: string): Promise<readonly string[]> {
  try {
    const { addresses } = (await (await fetch('./addresses')).json()) as { readonly addresses: readonly string[] }
    return addresses.map((address) => new URL(address).href + new URL(link).hash)
  } catch {
    // The server does not answer, or the page is hosted elsewhere.
    return []
  }
}

/** True for names and addresses of a home network. Their certificate was made by the computer itself, so browsers warn. */
export function willWarn(link: string): boolean {
  const { protocol, hostname } = new URL(link)
  return protocol === 'https:' && isAtHome(hostname)
}

/** What to send to people who have the list, so that they open it. At localhost, they know it by another address. */
export async function reminderOf(link: string): Promise<string> {
  const [best = link] = await phoneLinks(link)
  return reminder(linkMessage(best))
}

/** The link as a message. Whoever gets it reads what to press when the browser warns. */
export function linkMessage(link: string): string {
  return willWarn(link) ? `${link}\n${WORDS.pressToOpen}` : link
}

const isAtHome = (hostname: string): boolean => hostname.endsWith('.local') || /^[\d.]+$|^\[/.test(hostname)
