/**
 * The signaling server as an object that can be started and closed. It does not read the environment or end the
 * process.
 */
import { createServer, type Server as HttpServer } from 'node:http'
import { MarkerStore } from '../shared/marker-store.ts'
import type { AddressInfo } from 'node:net'
import { ROOMS, type IceServer } from '../shared/signaling.ts'
import { localUrl, publicUrls, isLocalRequest, localName } from './http/public-urls.ts'
import { sendJson, Health } from './http/health.ts'
import type { KeeperLimits, KeepSettings } from './keeper/limits.ts'
import type { KeeperService } from './keeper/service.ts'
import { defaultPushContact, type PushSettings } from './signaling/push-hosts.ts'
import type { RedisBridge } from './signaling/redis-bridge.ts'
import type { RoomOrigins } from './signaling/room-consent.ts'
import type { TakeSeat } from './signaling/virtual-peers.ts'
import { SERVER_LIMITS, type ServerLimits } from './signaling/limits.ts'
import { logNothing, type Logger } from './log.ts'
import { countingFailures, Problems } from './problems.ts'
import { contentSecurityPolicy, originsOf, pathOf, readSite, encodedHashRedirect } from './http/static-site.ts'
import { startStun, type StunServer } from './stun.ts'
import { SocketServer } from './signaling/socket-server.ts'
import { openHttps, trackSockets, stripPathPrefix, type HttpsOptions, type HttpsListener } from './http/listeners.ts'

export interface ServerOptions extends KeepSettings {
  /** 0 uses any free port. */
  readonly port: number
  readonly host?: string | undefined
  /** The folder of the built page. It may be missing. */
  readonly dist?: string
  /** Sent to every tab that joins. Empty by default, so that no outside server is used. */
  readonly ice?: readonly IceServer[]
  /** The UDP port for STUN; 0 uses any free one. STUN is disabled if omitted. */
  readonly stun?: number | undefined
  /** Other origins that the page may connect to. The page uses the first one as its signaling server. */
  readonly connectTo?: readonly string[]
  /** The pages that may frame this one, as Content-Security-Policy sources such as `'self'`. None by default. */
  readonly frameAncestors?: readonly string[]
  /** If set, the server also listens on https. */
  readonly https?: HttpsOptions | undefined
  /**
   * The page's URL behind a proxy or tunnel, with a trailing slash. Its path is the prefix under which the page is
   * served.
   */
  readonly publicUrl?: string | undefined
  /** The page's new URL after a move to another domain, with a trailing slash. */
  readonly movedTo?: string | undefined
  /**
   * The number of proxies in front of this server that append to X-Forwarded-For. True is one. With too many, clients
   * can forge addresses.
   */
  readonly trustProxy?: boolean | number
  /** The folder, or the database's address, for lists that users ask this server to keep. The keeper is disabled if omitted. */
  readonly keep?: string | undefined
  /** The origins whose rooms are kept there too. By default, the server's own and those on this computer. */
  readonly keepRooms?: RoomOrigins | undefined
  /** The push services to which messages are forwarded. None if omitted. */
  readonly push?: PushSettings | undefined
  readonly limits?: Partial<ServerLimits>
  readonly keeperLimits?: Partial<KeeperLimits>
  /** The URL of the Redis through which servers behind one address share their rooms. */
  readonly redis?: string | undefined
  /** False accepts any certificate of that Redis. */
  readonly redisTlsVerify?: boolean
  readonly log?: Logger
}

export interface RunningServer {
  readonly port: number
  /** The page's URL on this computer. */
  readonly here: string
  /** The error if https was requested but could not be started. Otherwise null. */
  readonly noHttps: unknown
  /** The error if a folder was configured but the keeper is not running. Otherwise null. */
  readonly noKeeper: unknown
  /** Resolves after the keeper's first sweep, which begins once the server listens. */
  readonly swept: Promise<void>
  /** The URLs at which other devices can open the page, best first. */
  readonly addresses: () => readonly string[]
  /** How often each event happened, including every refusal. */
  readonly counts: () => Readonly<Record<string, number>>
  /** Disconnects every socket and resolves when the port is free. May be called again. */
  readonly close: () => Promise<void>
}

/**
 * Longer than the idle timeouts of proxies and load balancers, which would otherwise sometimes send a request on a
 * closing connection.
 */
const KEEP_ALIVE_MS = 620_000

