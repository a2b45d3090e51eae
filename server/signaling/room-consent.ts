/** Decides for which connections the server keeps new rooms (K51), and which origins are the app's. */
import type { IncomingHttpHeaders } from 'node:http'
import { hasForwardingHeader, isLoopback } from '../ip-address.ts'

/** `unlimited`: the connection comes from this computer, so the number and rate of new rooms are not limited. */
export type RoomAccess = 'refused' | 'limited' | 'unlimited'

/** The origins whose rooms are kept, normalized by `parseOrigins`. */
export type RoomOrigins = readonly string[] | '*'

export interface RoomConsent {
  /** Undefined allows the server's own origin and this computer. */
  readonly keepRooms?: RoomOrigins | undefined
  readonly publicUrl?: string | undefined
  readonly trustProxy: boolean | number
}

/** The origin of a page on disk, if its browser tells. Chromium sends `null` by default, like any sandboxed frame. */
const DISK = 'file://'

/** Null unless every word is `scheme://host`, `file://` or `*`. A trailing slash is allowed, but no path or wildcard. */
export function parseOrigins(words: readonly string[]): RoomOrigins | null {
  const origins = words.filter((word) => word !== '*').map(parseOrigin)
  if (!origins.every((origin) => origin !== null)) return null
  return words.includes('*') ? '*' : origins
}

/** `URL.origin` would not do, because it is "null" for the schemes of app shells. */
function parseOrigin(word: string): string | null {
  if (!word.includes('://') || !URL.canParse(word)) return null
  const { protocol, host, href } = new URL(word)
  const origin = `${protocol}//${host}`
  const isOrigin = (host !== '' || origin === DISK) && (href === origin || href === `${origin}/`)
  return isOrigin && !host.includes('*') ? origin.toLowerCase() : null
}

/** `headers` are those of the handshake, and `peer` is the remote address of its TCP connection. */
export function roomAccess(consent: RoomConsent, headers: IncomingHttpHeaders, peer: string): RoomAccess {
  const { keepRooms } = consent
  const isLocal = isFromThisComputer(consent, headers, peer)
  // Node sends no Origin, and neither does a page that polls its own server, whose name a proxy may have replaced.
  const { origin } = headers
  const isAllowed =
    keepRooms === undefined
      ? isLocal || origin === undefined || isOwnOrigin(consent, headers, origin)
      : keepRooms === '*' || (origin === undefined ? keepRooms.length > 0 : isListed(keepRooms, origin))
  if (!isAllowed) return 'refused'
  return isLocal ? 'unlimited' : 'limited'
}

/**
 * True for the server's own origin, one that `keepRooms` names, and a client that sends none. Neither `*` nor `null`
 * names an origin, because any site would pass (K69b).
 */
export function isAppOrigin(consent: RoomConsent, headers: IncomingHttpHeaders): boolean {
  const [{ origin }, { keepRooms = '*' }] = [headers, consent]
  if (origin === undefined || isOwnOrigin(consent, headers, origin)) return true
  return keepRooms !== '*' && origin !== 'null' && isListed(keepRooms, origin)
}

/** An operator who names pages on disk must allow `null`, or hardly any browser would pass. */
const isListed = (origins: readonly string[], origin: string): boolean =>
  origins.includes(origin === 'null' ? DISK : origin.toLowerCase())

/** Ignores the scheme of a Host, because a proxy may have ended TLS. */
function isOwnOrigin({ publicUrl, trustProxy }: RoomConsent, headers: IncomingHttpHeaders, origin: string): boolean {
  const forwardedHosts = Number(trustProxy) > 0 ? String(headers['x-forwarded-host'] ?? '').split(',') : []
  const ownOrigins = [hostOf(headers), ...forwardedHosts].map((host) => `${urlOf(origin)?.protocol}//${host.trim()}`)
  return [...ownOrigins, publicUrl ?? ''].some((address) => urlOf(address)?.origin === origin)
}

/**
 * A proxy on this computer connects over loopback too, so any sign of one counts against the connection. A bare nginx
 * adds no header and rewrites Host, but it sends `Connection: upgrade` or `close`, which no browser does.
 */
function isFromThisComputer(consent: RoomConsent, headers: IncomingHttpHeaders, peer: string): boolean {
  if (Number(consent.trustProxy) > 0 || hasForwardingHeader(headers) || !isLoopback(peer)) return false
  if (/^(?:upgrade|close)$/.test(headers.connection ?? '')) return false
  const origin = headers.origin === DISK ? undefined : headers.origin
  return [`http://${hostOf(headers)}`, origin, consent.publicUrl].every(
    (address) => address === undefined || LOOPBACK_HOST.test(urlOf(address)?.hostname ?? ''),
  )
}

const LOOPBACK_HOST = /^(?:(?:.+\.)?localhost|127(?:\.\d+){3}|\[::1\])$/

/** HTTP/2, which Vite uses for https, has no Host header. */
const hostOf = (headers: IncomingHttpHeaders): string => String(headers.host ?? headers[':authority'] ?? '')

const urlOf = (text: string): URL | null => (/^\s*https?:\/\//i.test(text) && URL.canParse(text) ? new URL(text) : null)
