/** A TCP proxy that records everything that clients send to a local server. */
import { once } from 'node:events'
import { connect, createServer, type AddressInfo, type Socket } from 'node:net'
import type { Writable } from 'node:stream'
import * as ws from 'ws'

// ws exports its frame parser, but its types omit it.
const { Receiver } = ws as unknown as { Receiver: new (options: { isServer: boolean }) => Writable }

export interface RecordingProxy {
  readonly port: number
  /** The bytes of each connection, and each WebSocket message without its mask. */
  received(): readonly Buffer[]
  close(): void
}

export async function startRecordingProxy(serverPort: number): Promise<RecordingProxy> {
  const connections = new Map<Socket, Buffer[]>()
  const messages: Buffer[] = []
  const proxy = createServer({ noDelay: true }, (client) => {
    const server = connect({ port: serverPort, host: 'localhost', noDelay: true })
    const chunks: Buffer[] = []
    let frames: Writable | null = null
    connections.set(client, chunks)
    server.once('data', (response: Buffer) => {
      if (!response.toString().startsWith('HTTP/1.1 101')) return
      frames = new Receiver({ isServer: true }).on('message', (message: Buffer) => messages.push(message))
    })
    client.on('data', (chunk: Buffer) => {
      chunks.push(chunk)
      // A copy, because the parser unmasks in place.
      frames?.write(Buffer.from(chunk))
    })
    client.on('error', () => server.end())
    server.on('error', () => client.destroy())
    client.pipe(server).pipe(client)
  }).listen(0, 'localhost')
  await once(proxy, 'listening')
  return {
    port: (proxy.address() as AddressInfo).port,
    received: () => [...[...connections.values()].map((chunks) => Buffer.concat(chunks)), ...messages],
    close() {
      proxy.close()
      for (const client of connections.keys()) client.destroy()
    },
  }
}
