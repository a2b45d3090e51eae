/** A TCP load balancer in front of several servers. It distributes connections, not requests. */
import { once } from 'node:events'
import { connect, createServer, type AddressInfo, type Socket } from 'node:net'

export interface Balancer {
  readonly port: number
  /** Breaks all connections. */
  readonly cut: () => void
  readonly close: () => void
}

/**
 * Varies the source address, so that many tabs do not hit the server's per-address limit. Only Linux routes all of
 * 127.0.0.0/8.
 */
const sourceAddress = (nth: number): object =>
  process.platform === 'linux' ? { localAddress: `127.0.0.${2 + (nth % 100)}` } : {}

/**
 * Forwards each connection to a server that accepts it: round robin, or with `isOrdered` to the first of `ports` that
 * does. The servers listen on 127.0.0.1.
 */
export async function balance(ports: readonly number[], { isOrdered = false } = {}): Promise<Balancer> {
  let next = 0
  const open = new Set<Socket>()
  const balancer = createServer({ noDelay: true }, (socket) => {
    open.add(socket)
    socket.on('error', () => {})
    const attempt = (left: number): void => {
      next += 1
      const port = ports[(isOrdered ? ports.length - left : next) % ports.length]!
      const server = connect({ port, host: '127.0.0.1', noDelay: true, ...sourceAddress(next) })
      let isConnected = false
      server.on('error', () => {})
      server.once('connect', () => {
        isConnected = true
        socket.pipe(server).pipe(socket)
      })
      server.once('close', () => (isConnected || left === 0 || socket.destroyed ? socket.destroy() : attempt(left - 1)))
      socket.once('close', () => server.destroy())
    }
    attempt(ports.length)
    socket.once('close', () => open.delete(socket))
  }).listen(0, 'localhost')
  await once(balancer, 'listening')
  const cut = (): void => {
    for (const socket of open) socket.destroy()
  }
  return {
    port: (balancer.address() as AddressInfo).port,
    cut,
    close() {
      balancer.close()
      cut()
    },
  }
}
