/** A growing recording that returns the picture of any of its moments quickly. */
import type { Millis, NodeId } from '../../../shared/raft/types.ts'
import { nameOf } from '../../../shared/trace/message-summary.ts'
import { pictureAfter } from './apply-event.ts'
import type { Event, Flight, MessageSummary, ClusterFrame, Recording, Participant } from '../../../shared/trace/types.ts'

/** With more events than this, the oldest are merged into the first picture. */
const EVENTS_MAX = 30_000
/** One picture is cached for every so many events. */
const EVERY = 500
/** How long a lost message is drawn. */
const LOST_MS: Millis = 20
/** Clocks of different tabs agree only to this precision. A message may seem to arrive before it was sent. */
const SKEW_MS: Millis = 20

interface SentNote {
  readonly note: MessageSummary
  readonly left: Millis
  arrives: Millis | null
}

export class RecordingTimeline {
  readonly crew: readonly Participant[]
  #from: ClusterFrame
  #events: Event[] = []
  /** How many events were merged into the first picture. */
  #folded = 0
  /** The picture before every 500th event, without messages. */
  #kept: ClusterFrame[]
  /** The last picture that was asked for. While a recording plays, the next one follows from it. */
  #last: { readonly count: number; readonly picture: ClusterFrame }
  /** In the order of sending. */
  #sent: SentNote[]
  /** Messages that were not received yet, the newest of each name. */
  readonly #unheard = new Map<string, SentNote>()
  /** Messages that were received although no sender has reported them yet. */
  readonly #unsaid = new Map<string, Millis>()
  /** The longest time that any message was under way. */
  #longest: Millis = LOST_MS

  constructor({ crew, from, events }: Pick<Recording, 'crew' | 'from' | 'events'>) {
    this.crew = crew
    this.#from = from
    this.#kept = [{ ...from, flights: [] }]
    this.#last = { count: 0, picture: this.#kept[0]! }
    this.#sent = from.flights.map(({ left, arrives, ...note }) => ({ note, left, arrives }))
    for (const sent of this.#sent) {
      if (sent.arrives === null) this.#unheard.set(nameOf(sent.note), sent)
      else this.#longest = Math.max(this.#longest, sent.arrives - sent.left)
    }
    this.add(events)
  }

  get events(): readonly Event[] {
    return this.#events
  }

  /** How many events there have been in all. */
  get count(): number {
    return this.#folded + this.#events.length
  }

  /** All events after the first `count`, unless they were merged. */
  since(count: number): readonly Event[] {
    return this.#events.slice(Math.max(0, count - this.#folded))
  }

  /** The time of the first picture. */
  get begins(): Millis {
    return this.#from.at
  }

  get ends(): Millis {
    return this.#events.at(-1)?.at ?? this.#from.at
  }