/** Rejects if the port is not available, or Redis is unusable. */
export async function startServer(options: ServerOptions): Promise<RunningServer> {
  const { ice = [], trustProxy = false, host, keepRooms } = options
  const { log, failures } = countingFailures(options.log ?? logNothing)
  const http = createServer({ keepAliveTimeout: KEEP_ALIVE_MS })
  const closeSockets = trackSockets(http)
  const limits = { ...SERVER_LIMITS, ...options.limits }
  const problems = new Problems(log)
  const bridge = await connectRedis(options, log, problems)
  const stun = await openStun(options, log)
  const markers = new MarkerStore(Date.now)
  const service = await openKeeper(options, { log, problems, bridge, markers, socketServer: () => socketServer })
  // Requests can arrive as soon as https listens. There is no await before the handlers below are added, so none is
  // missed.
  let noHttps: unknown = null
  const https = await openOptionalHttps(http, options, log).catch((error: unknown) => {
    noHttps = error
    return null
  })
  const httpsPort = https?.port ?? null
  const publicUrl = noHttps !== null && isOwnPort(options) ? undefined : options.publicUrl
  const push = options.push && { ...options.push, contact: options.push.contact ?? defaultPushContact(publicUrl) }
  const signaling = { http, limits, ice, stun: stun?.port ?? null, trustProxy, neighbours: bridge, markers, log }
  const socketServer: SocketServer = createSocketServer(service, { ...signaling, keepRooms, publicUrl, push })
  let { port } = options
  const here = (): string => localUrl({ host, port })
  const addresses = (): readonly string[] => publicUrls({ host, publicUrl, port, httpsPort })
  const folder = options.publicUrl === undefined ? '/' : new URL(options.publicUrl).pathname
  const health = new Health({ socketServer, bridge, service, problems, failures })
  serveHttp(http, socketServer, health, { ...options, publicUrl, folder, httpsPort, here, addresses })
  port = await listen(http, options).catch(async (error: unknown) => {
    await Promise.all([https?.close(), stun?.close(), service?.close()])
    bridge?.end()
    throw error
  })
  log('listening', { port, https: httpsPort, stun: stun?.port ?? null })
  service?.start((keeper) => {
    bridge?.attachKeeper(keeper, socketServer)
    for (const room of socketServer.rooms.keys()) keeper.entered(room)
    socketServer.announceKeeper(keeper)
  })

  let closed: Promise<void> | null = null
  return {
    port,
    here: here(),
    noHttps,
    get noKeeper() {
      return service?.failure ?? null
    },
    swept: service?.swept ?? Promise.resolve(),
    addresses,
    counts: () => socketServer.counts(),
    close: () => {
      health.isShuttingDown = true
      // The keeper hands its lists over while the tabs are still connected.
      closed ??= Promise.resolve(service?.close())
        .then(() => Promise.all([closeSockets(socketServer.close()), https?.close(), stun?.close()]))
        .then(() => bridge?.end())
        .then(() => log('closed'))
      return closed
    },
  }
}

/**
 * Another server on this computer may be using the port. The error is logged and rethrown, and the caller continues
 * without https.
 */
async function openOptionalHttps(
  http: HttpServer,
  { https, host }: ServerOptions,
  log: Logger,
): Promise<HttpsListener | null> {
  if (https === undefined) return null
  return openHttps(http, https, host).catch((error: unknown) => {
    log('no-https', { port: https.port, why: String(error) })
    throw error
  })
}

/** True if the public address leads to the https port of this server, and not to a proxy. */
function isOwnPort({ publicUrl, https }: ServerOptions): boolean {
  if (publicUrl === undefined) return false
  const { protocol, port } = new URL(publicUrl)
  return protocol === 'https:' && Number(port || 443) === https?.port
}

async function connectRedis(options: ServerOptions, log: Logger, problems: Problems): Promise<RedisBridge | null> {
  const { redis: url, redisTlsVerify: verifiesCertificate = true } = options
  if (url === undefined) return null
  const [{ RedisBridge }, { RedisConnection }] = await Promise.all([
    import('./signaling/redis-bridge.ts'),
    import('./signaling/redis-connection.ts'),
  ])
  return new RedisBridge(await RedisConnection.open({ url, verifiesCertificate }, log, problems), log)
}

/** Creates the socket server. The keeper may appear later, once its folder has become usable. */
function createSocketServer(
  service: KeeperService | null,
  options: Omit<ConstructorParameters<typeof SocketServer>[0], 'keeper'>,
): SocketServer {
  return new SocketServer({
    ...options,
    hasFolder: service !== null,
    get keeper() {
      return service?.keeper ?? null
    },
  })
}

