/** A growing recording with fast random access to the frame at any time. */
import type { Millis, NodeId } from '../../../shared/raft/types.ts'
import { nameOf } from '../../../shared/trace/message-summary.ts'
import { frameAfter } from './apply-event.ts'
import type {
  Event,
  Flight,
  MessageSummary,
  ClusterFrame,
  Recording,
  Participant,
  StepEvent,
} from '../../../shared/trace/types.ts'

/** Above this many events, the oldest are folded into the first frame. */
const EVENTS_MAX = 30_000
/** Number of events between two cached frames. */
const KEYFRAME_INTERVAL = 500
/** How long a message without a recorded arrival is drawn. */
export const UNRECEIVED_MS: Millis = 20
/** Clocks of different tabs agree only to this precision. A message may seem to arrive before it was sent. */
export const SKEW_MS: Millis = 20

export interface Period {
  readonly from: Millis
  readonly to: Millis
}

/** True if the node's tab reported every step of it in this period. */
type Coverage = (node: NodeId, period: Period) => boolean

interface SentMessage {
  readonly note: MessageSummary
  readonly left: Millis
  arrives: Millis | null
}

export class RecordingTimeline {
  readonly participants: readonly Participant[]
  /** Null unless the events come from live tabs. Recording files do not store it. */
  readonly coverage: Coverage | null
  #from: ClusterFrame
  #events: Event[] = []
  /** How many events were folded into the first frame. */
  #folded = 0
  /** Keyframes: the frame before every 500th event, without messages. */
  #keyframes: ClusterFrame[]
  /** The most recently computed frame. During playback, the next one is derived from it. */
  #last: { readonly count: number; readonly frame: ClusterFrame }
  /** All messages, in order of sending. */
  #sent: SentMessage[]
  /** Sent messages that have not been received yet, the newest per key. */
  readonly #unreceived = new Map<string, SentMessage>()
  /** Receive times of messages whose sender has not reported them yet. */
  readonly #receivedEarly = new Map<string, Millis>()
  /** The longest time that any message was in flight. */
  #longest: Millis = UNRECEIVED_MS

  constructor(
    { crew: participants, from, events }: Pick<Recording, 'crew' | 'from' | 'events'>,
    coverage: Coverage | null = null,
  ) {
    this.coverage = coverage
    this.participants = participants
    this.#from = from
    this.#keyframes = [{ ...from, flights: [] }]
    this.#last = { count: 0, frame: this.#keyframes[0]! }
    this.#sent = from.flights.map(({ left, arrives, ...note }) => ({ note, left, arrives }))
    for (const sent of this.#sent) {
      if (sent.arrives === null) this.#unreceived.set(nameOf(sent.note), sent)
      else this.#longest = Math.max(this.#longest, sent.arrives - sent.left)
    }
    this.add(events)
  }

  get events(): readonly Event[] {
    return this.#events
  }

  /** Total number of events, including folded ones. */
  get count(): number {
    return this.#folded + this.#events.length
  }

  /** The events after the first `count`, except those that were folded. */
  since(count: number): readonly Event[] {
    return this.#events.slice(Math.max(0, count - this.#folded))
  }

  /** The time of the first frame. */
  get begins(): Millis {
    return this.#from.at
  }

  get ends(): Millis {
    return this.#events.at(-1)?.at ?? this.#from.at
  }

