/**
 * Congestion control for a backlog of proposals (C1b). Commands that are sent again, or for the first time after a
 * reconnection, could fill a slow line faster than it drains. So they begin with slow start as in TCP, and the window
 * stops growing once it only adds delay (RFC 6817). Commands that find no backlog are not limited.
 */
import { TIMES } from '../limits.ts'
import type { Millis } from './ports.ts'

/** Half a second at 32 kbit/s. */
const INITIAL_BYTES = 2 * 1024
/** About the size of a command's header in a message. */
const HEADER_BYTES = 48
/** The window grows while commands take at most this much longer than the fastest one. */
const QUEUE_DELAY: Millis = 250
const TIMEOUT_MAX: Millis = 10_000

export const wireSize = ({ length }: Uint8Array): number => HEADER_BYTES + length

/** When a command was sent over the current connection to the current leader. */
export interface SendTimes {
  readonly first: Millis
  readonly last: Millis
}

export class SendWindow {
  /** No further command is sent while this many bytes are in flight. */
  bytes = Infinity
  #fastest: Millis | null = null

  /** How long to wait for progress before commands are sent again. */
  get timeout(): Millis {
    return Math.min(Math.max(TIMES.resend, 2 * (this.#fastest ?? 0)), TIMEOUT_MAX)
  }

  /** Call when all pending commands are to be sent again. The timeout stays, or large ones would keep missing it. */
  restart(): void {
    this.bytes = INITIAL_BYTES
  }

  /** Call when a command in flight was agreed. Any of its copies may have caused that (Karn's problem). */
  agreed(command: Uint8Array, { first, last }: SendTimes, now: Millis): void {
    if (this.bytes === Infinity) return
    this.#fastest = Math.min(this.#fastest ?? Infinity, now - first)
    if (now - last <= this.#fastest + QUEUE_DELAY) this.bytes += wireSize(command)
  }

  /** Call when no command is pending, and for a new connection. */
  reset(): void {
    this.bytes = Infinity
    this.#fastest = null
  }
}