interface KeeperContext {
  readonly log: Logger
  readonly problems: Problems
  readonly bridge: RedisBridge | null
  readonly markers: MarkerStore
  /** A getter, because the socket server is created after the keeper, which needs it only once a tab has joined. */
  readonly socketServer: () => SocketServer
}

/** Opens the keeper. Its code is loaded only if a folder is configured. */
async function openKeeper(
  { keep, publicUrl, keeperLimits, ...settings }: ServerOptions,
  { log, problems, bridge, markers, socketServer }: KeeperContext,
): Promise<KeeperService | null> {
  if (keep === undefined) return null
  const [{ limitsFrom }, { KeeperService }] = await Promise.all([
    import('./keeper/limits.ts'),
    import('./keeper/service.ts'),
  ])
  const name = publicUrl === undefined ? (localName() ?? 'localhost') : new URL(publicUrl).hostname
  const limits = { ...limitsFrom(settings), ...keeperLimits }
  const takeSeat: TakeSeat = (request, listener) => socketServer().seat(request, listener)
  const count = (event: string): void => socketServer().count(event)
  return KeeperService.open({
    location: keep,
    name,
    limits,
    redis: bridge?.redis ?? null,
    neighbours:
      bridge === null
        ? undefined
        : {
            send: (message) => bridge.sendLogMessage(message),
            isSeated: (room, tab) => socketServer().rooms.get(room)?.has(tab) === true,
            hasFolderServer: () => bridge.hasFolderServer,
          },
    markers,
    takeSeat,
    count,
    log,
    problems,
  })
}

/** Starts the STUN server. A port in use is not fatal, because tabs connect without STUN on most networks. */
async function openStun({ stun, host }: ServerOptions, log: Logger): Promise<StunServer | null> {
  if (stun === undefined) return null
  return startStun(stun, host).catch((error: unknown) => {
    log('no-stun', { port: stun, why: String(error) })
    return null
  })
}

interface ServeOptions extends ServerOptions {
  /** The page's path prefix at its public URL, with a slash at both ends. */
  readonly folder: string
  readonly httpsPort: number | null
  readonly here: () => string
  readonly addresses: () => readonly string[]
}

function serveHttp(http: HttpServer, socketServer: SocketServer, health: Health, options: ServeOptions): void {
  const { dist = '', connectTo = [], frameAncestors = [], publicUrl, folder, httpsPort, here, addresses } = options
  const secure = publicUrl?.startsWith('https:') === true ? publicUrl : httpsPort
  const site = readSite(dist, contentSecurityPolicy({ connectTo, frameAncestors }), {
    signaling: originsOf(connectTo)[0] ?? null,
    secure,
    moved: options.movedTo ?? null,
  })
  http.on('request', (request, response) => {
    const path = pathOf(request)
    if (path.startsWith('/socket.io/')) return undefined
    if (health.handle(request, response)) return undefined
    if (path === '/addresses') {
      if (!isLocalRequest(request)) return void response.writeHead(204).end()
      // Browsers store data per origin, so a page opened under another host name is also given the localhost URL.
      const isLocalhost = /^localhost(?::|$)/i.test(request.headers.host ?? '')
      return sendJson(response, { addresses: isLocalhost ? addresses() : [...addresses(), here()] })
    }
    // Redirect to add the prefix's trailing slash, or the page's relative URLs would resolve outside the prefix.
    const location = encodedHashRedirect(request.url ?? '', folder) ?? (`${path}/` === folder ? folder : null)
    if (location !== null) return void response.writeHead(308, { location, 'cache-control': 'no-store' }).end()
    return site.serve(request, response)
  })
  // Serve the room library and signaling at the same paths as in an app's own server (`attach.ts`).
  stripPathPrefix(ROOMS, http)
  if (folder !== '/') stripPathPrefix(folder, http)
  http.on('clientError', (_error, socket) => {
    socketServer.count('http-malformed')
    if (socket.writable) socket.end('HTTP/1.1 400 Bad Request\r\nconnection: close\r\n\r\n')
    else socket.destroy()
  })
}

function listen(http: HttpServer, { port, host }: ServerOptions): Promise<number> {
  return new Promise((resolve, reject) => {
    http.once('error', reject)
    http.listen(port, host, () => {
      http.off('error', reject)
      // `address()` returns a string only for a pipe.
      resolve((http.address() as AddressInfo).port)
    })
  })
}
