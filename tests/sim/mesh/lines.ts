/** The bandwidth of each machine's line. Its connections share one queue in each direction. */
import type { Millis } from '../../../shared/host/ports.ts'

/** The headers of IP, UDP, DTLS and SCTP. Those of a WebSocket are about as large. */
const HEADER_BYTES = 93
const PACKET_BYTES = 1_200

interface Line {
  kbit: number
  /** When the last queued byte has passed. */
  readonly freeAt: { up: Millis; down: Millis }
}

export class Lines {
  readonly #throttled = new Map<number, Line>()

  /** Limits the machine to this many kbit/s in each direction. What is already queued keeps its time. */
  throttle(machine: number, kbit: number): void {
    this.#throttled.set(machine, { kbit, freeAt: this.#throttled.get(machine)?.freeAt ?? { up: 0, down: 0 } })
  }

  /** Queues a message that reaches the line at `at`, and returns when it has passed. */
  transmit(machine: number, direction: 'up' | 'down', bytes: number, at: Millis): Millis {
    const line = this.#throttled.get(machine)
    if (line === undefined) return at
    const bits = 8 * (bytes + HEADER_BYTES * Math.ceil(bytes / PACKET_BYTES))
    return (line.freeAt[direction] = Math.max(at, line.freeAt[direction]) + bits / line.kbit)
  }
}
