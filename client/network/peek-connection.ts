/** One socket to a signaling server for all reads of kept rooms and lists that run at the same time (O31). */
import { connectToPeek, type PeekSocket } from '../../shared/adapters/signaling-client.ts'
import type { PeekRequest } from '../../shared/keeper/encrypted/peek-protocol.ts'
import { windowCost } from '../../shared/keeper/encrypted/protocol.ts'

/** Below the server's window. The answers must also arrive within its ping timeout on a link of 50 kB/s. */
const WINDOW = 192 * 1024

/** By the server's URL. */
const connections = new Map<string, PeekConnection>()

/** Resolves to the server's unchecked answer, or to null if there is none. `agent` is Node's `https.Agent`. */
export function peekAt(server: string, request: PeekRequest, agent?: object): Promise<unknown> {
  if (connections.get(server)?.socket.isClosed !== false) connections.set(server, new PeekConnection(server, agent))
  return connections.get(server)!.peek(request)
}

class PeekConnection {
  readonly socket: PeekSocket
  readonly #queue: { readonly request: PeekRequest; readonly resolve: (answer: unknown) => void }[] = []
  #unansweredBytes = 0

  constructor(server: string, agent?: object) {
    this.socket = connectToPeek(server, agent)
  }

  peek(request: PeekRequest): Promise<unknown> {
    return new Promise((resolve) => {
      this.#queue.push({ request, resolve })
      this.#sendQueued()
    })
  }

  #sendQueued(): void {
    while (this.#queue.length > 0) {
      const { request, resolve } = this.#queue[0]!
      const cost = windowCost({ type: 'read', ...request })
      if (this.#unansweredBytes + cost > WINDOW) return
      this.#queue.shift()
      this.#unansweredBytes += cost
      void this.socket.peek(request).then((answer) => {
        this.#unansweredBytes -= cost
        resolve(answer)
        this.#sendQueued()
        // Not at once, so that a loop which awaits one room after the other keeps the socket.
        if (this.#unansweredBytes === 0) setTimeout(() => this.#unansweredBytes === 0 && this.socket.close())
      })
    }
  }
}
