/** Reads the settings of docs/server-reference.md from environment variables. */
import { readFileSync, statSync } from 'node:fs'
import { isIP } from 'node:net'
import { homedir } from 'node:os'
import { isAbsolute, join } from 'node:path'
import { createSecureContext } from 'node:tls'
import { domainToASCII } from 'node:url'
import type { IceServer } from '../shared/signaling.ts'
import { maskSecrets } from '../shared/wire/mask-secrets.ts'
import type { Certificate } from './http/certificate.ts'
import { originsOf } from './http/static-site.ts'
import { DATABASE_ADDRESS, isValidLocation } from './keeper/location.ts'
import { maskMissingPath } from './log.ts'
import { parsePushContact, parsePushHosts, PUSH_HOSTS, type PushSettings } from './signaling/push-hosts.ts'
import { parseOrigins, type RoomOrigins } from './signaling/room-consent.ts'

export interface ServerSettings {
  readonly port: number
  /** Undefined listens on all addresses. */
  readonly host: string | undefined
  readonly dist: string
  readonly stunPort: number | 'off'
  readonly ice: readonly IceServer[]
  readonly httpsPort: number | 'off'
  /** Null makes the server generate a self-signed certificate. */
  readonly certificate: Certificate | null
  /** The folder for the self-signed certificate. */
  readonly certificates: string
  readonly publicUrl: string | undefined
  readonly movedTo: string | undefined
  readonly connectTo: readonly string[]
  /** The pages that may frame this one, as Content-Security-Policy sources. Empty allows none. */
  readonly frameAncestors: readonly string[]
  /** The number of trusted proxies. */
  readonly trustProxy: number
  /** The folder, or the database's address, for lists that users ask this server to keep. */
  readonly keep: string | undefined
  /** Undefined keeps the rooms of the server's own origin and of this computer. */
  readonly keepRooms: RoomOrigins | undefined
  /** After how many days without a visit a room expires. May be Infinity, which is the default. */
  readonly keepRoomsDays: number | undefined
  readonly keepMaxLists: number | undefined
  readonly keepMaxRooms: number | undefined
  readonly keepMaxMb: number | undefined
  readonly keepConnections: number | undefined
  /** Undefined forwards no push messages. */
  readonly push: PushSettings | undefined
  /** The URL of the Redis through which servers behind one address share their rooms. */
  readonly redis: string | undefined
  readonly redisTlsVerify: boolean
}

export type Environment = Readonly<Record<string, string | undefined>>
/** Returns null if the text is invalid. */
type Parse<T> = (text: string) => T | null
/** Undefined if the variable is missing or invalid. */
type Read = <T>(name: string, expected: string, parse: Parse<T>) => T | undefined

const PORT = 'a port from 0 to 65535'
const PORT_OR_OFF = `${PORT}, or "off"`
const STUN = 'up to 8 addresses like stun:stun.example.org:3478'
const TURN = 'up to 8 addresses like turn:turn.example.org:3478?transport=udp'
const REDIS =
  'an address like redis://:password@localhost:6379/0. In a password, percent-encode / ? # % and spaces (%2F %3F %23 %25 %20)'
const ROOM_ORIGINS =
  'origins like https://game.example.org or capacitor://localhost, without a path or wildcard, or "*", or "off"'
const ANCESTORS =
  'origins like https://home.example.org or http://192.168.1.5:8123, without a path or an IPv6 address, or "self", or "*", or only "none"'
