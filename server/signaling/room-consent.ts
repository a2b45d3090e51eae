/** Decides for which connections the server keeps new rooms (K51). */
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

/** Null unless every word is an http or https origin, or `*`. A trailing slash is allowed, but no path or wildcard. */
export function parseOrigins(words: readonly string[]): RoomOrigins | null {
  const urls = words.filter((word) => word !== '*').map(urlOf)
  const origins = urls.flatMap((url) => (url !== null && url.href === `${url.origin}/` ? [url.origin] : []))
  if (origins.length < urls.length || origins.some((origin) => origin.includes('*'))) return null
  return words.includes('*') ? '*' : origins
}

/** `headers` are those of the handshake, and `peer` is the remote address of its TCP connection. */
export function roomAccess(consent: RoomConsent, headers: IncomingHttpHeaders, peer: string): RoomAccess {
  const { keepRooms } = consent
  const isLocal = isFromThisComputer(consent, headers, peer)
  const isOwn = (origin: string): boolean => isOwnOrigin(consent, headers, origin)
  // Node sends no Origin, and neither does a page that polls its own server. Both count as the server's own origin.
  const { origin } = headers
  const isAllowed =
    keepRooms === undefined
      ? isLocal || origin === undefined || isOwn(origin)
      : keepRooms === '*' || (origin === undefined ? keepRooms.some(isOwn) : keepRooms.includes(origin))
  if (!isAllowed) return 'refused'
  return isLocal ? 'unlimited' : 'limited'
}

/** Ignores the scheme of a Host, because a proxy may have ended TLS. */
function isOwnOrigin({ publicUrl, trustProxy }: RoomConsent, headers: IncomingHttpHeaders, origin: string): boolean {
  const forwarded = Number(trustProxy) > 0 ? String(headers['x-forwarded-host'] ?? '').split(',') : []
  const own = [hostOf(headers), ...forwarded].map((host) => `${urlOf(origin)?.protocol}//${host.trim()}`)
  return [...own, publicUrl ?? ''].some((address) => urlOf(address)?.origin === origin)
}

/**
 * A proxy on this computer connects over loopback too, so any sign of one counts against the connection. A bare nginx
 * adds no header and rewrites Host, but it sends `Connection: upgrade` or `close`, which no browser does.
 */
function isFromThisComputer(consent: RoomConsent, headers: IncomingHttpHeaders, peer: string): boolean {
  if (Number(consent.trustProxy) > 0 || hasForwardingHeader(headers) || !isLoopback(peer)) return false
  if (/^(?:upgrade|close)$/.test(headers.connection ?? '')) return false
  return [`http://${hostOf(headers)}`, headers.origin, consent.publicUrl].every(
    (address) => address === undefined || LOOPBACK_HOST.test(urlOf(address)?.hostname ?? ''),
  )
}

const LOOPBACK_HOST = /^(?:(?:.+\.)?localhost|127(?:\.\d+){3}|\[::1\])$/

/** HTTP/2, which Vite uses for https, has no Host header. */
const hostOf = (headers: IncomingHttpHeaders): string => String(headers.host ?? headers[':authority'] ?? '')

const urlOf = (text: string): URL | null => (/^\s*https?:\/\//i.test(text) && URL.canParse(text) ? new URL(text) : null)
