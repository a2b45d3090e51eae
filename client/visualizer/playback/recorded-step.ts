/** Finds the step in which a node sent or received a message, with the node's state before and after it. */
import type { Index, Millis, Term } from '../../../shared/raft/types.ts'
import { nameOf } from '../../../shared/trace/message-summary.ts'
import { UNKNOWN_LOG } from '../../../shared/trace/node-view.ts'
import type { DrawnNode, Event, Flight, NodeView, StepEvent } from '../../../shared/trace/types.ts'
import { frameAfter } from './apply-event.ts'
import { nodeIn } from './queries.ts'
import { SKEW_MS, type RecordingTimeline } from './timeline.ts'

export interface RecordedStep {
  readonly event: StepEvent
  /** The position of the event in the timeline's events. */
  readonly place: number
  readonly before: DrawnNode
  readonly after: DrawnNode
}

/** Half of the resolution of a recording's clock. */
const INSTANT_MS: Millis = 0.0005

/**
 * The sender's step (`said`) or the receiver's (`heard`). Null if the recording does not hold it, or the node's state
 * before it.
 */
export function stepOf(timeline: RecordingTimeline, flight: Flight, side: 'said' | 'heard'): RecordedStep | null {
  const { events } = timeline
  const [time, name] = [side === 'said' ? flight.left : flight.arrives, nameOf(flight)]
  if (time === null) return null
  const place = events.findLastIndex(
    (event) =>
      event.at <= time &&
      event.at >= time - SKEW_MS &&
      event.is === 'turn' &&
      event[side].some((one) => nameOf(one) === name),
  )
  const event = events[place]
  if (event?.is !== 'turn') return null
  // Several steps may have the same time, so those before this one are applied one by one.
  let first = place
  while (events[first - 1]?.at === event.at) first--
  const earlier = events.slice(first, place)
  const cleared = earlier.findLast((other) => other.is === 'turn' && other.node === event.node)
  const start = timeline.frameAt(event.at - INSTANT_MS)
  const before = nodeIn(
    earlier.filter((other) => other !== cleared || !clearsLog(other)).reduce(frameAfter, start),
    event.node,
  )
  const after = nodeIn([...earlier, event].reduce(frameAfter, start), event.node)
  return before && after && { event, place, before, after }
}

/** A step that replaces the whole log is recorded as two events, of which the first only empties the log. */
function clearsLog(event: Event): boolean {
  if (event.is !== 'turn') return false
  const { heard, said, now } = event
  return (
    heard.length + said.length === 0 &&
    Object.keys(now).length === 1 &&
    now.log?.first === 1 &&
    now.log.cells.length === 0
  )
}

/** Null if no tab has reported the log. */
export function lastIndexIn({ first, cells }: NodeView['log']): Index | null {
  return first === UNKNOWN_LOG.first ? null : first + cells.length - 1
}

/** The term of the entry at `index`; 0 for index 0. Null if the entry is not among those drawn. */
export function termIn({ first, cells }: NodeView['log'], index: Index): Term | null {
  return index === 0 ? 0 : (cells[index - first]?.term ?? null)
}
