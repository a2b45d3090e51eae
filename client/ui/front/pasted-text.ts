/** Tells the lines of a list from share links, in a text that is pasted or dropped on the front page. */
import type { FoundLinks } from '../../view.ts'

const WEB_ADDRESS = /https?:\/\/\S+/gi
/** Most of a secret, without its address. Unlike a hashtag or an order number, it mixes cases as words do not. */
const BARE_FRAGMENT = /#(?=[\w-]{16})(?=[\w-]*[a-z])[\w-]*(?:[A-Z][A-Z\d]|\d[A-Z])/
/** A mail filter has wrapped a link that was already encoded. */
const NESTED_FRAGMENT = /%(?:25)+23[\w-]{22}/
/** The start of a secret at another address of the site. Unlike a page's anchor, it does not read like words. */
const PARTIAL_SECRET = /\/#(?=[\w-]{8})(?=[\w-]*[a-z])[\w-]*(?:[A-Z][A-Z\d]|\d[A-Z])/

/** `found`: the links in `text`. `host` is this page's. Other web addresses are ordinary text. */
export function isLinesOfList(text: string, found: FoundLinks, { host }: { readonly host: string }): boolean {
  if (!text.trim().includes('\n') || found.damaged.length > 0) return false
  // Another site's anchor and the lines below it can add up to a secret. The preview offers both readings.
  if (found.links.some(({ secret }) => text.includes(secret) || text.includes(host))) return false
  return (
    !BARE_FRAGMENT.test(text.replaceAll(WEB_ADDRESS, '')) && !NESTED_FRAGMENT.test(text) && !PARTIAL_SECRET.test(text)
  )
}
