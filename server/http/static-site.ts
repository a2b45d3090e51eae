/**
 * Serves the built page. All files under `dist` are read once at startup, so a running server stays consistent while a
 * build replaces them, and no spelling of a path can reach another file. (`sirv` opens a file on each request, and
 * crashes the server if it is gone.)
 */
import { createHash } from 'node:crypto'
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import type { IncomingMessage, ServerResponse } from 'node:http'
import { extname, join, relative, sep } from 'node:path'
import { brotliCompressSync, gzipSync } from 'node:zlib'

/** Encodings by their `accept-encoding` names, the one with the smallest output first. */
const ENCODINGS = ['br', 'gzip'] as const

interface Asset {
  readonly body: Buffer
  readonly encoded: { readonly [encoding in (typeof ENCODINGS)[number]]?: Buffer }
  /** A hash of `body`, for the ETag. */
  readonly hash: string
  readonly headers: Readonly<Record<string, string>>
  /** For HTML pages: the Content-Security-Policy directives that allow their inline scripts. */
  readonly scripts?: string
}

/**
 * Serves the room library (`room.js`) from `dist`. Its push worker, source map and licences are served unless a
 * deployment left them out.
 */
export function readLibrary(dist: string): Site {
  const file = join(dist, ROOM)
  const library = readAsset(readFileSync(file), ROOM, existsSync(file + BROTLI) ? file + BROTLI : null)
  const companions = [MAP, LICENSES, PUSH_WORKER].map((suffix) => {
    const path = suffix === PUSH_WORKER ? suffix : ROOM + suffix
    const asset = existsSync(join(dist, path)) ? readAsset(readFileSync(join(dist, path)), path, null) : null
    return { suffix, asset }
  })
  return {
    serve(request, response) {
      const { asset } = companions.find(({ suffix }) => pathOf(request).endsWith(suffix)) ?? { asset: library }
      if (asset === null) end(response, 404, 'Not found')
      else serveAsset(request, response, asset)
    },
  }
}

export interface Site {
  /** Always sends a response, if only an error. */
  serve(request: IncomingMessage, response: ServerResponse): void
}

const TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.json': 'application/json',
  '.map': 'application/json',
  '.webmanifest': 'application/manifest+json',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.ico': 'image/x-icon',
  '.woff2': 'font/woff2',
  '.txt': 'text/plain; charset=utf-8',
}
/** The library for rooms. Pages of other origins may import it. */
const ROOM = '/room.js'
/** Source maps are served uncompressed: only debuggers load them, and compressing one would slow down every start. */
const MAP = '.map'
const PUSH_WORKER = '/push-worker.js'
const LICENSES = '.licenses.txt'
const CORS_HEADERS = { 'access-control-allow-origin': '*' }
/**
 * After a move to another domain, the service worker at the old address follows the redirect and looks for this header.
 */
const PAGE_HEADERS = { ...CORS_HEADERS, 'access-control-expose-headers': 'flotilla' }
const WORKER = '/service-worker.js'
/** Lets the service worker follow that redirect. The page's own policy does not change. */
const WORKER_HEADERS = { 'content-security-policy': `default-src 'self'; connect-src *` }
const EXTRA_HEADERS: Readonly<Record<string, Asset['headers']>> = {
  [ROOM]: CORS_HEADERS,
  [ROOM + MAP]: CORS_HEADERS,
  [ROOM + LICENSES]: CORS_HEADERS,
  '/index.html': PAGE_HEADERS,
  [WORKER]: WORKER_HEADERS,
}
const COMPRESSED = /^(?:text\/|application\/|image\/svg)/
/** The build writes precompressed files with this suffix beside large ones (`scripts/compressed.ts`). */
const BROTLI = '.br'
/** Brotli-compressing larger files at startup would take too long. */
const SMALL_BYTES = 10_000
/** Files whose names contain a hash of their content, so they never change. */
const HASHED = /^\/assets\/.*-[A-Za-z0-9_-]{8,}\.[a-z0-9]+$/

/** The http and https origins of the URLs among `sources`. `ws` and `wss` URLs count as http and https. */
export function originsOf(sources: readonly string[]): readonly string[] {
  return sources.flatMap((word) =>
    URL.canParse(word) && /^(?:https?|wss?):$/.test(new URL(word).protocol) ? [httpOrigin(word)] : [],
  )
}

const httpOrigin = (url: string): string => new URL(url).origin.replace(/^ws/, 'http')

