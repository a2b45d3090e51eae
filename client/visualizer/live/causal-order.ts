/**
 * Adjusts event times so that no message is received before it was sent. Clock offsets are known only to a few
 * milliseconds.
 */
import type { Millis, NodeId } from '../../../shared/raft/types.ts'
import { nameOf } from '../../../shared/trace/message-summary.ts'
import type { Event } from '../../../shared/trace/types.ts'

/** Minimum time between sending and receiving a message. */
const MIN_LATENCY_MS: Millis = 0.01
/** Upper bound on clock error. A larger difference indicates a different message with the same key. */
const MAX_SKEW_MS: Millis = 250
/** Limit on passes: delaying an event may require delaying its effects too. */
const ROUNDS_MAX = 8

/** Returns the events in causal and time order. Each node's events keep their relative order. */
export function inCausalOrder(events: readonly Event[]): readonly Event[] {
  let ordered = events
  for (let round = 0; round < ROUNDS_MAX; round++) {
    const next = delayEffects(ordered)
    if (next === ordered) break
    ordered = next.toSorted((a, b) => a.at - b.at)
  }
  return ordered
}

/** Delays each event until after its received messages were sent. Returns the same array if nothing moved. */
function delayEffects(events: readonly Event[]): readonly Event[] {
  const sentAt = new Map<string, Millis>()
  for (const event of events) {
    if (event.is === 'turn') for (const message of event.said) sentAt.set(nameOf(message), event.at)
  }
  const last = new Map<NodeId, Millis>()
  let isSame = true
  const moved = events.map((event) => {
    if (event.is !== 'turn') return event
    const causes = event.heard
      .map((message) => (sentAt.get(nameOf(message)) ?? -Infinity) + MIN_LATENCY_MS)
      .filter((at) => at < event.at + MAX_SKEW_MS)
    const at = Math.max(event.at, last.get(event.node) ?? -Infinity, ...causes)
    last.set(event.node, at)
    if (at === event.at) return event
    isSame = false
    return { ...event, at }
  })
  return isSame ? events : moved
}
