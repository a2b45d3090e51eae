/** Reads the settings of docs/running.md from environment variables. */
import { readFileSync, statSync } from 'node:fs'
import { isIP } from 'node:net'
import { homedir } from 'node:os'
import { isAbsolute, join } from 'node:path'
import { createSecureContext } from 'node:tls'
import type { IceServer } from '../shared/signaling.ts'
import type { Certificate } from './http/certificate.ts'
import { originsOf } from './http/static-site.ts'

export interface ServerSettings {
  readonly port: number
  /** Undefined: all addresses. */
  readonly host: string | undefined
  readonly dist: string
  readonly stunPort: number | 'off'
  readonly ice: readonly IceServer[]
  readonly httpsPort: number | 'off'
  /** Null: the server makes one. */
  readonly certificate: Certificate | null
  /** The folder for the certificate that the server makes. */
  readonly certificates: string
  readonly publicUrl: string | undefined
  readonly connectTo: readonly string[]
  readonly trustProxy: boolean
  /** The folder for lists that people ask this server to keep. */
  readonly keep: string | undefined
  /** Redis, over which servers behind one address find each other. */
  readonly redis: string | undefined
}

type Environment = Readonly<Record<string, string | undefined>>
/** Null if the text is not valid. */
type Parse<T> = (text: string) => T | null

const PORT = 'a port from 0 to 65535'
const PORT_OR_OFF = `${PORT}, or "off"`
const STUN = 'up to 8 addresses like stun:stun.example.org:3478'
const TURN = 'up to 8 addresses like turn:turn.example.org:3478?transport=udp'
const HOST_AND_PORT = String.raw`(?:[\w.-]{1,253}|\[[\da-fA-F:.]{2,45}\])(?::(\d{1,5}))?`
/** RFC 7064. Browsers open no connection at all if an address has anything else, such as a transport. */
const STUN_URL = new RegExp(`^stuns?:${HOST_AND_PORT}$`)
/** RFC 7065. */
const TURN_URL = new RegExp(String.raw`^turns?:${HOST_AND_PORT}(?:\?transport=(?:udp|tcp))?$`)
/** Firefox warns about five, and every further one delays a connection. */
const URLS_MAX = 8

/** `dist`: the folder of the page unless DIST names one. If settings are wrong, a sentence for each says what is expected. */
export function readSettings(given: Environment, dist: string): ServerSettings | { readonly wrong: readonly string[] } {
  const wrong: string[] = []
  const env = Object.fromEntries(Object.entries(given).map(([name, text = '']) => [name, bare(text)]))
  /** An empty variable counts as missing. */
  const read = <T>(name: string, expected: string, parse: Parse<T>): T | undefined => {
    const text = env[name] ?? ''
    const value = text === '' ? undefined : parse(text)
    if (value === null) wrong.push(`${name}=${withoutPassword(text)}: expected ${expected}.`)
    return value ?? undefined
  }
  const port = read('PORT', PORT, portIn) ?? 3_000
  const httpsPort = read('HTTPS_PORT', PORT_OR_OFF, portOrOff) ?? 3_443
  if (port !== 0 && port === httpsPort) wrong.push(`PORT and HTTPS_PORT are both ${port}: expected two different ports.`)
  const stun = read('STUN_URLS', STUN, (text) => iceUrls(text, STUN_URL))
  const turn = read('TURN_URLS', TURN, (text) => iceUrls(text, TURN_URL))
  const [username, credential] = [env['TURN_USERNAME'] ?? '', env['TURN_CREDENTIAL'] ?? '']
  if (turn !== undefined && (username === '' || credential === ''))
    wrong.push('TURN_URLS: expected TURN_USERNAME and TURN_CREDENTIAL with it, because browsers use no TURN server without them.')
  const settings: ServerSettings = {
    port,
    host: read('HOST', 'a name or an IP address of this computer, without a port', hostIn),
    dist: read('DIST', 'the folder of the built page, with its index.html', folderOfPage) ?? dist,
    stunPort: read('STUN_PORT', PORT_OR_OFF, portOrOff) ?? port,
    ice: [...(stun === undefined ? [] : [{ urls: stun }]), ...(turn === undefined ? [] : [{ urls: turn, username, credential }])],
    httpsPort,
    certificate: readCertificate(env, wrong),
    certificates: read('CERTIFICATES', 'a folder, or "off"', (text) => (isOff(text) ? 'off' : folderIn(text))) ?? join(home(), '.flotilla'),
    publicUrl: read('PUBLIC_URL', 'the address of the page, like https://example.org/lists/', addressOfPage),
    connectTo: read('SIGNALING_ORIGINS', 'origins like https://signals.example.org', origins) ?? [],
    trustProxy: read('TRUST_PROXY', '1 or 0', oneOrZero) ?? false,
    redis: read('REDIS_URL', 'an address like redis://localhost:6379', addressOfRedis),
    keep: keepIn(read('KEEP', 'a folder, or "off"', folderIn)),
  }
  return wrong.length === 0 ? settings : { wrong }
}

