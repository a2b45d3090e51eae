/**
 * A WebSocket to the signaling server that is opened before the signaling client exists, so that its handshake overlaps
 * with loading scripts or reading storage. The signaling client adopts it for its first connection. Browsers only.
 */

/** `client/index.html` creates the same shape. */
export interface EarlySocket {
  readonly socket: WebSocket
  /** The messages that arrived before socket.io adopted the socket. */
  readonly received: readonly MessageEvent[]
}

/**
 * `folder` is the signaling server's URL, with a slash at the end. Null if the browser forbids the connection. The
 * server closes a socket that stays unused for five seconds.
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
