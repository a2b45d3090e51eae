/** One member's copy of the room's clock: its own wall clock plus an offset. */
import type { Millis } from '../host/ports.ts'

export class RoomClock {
  /** How far the room's time is ahead of this device's wall clock. */
  offset: Millis = 0
  onOffsetChanged: (() => void) | null = null
  readonly #wall: () => Millis
  readonly #followsLeader: boolean
  #latest: Millis = -Infinity

  constructor(wall: () => Millis, { followsLeader = true } = {}) {
    this.#wall = wall
    this.#followsLeader = followsLeader
  }

  /**
   * In ms since 1970. The offset grows if the time would be before `atLeast`, or would go back because the wall clock
   * was set.
   */
  now(atLeast: Millis): Millis {
    const wall = this.#wall()
    const behind = Math.max(atLeast, this.#latest) - wall - this.offset
    if (behind > 0) this.#shift(behind)
    return (this.#latest = wall + this.offset)
  }

  /**
   * Takes the time from the leader's reply to a request (Cristian's algorithm). A clock that agrees with the reply is
   * left alone, so measurement errors do not add up over leader changes.
   */
  adjust(time: Millis, roundTrip: Millis): void {
    if (!this.#followsLeader) return
    const ahead = this.now(-Infinity) - time
    // Both clocks are rounded to milliseconds.
    if (ahead >= -1 && ahead <= roundTrip + 1) return
    this.#latest = -Infinity
    this.#shift(Math.round(roundTrip / 2) - ahead)
  }

  #shift(by: Millis): void {
    this.offset += by
    this.onOffsetChanged?.()
  }
}
