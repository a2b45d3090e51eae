/**
 * Limits the engine.io connections beneath the socket.io sockets: their number, and the bytes that they buffer. A
 * connection exists before its socket and can outlive it, so the limits for sockets do not cover it.
 */
import type { EventEmitter } from 'node:events'
import { ServerResponse, type IncomingMessage } from 'node:http'
import { LIMITS } from '../../shared/limits.ts'
import type { ServerLimits } from './limits.ts'
import { SendBuffers, type SendBuffer } from './send-buffers.ts'

/** The server of engine.io, which emits `connection` with an EngineSocket. */
interface Engine extends EventEmitter {
  use(middleware: (request: IncomingMessage, response: unknown, next: () => void) => void): void
}

interface EngineSocket extends EventEmitter {
  /** The handshake request. */
  readonly request: IncomingMessage
  readonly transport: { readonly sid: string; readonly opts?: object }
  close(discard: boolean): void
}

interface ConnectionsOptions {
  readonly limits: Pick<ServerLimits, 'connections' | 'addressConnections' | 'sendBuffers'>
  readonly addressOf: (request: IncomingMessage) => string
  /** Called when a connection is closed for exceeding a limit. */
  readonly dropped: (why: DropReason, address: string) => void
}

type DropReason = 'slow-reader' | 'too-large'

interface Packet {
  readonly type: string
  readonly data?: unknown
}

/** Larger frames end the connection. Between signalBytes and this size the socket gets a refusal with a reason. */
export const FRAME_BYTES = 4 * LIMITS.signalBytes
/**
 * The limit on a POST of long polling. It exceeds the `FRAME_BYTES` that clients are told, because they underestimate
 * base64 when they batch packets, and because a full part of an encrypted log takes one byte more.
 */
const POST_BYTES = FRAME_BYTES + 1024
/** A queued packet's approximate overhead in bytes. */
const PACKET_OVERHEAD = 256
/** A client has at most a poll, a POST and a WebSocket in flight. */
const OUTPUTS_MAX = 8
/** How long a closed connection may take to write its last packets. */
const LINGER_MS = 5_000

export class Connections {
  readonly #options: ConnectionsOptions
  readonly #buffers: SendBuffers
  readonly #bySession = new Map<string, Connection>()
  readonly #countByAddress = new Map<string, number>()
  /** The output of a handshake, until its connection exists. */
  readonly #handshakes = new WeakMap<IncomingMessage, Output>()

  constructor(options: ConnectionsOptions) {
    this.#options = options
    this.#buffers = new SendBuffers(options.limits.sendBuffers)
  }

