/** The signaling server as an object that can be started and closed. It does not read the environment or end the process. */
import { createServer, type Server as HttpServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { ROOMS, type IceServer } from '../shared/signaling.ts'
import { addressHere, addressesOutside, isFromHere, localName } from './http/public-urls.ts'
import { answerJson, Health } from './http/health.ts'
import type { KeeperLimits } from './keeper/keeper.ts'
import type { KeeperService } from './keeper/service.ts'
import type { RedisBridge } from './signaling/redis-bridge.ts'
import type { TakeSeat } from './signaling/virtual-peers.ts'
import { SERVER_LIMITS, type ServerLimits } from './signaling/limits.ts'
import { logNothing, type Logger } from './log.ts'
import { countingFailures, Problems } from './problems.ts'
import { contentSecurityPolicy, originsOf, pathOf, readSite, withItsHash } from './http/static-site.ts'
import { startStun, type StunServer } from './stun.ts'
import { SocketServer } from './signaling/socket-server.ts'
import { openHttps, socketsOf, takeOff, type HttpsOptions, type SecureWay } from './http/listeners.ts'

export interface ServerOptions {
  /** 0 uses any free port. */
  readonly port: number
  readonly host?: string | undefined
  /** The folder of the built page. It may be missing. */
  readonly dist?: string
  /** Sent to every tab that joins. Empty by default, so that no outside server is used. */
  readonly ice?: readonly IceServer[]
  /** The UDP port for STUN; 0 uses any free one. Without it there is no STUN. */
  readonly stun?: number | undefined
  /** Other origins to which the page may connect. The first one has the signaling server that the page uses. */
  readonly connectTo?: readonly string[]
  /** If set, the server also listens by https. */
  readonly https?: HttpsOptions | undefined
  /** The address of the page at a proxy or tunnel, with a slash at the end. Its path is the folder there. */
  readonly publicUrl?: string | undefined
  /** Trust the last X-Forwarded-For. Only behind a proxy that sets it. */
  readonly trustProxy?: boolean
  /** The folder for lists that people ask this server to keep. Without it there are none. */
  readonly keep?: string | undefined
  readonly limits?: Partial<ServerLimits>
  readonly keeperLimits?: Partial<KeeperLimits>
  /** Redis, over which servers behind one address find each other. */
  readonly redis?: string | undefined
  readonly log?: Logger
}

export interface RunningServer {
  readonly port: number
  /** Where this computer opens the page. */
  readonly here: string
  /** Why there is no https, although it was asked for. Otherwise null. */
  readonly noHttps: unknown
  /** Why no lists are kept now, although a folder was named. Otherwise null. */
  readonly noKeeper: unknown
  /** Where other devices can open the page, the best address first. */
  readonly addresses: () => readonly string[]
  /** How often each event happened, including every refusal. */
  readonly counts: () => Readonly<Record<string, number>>
  /** Disconnects every socket and resolves when the port is free. May be called again. */
  readonly close: () => Promise<void>
}

/** Longer than proxies and load balancers keep a connection. Otherwise they now and then send a request into one that is being closed. */
const KEEP_ALIVE_MS = 620_000

/** Rejects if the port is not available. */
export async function startServer(options: ServerOptions): Promise<RunningServer> {
  const { ice = [], trustProxy = false, host } = options
  const { log, failures } = countingFailures(options.log ?? logNothing)
  const http = createServer({ keepAliveTimeout: KEEP_ALIVE_MS })
  const hangUp = socketsOf(http)
  const limits = { ...SERVER_LIMITS, ...options.limits }
  const stun = await openStun(options, log)
  const neighbours = await findNeighbours(options, log)
  const problems = new Problems(log)
  const service = await openKeeper(options, { log, problems, neighbours, switchboard: () => switchboard })
  // Requests can arrive as soon as https listens. There is no await before the handlers below are added, so none is missed.
  let noHttps: unknown = null
  const https = await openHttpsToo(http, options, log).catch((error: unknown) => {
    noHttps = error
    return null
  })
  const httpsPort = https?.port ?? null
  const publicUrl = noHttps !== null && isOwnPort(options) ? undefined : options.publicUrl
  const switchboard: SocketServer = switchboardWith(service, { http, limits, ice, stun: stun?.port ?? null, trustProxy, neighbours, log })
  let { port } = options
  const here = (): string => addressHere({ host, port })
  const addresses = (): readonly string[] => addressesOutside({ host, publicUrl, port, httpsPort })
  const folder = options.publicUrl === undefined ? '/' : new URL(options.publicUrl).pathname
  const health = new Health({ switchboard, service, problems, failures })
  serveHttp(http, switchboard, health, { ...options, publicUrl, folder, httpsPort, here, addresses })
  port = await listen(http, options).catch(async (error: unknown) => {
    await Promise.all([https?.close(), stun?.close(), service?.close()])
    throw error
  })
  log('listening', { port, https: httpsPort, stun: stun?.port ?? null })

  let closed: Promise<void> | null = null
  return {
    port,
    here: here(),
    noHttps,
    get noKeeper() {
      return service?.failure ?? null
    },
    addresses,
    counts: () => switchboard.counts(),
    close: () => {
      health.isEnding = true
      // The keeper hands its lists over while the tabs are still connected.
      closed ??= Promise.resolve(service?.close())
        .then(() => Promise.all([hangUp(switchboard.close()), https?.close(), stun?.close()]))
        .then(() => neighbours?.end())
        .then(() => log('closed'))
      return closed
    },
  }
}

/** Another server on this computer may use the port. This one then goes on without https. */
async function openHttpsToo(http: HttpServer, { https, host }: ServerOptions, log: Logger): Promise<SecureWay | null> {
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

async function findNeighbours({ redis }: ServerOptions, log: Logger): Promise<RedisBridge | null> {
  if (redis === undefined) return null
  const { RedisBridge: Neighbours } = await import('./signaling/redis-bridge.ts')
  return Neighbours.connect(redis, log)
}

/** The keeper may come later than the switchboard, when its folder has become usable. */
function switchboardWith(
  service: KeeperService | null,
  options: Omit<ConstructorParameters<typeof SocketServer>[0], 'keeper'>,
): SocketServer {
  const switchboard = new SocketServer({
    ...options,
    get keeper() {
      return service?.keeper ?? null
    },
  })
  service?.start((keeper) => {
    options.neighbours?.keepWith(keeper, switchboard)
    for (const room of switchboard.rooms.keys()) keeper.entered(room)
  })
  return switchboard
}

interface KeeperContext {
  readonly log: Logger
  readonly problems: Problems
  readonly neighbours: RedisBridge | null
  /** It is created after the keeper, which needs it only once a tab has come. */
  readonly switchboard: () => SocketServer
}

/** Its code is loaded only where a folder is named. */
async function openKeeper(
  { keep, publicUrl, keeperLimits }: ServerOptions,
  { log, problems, neighbours, switchboard }: KeeperContext,
): Promise<KeeperService | null> {
  if (keep === undefined) return null
  const [{ KEEPER_LIMITS }, { KeeperService }] = await Promise.all([import('./keeper/keeper.ts'), import('./keeper/service.ts')])
  const name = publicUrl === undefined ? (localName() ?? 'localhost') : new URL(publicUrl).hostname
  const limits = { ...KEEPER_LIMITS, ...keeperLimits }
  const takeSeat: TakeSeat = (request, hears) => switchboard().seat(request, hears)
  const count = (event: string): void => switchboard().count(event)
  return KeeperService.open({ folder: keep, name, limits, redis: neighbours?.redis ?? null, takeSeat, count, log, problems })
}

/** In most networks tabs connect without STUN, so a port that is in use is no reason to stop. */
async function openStun({ stun, host }: ServerOptions, log: Logger): Promise<StunServer | null> {
  if (stun === undefined) return null
  return startStun(stun, host).catch((error: unknown) => {
    log('no-stun', { port: stun, why: String(error) })
    return null
  })
}

interface Served extends ServerOptions {
  /** The folder of the page at its public address, with a slash at both ends. */
  readonly folder: string
  readonly httpsPort: number | null
  readonly here: () => string
  readonly addresses: () => readonly string[]
}

function serveHttp(http: HttpServer, switchboard: SocketServer, health: Health, options: Served): void {
  const { dist = '', connectTo = [], publicUrl, folder, httpsPort, here, addresses } = options
  const secure = publicUrl?.startsWith('https:') === true ? publicUrl : httpsPort
  const site = readSite(dist, contentSecurityPolicy(connectTo), { signaling: originsOf(connectTo)[0] ?? null, secure })
  http.on('request', (request, response) => {
    const path = pathOf(request)
    if (path.startsWith('/socket.io/')) return undefined
    if (health.answer(request, response)) return undefined
    if (path === '/addresses') {
      if (!isFromHere(request)) return void response.writeHead(204).end()
      // Browsers keep the data of each address apart, so a page that was opened by another name wants to know this one, too.
      const isAtHome = /^localhost(?::|$)/i.test(request.headers.host ?? '')
      return answerJson(response, { addresses: isAtHome ? addresses() : [...addresses(), here()] })
    }
    // Without the slash of its folder, the page would look for its files outside.
    const location = withItsHash(request.url ?? '', folder) ?? (`${path}/` === folder ? folder : null)
    if (location !== null) return void response.writeHead(308, { location, 'cache-control': 'no-store' }).end()
    return site.serve(request, response)
  })
  // Rooms find library and signaling where an app of their own would have them (`attach.ts`).
  takeOff(ROOMS, http)
  if (folder !== '/') takeOff(folder, http)
  http.on('clientError', (_error, socket) => {
    switchboard.count('http-malformed')
    if (socket.writable) socket.end('HTTP/1.1 400 Bad Request\r\nconnection: close\r\n\r\n')
    else socket.destroy()
  })
}

function listen(http: HttpServer, { port, host }: ServerOptions): Promise<number> {
  return new Promise((resolve, reject) => {
    http.once('error', reject)
    http.listen(port, host, () => {
      http.off('error', reject)
      // It would be a string only for a pipe.
      resolve((http.address() as AddressInfo).port)
    })
  })
}
