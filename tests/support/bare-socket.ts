/**
 * Just enough of socket.io's protocol to emit events and get their answers. socket.io-client needs about as much processor
 * time for a request as the server, so it would limit a benchmark.
 */
import type { Socket } from 'node:net'
import { WebSocket } from 'ws'

export type Fields = Readonly<Record<string, unknown>>

/** An acknowledgement, without or with one binary attachment. */
const ANSWER = /^4(?:3|(61-))(\d+)(\[.*)$/s
const PLACEHOLDER = { _placeholder: true, num: 0 }

export class BareSocket {
  /** Resolves when the server has accepted the socket. */
  readonly connected: Promise<unknown>
  readonly #socket: WebSocket
  readonly #pending = new Map<number, { resolve(answer: Fields): void; reject(error: Error): void }>()
  #tcp!: Socket
  /** The id 0 stands for the connection request. */
  #lastId = 0
  #onAttachment: ((bytes: Buffer) => void) | null = null

  constructor(port: number, headers: Readonly<Record<string, string>>) {
    this.connected = new Promise((resolve, reject) => this.#pending.set(0, { resolve, reject }))
    this.#socket = new WebSocket(`ws://127.0.0.1:${port}/socket.io/?EIO=4&transport=websocket`, { headers })
      .on('upgrade', ({ socket }) => (this.#tcp = socket))
      .on('message', (data: Buffer, isBinary) => (isBinary ? this.#onAttachment?.(data) : this.#receive(String(data))))
      .on('error', (error) => this.#rejectAll(error))
      .on('close', () => this.#rejectAll(new Error('the socket was closed')))
  }

  /** At most one field may be binary, and in an answer that is `bytes`. Rejects if the socket closes first. */
  ask(event: string, request: object): Promise<Fields> {
    if (this.#socket.readyState !== WebSocket.OPEN) return Promise.reject(new Error('the socket is closed'))
    const id = ++this.#lastId
    const binary = Object.entries(request).find(
      (field): field is [string, Uint8Array] => field[1] instanceof Uint8Array,
    )
    if (binary === undefined) this.#socket.send(`42${id}${JSON.stringify([event, request])}`)
    else {
      // Both frames leave in one system call.
      this.#tcp.cork()
      this.#socket.send(`451-${id}${JSON.stringify([event, { ...request, [binary[0]]: PLACEHOLDER }])}`)
      this.#socket.send(binary[1])
      this.#tcp.uncork()
    }
    return new Promise((resolve, reject) => this.#pending.set(id, { resolve, reject }))
  }

  close(): void {
    this.#socket.close()
  }

  #receive(packet: string): void {
    const [, hasAttachment, id, json] = ANSWER.exec(packet) ?? []
    this.#onAttachment = null
    if (json !== undefined) {
      const [answer] = JSON.parse(json) as [Fields]
      if (hasAttachment === undefined) this.#resolve(Number(id), answer)
      else this.#onAttachment = (bytes) => this.#resolve(Number(id), { ...answer, bytes })
    } else if (packet.startsWith('0')) this.#socket.send('40')
    else if (packet === '2') this.#socket.send('3')
    else if (packet.startsWith('40')) this.#resolve(0, {})
    else if (/^4[14]/.test(packet)) this.#rejectAll(new Error(`the server ended the connection: ${packet}`))
  }

  #resolve(id: number, answer: Fields): void {
    this.#pending.get(id)?.resolve(answer)
    this.#pending.delete(id)
  }

  #rejectAll(error: Error): void {
    for (const pending of this.#pending.values()) pending.reject(error)
    this.#pending.clear()
  }
}
