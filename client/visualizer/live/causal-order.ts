/**
 * Corrects times so that causes precede effects: no message is received before it was sent, although clocks are known only to some
 * milliseconds.
 */
import type { Millis, NodeId } from '../../../shared/raft/types.ts'
import { nameOf } from '../../../shared/trace/message-summary.ts'
import type { Event } from '../../../shared/trace/types.ts'

/** The least time between sending and receiving. */
const STEP: Millis = 0.01
/** No clock is wrong by more. A larger difference means another message of the same name. */
const FAR: Millis = 250
/** Moving an event may require moving its own effects. */
const ROUNDS_MAX = 8

/** The same events in the order of time. Those of one node keep their order. */
export function inOrder(events: readonly Event[]): readonly Event[] {
  let so = events
  for (let round = 0; round < ROUNDS_MAX; round++) {
    const next = later(so)
    if (next === so) break
    so = next.toSorted((a, b) => a.at - b.at)
  }
  return so
}

/** Moves each event after the messages that it received. Returns the same array if nothing has to move. */
function later(events: readonly Event[]): readonly Event[] {
  const said = new Map<string, Millis>()
  for (const event of events) if (event.is === 'turn') for (const note of event.said) said.set(nameOf(note), event.at)
  const last = new Map<NodeId, Millis>()
  let isSame = true
  const moved = events.map((event) => {
    if (event.is !== 'turn') return event
    const causes = event.heard.map((note) => (said.get(nameOf(note)) ?? -Infinity) + STEP).filter((at) => at < event.at + FAR)
    const at = Math.max(event.at, last.get(event.node) ?? -Infinity, ...causes)
    last.set(event.node, at)
    if (at === event.at) return event
    isSame = false
    return { ...event, at }
  })
  return isSame ? events : moved
}
