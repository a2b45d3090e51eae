/** One socket to a signaling server for all reads and deletions of kept rooms and lists that run at the same time (O31). */
import { connectToPeek, type PeekSocket } from '../../shared/adapters/signaling-client.ts'
import type { PeekRequest } from '../../shared/keeper/encrypted/peek-protocol.ts'
import { PART_BYTES, windowCost } from '../../shared/keeper/encrypted/protocol.ts'
import type { DeleteRequest } from '../../shared/signaling.ts'

/** Below the server's window. The answers must also arrive within its ping timeout on a link of 50 kB/s. */
const WINDOW = 192 * 1024

/** By the server's URL. */
const connections = new Map<string, PeekConnection>()

/** Resolves to the server's unchecked answer, or to null if there is none. `agent` is Node's `https.Agent`. */
export function peekAt(server: string, request: PeekRequest, agent?: object): Promise<unknown> {
  return connectionTo(server, agent).send({ event: 'peek', request, cost: windowCost({ type: 'read', ...request }) })
}

/** Resolves like `peekAt`. */
export function deleteAt(server: string, request: DeleteRequest): Promise<unknown> {
  return connectionTo(server).send({ event: 'delete', request, cost: PART_BYTES })
}

function connectionTo(server: string, agent?: object): PeekConnection {
  if (connections.get(server)?.socket.isClosed !== false) connections.set(server, new PeekConnection(server, agent))
  return connections.get(server)!
}

interface Call {
  readonly event: 'peek' | 'delete'
  readonly request: object
  /** Its share of the window, in bytes. */
  readonly cost: number
}

class PeekConnection {
  readonly socket: PeekSocket
  readonly #queue: (Call & { readonly resolve: (answer: unknown) => void })[] = []
  #unansweredBytes = 0

  constructor(server: string, agent?: object) {
    this.socket = connectToPeek(server, agent)
  }

  send(call: Call): Promise<unknown> {
    return new Promise((resolve) => {
      this.#queue.push({ ...call, resolve })
      this.#sendQueued()
    })
  }

  #sendQueued(): void {
    while (this.#queue.length > 0) {
      const { event, request, cost, resolve } = this.#queue[0]!
      if (this.#unansweredBytes + cost > WINDOW) return
      this.#queue.shift()
      this.#unansweredBytes += cost
      void this.socket.send(event, request).then((answer) => {
        this.#unansweredBytes -= cost
        resolve(answer)
        this.#sendQueued()
        // Not at once, so that a loop which awaits one room after the other keeps the socket.
        if (this.#unansweredBytes === 0) setTimeout(() => this.#unansweredBytes === 0 && this.socket.close())
      })
    }
  }
}
