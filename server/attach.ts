/**
 * Attaches the signaling server for rooms to an app's own HTTP server, without affecting the app's routes and sockets.
 */
import { createServer, type IncomingMessage, type Server as HttpServer } from 'node:http'
import { createRequire } from 'node:module'
import { join, resolve } from 'node:path'
import type { Duplex } from 'node:stream'
import { ICE_SERVERS_MAX, readIceServer, ROOMS, type IceServer } from '../shared/signaling.ts'
import { AttachedKeeper } from './attached-keeper.ts'
import { DATABASE_ADDRESS, isDatabase, isValidLocation } from './keeper/location.ts'
import { Authorizer, type Authorize } from './signaling/authorizer.ts'
import { parseOrigins, type RoomConsent, type RoomOrigins } from './signaling/room-consent.ts'
import { parsePushContact, parsePushHosts, PUSH_HOSTS, type PushSettings } from './signaling/push-hosts.ts'
import { SERVER_LIMITS } from './signaling/limits.ts'
import { IF_BUNDLED, logNothing, reasonOf } from './log.ts'
import { pathOf, readLibrary, type Site } from './http/static-site.ts'
import type { SignalingHere } from './signaling/virtual-peers.ts'
import { SocketServer } from './signaling/socket-server.ts'
import { stripPathPrefix } from './http/listeners.ts'

const SIGNALING_PATHS = [`${ROOMS}room.js`, `${ROOMS}socket.io/`]
const PUSH_WORKER = `${ROOMS}push-worker.js`
const OPTION_NAMES = Object.keys({
  authorize: true,
  ice: true,
  trustProxy: true,
  keep: true,
  keepRooms: true,
  keepRoomsDays: true,
  keepMaxRooms: true,
  keepMaxMb: true,
  keepConnections: true,
  push: true,
} satisfies Record<keyof SignalingOptions, true>)

export interface SignalingOptions {
  /**
   * Decides whether a page may connect, for example by the app's session cookie. It gets Node's plain request, which no
   * middleware has seen, for every connection and reconnection, also of `readRoom` and `deleteRoom`. Only `true` admits.
   * An error, or no answer within eight seconds, refuses and becomes a process warning. Pages of other origins are
   * refused unless `keepRooms` names them.
   *
   * A member who is no longer admitted keeps their copy of the room, their open connection and their open peer links.
   */
  readonly authorize?: Authorize
  /**
   * STUN and TURN servers, for tabs on different networks. At most eight, in the form of `RTCIceServer`. None by
   * default.
   */
  readonly ice?: readonly (Omit<IceServer, 'urls'> & { readonly urls: string | readonly string[] })[]
  /**
   * The number of proxies in front of this server that append to X-Forwarded-For. True is one. With too many, clients
   * can forge addresses.
   */
  readonly trustProxy?: boolean | number
  /**
   * A folder for the encrypted logs of rooms that are opened with `keeper: 'server'`. One process can use it at a time.
   * A `postgres://` address keeps them in that database instead. Without it, no room is kept.
   */
  readonly keep?: string | false | undefined
  /**
   * The origins whose rooms are kept, such as `['https://game.example.org']`, or `'*'`. By default, the origin in the
   * request's Host header and pages on this computer.
   */
  readonly keepRooms?: readonly string[] | '*' | undefined
  /** After how many days without a visit or a read a room is erased. By default, or with `Infinity`, it never is. */
  readonly keepRoomsDays?: number | undefined
  /**
   * How many rooms are kept: 50,000 by default. Then new ones are refused, unless a room without commands has had no
   * visit for 30 days, and gives way.
   */
  readonly keepMaxRooms?: number | undefined
  /** The megabytes of all rooms together at which new ones are refused: 1,024 by default. */
  readonly keepMaxMb?: number | undefined
  /** The maximum number of connections to the database in `keep`, from 2 to 999: 16 by default. */
  readonly keepConnections?: number | undefined
  /**
   * Forwards the messages of `room.notify` to the push services of the common browsers, and serves
   * `/flotilla/push-worker.js`. Off by default. `hosts` replaces those services, as in `['*.push.example.org:8443']`.
   * `contact` is a mail or https address at which they can reach the operator; by default, the app's origin.
   */
  readonly push?: boolean | { readonly hosts?: readonly string[]; readonly contact?: string } | undefined
}

/** Pass this to `openRoom` as `server` to let this process join a room without a network connection. */
export interface AttachedSignaling extends SignalingHere {
  /**
   * Disconnects all tabs from signaling, and closes the store in `keep`. Peer connections keep working, and the HTTP server
   * keeps running.
   */
  close(): Promise<void>
}

/**
 * Provides WebRTC signaling for rooms, and serves the library at `/flotilla/room.js`. Throws if an option is unknown or
 * invalid.
 */