  /** False if the server, or the address of this handshake, has too many connections. */
  admits(request: IncomingMessage): boolean {
    const { limits, addressOf } = this.#options
    return (
      this.#bySession.size < limits.connections &&
      (this.#countByAddress.get(addressOf(request)) ?? 0) < limits.addressConnections
    )
  }

  watch(engine: Engine): void {
    engine.use((request, response, next) => {
      const output = { stream: request.socket, response: response instanceof ServerResponse ? response : null }
      // Use the query as engine.io parsed it. A different parser could read a different session id.
      const { sid = '' } = Reflect.get(request, '_query') as { readonly sid?: string }
      if (sid === '') this.#handshakes.set(request, output)
      else this.#bySession.get(sid)?.add(output)
      next()
    })
    engine.on('connection', (socket: EngineSocket) => this.#open(socket))
  }

  #open(socket: EngineSocket): void {
    const { addressOf, dropped } = this.#options
    const address = addressOf(socket.request)
    const { sid } = socket.transport
    // A private field, in `opts` since engine.io 6.6.13. The option would also change the limit that clients are told.
    Object.assign(socket.transport.opts ?? socket.transport, { maxHttpBufferSize: POST_BYTES })
    const connection = new Connection(socket, address, this.#buffers, (why) => dropped(why, address))
    this.#bySession.set(sid, connection)
    this.#countByAddress.set(address, (this.#countByAddress.get(address) ?? 0) + 1)
    socket.once('close', () => {
      this.#bySession.delete(sid)
      const remaining = this.#countByAddress.get(address)! - 1
      if (remaining > 0) this.#countByAddress.set(address, remaining)
      else this.#countByAddress.delete(address)
    })
    connection.add(this.#handshakes.get(socket.request)!)
  }
}

/** Where engine.io writes: a response to a poll, or a WebSocket, which has no response. */
interface Output {
  readonly stream: IncomingMessage['socket']
  readonly response: ServerResponse | null
}

const isFinished = ({ stream, response }: Output): boolean => stream.destroyed || response?.writableFinished === true
const unsentIn = ({ stream, response }: Output): number => (response ?? stream).writableLength

function bytesIn({ data }: Packet): number {
  if (typeof data === 'string') return data.length
  return ArrayBuffer.isView(data) ? data.byteLength : 0
}

/**
 * One engine.io connection. Its send buffer is engine.io's queue plus the bytes that the kernel has not yet accepted
 * from its outputs.
 */
class Connection implements SendBuffer {
  readonly address: string
  readonly #socket: EngineSocket
  readonly #buffers: SendBuffers
  readonly #onDropped: (why: DropReason) => void
  readonly #outputs = new Set<Output>()
  #queuedBytes = 0
  /** Bytes of binary attachments received for the current event. socket.io buffers them until the last one arrives. */
  #attachmentBytes = 0
  #isDropped = false
  /** Set once the connection has closed. */
  #lingerTimer: NodeJS.Timeout | undefined

  constructor(socket: EngineSocket, address: string, buffers: SendBuffers, onDropped: (why: DropReason) => void) {
    this.address = address
    this.#socket = socket
    this.#buffers = buffers
    this.#onDropped = onDropped
    socket.on('packetCreate', (packet: Packet) => {
      this.#queuedBytes += PACKET_OVERHEAD + bytesIn(packet)
      this.#update()
    })
    socket.on('flush', () => (this.#queuedBytes = 0))
    socket.on('drain', this.#update)
    socket.on('packet', (packet: Packet) => this.#handlePacket(packet))
    socket.once('close', () => {
      this.#queuedBytes = 0
      this.#lingerTimer = setTimeout(() => this.#destroyOutputs(), LINGER_MS).unref()
      this.#releaseIfDone()
    })
  }

  add(output: Output): void {
    const writer: EventEmitter = output.response ?? output.stream
    this.#outputs.add(output)
    writer.once('close', () => this.#releaseIfDone())
    // Replies to WebSocket pings and upgrade probes bypass the queue, so check on incoming data too. Unlike `on`,
    // `prependListener` does not start the stream flowing.
    if (output.response === null) output.stream.prependListener('data', this.#update)
    this.#update()
    if (this.#outputs.size > OUTPUTS_MAX) this.discard()
  }

  size(): number {
    let size = this.#queuedBytes
    for (const output of this.#outputs) {
      if (isFinished(output)) this.#outputs.delete(output)
      else size += unsentIn(output)
    }
    return size
  }

  discard(): void {
    this.#drop('slow-reader')
  }

  readonly #update = (): void => {
    if (!this.#isDropped) this.#buffers.update(this)
  }

  #handlePacket(packet: Packet): void {
    if (packet.type === 'message' && typeof packet.data === 'string') this.#attachmentBytes = 0
    else this.#attachmentBytes += bytesIn(packet)
    if (this.#attachmentBytes > FRAME_BYTES) this.#drop('too-large')
  }

  #drop(why: DropReason): void {
    if (this.#isDropped) return
    this.#isDropped = true
    this.#onDropped(why)
    // Deferred, because the caller may be iterating over a room that closing would modify.
    queueMicrotask(() => {
      this.#socket.close(true)
      this.#destroyOutputs()
    })
  }

  #releaseIfDone(): void {
    if (this.#lingerTimer !== undefined && [...this.#outputs].every(isFinished)) this.#destroyOutputs()
  }

  #destroyOutputs(): void {
    clearTimeout(this.#lingerTimer)
    for (const output of this.#outputs) if (!isFinished(output)) output.stream.destroy()
    this.#outputs.clear()
    this.#buffers.remove(this)
  }
}
