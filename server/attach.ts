/**
 * Attaches the signaling server for rooms to an app's own HTTP server, without affecting the app's routes and sockets.
 */
import { createServer, type IncomingMessage, type Server as HttpServer } from 'node:http'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import type { Duplex } from 'node:stream'
import { ICE_SERVERS_MAX, readIceServer, ROOMS, type IceServer } from '../shared/signaling.ts'
import { SERVER_LIMITS } from './signaling/limits.ts'
import { IF_BUNDLED, logNothing, reasonOf } from './log.ts'
import { pathOf, readLibrary, type Site } from './http/static-site.ts'
import type { SignalingHere } from './signaling/virtual-peers.ts'
import { SocketServer } from './signaling/socket-server.ts'
import { stripPathPrefix } from './http/listeners.ts'

const SIGNALING_PATHS = [`${ROOMS}room.js`, `${ROOMS}socket.io/`]

export interface SignalingOptions {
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
}

/** Pass this to `openRoom` as `server` to let this process join a room without a network connection. */
export interface AttachedSignaling extends SignalingHere {
  /** Disconnects all tabs from signaling; their peer connections keep working. The HTTP server keeps running. */
  close(): Promise<void>
}

/** Provides WebRTC signaling for rooms, and serves the library at `/flotilla/room.js`. Throws if `ice` is invalid. */
export function attachSignaling(
  http: HttpServer,
  { ice: given = [], trustProxy = false }: SignalingOptions = {},
): AttachedSignaling {
  const ice = checkedIce(given)
  // This inner server never listens. Requests are diverted to it, so neither it nor the app sees the other's requests,
  // in whatever order listeners are added.
  const inner = createServer()
  const library = findLibrary()
  inner.on('request', (request, response) => library.serve(request, response))
  const socketServer = new SocketServer({
    http: inner,
    limits: SERVER_LIMITS,
    ice,
    stun: null,
    trustProxy,
    keeper: null,
    log: logNothing,
  })
  stripPathPrefix(ROOMS, inner)
  const emit = http.emit.bind(http)
  const divert = (event: string, ...args: unknown[]): boolean => {
    const isOurs =
      (event === 'request' || event === 'upgrade') &&
      SIGNALING_PATHS.some((path) => pathOf(args[0] as IncomingMessage).startsWith(path))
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
  return {
    takeSeat: (request, listener) => socketServer.seat(request, listener),
    close() {
      if (http.emit === divert) http.emit = emit
      http.off('upgrade', upgrade)
      return socketServer.close()
    },
  }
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
