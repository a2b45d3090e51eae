/** One member's copy of the room's clock: its own wall clock plus an offset. */
import type { Millis } from '../host/ports.ts'

/** A jump of the wall clock, of which it is not yet known whether that time has passed (O15b). */
export interface ClockJump {
  readonly ms: Millis
  /** `now` leaves it out meanwhile. Others take the time from a leader, but a follower has usually been suspended. */
  readonly isHidden: boolean
}

export class RoomClock {
  /** How far the room's time is ahead of this device's wall clock. */
  offset: Millis = 0
  onOffsetChanged: (() => void) | null = null
  /** Set by `ClockSync`. */
  unverifiedJump: () => ClockJump | null = () => null
  readonly #wall: () => Millis
  readonly followsLeader: boolean
  #latest: Millis = -Infinity

  constructor(wall: () => Millis, { followsLeader = true } = {}) {
    this.#wall = wall
    this.followsLeader = followsLeader
  }

  /**
   * In ms since 1970. The offset grows if the time would be before `atLeast`, or would go back because the wall clock
   * was set.
   */
  now(atLeast: Millis): Millis {
    const wall = this.#wall()
    const jump = this.unverifiedJump()
    const behind = Math.max(atLeast, this.#latest) - wall - this.offset
    if (behind > 0) this.#shift(behind)
    this.#latest = wall + this.offset
    return jump?.isHidden === true ? Math.max(atLeast, this.#latest - jump.ms) : this.#latest
  }

  /**
   * Takes the time from the leader's reply to a request (Cristian's algorithm). A clock that agrees with the reply is
   * left alone, so measurement errors do not add up over leader changes.
   */
  adjust(time: Millis, roundTrip: Millis): void {
    if (!this.followsLeader || this.unverifiedJump() !== null) return
    const ahead = this.now(-Infinity) - time
    // Both clocks are rounded to milliseconds.
    if (ahead >= -1 && ahead <= roundTrip + 1) return
    this.setBack(ahead - Math.round(roundTrip / 2))
  }

  setBack(ms: Millis): void {
    this.#latest = -Infinity
    this.#shift(-ms)
  }

  #shift(by: Millis): void {
    this.offset += by
    this.onOffsetChanged?.()
  }
}