interface PolicyExceptions {
  /** Other signaling servers. Each is allowed for both http and WebSockets, because one does not imply the other. */
  readonly connectTo: readonly string[]
  /** The pages that may frame this one, as valid sources of a policy. */
  readonly frameAncestors: readonly string[]
}

/** A policy that allows only this server and no framing, apart from the exceptions. */
export function contentSecurityPolicy({ connectTo, frameAncestors }: PolicyExceptions): string {
  const origins = originsOf(connectTo)
  return [
    `default-src 'self'`,
    `connect-src ${[...new Set(["'self'", ...connectTo, ...origins, ...origins.map((origin) => origin.replace(/^http/, 'ws'))])].join(' ')}`,
    `img-src 'self' data:`,
    `font-src 'self' data:`,
    `style-src 'self'`,
    // Inline style attributes position rows and boats. They cannot load or run anything.
    `style-src-attr 'unsafe-inline'`,
    `object-src 'none'`,
    `base-uri 'none'`,
    `form-action 'self'`,
    `frame-ancestors ${frameAncestors.length === 0 ? `'none'` : frameAncestors.join(' ')}`,
  ].join('; ')
}

/** Settings that the server passes to the page, each as a `<meta>` tag of that name. Null values are omitted. */
interface PageSettings {
  /** The origin of the signaling server, if that is not the page's own server. */
  readonly signaling: string | null
  /** The https address of this page, or an https port of the same host. */
  readonly secure: string | number | null
  /** The site's new address. A page at another origin offers to take its lists there. */
  readonly moved: string | null
}

/** HAProxy's default health check is `OPTIONS /`. */
const METHODS: readonly string[] = ['GET', 'HEAD', 'OPTIONS']

export function readSite(dist: string, policy: string, settings: PageSettings): Site {
  const assets = readAssets(dist, settings)
  return {
    serve(request, response) {
      const asset = assets.get(pathOf(request))
      const headers = securityHeaders(policy + (asset?.scripts ?? assets.get('/')?.scripts ?? ''))
      for (const [name, value] of Object.entries(headers)) response.setHeader(name, value)
      if (!METHODS.includes(request.method ?? '')) {
        response.setHeader('allow', METHODS.join(', '))
        return end(response, 405, 'This address can only be read.\n')
      }
      if (asset !== undefined && request.method === 'OPTIONS') {
        return void response.writeHead(204, { allow: METHODS.join(', ') }).end()
      }
      if (asset !== undefined) return serveAsset(request, response, asset)
      if (assets.size === 0) return end(response, 503, 'The page is not built yet: npm run build\n')
      return end(response, 404, 'Nothing here.\n')
    },
  }
}

/**
 * CSP directives that allow the page's inline scripts by hash, and no other inline scripts. Pages that use rooms also
 * need `blob:` for the library's Worker.
 */
function inlineScriptPolicy(page: string): string {
  // The HTML parser turns CRLF and CR into LF, and browsers hash the parsed text.
  const scripts = [...page.replaceAll(/\r\n?/g, '\n').matchAll(/<script(?: type="module")?>([^]*?)<\/script>/g)]
  const hashes = scripts.map(([, script]) => `'sha256-${createHash('sha256').update(script!).digest('base64')}'`)
  const workers = page.includes(`flotilla${ROOM}`) ? `; worker-src 'self' blob:` : ''
  return hashes.length === 0 ? '' : `; script-src 'self' ${hashes.join(' ')}${workers}`
}

function securityHeaders(policy: string): Readonly<Record<string, string>> {
  return {
    flotilla: 'page',
    'content-security-policy': policy,
    'x-content-type-options': 'nosniff',
    'referrer-policy': 'no-referrer',
  }
}

function readAssets(dist: string, settings: PageSettings): ReadonlyMap<string, Asset> {
  const assets = new Map<string, Asset>()
  const files = filesUnder(dist)
  for (const file of files) {
    const path = `/${relative(dist, file).split(sep).join('/')}`
    if (path.endsWith(BROTLI)) continue
    const body = readFileSync(file)
    const asset = readAsset(
      path === '/index.html' ? injectSettings(body, settings) : body,
      path,
      files.includes(file + BROTLI) ? file + BROTLI : null,
    )
    assets.set(path, asset)
    if (path.endsWith('/index.html')) assets.set(path.slice(0, -'index.html'.length), asset)
  }
  return assets
}

function filesUnder(folder: string): readonly string[] {
  if (statSync(folder, { throwIfNoEntry: false })?.isDirectory() !== true) return []
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name))
}

