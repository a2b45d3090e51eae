/**
 * Decides whether a message is known to be lost (V8), for the diagram and the inspector. A missing arrival proves
 * nothing on real tabs: the message may be slow, or its receiver's reports may be late or incomplete.
 */
import type { Millis, NodeId } from '../../../shared/raft/types.ts'
import { nameOf } from '../../../shared/trace/message-summary.ts'
import type { DrawnNode, Flight, MessageSummary } from '../../../shared/trace/types.ts'
import { isFullNodeView } from '../live/node-views.ts'
import { isCut, nodeIn } from './queries.ts'
import type { Period, RecordingTimeline } from './timeline.ts'

/** Upper bound on the latency of the simulated network, without injected delay. */
const PRACTICE_LATENCY_MS: Millis = 50
/** Allowance for clock error between real tabs, and for the time that an injected fault takes to reach them. */
const MARGIN_MS: Millis = 300
/** How far before and after a message the recording is searched for evidence. */
const SEARCH_MS: Millis = 2_000

export function isKnownLost(timeline: RecordingTimeline, flight: Flight): boolean {
  if (flight.arrives !== null || timeline.hasUnmatchedReceipt(flight)) return false
  // Only practice records the fields of messages, and it records every step of every node.
  if (flight.fields !== undefined) return isLostInPractice(timeline, flight)
  return isReceiverGone(timeline, flight) || isStoppedByCut(timeline, flight) || isSkipped(timeline, flight)
}

/** `isKnownLost` for callers that ask on every animation frame. The answers are valid until the timeline grows. */
export function cachedIsKnownLost(timeline: RecordingTimeline): (flight: Flight) => boolean {
  const answers = new Map<string, boolean>()
  return (flight) => {
    const key = `${nameOf(flight)} ${flight.left}`
    const answer = answers.get(key) ?? isKnownLost(timeline, flight)
    answers.set(key, answer)
    return answer
  }
}

/** A paused node still gets its messages when it resumes. */
function isLostInPractice(timeline: RecordingTimeline, flight: Flight): boolean {
  const { to, left } = flight
  if (stateAt(timeline, to, left) === 'gone' || isCutAt(timeline, flight, left)) return true
  // A message also waits behind those that were sent before a delay ended.
  const delay = Math.max(delayAt(timeline, flight, left), delayAt(timeline, flight, left - MARGIN_MS))
  const due = left + delay + PRACTICE_LATENCY_MS
  return due <= timeline.ends && [due, timeline.ends].some((at) => stateAt(timeline, to, at) !== 'paused')
}

/**
 * A node is drawn as gone when the panel's tab has no link to it, but it may still have one to the sender. So the
 * sender must have stopped hearing from it, too.
 */
function isReceiverGone(timeline: RecordingTimeline, { from, to, left }: Flight): boolean {
  const isGoneAt = (at: Millis): boolean => stateAt(timeline, to, at) === 'gone'
  if (!isGoneAt(left) || !isGoneAt(Math.min(left, timeline.ends - MARGIN_MS))) return false
  const heard = receiptsOf(timeline, { from: to, to: from }, { from: left - SEARCH_MS, to: left + SEARCH_MS })
  const farewell = heard.findLastIndex(({ type }) => type === 'Farewell')
  return !heard.slice(farewell + 1).some(({ at }) => isGoneAt(at))
}

/** A message may pass just after a cut is made or just before it is mended. Only the receiver can tell then. */
function isStoppedByCut(timeline: RecordingTimeline, flight: Flight): boolean {
  const { to, left } = flight
  if (!isCutAt(timeline, flight, left)) return false
  const around = { from: left - MARGIN_MS, to: left + MARGIN_MS }
  const isCutThroughout = isCutAt(timeline, flight, around.from) && isCutAt(timeline, flight, around.to)
  if (isCutThroughout && receiptsOf(timeline, flight, around).length === 0) return true
  return stateAt(timeline, to, around.to) === 'up' && hasAllSteps(timeline, to, around)
}

/** True if a later message on the same ordered path arrived, and the receiver reported every step in between. */
function isSkipped(timeline: RecordingTimeline, flight: Flight): boolean {
  const { from, to, left } = flight
  const isDropping = timeline.frameAt(left).faults.some((fault) => fault.do === 'lose')
  // A large message is sent in fragments, which later messages overtake. A file does not show every gap in the reports.
  const mayBeLarge = flight.entries > 0 || flight.type === 'InstallSnapshot'
  if (!isDropping && (mayBeLarge || timeline.coverage === null)) return false
  // Retransmissions share a name, so the receipt of one may belong to any of them.
  const name = nameOf(flight)
  const heard = receiptsOf(timeline, flight, { from: left - MARGIN_MS, to: left + SEARCH_MS })
  if (heard.some((one) => nameOf(one) === name)) return false
  const earlier = new Set(timeline.sentBetween(left - SEARCH_MS, left).map(nameOf))
  const later = timeline
    .sentBetween(left, left + SEARCH_MS)
    .find((one) => one.from === from && one.to === to && one.arrives !== null && !earlier.has(nameOf(one)))
  // Messages that are sent after an injected delay has ended overtake the delayed ones.
  if (later === undefined || delayAt(timeline, flight, later.left) < delayAt(timeline, flight, left)) return false
  return hasAllSteps(timeline, to, { from: left - MARGIN_MS, to: later.arrives! + MARGIN_MS })
}

type Path = Pick<MessageSummary, 'from' | 'to'>

/** True if the timeline has every step that the node took in this period. */
function hasAllSteps(timeline: RecordingTimeline, node: NodeId, period: Period): boolean {
  if (period.to > timeline.ends) return false
  if (timeline.coverage !== null) return timeline.coverage(node, period)
  // In a file, messages show that a tab had begun to report its steps, and a full view follows a gap.
  const before = timeline.stepsOf(node, { from: period.from - SEARCH_MS, to: period.from })
  return (
    before.some(({ heard, said }) => heard.length + said.length > 0) &&
    !timeline.stepsOf(node, period).some(({ now }) => isFullNodeView(now))
  )
}

/** The messages on this path that were received in the period, in order. */
function receiptsOf(
  timeline: RecordingTimeline,
  { from, to }: Path,
  period: Period,
): readonly (MessageSummary & { readonly at: Millis })[] {
  return timeline
    .stepsOf(to, period)
    .flatMap(({ at, heard }) => heard.filter((one) => one.from === from).map((one) => ({ ...one, at })))
}

function stateAt(timeline: RecordingTimeline, node: NodeId, at: Millis): DrawnNode['state'] | undefined {
  return nodeIn(timeline.frameAt(at), node)?.state
}

function isCutAt(timeline: RecordingTimeline, { from, to }: Path, at: Millis): boolean {
  return isCut(timeline.frameAt(at).faults, from, to)
}

/** The delay that is injected at the two ends of the path. */
function delayAt(timeline: RecordingTimeline, { from, to }: Path, at: Millis): Millis {
  return timeline
    .frameAt(at)
    .faults.reduce((sum, fault) => sum + (fault.do === 'slow' && [from, to].includes(fault.node) ? fault.by : 0), 0)
}
