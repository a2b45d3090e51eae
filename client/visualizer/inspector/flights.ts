/** Finds the messages that the inspector lists and shows, including those that have already arrived. */
import type { Millis } from '../../../shared/raft/types.ts'
import { nameOf } from '../../../shared/trace/message-summary.ts'
import type { Flight } from '../../../shared/trace/types.ts'
import { isKnownLost } from '../playback/message-loss.ts'
import type { RecordingTimeline } from '../playback/timeline.ts'

/**
 * How many delivered messages are listed, and how far back they are looked for. An idle leader is silent for seconds.
 */
const DELIVERED_MAX = 12
const RECENT_MS: Millis = 10_000
/** Upper bound on how far a send time shifts when a live timeline is rebuilt. */
const MOVED_MS: Millis = 1_000

/** `unknown`: no arrival is recorded, but nothing shows that the message was lost. */
export type Delivery = 'notSent' | 'inFlight' | 'delivered' | 'lost' | 'unknown'

/** Identifies one transmission of a message. */
export function flightKey(flight: Flight): string {
  return `${nameOf(flight)} ${flight.left}`
}

/** The messages in flight at `at`, oldest first, and the last ones delivered, newest first. */
export function recentFlights(
  timeline: RecordingTimeline,
  at: Millis,
): Record<'inFlight' | 'delivered', readonly Flight[]> {
  const delivered = timeline
    .sentBetween(at - RECENT_MS, at)
    .filter(({ arrives }) => arrives !== null && arrives <= at)
    .toSorted((a, b) => b.arrives! - a.arrives!)
  return { inFlight: distinct(timeline.frameAt(at).flights), delivered: distinct(delivered.slice(0, DELIVERED_MAX)) }
}

/**
 * The message as the timeline has it now: it may have arrived since. Null if a user action has removed it from the run.
 */
export function currentFlight(timeline: RecordingTimeline, flight: Flight): Flight | null {
  const name = nameOf(flight)
  const distance = ({ left }: Flight): Millis => Math.abs(left - flight.left)
  const same = timeline
    .sentBetween(flight.left - MOVED_MS, flight.left + MOVED_MS)
    .filter((one) => nameOf(one) === name)
  return same.toSorted((a, b) => distance(a) - distance(b))[0] ?? null
}

export function deliveryAt(timeline: RecordingTimeline, flight: Flight, at: Millis): Delivery {
  if (at < flight.left) return 'notSent'
  if (flight.arrives !== null) return at < flight.arrives ? 'inFlight' : 'delivered'
  if (timeline.frameAt(at).flights.some((one) => flightKey(one) === flightKey(flight))) return 'inFlight'
  return isKnownLost(timeline, flight) ? 'lost' : 'unknown'
}

function distinct(flights: readonly Flight[]): readonly Flight[] {
  return [...new Map(flights.map((flight) => [flightKey(flight), flight])).values()]
}