export function attachSignaling(http: HttpServer, options: SignalingOptions = {}): AttachedSignaling {
  checkServer(http)
  checkNames(options)
  const ice = checkedIce(options.ice ?? [])
  const consent = { keepRooms: checkedOrigins(options.keepRooms), trustProxy: checkedProxies(options.trustProxy) }
  const push = checkedPush(options.push)
  const authorizer = checkedAuthorizer(options, consent)
  const paths = push === undefined ? SIGNALING_PATHS : [...SIGNALING_PATHS, PUSH_WORKER]
  const attached = checkedKeeper(options)
  const ready = async (): Promise<void> => attached?.open(socketServer)
  // This inner server never listens. Requests are diverted to it, so neither it nor the app sees the other's requests,
  // in whatever order listeners are added.
  const inner = createServer()
  const library = findLibrary()
  inner.on('request', (request, response) => library.serve(request, response))
  const socketServer: SocketServer = new SocketServer({
    http: inner,
    limits: SERVER_LIMITS,
    ice,
    stun: null,
    ...consent,
    authorizer,
    push,
    ready,
    hasFolder: attached !== null,
    get keeper() {
      return attached?.keeper ?? null
    },
    log: logNothing,
  })
  stripPathPrefix(ROOMS, inner)
  const emit = http.emit.bind(http)
  const isSignaling = (request: IncomingMessage): boolean => paths.some((path) => pathOf(request).startsWith(path))
  const divert = (event: string, ...args: unknown[]): boolean => {
    const isOurs = (event === 'request' || event === 'upgrade') && isSignaling(args[0] as IncomingMessage)
    return isOurs ? inner.emit(event, ...args) : emit(event, ...args)
  }
  http.emit = divert as typeof http.emit
  // Node emits `upgrade` only while there is a listener, and otherwise treats upgrades as ordinary requests. Preserve
  // that fallback if the app has no listener.
  const fallback = createServer((request, response) => emit('request', request, response))
  const upgrade = (request: IncomingMessage, socket: Duplex, body: Buffer): void => {
    if (http.listenerCount('upgrade') > 1) return
    socket.unshift(Buffer.concat([headOf(request), body]))
    fallback.emit('connection', socket)
  }
  http.on('upgrade', upgrade)
  // Node 26 parses the body of an upgrade itself, so it cannot be replayed. It can be told not to upgrade instead.
  const hooks = http as { shouldUpgradeCallback?: (request: IncomingMessage) => boolean }
  const shouldUpgrade = hooks.shouldUpgradeCallback
  if (shouldUpgrade !== undefined) {
    hooks.shouldUpgradeCallback = (request) =>
      isSignaling(request) || (http.listenerCount('upgrade') > 1 && shouldUpgrade.call(http, request))
  }
  // Not earlier, because a restarting Vite creates its next server while the previous one still has the folder.
  if (http.listening) void ready()
  else http.once('listening', () => void ready())
  return {
    takeSeat: (request, listener) => socketServer.seat(request, listener),
    peek: (request) => socketServer.peek(request),
    deleteRoom: (request) => socketServer.deleteRoom(request),
    async close() {
      if (http.emit === divert) http.emit = emit
      http.off('upgrade', upgrade)
      if (shouldUpgrade !== undefined) hooks.shouldUpgradeCallback = shouldUpgrade
      await Promise.all([attached?.close(), socketServer.close()])
    },
  }
}

/** The apps of Express and Koa are event emitters too, but get no requests as events. */
function checkServer(http: Partial<HttpServer> | undefined): void {
  if (typeof http?.emit === 'function' && http.listening !== undefined) return
  throw new TypeError(
    "attachSignaling needs Node's HTTP server, and not the app: pass the result of `app.listen()`, or Fastify's `app.server`.",
  )
}

/** A misspelt `authorize` would leave the rooms open, and a misspelt `keep` would store none. */
function checkNames(options: unknown): void {
  if (typeof options !== 'object' || options === null) {
    throw new TypeError("The options of attachSignaling must be an object, such as { keep: 'rooms' }.")
  }
  const unknown = Object.keys(options).find((name) => !OPTION_NAMES.includes(name))
  if (unknown === undefined) return
  throw new Error(`attachSignaling has no option \`${unknown}\`. It has ${OPTION_NAMES.join(', ')}.`)
}

/** `authorize: undefined` is an error, because a misspelt property or a missing export gives that. */
function checkedAuthorizer(options: SignalingOptions, consent: RoomConsent): Authorizer | undefined {
  if (!('authorize' in options)) return undefined
  if (typeof options.authorize === 'function') return new Authorizer(options.authorize, consent)
  throw new Error('`authorize` must be a function that returns true for the requests to admit.')
}

