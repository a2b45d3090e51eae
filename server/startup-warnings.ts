/**
 * Finds valid settings that would fail only later, as when a browser first depends on them. The server starts regardless, because
 * everything else works.
 */
import { X509Certificate } from 'node:crypto'
import { existsSync } from 'node:fs'
import { isIP } from 'node:net'
import { join } from 'node:path'
import { originsOf } from './http/static-site.ts'
import { isDatabase } from './keeper/location.ts'
import type { Environment, ServerSettings } from './settings.ts'

/** Returns a sentence for the operator about each such setting. `now` is wall time in milliseconds. */
export function startupWarnings(
  settings: ServerSettings,
  now: number,
  environment: Environment = {},
): readonly string[] {
  return [
    ...pageWarnings(settings),
    ...certificateWarnings(settings, now),
    ...originWarnings(settings),
    ...keepWarnings(settings, environment),
  ]
}

/** A hosting platform's disk rarely outlasts a deployment, so a folder that was meant to be a database loses everything. */
function keepWarnings({ keep }: ServerSettings, { KEEP = '', DATABASE_URL = '' }: Environment): readonly string[] {
  if (keep === undefined || isDatabase(keep)) return []
  if (/^(?:\$\{*[\w. ]+\}*|%\w+%)$/.test(keep)) {
    return [
      `KEEP=${keep} is taken for the name of a folder, because nothing has expanded that variable. Set it in the start command.`,
    ]
  }
  return KEEP.trim() === '' && isDatabase(DATABASE_URL)
    ? [
        'DATABASE_URL is not used, and a folder may not outlast a deployment. To use the database, start with KEEP="$DATABASE_URL".',
      ]
    : []
}

function pageWarnings({ dist }: ServerSettings): readonly string[] {
  if (existsSync(join(dist, 'index.html'))) return []
  return [`This server has no page: ${dist} has no index.html. Run npm run build, or name another folder in DIST.`]
}

function certificateWarnings(settings: ServerSettings, now: number): readonly string[] {
  if (settings.certificate === null || settings.httpsPort === 'off') return []
  const certificate = new X509Certificate(settings.certificate.cert)
  const [from, to] = [Date.parse(certificate.validFrom), Date.parse(certificate.validTo)]
  const host = directHostOf(settings)
  const faults = [
    ...(now < from ? [`is not valid until ${dateOf(from)}`] : []),
    ...(now > to ? [`expired on ${dateOf(to)}`] : []),
    ...(host === null || covers(certificate, host) ? [] : [`is not for ${host}, the host of PUBLIC_URL`]),
  ]
  return faults.map((fault) => `The certificate in TLS_CERT ${fault}. Browsers will warn about it.`)
}

/** The public host name, if browsers reach this server's own https port under it. A proxy has its own certificate. */
function directHostOf({ publicUrl, httpsPort, trustProxy }: ServerSettings): string | null {
  if (publicUrl?.startsWith('https:') !== true || trustProxy > 0) return null
  const { hostname, port } = new URL(publicUrl)
  return Number(port || 443) === httpsPort ? hostname.replaceAll(/[[\]]/g, '') : null
}

/** Browsers ignore the common name, and a wildcard that is only part of a label. */
const AS_BROWSERS = { subject: 'never', partialWildcards: false } as const

const covers = (certificate: X509Certificate, host: string): boolean =>
  (isIP(host) === 0 ? certificate.checkHost(host, AS_BROWSERS) : certificate.checkIP(host)) !== undefined

const dateOf = (time: number): string => new Date(time).toISOString().slice(0, 10)

/** Browsers block mixed content, except from their own computer. */
function originWarnings({ publicUrl, connectTo }: ServerSettings): readonly string[] {
  const [origin] = originsOf(connectTo)
  if (publicUrl?.startsWith('https:') !== true || origin?.startsWith('http:') !== true) return []
  if (/^(?:(?:.+\.)?localhost|127(?:\.\d+){3}|\[::1\])$/.test(new URL(origin).hostname)) return []
  return [`The page at ${publicUrl} cannot connect to ${origin}. SIGNALING_ORIGINS must begin with an https origin.`]
}
