/**
 * Helpers for the HTTP server's listeners: an https port, closing sockets at shutdown, a proxy's path prefix, and
 * listen errors.
 */
import type { Server as HttpServer, IncomingMessage } from 'node:http'
import { createServer } from 'node:https'
import type { AddressInfo, Server as TcpServer, Socket } from 'node:net'
import type { Certificate } from './certificate.ts'
import { HTTPS_CONNECTION } from '../tcp-limits.ts'

export interface HttpsListener {
  readonly port: number
  close(): Promise<void>
}

export interface HttpsOptions extends Certificate {
  /** 0 uses any free port. */
  readonly port: number
}

/** Passes all https requests to `http`. Rejects if the port is not available or the certificate is invalid. */
export async function openHttps(
  http: HttpServer,
  { port, cert, key }: HttpsOptions,
  host: string | undefined,
): Promise<HttpsListener> {
  const https = createServer({ cert, key, keepAliveTimeout: http.keepAliveTimeout })
  const closeSockets = trackSockets(https)
  for (const event of ['request', 'upgrade', 'clientError']) {
    https.on(event, (...args) => void http.emit(event, ...args))
  }
  https.on('connection', (socket) => void http.emit(HTTPS_CONNECTION, socket))
  await new Promise<void>((resolve, reject) => {
    https.once('error', reject)
    https.listen(port, host, () => {
      https.off('error', reject)
      resolve()
    })
  })
  const close = async (): Promise<void> => {
    const ended = new Promise<void>((resolve) => void https.close(() => resolve()))
    https.closeAllConnections()
    await closeSockets(ended)
  }
  // `address()` returns a string only for a pipe.
  return { port: (https.address() as AddressInfo).port, close }
}

/** How long WebSockets get to close gracefully. */
const CLOSE_TIMEOUT_MS = 1_000

/**
 * Tracks the server's sockets. The returned function waits for the server to close, and destroys the sockets if that
 * takes too long: a sleeping phone never answers the close handshake.
 */
export function trackSockets(server: TcpServer): (ended: Promise<void>) => Promise<void> {
  const sockets = new Set<Socket>()
  server.on('connection', (socket: Socket) => {
    sockets.add(socket)
    socket.once('close', () => sockets.delete(socket))
  })
  return async (ended) => {
    const timer = setTimeout(() => {
      for (const socket of sockets) socket.destroy()
    }, CLOSE_TIMEOUT_MS)
    await ended
    clearTimeout(timer)
  }
}

/** Strips the path prefix `folder`, which ends in a slash, from requests. Some proxies have already stripped it. */
export function stripPathPrefix(folder: string, http: HttpServer): void {
  const strip = (request: IncomingMessage): void => {
    if (request.url?.startsWith(folder) === true) request.url = request.url.slice(folder.length - 1)
  }
  http.prependListener('request', strip)
  http.prependListener('upgrade', strip)
}

interface ListenTarget {
  /** The name of the setting that the port came from. */
  readonly setting: string
  readonly port: number
  readonly host: string | undefined
}

/** Explains a listen error to the operator. */
export function describeListenError(error: unknown, { setting, port, host }: ListenTarget): string {
  const code = error instanceof Error && 'code' in error ? error.code : null
  if (code === 'EADDRINUSE') return `another program uses port ${port}. ${setting} can name another one`
  if (code === 'EACCES') return `this user may not open port ${port}. ${setting} can name one from 1024 on`
  if (code === 'EADDRNOTAVAIL' || code === 'ENOTFOUND' || code === 'EAI_AGAIN') {
    return `HOST=${host} is no address of this computer`
  }
  return error instanceof Error ? error.message : String(error)
}
