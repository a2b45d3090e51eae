/** The signaling server for rooms, as a part of an app's own HTTP server. The app's routes and sockets stay as they are. */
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
import { takeOff } from './http/listeners.ts'

const OURS = [`${ROOMS}room.js`, `${ROOMS}socket.io/`]

export interface SignalingOptions {
  /** STUN and TURN servers, for tabs whose networks do not join. None by default, so that no outside server is used. */
  readonly ice?: readonly IceServer[]
  /** Trust the last X-Forwarded-For. Only behind a proxy that sets it. */
  readonly trustProxy?: boolean
}

/** Give it to `openRoom` as its `server`, and this process takes part in a room without a connection. */
export interface AttachedSignaling extends SignalingHere {
  /** Disconnects the tabs of all rooms, which go on with each other. The HTTP server stays as it is. */
  close(): Promise<void>
}

/** Introduces the tabs of rooms to each other, and serves the library at `/flotilla/room.js`. */
export function attachSignaling(http: HttpServer, { ice = [], trustProxy = false }: SignalingOptions = {}): AttachedSignaling {
  // It never listens. So neither side sees requests of the other, whoever adds listeners when.
  const own = createServer()
  const library = readLibrary(join(createRequire(import.meta.url).resolve('flotilla/package.json'), '../dist'))
  own.on('request', (request, response) => library.serve(request, response))
  const switchboard = new SocketServer({ http: own, limits: SERVER_LIMITS, ice, stun: null, trustProxy, keeper: null, log: logNothing })
  takeOff(ROOMS, own)
  const emit = http.emit.bind(http)
  const divert = (event: string, ...args: unknown[]): boolean => {
    const isOurs = (event === 'request' || event === 'upgrade') && OURS.some((path) => pathOf(args[0] as IncomingMessage).startsWith(path))
    return isOurs ? own.emit(event, ...args) : emit(event, ...args)
  }
  http.emit = divert as typeof http.emit
  // Node emits upgrades only while somebody listens for them. Otherwise it treats them as ordinary requests.
  const plain = createServer((request, response) => emit('request', request, response))
  const upgrade = (request: IncomingMessage, socket: Duplex, body: Buffer): void => {
    if (http.listenerCount('upgrade') > 1) return
    socket.unshift(Buffer.concat([headOf(request), body]))
    plain.emit('connection', socket)
  }
  http.on('upgrade', upgrade)
  return {
    takeSeat: (request, hears) => switchboard.seat(request, hears),
    close() {
      if (http.emit === divert) http.emit = emit
      http.off('upgrade', upgrade)
      return switchboard.close()
    },
  }
}

/** The request line and headers as bytes, to be parsed again. The connection ends with the response. */
function headOf({ method, url, httpVersion, rawHeaders }: IncomingMessage): Buffer {
  const headers = rawHeaders.map((text, k) => (k % 2 === 0 ? `${text}: ` : `${text}\r\n`)).join('')
  return Buffer.from(`${method} ${url} HTTP/${httpVersion}\r\n${headers}Connection: close\r\n\r\n`, 'latin1')
}
