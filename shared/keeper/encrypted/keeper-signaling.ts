/** Stands in for the signaling client of a keeper that runs in a tab. Its signals share the log's stream (K43). */
import type { Clock, TabId } from '../../host/ports.ts'
import type { SignalingClient, SignalingEvents } from '../../mesh/types.ts'
import type { LogStream } from './log-stream.ts'
import type { RoomEvent } from './protocol.ts'

interface KeeperSignalingPorts {
  readonly clock: Clock
  readonly stream: LogStream
  /** Appends the keeper's unsent writes to the stream. */
  readonly flush: () => void
}

/** Beyond this many waiting events or requests, signals are dropped. The mesh tolerates that. */
const BACKLOG_MAX = 2_000

export class KeeperSignaling {
  readonly #ports: KeeperSignalingPorts
  /** Events that the keeper's mesh has not received yet. */
  readonly #inbox: RoomEvent[] = []
  #events: SignalingEvents | null = null
  #isClosed = false

  constructor(ports: KeeperSignalingPorts) {
    this.#ports = ports
  }

  /** `tabs`: those that were in the room at the grant. */
  connect(events: SignalingEvents, tabs: readonly TabId[]): SignalingClient {
    const { clock, stream, flush } = this.#ports
    clock.wake(clock.now(), () => {
      if (this.#isClosed) return
      this.#events = events
      events.up({ tabs, ice: [], weighted: true })
      this.#deliver()
    })
    return {
      signal(to, bytes) {
        flush()
        if (stream.backlog < BACKLOG_MAX) void stream.send({ type: 'signal', to, bytes })
      },
      retryNow() {},
      close() {},
    }
  }

  receive(event: RoomEvent): void {
    if (this.#inbox.length >= (event.type === 'signal' ? 1 : 2) * BACKLOG_MAX) return
    // Deferred, because this tab's own signals arrive during its steps.
    if (this.#inbox.push(event) === 1) void Promise.resolve().then(() => this.#deliver())
  }

  /** Delivers nothing more. The keeper can still send its farewell. */
  close(): void {
    this.#isClosed = true
  }

  #deliver(): void {
    if (this.#events === null || this.#isClosed) return
    for (const event of this.#inbox.splice(0)) {
      if (event.type === 'signal') this.#events.signal(event.from, event.bytes)
      else this.#events[event.type](event.tab)
    }
  }
}