/** Inserts the settings as `<meta>` tags, which the page reads. */
function injectSettings(page: Buffer, settings: PageSettings): Buffer {
  const metas = Object.entries(settings).flatMap(([name, content]) =>
    // In a normalised address, `&` is the only character that HTML treats specially.
    content === null ? [] : [`<meta name="${name}" content="${String(content).replaceAll('&', '&amp;')}" />`],
  )
  const start = /^\s*<!doctype html>\s*(?:<html[^>]*>\s*)?(?:<head>)?/i
  return Buffer.from(page.toString('utf8').replace(start, (head) => head + metas.join('')))
}

/** `compressed` is the path of a precompressed Brotli file, if there is one. */
function readAsset(body: Buffer, path: string, compressed: string | null): Asset {
  const type = TYPES[extname(path)] ?? 'application/octet-stream'
  const cache = HASHED.test(path) ? 'public, max-age=31536000, immutable' : 'no-cache'
  return {
    body,
    encoded: COMPRESSED.test(type) && !path.endsWith(MAP) ? encodings(body, compressed) : {},
    hash: createHash('sha256').update(body).digest('base64url').slice(0, 22),
    headers: { 'content-type': type, 'cache-control': cache, vary: 'accept-encoding', ...EXTRA_HEADERS[path] },
    ...(path.endsWith('.html') && { scripts: inlineScriptPolicy(body.toString('utf8')) }),
  }
}

function encodings(body: Buffer, compressed: string | null): Asset['encoded'] {
  const gzip = gzipSync(body, { level: 9 })
  if (compressed !== null) return { br: readFileSync(compressed), gzip }
  return body.length > SMALL_BYTES ? { gzip } : { br: brotliCompressSync(body), gzip }
}

function serveAsset(request: IncomingMessage, response: ServerResponse, asset: Asset): void {
  for (const [name, value] of Object.entries(asset.headers)) response.setHeader(name, value)
  const accepted = acceptedEncodings(request)
  const encoding = ENCODINGS.find((encoding) => accepted.includes(encoding) && asset.encoded[encoding] !== undefined)
  const etag = `"${asset.hash}${encoding === undefined ? '' : `-${encoding}`}"`
  response.setHeader('etag', etag)
  if (matchesEtag(request, etag)) {
    response.writeHead(304).end()
    return
  }
  if (encoding !== undefined) response.setHeader('content-encoding', encoding)
  const body = (encoding === undefined ? undefined : asset.encoded[encoding]) ?? asset.body
  response.writeHead(200, { 'content-length': body.byteLength })
  response.end(request.method === 'HEAD' ? undefined : body)
}

/**
 * Whether If-None-Match matches the ETag. A compressing proxy marks the tag as weak, which does not matter here (RFC
 * 9110, 13.1.2).
 */
function matchesEtag({ headers }: IncomingMessage, etag: string): boolean {
  const tags = (headers['if-none-match'] ?? '').split(',').map((tag) => tag.trim().replace(/^W\//, ''))
  return tags.includes(etag) || tags.includes('*')
}

/** The encodings in Accept-Encoding, except those with `q=0`. */
function acceptedEncodings({ headers }: IncomingMessage): readonly string[] {
  const offers = (headers['accept-encoding'] ?? '').split(',')
  return offers.flatMap((offer) =>
    /;\s*q=0(?:\.0*)?\s*$/.test(offer) ? [] : [offer.split(';', 1)[0]!.trim().toLowerCase()],
  )
}

/**
 * The redirect target for a share link whose `#` was percent-encoded, or null for any other URL. Browsers send the
 * secret in such a URL, so the response is not cached and the server writes the secret nowhere. `folder` ends in a
 * slash.
 */
export function encodedHashRedirect(url: string, folder: string): string | null {
  const hash = /%(?:25)*23/.exec(url)
  if (hash === null) return null
  const before = url.slice(0, hash.index)
  const secret = url.slice(hash.index + hash[0].length)
  // A query parameter may contain an encoded `#` for other reasons.
  if (before.includes('?') && !/^[\w-]{22}/.test(secret)) return null
  // Relative, because a proxy may have stripped the path prefix.
  return `${`${before}/` === folder ? folder : './'}#${secret}`
}

/**
 * The request's path. Null bytes, `..` and percent signs need no checks, because paths are only looked up among the
 * preloaded files.
 */
export function pathOf(request: IncomingMessage): string {
  return (request.url ?? '/').split(/[?#]/, 1)[0]!
}

function end(response: ServerResponse, status: number, text: string): void {
  response.writeHead(status, { 'content-type': 'text/plain; charset=utf-8', 'cache-control': 'no-store' }).end(text)
}
