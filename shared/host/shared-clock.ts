/**
 * The part of a room's clock that the host uses. The time travels with a newcomer's read index, so it is right at once
 * (O15).
 */
import type { Millis } from './ports.ts'

export interface SharedClock {
  now(atLeast: Millis): Millis
  adjust(time: Millis, roundTrip: Millis): void
}
