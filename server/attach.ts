/** Attaches the signaling server for rooms to an app's own HTTP server, without affecting the app's routes and sockets. */
import { createServer, type IncomingMessage, type Server as HttpServer } from 'node:http'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import type { Duplex } from 'node:stream'
import { ROOMS, type IceServer } from '../shared/signaling.ts'
import { SERVER_LIMITS } from './signaling/limits.ts'
import { logNothing } from './log.ts'
import { pathOf, readLibrary } from './http/static-site.ts'
import type { SignalingHere } from './signaling/virtual-peers.ts'
import { SocketServer } from './signaling/socket-server.ts'
import { stripPathPrefix } from './http/listeners.ts'

const SIGNALING_PATHS = [`${ROOMS}room.js`, `${ROOMS}socket.io/`]

export interface SignalingOptions {
  /** STUN and TURN servers, for tabs on different networks. None by default, so that no outside server is used. */
  readonly ice?: readonly IceServer[]
  /** The number of proxies in front of this server that append to X-Forwarded-For. True is one. With too many, clients can forge addresses. */
  readonly trustProxy?: boolean | number
}

/** Pass this to `openRoom` as `server` to let this process join a room without a network connection. */
export interface AttachedSignaling extends SignalingHere {
  /** Disconnects all tabs from signaling; their peer connections keep working. The HTTP server keeps running. */
  close(): Promise<void>
}

/** Provides WebRTC signaling for rooms, and serves the library at `/flotilla/room.js`. */
export function attachSignaling(http: HttpServer, { ice = [], trustProxy = false }: SignalingOptions = {}): AttachedSignaling {
  // This inner server never listens. Requests are diverted to it, so neither it nor the app sees the other's requests, in whatever order
  // listeners are added.
  const inner = createServer()
  const library = readLibrary(join(createRequire(import.meta.url).resolve('flotilla/package.json'), '../dist'))
  inner.on('request', (request, response) => library.serve(request, response))
  const socketServer = new SocketServer({ http: inner, limits: SERVER_LIMITS, ice, stun: null, trustProxy, keeper: null, log: logNothing })
  stripPathPrefix(ROOMS, inner)
  const emit = http.emit.bind(http)
  const divert = (event: string, ...args: unknown[]): boolean => {
    const isOurs =
      (event === 'request' || event === 'upgrade') && SIGNALING_PATHS.some((path) => pathOf(args[0] as IncomingMessage).startsWith(path))
    return isOurs ? inner.emit(event, ...args) : emit(event, ...args)
  }
  http.emit = divert as typeof http.emit
  // Node emits `upgrade` only while there is a listener, and otherwise treats upgrades as ordinary requests. Preserve that fallback if the
  // app has no listener.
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

/** Serializes the request line and headers so that they can be parsed again. Adds `Connection: close`. */
function headOf({ method, url, httpVersion, rawHeaders }: IncomingMessage): Buffer {
  const headers = rawHeaders.map((text, k) => (k % 2 === 0 ? `${text}: ` : `${text}\r\n`)).join('')
  return Buffer.from(`${method} ${url} HTTP/${httpVersion}\r\n${headers}Connection: close\r\n\r\n`, 'latin1')
}
