/**
 * A network with delay, on loopback only. Every browser is one round trip from each server and from every other
 * browser. Loss, packet headers and TCP's slow start are not modelled.
 */
import { createSocket, type Socket as UdpSocket } from 'node:dgram'
import { once } from 'node:events'
import { connect, createServer, type AddressInfo, type Server, type Socket } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'

export const LOOPBACK = '127.0.0.1'
/** The relay of a UDP port at `LOOPBACK` has the same port at this address. */
export const RELAY_ADDRESS = '127.0.0.2'
/** TCP and TLS 1.3. */
const HANDSHAKE_TRIPS = 2
const SEGMENT_BYTES = 1_400

type Direction = 'up' | 'down'

export class DelayedNetwork {
  /** In ms. A change applies to open connections too. */
  roundTrip: number
  /** In kbit/s, in each direction. All TCP connections share it. */
  bandwidth = Infinity
  /** When each direction has sent what is queued. */
  readonly #idleAt: Record<Direction, number> = { up: 0, down: 0 }
  readonly #proxies = new Set<Server>()
  readonly #sockets = new Set<Socket>()
  readonly #relays = new Map<number, UdpSocket>()

  constructor(roundTrip: number) {
    this.roundTrip = roundTrip
  }

  /**
   * Returns a new port for a TCP server that the caller started on loopback. To a browser it is a new origin, with
   * nothing cached.
   */
  async proxy(serverPort: number): Promise<number> {
    const proxy = createServer((client) => {
      const server = connect(serverPort, LOOPBACK)
      this.#pipe(client, server, 'up', performance.now() + HANDSHAKE_TRIPS * this.roundTrip)
      this.#pipe(server, client, 'down', 0)
    })
    this.#proxies.add(proxy)
    await once(proxy.listen(0, LOOPBACK), 'listening')
    return (proxy.address() as AddressInfo).port
  }

  /** Relays datagrams to and from a UDP port on loopback. A datagram is dropped unless both its ports were added. */
  async addUdpPort(port: number): Promise<void> {
    if (this.#relays.has(port)) return
    const relay = createSocket('udp4')
    this.#relays.set(port, relay)
    relay.on('message', (datagram, sender) => {
      if (sender.address !== LOOPBACK) return
      // The sender is looked up on delivery, because a browser may use a port just before it announces it.
      setTimeout(
        () => this.#relays.has(port) && this.#relays.get(sender.port)?.send(datagram, port, LOOPBACK),
        this.roundTrip / 2,
      )
    })
    await once(relay.bind(port, RELAY_ADDRESS), 'listening')
  }

  removeUdpPort(port: number): void {
    this.#relays.get(port)?.close()
    this.#relays.delete(port)
  }

  close(): void {
    for (const proxy of this.#proxies) proxy.close()
    for (const socket of this.#sockets) socket.destroy()
    for (const port of this.#relays.keys()) this.removeUdpPort(port)
  }

  /** Forwards data in order, half a round trip after it was sent or after the handshake ends at `connectedAt`. */
  #pipe(from: Socket, to: Socket, direction: Direction, connectedAt: number): void {
    let queue = Promise.resolve()
    const enqueue = (size: number, deliver: () => void): void => {
      const sentAt = Math.max(performance.now(), this.#idleAt[direction]) + (8 * size) / this.bandwidth
      this.#idleAt[direction] = sentAt
      const dueAt = Math.max(sentAt, connectedAt) + this.roundTrip / 2
      queue = queue.then(async () => {
        const remaining = dueAt - performance.now()
        if (remaining > 0) await sleep(Math.ceil(remaining))
        deliver()
      })
    }
    this.#sockets.add(from.setNoDelay())
    from.on('data', (bytes: Buffer) => {
      const step = this.bandwidth === Infinity ? bytes.length : SEGMENT_BYTES
      for (let at = 0; at < bytes.length; at += step) {
        const segment = bytes.subarray(at, at + step)
        enqueue(segment.length, () => void to.write(segment))
      }
    })
    from.on('close', () => enqueue(0, () => void to.end()))
    // A reset is followed by `close`, which is forwarded.
    from.on('error', () => {})
  }
}