function checkedProxies(given: SignalingOptions['trustProxy']): boolean | number {
  const proxies = given ?? false
  if (typeof proxies === 'boolean' || (Number.isInteger(proxies) && proxies >= 0)) return proxies
  throw new Error('`trustProxy` must be true, false or the number of proxies.')
}

function checkedKeeper(options: SignalingOptions): AttachedKeeper | null {
  const { keep, keepRoomsDays, keepMaxRooms, keepMaxMb, keepConnections } = options
  if (!keep) return null
  if (typeof keep !== 'string') throw new Error("`keep` must be the path of a folder, such as 'data/rooms'.")
  if (!isValidLocation(keep)) throw new Error(`\`keep\` must be a folder, or ${DATABASE_ADDRESS}.`)
  if (keepRoomsDays !== undefined && !(typeof keepRoomsDays === 'number' && keepRoomsDays >= 1)) {
    throw new Error('`keepRoomsDays` must be a number of days from 1 to Infinity.')
  }
  for (const [name, value] of Object.entries({ keepMaxRooms, keepMaxMb })) {
    if (value === undefined || (Number.isInteger(value) && value >= 1 && value < 1e9)) continue
    throw new Error(`\`${name}\` must be a whole number from 1 to 999999999.`)
  }
  if (
    keepConnections !== undefined &&
    !(Number.isInteger(keepConnections) && keepConnections >= 2 && keepConnections < 1e3)
  ) {
    throw new Error('`keepConnections` must be a whole number from 2 to 999.')
  }
  const settings = { keepRoomsDays, keepMaxRooms, keepMaxMb, keepConnections }
  return new AttachedKeeper(isDatabase(keep) ? keep : resolve(keep), settings)
}

function checkedOrigins(given: SignalingOptions['keepRooms']): RoomOrigins | undefined {
  if (given === undefined) return undefined
  const origins = parseOrigins([given].flat().map(String))
  if (origins !== null) return origins
  throw new Error(
    "`keepRooms` must be '*' or an array of origins without a path, such as ['https://game.example.org'].",
  )
}

function checkedPush(given: SignalingOptions['push']): PushSettings | undefined {
  if (!given) return undefined
  const options = given === true ? {} : given
  const hosts = typeof options === 'object' && !Array.isArray(options) ? (options.hosts ?? PUSH_HOSTS) : []
  const parsed = parsePushHosts([hosts].flat().map(String))
  const contact = options.contact === undefined ? undefined : parsePushContact(options.contact)
  const hasOtherKeys = Object.keys(options).some((name) => name !== 'hosts' && name !== 'contact')
  if (parsed !== null && contact !== null && !hasOtherKeys) return { hosts: parsed, contact }
  throw new Error(
    "`push` must be true, or an object such as { hosts: ['push.example.org'], contact: 'ann@example.org' }.",
  )
}

/** Tabs reject the server's whole answer if one ICE server in it is invalid, so they could not join. */
function checkedIce(given: NonNullable<SignalingOptions['ice']>): readonly IceServer[] {
  const servers = Array.isArray(given)
    ? given.map((one) => readIceServer({ ...one, urls: [one?.urls].flat() }))
    : [null]
  if (servers.length <= ICE_SERVERS_MAX && servers.every((one) => one !== null)) return servers
  throw new Error(
    `\`ice\` must be an array of up to ${ICE_SERVERS_MAX} servers, such as { urls: 'stun:example.org' } or { urls: 'turn:example.org', username, credential }.`,
  )
}

/**
 * A bundled server may be deployed without the package's files. Signaling works there too, and bundled pages never
 * request `room.js`.
 */
function findLibrary(): Site {
  try {
    return readLibrary(join(createRequire(import.meta.url).resolve('flotilla/package.json'), '../dist'))
  } catch (error) {
    const text = `${ROOMS}room.js cannot be served, because the files of the flotilla package were not found. ${IF_BUNDLED}`
    let hasWarned = false
    return {
      serve(_request, response) {
        if (!hasWarned) process.emitWarning(text, { type: 'FlotillaWarning', detail: reasonOf(error) })
        hasWarned = true
        response.writeHead(500, { 'content-type': 'text/plain; charset=utf-8' }).end(text)
      },
    }
  }
}

/** Serializes the request line and headers so that they can be parsed again. Adds `Connection: close`. */
function headOf({ method, url, httpVersion, rawHeaders }: IncomingMessage): Buffer {
  const headers = rawHeaders.map((text, k) => (k % 2 === 0 ? `${text}: ` : `${text}\r\n`)).join('')
  return Buffer.from(`${method} ${url} HTTP/${httpVersion}\r\n${headers}Connection: close\r\n\r\n`, 'latin1')
}
