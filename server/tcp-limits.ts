/**
 * Limits open TCP connections. Idle ones stay open for minutes, and each takes a file descriptor that the keeper's
 * database may need.
 */
import type { Server as HttpServer } from 'node:http'
import type { Socket } from 'node:net'
import { addressKey } from './ip-address.ts'

/** The event with which the https server reports a TCP connection to the http server. */
export const HTTPS_CONNECTION = 'https-connection'

export interface TcpLimits {
  readonly address: number
  readonly total: number
}

export function limitTcp(http: HttpServer, limits: TcpLimits, refused: () => void): void {
  const byAddress = new Map<string, number>()
  let total = 0
  const add = (address: string, by: number): void => {
    const count = (byAddress.get(address) ?? 0) + by
    total += by
    if (count > 0) byAddress.set(address, count)
    else byAddress.delete(address)
  }
  const accept = (socket: Socket): void => {
    const address = addressKey(socket.remoteAddress ?? '')
    if (total >= limits.total || (byAddress.get(address) ?? 0) >= limits.address) {
      refused()
      socket.destroy()
      return
    }
    add(address, 1)
    socket.once('close', () => add(address, -1))
  }
  for (const event of ['connection', HTTPS_CONNECTION]) http.on(event, accept)
}