const PUSH_SERVICES = 'hosts like push.example.org, *.example.org or push.example.org:8443, without a path, or "off"'
const COUNT = 'from 1 to 999999999, in digits only'
const HOST_AND_PORT = String.raw`(?:[\w.-]{1,253}|\[[\da-fA-F:.]{2,45}\])(?::(\d{1,5}))?`
/** RFC 7064. Browsers refuse to create any connection if a STUN URL has extra parts, such as a transport. */
const STUN_URL = new RegExp(`^stuns?:${HOST_AND_PORT}$`)
/** RFC 7065. */
const TURN_URL = new RegExp(String.raw`^turns?:${HOST_AND_PORT}(?:\?transport=(?:udp|tcp))?$`)
/** A scheme, a wildcard for subdomains, a host and a port. */
const ANCESTOR = /^([a-z][a-z\d+.-]*:\/\/)(\*\.)?([^/\\:@?#]+)(?::(\d+|\*))?\/?$/
/** The hosts that a Content-Security-Policy can name. Browsers ignore a source with any other. */
const POLICY_HOST = /^[a-z\d-]+(?:\.[a-z\d-]+)*$/
/** Firefox warns at five ICE URLs, and each additional one slows down connecting. */
const URLS_MAX = 8

/**
 * `dist` is the default for DIST. If any settings are invalid, returns a message for each that says what is expected.
 */
export function readSettings(
  environment: Environment,
  dist: string,
): ServerSettings | { readonly wrong: readonly string[] } {
  const wrong: string[] = []
  const env = Object.fromEntries(Object.entries(environment).map(([name, text = '']) => [name, bare(text)]))
  /** An empty variable counts as missing. */
  const read = <T>(name: string, expected: string, parse: Parse<T>): T | undefined => {
    const text = env[name] ?? ''
    const value = text === '' ? undefined : parse(text)
    if (value === null) {
      const shown = name === 'REDIS_URL' || name === 'KEEP' ? hostOf(text) : withoutPassword(text)
      wrong.push(
        `${name}=${name === 'DIST' ? maskMissingPath(shown, shown) : maskSecrets(shown)}: expected ${expected}.`,
      )
    }
    return value ?? undefined
  }
  const port = read('PORT', PORT, parsePort) ?? 3_000
  const httpsPort = read('HTTPS_PORT', PORT_OR_OFF, portOrOff) ?? 3_443
  if (port !== 0 && port === httpsPort) {
    wrong.push(`PORT and HTTPS_PORT are both ${port}: expected two different ports.`)
  }
  const stun = read('STUN_URLS', STUN, (text) => iceUrls(text, STUN_URL))
  const turn = read('TURN_URLS', TURN, (text) => iceUrls(text, TURN_URL))
  const [username, credential] = [env['TURN_USERNAME'] ?? '', env['TURN_CREDENTIAL'] ?? '']
  if (turn !== undefined && (username === '' || credential === '')) {
    wrong.push(
      'TURN_URLS: expected TURN_USERNAME and TURN_CREDENTIAL with it, because browsers use no TURN server without them.',
    )
  }
  const settings: ServerSettings = {
    port,
    host: read('HOST', 'a name or an IP address of this computer, without a port', parseHost),
    dist: read('DIST', 'the folder of the built page, with its index.html', parsePageFolder) ?? dist,
    stunPort: read('STUN_PORT', PORT_OR_OFF, portOrOff) ?? port,
    ice: [
      ...(stun === undefined ? [] : [{ urls: stun }]),
      ...(turn === undefined ? [] : [{ urls: turn, username, credential }]),
    ],
    httpsPort,
    certificate: readCertificate(env, wrong),
    certificates:
      read('CERTIFICATES', 'a folder, or "off"', (text) => (isOff(text) ? 'off' : expandHome(text))) ??
      join(home(), '.flotilla'),
    publicUrl: read('PUBLIC_URL', 'the address of the page, like https://example.org/lists/', parsePageUrl),
    movedTo: read('MOVED_TO', 'the new address of the page, like https://lists.example.net/', parsePageUrl),
    connectTo: read('SIGNALING_ORIGINS', 'origins like https://signals.example.org', origins) ?? [],
    frameAncestors: read('FRAME_ANCESTORS', ANCESTORS, parseFrameAncestors) ?? [],
    trustProxy: read('TRUST_PROXY', 'the number of proxies in front of this server, from 0 to 9', parseProxies) ?? 0,
    redis: read('REDIS_URL', REDIS, parseRedisUrl),
    redisTlsVerify: read('REDIS_TLS_VERIFY', '"on" or "off"', parseBoolean) ?? true,
    push: pushSettings(read),
    ...keepSettings(read),
  }
  return wrong.length === 0 ? settings : { wrong }
}

function pushSettings(read: Read): PushSettings | undefined {
  const parseHosts: Parse<readonly string[]> = (text) =>
    parseBoolean(text) === false ? [] : parseBoolean(text) ? PUSH_HOSTS : parsePushHosts(splitList(text).map(bare))
  const hosts = read('PUSH_HOSTS', PUSH_SERVICES, parseHosts) ?? PUSH_HOSTS
  const contact = read('PUSH_CONTACT', 'a mail address, or an https address', parsePushContact)
  return hosts.length === 0 ? undefined : { hosts, contact }
}

function keepSettings(read: Read): Pick<ServerSettings, Extract<keyof ServerSettings, `keep${string}`>> {
  return {
    keep: keeperFolder(read('KEEP', `a folder, "off", or ${DATABASE_ADDRESS}`, parseLocation)),
    keepRooms: read('KEEP_ROOMS', ROOM_ORIGINS, parseRoomOrigins),
    keepRoomsDays: read('KEEP_ROOMS_DAYS', 'a number of days from 1 to 99999, or "forever"', parseDays),
    keepMaxLists: read('KEEP_MAX_LISTS', `a number of lists ${COUNT}`, parseCount),
    keepMaxRooms: read('KEEP_MAX_ROOMS', `a number of rooms ${COUNT}`, parseCount),
    keepMaxMb: read('KEEP_MAX_MB', `a number of megabytes ${COUNT}`, parseCount),
    keepConnections: read(
      'KEEP_CONNECTIONS',
      'a number of connections to the database from 2 to 999',
      parseConnections,
    ),
  }
}

/** Strips surrounding spaces and quotes. Docker's env files leave the quotes in the value. */
function bare(text: string): string {
  return text
    .trim()
    .replace(/^(["'])(.*)\1$/s, '$2')
    .trim()
}

/**
 * Hides everything between the scheme and the last `@`, and password parameters, because error messages end up in logs.
 */
function withoutPassword(address: string): string {
  return address
    .replace(/((?:password|credential|secret|token)=).*/is, '$1…')
    .replace(/^([a-z]+:\/\/|turns?:|stuns?:)?.*@/is, '$1…@')
}

/** Only the scheme and the host. Providers write addresses in many forms, so any other part may be a password. */
function hostOf(text: string): string {
  const [, scheme = '', host = ''] = /^([a-z]+:\/\/)(?:[^?]*@([\w.-]+(?::\d+)?)(?:\/\d*)?$)?/is.exec(text) ?? []
  return `${scheme}…${host === '' ? '' : `@${host}`}`
}

/**
 * An unencoded `/`, `?` or `#` ends the host early, so that the rest of a password would be taken for a database or a
 * parameter.
 */
function parseRedisUrl(text: string): string | null {
  if (!/^rediss?:\/\/[^\s/?#]+(?:\/\d*)?(?:\?[^\s#@]*)?$/.test(text)) return null
  try {
    const { username, password } = new URL(text)
    decodeURIComponent(`${username}:${password}`)
    return text
  } catch {
    return null
  }
}

function parseProxies(text: string): number | null {
  const value = /^\d$/.test(text) ? text : parseBoolean(text)
  return value === null ? null : Number(value)
}

/** Expands a leading `~`, which only a shell would do, and not inside quotes. */
function expandHome(text: string): string {
  return text.replace(/^~(?=\/|$)/, home)
}

const parseLocation: Parse<string> = (text) => (isValidLocation(text) ? expandHome(text) : null)

function parsePort(text: string): number | null {
  return /^\d{1,5}$/.test(text) && Number(text) < 65_536 ? Number(text) : null
}

const isOff = (text: string): boolean => text.toLowerCase() === 'off'
const portOrOff: Parse<number | 'off'> = (text) => (isOff(text) ? 'off' : parsePort(text))

/**
 * Brackets around an IPv6 address are allowed. Whether this computer has the address is not known until the server
 * listens.
 */
function parseHost(text: string): string | null {
  const bare = /^\[(.*)\]$/.exec(text)?.[1] ?? text
  return isIP(bare) !== 0 || /^[a-z0-9_](?:[a-z0-9_.-]*[a-z0-9_.])?$/i.test(bare) ? bare : null
}

function parsePageFolder(text: string): string | null {
  const folder = expandHome(text)
  return statSync(join(folder, 'index.html'), { throwIfNoEntry: false })?.isFile() === true ? folder : null
}

const splitList = (text: string): readonly string[] => text.split(/[\s,]+/).filter((word) => word !== '')

function iceUrls(text: string, syntax: RegExp): readonly string[] | null {
  const urls = splitList(text)
  const isValid = (url: string): boolean => {
    const [, port = '3478'] = syntax.exec(url) ?? [null, '0']
    return Number(port) > 0 && parsePort(port) !== null
  }
  return urls.length > 0 && urls.length <= URLS_MAX && urls.every(isValid) ? urls : null
}

/**
 * Normalizes the page's URL, which is printed and shared: drops a user name and password, and adds a trailing slash.
 * Null if invalid.
 */
function parsePageUrl(text: string): string | null {
  const url = URL.canParse(text) ? new URL(text) : null
  if (url === null || !/^https?:$/.test(url.protocol) || url.search !== '' || url.hash !== '') return null
  return url.origin + url.pathname.replace(/\/?$/, '/')
}

function origins(text: string): readonly string[] | null {
  const all = splitList(text)
  return originsOf(all).length === all.length && !text.includes(';') ? all : null
}

function parseFrameAncestors(text: string): readonly string[] | null {
  // Quotes may be unpaired, because `bare` has taken the outer ones of `'self' 'https://a.example'`.
  const words = splitList(text.toLowerCase()).map((word) => word.replaceAll(/^["']+|["']+$/g, ''))
  if (words.length === 1 && (words[0] === 'none' || parseBoolean(words[0]!) === false)) return []
  const sources = words.map(parseAncestor)
  return sources.length > 0 && sources.every((source) => source !== null) ? sources : null
}

/** Rebuilds the source from its checked parts, so that no other text reaches the policy. */
function parseAncestor(word: string): string | null {
  if (word === 'self') return `'self'`
  if (word === '*') return word
  const [, scheme = '', wildcard = '', name = '', port] = ANCESTOR.exec(word) ?? []
  const host = domainToASCII(name)
  const hasValidPort = port === undefined || port === '*' || parsePort(port) !== null
  if (!POLICY_HOST.test(host) || !hasValidPort) return null
  return `${scheme}${wildcard}${host}${port === undefined ? '' : `:${port}`}`
}

function parseRoomOrigins(text: string): RoomOrigins | null {
  if (parseBoolean(text) === false) return []
  const words = splitList(text).map(bare)
  return words.length === 0 ? null : parseOrigins(words)
}

function parseDays(text: string): number | null {
  if (text.toLowerCase() === 'forever') return Infinity
  return /^[1-9]\d{0,4}$/.test(text) ? Number(text) : null
}

const parseCount: Parse<number> = (text) => (/^[1-9]\d{0,8}$/.test(text) ? Number(text) : null)
const parseConnections: Parse<number> = (text) => (/^(?:[2-9]|[1-9]\d{1,2})$/.test(text) ? Number(text) : null)

function parseBoolean(text: string): boolean | null {
  if (/^(?:1|true|yes|on)$/i.test(text)) return true
  return /^(?:0|false|no|off)$/i.test(text) ? false : null
}

/** Reads TLS_CERT and TLS_KEY. Null if they are unset or invalid. */
function readCertificate({ TLS_CERT = '', TLS_KEY = '' }: Environment, wrong: string[]): Certificate | null {
  if (TLS_CERT === '' && TLS_KEY === '') return null
  if (TLS_CERT === '' || TLS_KEY === '') {
    wrong.push('TLS_CERT, TLS_KEY: expected both or neither.')
    return null
  }
  try {
    const own = { cert: readFileSync(expandHome(TLS_CERT), 'utf8'), key: readFileSync(expandHome(TLS_KEY), 'utf8') }
    createSecureContext(own)
    return own
  } catch (error) {
    // Hosting dashboards invite pasting the key itself, and the error would repeat it.
    if (`${TLS_CERT}${TLS_KEY}`.includes('-----BEGIN')) {
      wrong.push('TLS_CERT, TLS_KEY: expected the names of PEM files, not their contents.')
    } else {
      const message = `TLS_CERT=${TLS_CERT}, TLS_KEY=${TLS_KEY}: expected a certificate and its key as PEM files (${messageOf(error)}).`
      wrong.push(maskMissingPath(maskMissingPath(message, TLS_CERT), TLS_KEY))
    }
    return null
  }
}

function keeperFolder(folder = join(home(), '.flotilla', 'lists')): string | undefined {
  return isOff(folder) ? undefined : folder
}

const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error))

/** The home folder. A user without one gets an unwritable path, so the certificate is not stored. */
function home(): string {
  try {
    const folder = homedir()
    return isAbsolute(folder) ? folder : '/nonexistent'
  } catch {
    return '/nonexistent'
  }
}
