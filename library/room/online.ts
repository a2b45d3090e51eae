/**
 * Tracks `room.online`. It starts as true and ignores short interruptions, so that an app can show it without a delay
 * of its own.
 */
import type { Host } from '../../shared/host/host.ts'
import type { Clock, Millis } from '../../shared/host/ports.ts'

/** The transport has no event for a failed connection attempt, so it is polled. */
const POLL_INTERVAL: Millis = 250
/** Long enough for a second attempt, which a network that blocks WebSockets needs. */
const RETRY_TIMEOUT: Millis = 2_000
/** A slow network may take this long to connect. */
const CONNECT_TIMEOUT: Millis = 10_000

export class OnlineTracker {
  isOnline = true
  readonly #clock: Clock
  readonly #host: () => Host
  readonly #changed: () => void
  /** Null while the signaling server is connected. */
  #cancelPoll: (() => void) | null = null

  /** `changed` is called when the member has gone offline. */
  constructor(clock: Clock, host: () => Host, changed: () => void) {
    this.#clock = clock
    this.#host = host
    this.#changed = changed
  }

  /** Call after each change of the host, before reading `isOnline`. */
  update(): void {
    if (this.#host().signaling === 'up') {
      this.#cancelPoll?.()
      this.#cancelPoll = null
      this.isOnline = true
    } else if (this.#cancelPoll === null) this.#countDown(CONNECT_TIMEOUT)
  }

  /** Counts polls instead of time, so that a page that was frozen gets its chance to reconnect. */
  #countDown(timeout: Millis): void {
    const left = this.#host().options.transport.isConnecting === true ? timeout : Math.min(timeout, RETRY_TIMEOUT)
    if (left > 0) {
      this.#cancelPoll = this.#clock.wake(this.#clock.now() + POLL_INTERVAL, () =>
        this.#countDown(left - POLL_INTERVAL),
      )
    } else {
      this.isOnline = false
      this.#changed()
    }
  }
}
