/**
 * A WebSocket to the signaling server that is opened before the signaling client exists, so that its handshake overlaps with loading
 * scripts or reading storage. socket.io adopts it for its first connection. Browsers only.
 */
import { WebSocket as WebSocketTransport, XHR } from 'socket.io-client'

/** `client/index.html` creates the same shape. */
export interface EarlySocket {
  readonly socket: WebSocket
  /** The messages that arrived before socket.io adopted the socket. */
  readonly received: readonly MessageEvent[]
}

/**
 * `folder` is the signaling server's URL, with a slash at the end. Null if the browser forbids the connection. The server closes a socket
 * that stays unused for five seconds.
 */
export function openEarlySocket(folder: string): EarlySocket | null {
  try {
    const socket = new WebSocket(new URL('socket.io/?EIO=4&transport=websocket', folder).href.replace(/^http/, 'ws'))
    const received: MessageEvent[] = []
    // oxlint-disable-next-line unicorn/prefer-add-event-listener -- socket.io replaces this handler, which ends the buffering
    socket.onmessage = (event) => received.push(event)
    return { socket, received }
  } catch {
    return null
  }
}

/** socket.io's WebSocket and polling transports. The first adopts `early` once, if it is still usable. */
export function transportsAdopting(early: EarlySocket): [typeof WebSocketTransport, typeof XHR] {
  let isUsed = false
  class AdoptingTransport extends WebSocketTransport {
    override createSocket(...args: Parameters<WebSocketTransport['createSocket']>): unknown {
      const { socket, received } = early
      const isUsable = !isUsed && socket.readyState <= socket.OPEN && socket.url === new URL(args[0]).href
      isUsed = true
      if (!isUsable) return super.createSocket(...args)
      // socket.io sets its handlers after this method returns. New messages arrive in later tasks, so the order is kept.
      queueMicrotask(() => {
        if (socket.readyState !== socket.OPEN) return
        socket.onopen?.(new Event('open'))
        for (const event of received) socket.onmessage?.(event)
      })
      return socket
    }
  }
  return [AdoptingTransport, XHR]
}