  /** A snapshot of the recording. It does not include events that are added later. */
  get recording(): Recording {
    return { version: 1, crew: this.participants, from: this.#from, events: [...this.#events] }
  }

  /** Adds events. Late ones are inserted in time order, and those from before the first frame are dropped. */
  add(events: readonly Event[]): void {
    for (const event of events) {
      if (event.at < this.#from.at) continue
      if (event.at >= this.ends) this.#events.push(event)
      else this.#insert(event)
      if (event.is !== 'turn') continue
      for (const note of event.said) this.#addSent(note, event.at)
      for (const note of event.heard) this.#addReceived(note, event.at)
    }
    if (this.#events.length > EVENTS_MAX) {
      this.foldTo(this.#events[this.#events.length - EVENTS_MAX + EVENTS_MAX / 10]!.at)
    }
  }

  /** The frame at `at`, including events at exactly that time. Before the start it is the first frame. */
  frameAt(at: Millis): ClusterFrame {
    if (at < this.#from.at) return this.#from
    const count = this.#countUpTo(at)
    return { ...this.#after(count), at, flights: this.#flightsAt(at) }
  }

  /** The messages sent after `from` and up to `to`, oldest first. */
  sentBetween(from: Millis, to: Millis): readonly Flight[] {
    const timeOf = ({ left }: SentMessage): Millis => left
    const sent = this.#sent.slice(upTo(this.#sent, from, timeOf), upTo(this.#sent, to, timeOf))
    return sent.map(({ note, left, arrives }) => ({ ...note, left, arrives }))
  }

  /** The steps of a node after `from` and up to `to`, oldest first. */
  stepsOf(node: NodeId, { from, to }: Period): readonly StepEvent[] {
    const events = this.#events.slice(this.#countUpTo(from), this.#countUpTo(to))
    return events.filter((event): event is StepEvent => event.is === 'turn' && event.node === node)
  }

  /** True if such a message was received but not matched to a send, because of clock error or a retransmission. */
  hasUnmatchedReceipt(message: MessageSummary): boolean {
    return this.#receivedEarly.has(nameOf(message))
  }

  /** Drops all events up to `at`, and makes the frame at that time the first one. */
  foldTo(at: Millis): void {
    const from = this.frameAt(at)
    const folded = this.#countUpTo(at)
    this.#events = this.#events.slice(folded)
    this.#folded += folded
    this.#from = from
    this.#keyframes = [{ ...from, flights: [] }]
    this.#last = { count: 0, frame: this.#keyframes[0]! }
    this.#sent = this.#sent.filter((sent) => isInFlight(sent, at) || sent.left > at)
    for (const [name, sent] of this.#unreceived) if (!this.#sent.includes(sent)) this.#unreceived.delete(name)
    for (const [name, receivedAt] of this.#receivedEarly) {
      if (receivedAt < at - SKEW_MS) this.#receivedEarly.delete(name)
    }
  }

  #insert(event: Event): void {
    const place = this.#countUpTo(event.at)
    this.#events.splice(place, 0, event)
    this.#keyframes.length = Math.min(this.#keyframes.length, Math.floor(place / KEYFRAME_INTERVAL) + 1)
    this.#last = { count: 0, frame: this.#keyframes[0]! }
  }

  #addSent(note: MessageSummary, left: Millis): void {
    const name = nameOf(note)
    const receivedAt = this.#receivedEarly.get(name)
    const isReceived = receivedAt !== undefined && receivedAt >= left - SKEW_MS
    const sent: SentMessage = { note, left, arrives: isReceived ? Math.max(receivedAt, left) : null }
    this.#sent.splice(
      upTo(this.#sent, left, (one) => one.left),
      0,
      sent,
    )
    if (isReceived) this.#receivedEarly.delete(name)
    else this.#unreceived.set(name, sent)
  }

  #addReceived(note: MessageSummary, at: Millis): void {
    const name = nameOf(note)
    const sent = this.#unreceived.get(name)
    this.#unreceived.delete(name)
    if (sent === undefined) this.#receivedEarly.set(name, at)
    else {
      sent.arrives = Math.max(at, sent.left)
      this.#longest = Math.max(this.#longest, sent.arrives - sent.left)
    }
  }

  /** The frame after the first `count` events. */
  #after(count: number): ClusterFrame {
    const nearest = Math.min(Math.floor(count / KEYFRAME_INTERVAL), this.#keyframes.length - 1)
    let [done, frame] = [nearest * KEYFRAME_INTERVAL, this.#keyframes[nearest]!]
    if (this.#last.count <= count && this.#last.count > done) [done, frame] = [this.#last.count, this.#last.frame]
    for (; done < count; done++) {
      if (done === this.#keyframes.length * KEYFRAME_INTERVAL) this.#keyframes.push(frame)
      frame = this.#inOrder(frameAfter(frame, this.#events[done]!), frame)
    }
    this.#last = { count, frame }
    return frame
  }

  /** When a node appears for the first time, sorts the nodes into participant order. */
  #inOrder(frame: ClusterFrame, before: ClusterFrame): ClusterFrame {
    if (frame.nodes.length === before.nodes.length) return frame
    const placeOf = (id: NodeId): number => this.participants.findIndex(({ node }) => node === id)
    return { ...frame, nodes: frame.nodes.toSorted((a, b) => placeOf(a.id) - placeOf(b.id)) }
  }

  #countUpTo(at: Millis): number {
    return upTo(this.#events, at, (event) => event.at)
  }

  #flightsAt(at: Millis): readonly Flight[] {
    return this.sentBetween(at - this.#longest, at).filter((flight) => isInFlight(flight, at))
  }
}

/** True if the message is in flight at that time. */
function isInFlight({ left, arrives }: Pick<Flight, 'left' | 'arrives'>, at: Millis): boolean {
  return left <= at && at < (arrives ?? left + UNRECEIVED_MS)
}

/** Binary search: the number of elements of a sorted array that are not later than `at`. */
function upTo<T>(sorted: readonly T[], at: Millis, timeOf: (one: T) => Millis): number {
  let [low, high] = [0, sorted.length]
  while (low < high) {
    const middle = (low + high) >> 1
    if (timeOf(sorted[middle]!) <= at) low = middle + 1
    else high = middle
  }
  return low
}

// Cache for `frameAt`. A frame is a pure function of recording and time, regardless of the order of seeks.

const timelines = new WeakMap<Recording, RecordingTimeline>()

/**
 * The frame at `at`, including events at exactly that time. Before the first event it is `from`. Repeated calls are
 * fast in any order, because a timeline is cached per recording.
 */
export function frameAt(recording: Recording, at: Millis): ClusterFrame {
  const timeline = timelines.get(recording) ?? new RecordingTimeline(recording)
  timelines.set(recording, timeline)
  return timeline.frameAt(at)
}

/** A frame without nodes. */
export function blankFrame(at: Millis): ClusterFrame {
  return { at, nodes: [], flights: [], edits: [], faults: [] }
}