  /** The recording so far. Events that are added later are not in it. */
  get recording(): Recording {
    return { version: 1, crew: this.crew, from: this.#from, events: [...this.#events] }
  }

  /** Adds events. Late ones are inserted by their time. Those from before the first picture are dropped. */
  add(events: readonly Event[]): void {
    for (const event of events) {
      if (event.at < this.#from.at) continue
      if (event.at >= this.ends) this.#events.push(event)
      else this.#insert(event)
      if (event.is !== 'turn') continue
      for (const note of event.said) this.#say(note, event.at)
      for (const note of event.heard) this.#hear(note, event.at)
    }
    if (this.#events.length > EVENTS_MAX) this.foldTo(this.#events[this.#events.length - EVENTS_MAX + EVENTS_MAX / 10]!.at)
  }

  /** See `pictureAt`. */
  pictureAt(at: Millis): ClusterFrame {
    if (at < this.#from.at) return this.#from
    const count = this.#countUpTo(at)
    return { ...this.#after(count), at, flights: this.#flightsAt(at) }
  }

  /** Drops all events before `at` and keeps the picture of that moment. */
  foldTo(at: Millis): void {
    const from = this.pictureAt(at)
    const folded = this.#countUpTo(at)
    this.#events = this.#events.slice(folded)
    this.#folded += folded
    this.#from = from
    this.#kept = [{ ...from, flights: [] }]
    this.#last = { count: 0, picture: this.#kept[0]! }
    this.#sent = this.#sent.filter((sent) => isIn(sent, at) || sent.left > at)
    for (const [name, sent] of this.#unheard) if (!this.#sent.includes(sent)) this.#unheard.delete(name)
    for (const [name, heardAt] of this.#unsaid) if (heardAt < at - SKEW_MS) this.#unsaid.delete(name)
  }

  #insert(event: Event): void {
    const place = this.#countUpTo(event.at)
    this.#events.splice(place, 0, event)
    this.#kept.length = Math.min(this.#kept.length, Math.floor(place / EVERY) + 1)
    this.#last = { count: 0, picture: this.#kept[0]! }
  }

  #say(note: MessageSummary, left: Millis): void {
    const name = nameOf(note)
    const heardAt = this.#unsaid.get(name)
    const isHeard = heardAt !== undefined && heardAt >= left - SKEW_MS
    const sent: SentNote = { note, left, arrives: isHeard ? Math.max(heardAt, left) : null }
    this.#sent.splice(
      upTo(this.#sent, left, (one) => one.left),
      0,
      sent,
    )
    if (isHeard) this.#unsaid.delete(name)
    else this.#unheard.set(name, sent)
  }

  #hear(note: MessageSummary, at: Millis): void {
    const name = nameOf(note)
    const sent = this.#unheard.get(name)
    this.#unheard.delete(name)
    if (sent === undefined) this.#unsaid.set(name, at)
    else {
      sent.arrives = Math.max(at, sent.left)
      this.#longest = Math.max(this.#longest, sent.arrives - sent.left)
    }
  }

  /** The picture after this many events. */
  #after(count: number): ClusterFrame {
    const nearest = Math.min(Math.floor(count / EVERY), this.#kept.length - 1)
    let [done, picture] = [nearest * EVERY, this.#kept[nearest]!]
    if (this.#last.count <= count && this.#last.count > done) [done, picture] = [this.#last.count, this.#last.picture]
    for (; done < count; done++) {
      if (done === this.#kept.length * EVERY) this.#kept.push(picture)
      picture = this.#inOrder(pictureAfter(picture, this.#events[done]!), picture)
    }
    this.#last = { count, picture }
    return picture
  }

  /** Nodes that appear for the first time get the place that the crew gives them. */
  #inOrder(picture: ClusterFrame, before: ClusterFrame): ClusterFrame {
    if (picture.nodes.length === before.nodes.length) return picture
    const placeOf = (id: NodeId): number => this.crew.findIndex(({ node }) => node === id)
    return { ...picture, nodes: picture.nodes.toSorted((a, b) => placeOf(a.id) - placeOf(b.id)) }
  }

  #countUpTo(at: Millis): number {
    return upTo(this.#events, at, (event) => event.at)
  }

  #flightsAt(at: Millis): readonly Flight[] {
    const timeOf = ({ left }: SentNote): Millis => left
    const recent = this.#sent.slice(upTo(this.#sent, at - this.#longest, timeOf), upTo(this.#sent, at, timeOf))
    return recent.flatMap((sent) => (isIn(sent, at) ? [{ ...sent.note, left: sent.left, arrives: sent.arrives }] : []))
  }
}

/** True if the message is under way at that time. */
function isIn({ left, arrives }: SentNote, at: Millis): boolean {
  return left <= at && at < (arrives ?? left + LOST_MS)
}

/** How many elements of a sorted array are not later than `at`. */
function upTo<T>(sorted: readonly T[], at: Millis, timeOf: (one: T) => Millis): number {
  let [low, high] = [0, sorted.length]
  while (low < high) {
    const middle = (low + high) >> 1
    if (timeOf(sorted[middle]!) <= at) low = middle + 1
    else high = middle
  }
  return low
}

// The picture of a moment as a pure function of recording and time. It is the same however one got to that moment.

const films = new WeakMap<Recording, RecordingTimeline>()

/**
 * Everything drawn at `at`, including events at that very time. Before the first event it is `from`. Repeated calls are fast in any
 * order, because the work is cached with the recording.
 */
export function pictureAt(recording: Recording, at: Millis): ClusterFrame {
  const film = films.get(recording) ?? new RecordingTimeline(recording)
  films.set(recording, film)
  return film.pictureAt(at)
}

/** A picture without any nodes. */
export function blankPicture(at: Millis): ClusterFrame {
  return { at, nodes: [], flights: [], edits: [], faults: [] }
}
