/** Additional ways to reach the HTTP server: by https, and in a folder of a proxy. */
import type { Server as HttpServer, IncomingMessage } from 'node:http'
import { createServer } from 'node:https'
import type { AddressInfo, Server as TcpServer, Socket } from 'node:net'
import type { Certificate } from './certificate.ts'
import { HTTPS_CONNECTION } from '../tcp-limits.ts'

export interface SecureWay {
  readonly port: number
  close(): Promise<void>
}

export interface HttpsOptions extends Certificate {
  /** 0 uses any free port. */
  readonly port: number
}

/** Passes all https requests to `http`. Rejects if the port is not available or the certificate is invalid. */
export async function openHttps(http: HttpServer, { port, cert, key }: HttpsOptions, host: string | undefined): Promise<SecureWay> {
  const https = createServer({ cert, key, keepAliveTimeout: http.keepAliveTimeout })
  const hangUp = socketsOf(https)
  for (const event of ['request', 'upgrade', 'clientError']) https.on(event, (...args) => void http.emit(event, ...args))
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
    await hangUp(ended)
  }
  // It would be a string only for a pipe.
  return { port: (https.address() as AddressInfo).port, close }
}

/** WebSockets say goodbye within this time. */
const GOODBYE_MS = 1_000

/**
 * Returns a function that waits until the server has ended, and closes its sockets if that takes too long: a phone that sleeps does not
 * answer.
 */
export function socketsOf(server: TcpServer): (ended: Promise<void>) => Promise<void> {
  const sockets = new Set<Socket>()
  server.on('connection', (socket: Socket) => {
    sockets.add(socket)
    socket.once('close', () => sockets.delete(socket))
  })
  return async (ended) => {
    const timer = setTimeout(() => {
      for (const socket of sockets) socket.destroy()
    }, GOODBYE_MS)
    await ended
    clearTimeout(timer)
  }
}

/** Removes the folder from the path of requests. Some proxies have already done that. `folder` ends in a slash. */
export function takeOff(folder: string, http: HttpServer): void {
  const shorten = (request: IncomingMessage): void => {
    if (request.url?.startsWith(folder) === true) request.url = request.url.slice(folder.length - 1)
  }
  http.prependListener('request', shorten)
  http.prependListener('upgrade', shorten)
}

interface Wanted {
  /** The name of the setting that gave the port. */
  readonly setting: string
  readonly port: number
  readonly host: string | undefined
}

/** Why a server cannot listen, in words. */
export function whyNoPort(error: unknown, { setting, port, host }: Wanted): string {
  const code = error instanceof Error && 'code' in error ? error.code : null
  if (code === 'EADDRINUSE') return `another program uses port ${port}. ${setting} can name another one`
  if (code === 'EACCES') return `this user may not open port ${port}. ${setting} can name one from 1024 on`
  if (code === 'EADDRNOTAVAIL' || code === 'ENOTFOUND' || code === 'EAI_AGAIN') return `HOST=${host} is no address of this computer`
  return error instanceof Error ? error.message : String(error)
}
