/** Reads and writes the share link of a room. Its secret is in the fragment, which browsers never send to a server. */
import { isSecret } from '../../shared/wire/share-link.ts'

export interface RoomLink {
  /** What comes before the `#`. Empty if the link names no page. */
  readonly page: string
  /** Null asks for a new room. */
  readonly secret: string | null
  /**
   * The parts of a hash router's route before and after the secret. Both are empty if the secret is the whole fragment.
   */
  readonly route: readonly [before: string, after: string]
}

/** Tells an address without `#` from a bare secret that was cut short. */
const ADDRESS = /^(?:[a-z][\w+.-]*:\/|\.{0,2}\/|\?)/i
const HASH_ROUTE = /^!?\//

/**
 * Reads a bare secret, or an address whose fragment is empty, a secret, or a route that has a secret or ends in `/`.
 * Otherwise null. Throws unless `given` is a string.
 */
export function parseLink(given: string): RoomLink | null {
  const link = linkText(given)
  const at = link.indexOf('#')
  if (at < 0 && ADDRESS.test(link)) return { page: link, secret: null, route: ['', ''] }
  const [page, fragment] = [link.slice(0, Math.max(at, 0)), link.slice(at + 1)]
  if (fragment === '' || isSecret(fragment)) return { page, secret: fragment || null, route: ['', ''] }
  if (!HASH_ROUTE.test(fragment)) return null
  // The route's query is not searched, because a token in it may look like a secret.
  const [path = ''] = fragment.split(/[?#]/)
  const secret = path.split('/').findLast(isSecret) ?? null
  if (secret === null && !path.endsWith('/')) return null
  const start = secret === null ? path.length : path.lastIndexOf(secret)
  return { page, secret, route: [fragment.slice(0, start), fragment.slice(start + (secret?.length ?? 0))] }
}

/** Drops the whitespace around a pasted link. Plain JavaScript may pass a `URL`, or the record that holds the link. */
export function linkText(link: unknown): string {
  if (typeof link !== 'string') throw linkError('`link` must be a text, such as room.link or url.href.')
  // An empty link would create a room.
  return link.trim() || link
}

/** Apps recognize a malformed link by this error's `code`. */
export const linkError = (message: string): Error => Object.assign(new Error(message), { code: 'link' })

/** For the functions that only make sense for an existing room. */
export function requireSecret(secret: string | null, caller: string): string {
  if (secret === null) throw linkError(`${caller} needs the \`link\` of a room, or its secret.`)
  return secret
}

/** `page` must be absolute. */
export function formatRoomLink({ page, route: [before, after] }: RoomLink, secret: string): string {
  return new URL(`#${before}${secret}${after}`, page).href
}