/** Without the spaces around it, and without quotes, which an env file of Docker leaves there. */
function bare(text: string): string {
  return text
    .trim()
    .replace(/^(["'])(.*)\1$/s, '$2')
    .trim()
}

/** A log is read by more people than a password is for. */
function withoutPassword(address: string): string {
  return address.replace(/:[^:@/\s]*@/, ':…@')
}

function addressOfRedis(text: string): string | null {
  return /^rediss?:\/\/\S+$/.test(text) && URL.canParse(text) ? text : null
}

/** Only a shell replaces `~`, and not between quotes. */
function folderIn(text: string): string {
  return text.replace(/^~(?=\/|$)/, home)
}

function portIn(text: string): number | null {
  return /^\d{1,5}$/.test(text) && Number(text) < 65_536 ? Number(text) : null
}

const isOff = (text: string): boolean => text.toLowerCase() === 'off'
const portOrOff: Parse<number | 'off'> = (text) => (isOff(text) ? 'off' : portIn(text))

/** Brackets around an IPv6 address are allowed. Whether this computer has the address turns out when the server listens. */
function hostIn(text: string): string | null {
  const bare = /^\[(.*)\]$/.exec(text)?.[1] ?? text
  return isIP(bare) !== 0 || /^[a-z0-9_](?:[a-z0-9_.-]*[a-z0-9_.])?$/i.test(bare) ? bare : null
}

function folderOfPage(text: string): string | null {
  const folder = folderIn(text)
  return statSync(join(folder, 'index.html'), { throwIfNoEntry: false })?.isFile() === true ? folder : null
}

const words = (text: string): readonly string[] => text.split(/[\s,]+/).filter((word) => word !== '')

function iceUrls(text: string, syntax: RegExp): readonly string[] | null {
  const urls = words(text)
  const isValid = (url: string): boolean => {
    const [, port = '3478'] = syntax.exec(url) ?? [null, '0']
    return Number(port) > 0 && portIn(port) !== null
  }
  return urls.length > 0 && urls.length <= URLS_MAX && urls.every(isValid) ? urls : null
}

/** In the normal form of URL, with a slash at the end. */
function addressOfPage(text: string): string | null {
  const url = URL.canParse(text) ? new URL(text) : null
  if (url === null || !/^https?:$/.test(url.protocol) || url.search !== '' || url.hash !== '') return null
  return url.href.endsWith('/') ? url.href : `${url.href}/`
}

function origins(text: string): readonly string[] | null {
  const all = words(text)
  return originsOf(all).length === all.length && !text.includes(';') ? all : null
}

function oneOrZero(text: string): boolean | null {
  if (/^(?:1|true|yes|on)$/i.test(text)) return true
  return /^(?:0|false|no|off)$/i.test(text) ? false : null
}

/** Null if none is named. */
function readCertificate({ TLS_CERT = '', TLS_KEY = '' }: Environment, wrong: string[]): Certificate | null {
  if (TLS_CERT === '' && TLS_KEY === '') return null
  if (TLS_CERT === '' || TLS_KEY === '') {
    wrong.push('TLS_CERT, TLS_KEY: expected both or neither.')
    return null
  }
  try {
    const own = { cert: readFileSync(folderIn(TLS_CERT), 'utf8'), key: readFileSync(folderIn(TLS_KEY), 'utf8') }
    createSecureContext(own)
    return own
  } catch (error) {
    wrong.push(`TLS_CERT=${TLS_CERT}, TLS_KEY=${TLS_KEY}: expected a certificate and its key as PEM files (${messageOf(error)}).`)
    return null
  }
}

function keepIn(folder = join(home(), '.flotilla', 'lists')): string | undefined {
  return isOff(folder) ? undefined : folder
}

const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error))

/** A user without a home has a folder that cannot be written, so the certificate is not kept. */
function home(): string {
  try {
    const folder = homedir()
    return isAbsolute(folder) ? folder : '/nonexistent'
  } catch {
    return '/nonexistent'
  }
}
