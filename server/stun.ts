/**
 * A minimal STUN server (RFC 8489): answers binding requests with the address that the browser's packets come from.
 * Devices without a usable address of their own can then connect without any outside server. It is stateless and
 * ignores all other packets.
 */
import { createSocket, type Socket } from 'node:dgram'
import { lookup } from 'node:dns/promises'
import { isIPv4 } from 'node:net'
import { addressBytes } from './ip-address.ts'

const HEADER = 20
const BINDING_REQUEST = 0x0001
const BINDING_SUCCESS = 0x0101
const COOKIE = 0x2112a442
const XOR_MAPPED_ADDRESS = 0x0020
const [IPV4, IPV6] = [1, 2]
/**
 * Attribute types below this are comprehension-required. Those in `UNDERSTOOD` belong to ICE and to credentials, and
 * are safe to ignore.
 */
const OPTIONAL_FROM = 0x8000
const UNDERSTOOD: ReadonlySet<number> = new Set([0x0006, 0x0008, 0x0014, 0x0015, 0x001c, 0x001e, 0x0024, 0x0025])

export interface StunServer {
  readonly port: number
  close(): Promise<void>
}

/** Rejects if the port is not available. Without a host it listens on all addresses. */
export async function startStun(port: number, host?: string): Promise<StunServer> {
  const socket = await bound(port, host)
  socket.on('message', (request, from) => {
    const answer = answerTo(request, from)
    // If a datagram cannot be sent, it counts as lost.
    if (answer !== null) socket.send(answer, from.port, from.address, () => {})
  })
  socket.on('error', () => {})
  return { port: socket.address().port, close: () => new Promise((resolve) => socket.close(resolve)) }
}

/** Builds the response to a binding request, or returns null for any other packet. `from` is the address to report. */
export function answerTo(request: Buffer, from: { readonly address: string; readonly port: number }): Buffer | null {
  if (!isBindingRequest(request)) return null
  const address = addressBytes(from.address)
  const answer = Buffer.alloc(HEADER + 8 + address.length)
  answer.writeUInt16BE(BINDING_SUCCESS, 0)
  answer.writeUInt16BE(answer.length - HEADER, 2)
  // The magic cookie and the transaction id.
  request.copy(answer, 4, 4, HEADER)
  answer.writeUInt16BE(XOR_MAPPED_ADDRESS, HEADER)
  answer.writeUInt16BE(4 + address.length, HEADER + 2)
  answer.writeUInt8(address.length === 4 ? IPV4 : IPV6, HEADER + 5)
  answer.writeUInt16BE(from.port ^ (COOKIE >>> 16), HEADER + 6)
  for (const [at, byte] of address.entries()) answer.writeUInt8(byte ^ request.readUInt8(4 + at), HEADER + 8 + at)
  return answer
}

function isBindingRequest(packet: Buffer): boolean {
  if (packet.length < HEADER || packet.length % 4 !== 0) return false
  if (packet.readUInt16BE(0) !== BINDING_REQUEST || packet.readUInt16BE(2) !== packet.length - HEADER) return false
  if (packet.readUInt32BE(4) !== COOKIE) return false
  let at = HEADER
  while (at < packet.length) {
    const type = packet.readUInt16BE(at)
    if (type < OPTIONAL_FROM && !UNDERSTOOD.has(type)) return false
    at += 4 + 4 * Math.ceil(packet.readUInt16BE(at + 2) / 4)
  }
  return at === packet.length
}

/** Binds one dual-stack socket if the host has IPv6, and otherwise an IPv4 socket. */
async function bound(port: number, host: string | undefined): Promise<Socket> {
  if (host === undefined) return bind('udp6', port).catch(() => bind('udp4', port))
  const { address } = await lookup(host)
  return bind(isIPv4(address) ? 'udp4' : 'udp6', port, address)
}

function bind(type: 'udp4' | 'udp6', port: number, address?: string): Promise<Socket> {
  const socket = createSocket(type)
  return new Promise((resolve, reject) => {
    socket.once('error', (error) => {
      socket.close()
      reject(error)
    })
    socket.bind(port, address, () => {
      socket.removeAllListeners('error')
      resolve(socket)
    })
  })
}
