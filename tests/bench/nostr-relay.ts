/** A local Nostr relay for trystero: it forwards each event to the subscribers of its topic, and stores nothing. */
import { once } from 'node:events'
import type { AddressInfo } from 'node:net'
import { WebSocketServer, type WebSocket } from 'ws'

interface NostrEvent {
  readonly id: string
  readonly tags: readonly (readonly string[])[]
}
/** The client messages of NIP-01. */
type ClientMessage =
  | readonly ['REQ', subscription: string, filter: { readonly '#x': readonly string[] }]
  | readonly ['CLOSE', subscription: string]
  | readonly ['EVENT', event: NostrEvent]

export async function startNostrRelay(): Promise<{ readonly url: string; close(): void }> {
  const server = new WebSocketServer({ port: 0, host: 'localhost' })
  await once(server, 'listening')
  /** The topics of each subscription. */
  const wanted = new Map<WebSocket, Map<string, readonly string[]>>()
  const send = (socket: WebSocket, ...message: readonly unknown[]): void => socket.send(JSON.stringify(message))
  const publish = (event: NostrEvent): void => {
    const topics = event.tags.map(([, topic]) => topic!)
    for (const [socket, subscriptions] of wanted) {
      for (const [name, all] of subscriptions) {
        if (topics.some((topic) => all.includes(topic))) send(socket, 'EVENT', name, event)
      }
    }
  }
  server.on('connection', (socket) => {
    const own = new Map<string, readonly string[]>()
    wanted.set(socket, own)
    socket.on('close', () => wanted.delete(socket))
    socket.on('message', (text: Buffer) => {
      const message = JSON.parse(text.toString()) as ClientMessage
      if (message[0] === 'REQ') {
        own.set(message[1], message[2]['#x'])
        send(socket, 'EOSE', message[1])
      } else if (message[0] === 'CLOSE') own.delete(message[1])
      else {
        send(socket, 'OK', message[1].id, true, '')
        publish(message[1])
      }
    })
  })
  return {
    url: `ws://localhost:${(server.address() as AddressInfo).port}`,
    close() {
      for (const socket of wanted.keys()) socket.terminate()
      server.close()
    },
  }
}
