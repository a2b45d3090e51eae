/**
 * Stands in for the signaling client of a keeper that runs in a tab. Its signals share the log's stream. One for its own
 * tab stays in the page, and waits for a barrier that takes its place in the stream (K43).
 */
import type { Clock, TabId } from '../../host/ports.ts'
import type { SignalingClient, SignalingEvents } from '../../mesh/types.ts'
import type { LogStream } from './log-stream.ts'
import type { LogGrant, RoomEvent } from './protocol.ts'

interface KeeperSignalingPorts {
  readonly clock: Clock
  readonly stream: LogStream
  /** Appends the keeper's unsent writes to the stream. */
  readonly flush: () => void
  /** The tab that runs the keeper. */
  readonly tab: TabId
  readonly deliverToTab: (bytes: Uint8Array) => void
}

/** Beyond this many waiting events or requests, signals are dropped. The mesh tolerates that. */
const BACKLOG_MAX = 2_000
/**
 * While this many barriers are in flight behind the last write, further signals share the next one. Otherwise
 * heartbeats alone would overload a slow network.
 */
const BARRIERS_MAX = 10

export class KeeperSignaling {
  readonly #ports: KeeperSignalingPorts
  /** Events that the keeper's mesh has not received yet. */
  readonly #inbox: RoomEvent[] = []
  /** Signals for the keeper's own tab: those that wait for each barrier in flight, and those that have none yet. */
  readonly #barriers: Uint8Array[][] = []
  readonly #withoutBarrier: Uint8Array[] = []
  #barriersSinceWrite = 0
  #events: SignalingEvents | null = null
  #isClosed = false

  constructor(ports: KeeperSignalingPorts) {
    this.#ports = ports
  }

  connect(events: SignalingEvents, { tabs }: LogGrant): SignalingClient {
    const { clock, stream, flush, tab } = this.#ports
    clock.wake(clock.now(), () => {
      if (this.#isClosed) return
      this.#events = events
      events.up({ tabs, ice: [] })
      this.#deliver()
    })
    return {
      signal: (to, bytes) => {
        flush()
        if (stream.backlog + this.#withoutBarrier.length >= BACKLOG_MAX) return
        if (to !== tab) return void stream.send({ type: 'signal', to, bytes })
        this.#withoutBarrier.push(bytes)
        this.#sendBarrier()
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

  /** Call on the event `barrier`. The request's answer would come too late: after the `left` of a released keeper. */
  passBarrier(): void {
    const signals = this.#barriers.shift() ?? []
    this.#barriersSinceWrite = Math.min(this.#barriersSinceWrite, this.#barriers.length)
    this.#sendBarrier()
    for (const bytes of signals) this.#ports.deliverToTab(bytes)
  }

  /** Call after each append, so that the signals about it are not held back. */
  handleAppend(): void {
    this.#barriersSinceWrite = 0
  }

  /** Delivers nothing more to the keeper. It can still send its farewell. */
  close(): void {
    this.#isClosed = true
    this.#sendBarrier()
  }

  #sendBarrier(): void {
    if (this.#withoutBarrier.length === 0 || (this.#barriersSinceWrite >= BARRIERS_MAX && !this.#isClosed)) return
    this.#barriersSinceWrite++
    this.#barriers.push(this.#withoutBarrier.splice(0))
    void this.#ports.stream.send({ type: 'barrier' })
  }

  #deliver(): void {
    if (this.#events === null || this.#isClosed) return
    for (const event of this.#inbox.splice(0)) {
      if (event.type === 'signal') this.#events.signal(event.from, event.bytes)
      else this.#events[event.type](event.tab)
    }
  }
}
