/**
 * One film from the reports of all tabs, each by its own clock: current events and earlier elections. Its times are by the clock of this
 * tab.
 */
import { shifted } from '../../../shared/host/trace-recorder.ts'
import type { TabId } from '../../../shared/host/ports.ts'
import type { PeerTab } from '../../../shared/host/routes.ts'
import type { Millis, NodeId } from '../../../shared/raft/types.ts'
import { RecordingTimeline, blankPicture } from '../playback/timeline.ts'
import { pictureAfter } from '../playback/apply-event.ts'
import type { UserAction, Event, ClusterFrame, Participant } from '../../../shared/trace/types.ts'
import type { SeenEvents } from '../../../shared/wire/trace-frames.ts'
import { electionsOf, type Present, type TabEvents } from './past-elections.ts'
import { inOrder } from './causal-order.ts'
import { isWhole, newsIn, withWholeLogs } from './node-views.ts'
import { endOf, nodesIn, unseenIn } from './silent-nodes.ts'

/** A tab that has reported nothing for longer is not waited for. */
const PATIENCE: Millis = 1_500
/** The last messages of a tab are searched among this many events. */
const RECENT = 2_000
/** With more events than this, old heartbeats are dropped. */
const MANY = 12_000
/** Clocks are known to a few milliseconds. An event that is late by less is moved to the end of the film. */
const SKEW: Millis = 5
/** A clock that proves to be wrong by more is corrected, with everything reported by it. */
const WRONG: Millis = 10
/** Clocks of two computers differ in speed by less than this. */
const DRIFT = 0.000_1

/** Messages of a lost tab may still reach others for this long. Later ones are from another tab that hosts its node. */
const ON_THE_WAY: Millis = 50

/** Tabs begin to report at different times. One that is first reported within this time was there from the beginning. */
const OPENING: Millis = 1_000
/** Tabs report their last ten elections one by one, four in a second. Until then, a node without a report may have been there. */
const PAST: Millis = 3_000

/** "Ana 2" comes before "Ana 10". */
const IN_ORDER = new Intl.Collator('en', { numeric: true })

/** An event, and the tab by whose clock it is reported. Null for ours. */
interface Heard {
  readonly tab: TabId | null
  readonly told: Event
}

interface Teller {
  /** How far its clock is ahead of ours, from its fastest report. Too low by the latency: events are drawn when this tab could know them. */
  ahead: Millis
  until: Millis
  /** The periods, by its own clock, in which the tab reported everything. The last one is extended while the tab is connected. */
  readonly live: { readonly from: Millis; to: Millis }[]
  isHere: boolean
  readonly nodes: Set<NodeId>
}

export class RealFilm {
  readonly #sailor: (node: NodeId) => Participant
  readonly #tellers = new Map<TabId, Teller>()
  /** When each tab was first connected while the panel was open. */
  readonly #metAt = new Map<TabId, Millis>()
  readonly #crew = new Map<NodeId, Participant>()
  readonly #pasts: Pick<TabEvents, 'tab' | 'events'>[] = []
  /** What is assumed of tabs that are not connected, until it is final. */
  readonly #assumed = new Map<TabId, readonly Heard[]>()
  /** The events since the panel was opened: complete ones, then those that may still be incomplete. */
  #live: readonly Heard[] = []
  #fresh: Heard[] = []
  /** How far each clock is ahead of ours in this film. */
  readonly #ahead = new Map<TabId, Millis>()
  #film = new RecordingTimeline({ crew: [], from: blankPicture(0), events: [] })
  #isAnew = true
  /** The nodes of connected tabs. */
  #present: Present = { there: new Set(), awaited: new Set() }
  #until: Millis = 0

  constructor(sailor: (node: NodeId) => Participant) {
    this.#sailor = sailor
  }

  /** A new object whenever something earlier becomes known. */
  get film(): RecordingTimeline {
    return this.#film
  }

  /** All connected tabs have reported up to this moment. */
  get until(): Millis {
    return this.#until
  }

  /** A report from a tab. */
  hear(tab: TabId, { of, until, events: told }: SeenEvents, now: Millis): void {
    const events = withWholeLogs(told)
    // Until now, this tab was drawn from what others know of it.
    if (!this.#tellers.has(tab)) this.#isAnew = true
    const teller = this.#tellers.get(tab) ?? { ahead: -Infinity, until: 0, live: [], isHere: false, nodes: new Set<NodeId>() }
    this.#tellers.set(tab, teller)
    if (of === 'past') {
      // After a lost link, a tab reports its elections again.
      const known = new Set(this.#pasts.flatMap((past) => (past.tab === tab ? past.events.map((event) => JSON.stringify(event)) : [])))
      const isLive = ({ at }: Event): boolean => teller.live.some(({ from, to }) => at >= from && at <= to)
      const untold = events.filter((event) => !isLive(event) && !known.has(JSON.stringify(event)))
      if (untold.length === 0) return
      this.#pasts.push({ tab, events: untold })
      this.#isAnew = true
      return
    }
    // Reports were lost with its link, so the next ones count only from a whole state on.
    if (!teller.isHere && !events.some((event) => event.is === 'turn' && isWhole(event.now))) return
    teller.ahead = Math.max(teller.ahead - DRIFT * (until - teller.until), until - now)
    teller.until = until
    const period = teller.isHere ? teller.live.at(-1) : undefined
    if (period === undefined) teller.live.push({ from: events[0]?.at ?? until, to: until })
    else period.to = until
    teller.isHere = true
    this.#forget(tab)
    for (const event of events) if ('node' in event) teller.nodes.add(event.node)
    this.#fresh.push(...events.map((event) => ({ tab, told: event })))
  }

  /** Called regularly, with the connected tabs. What was reported up to now is as complete as it can be. */
  look(now: Millis, peers: readonly PeerTab[]): void {
    this.#meet(peers, now)
    this.#setClocks()
    let until = now
    for (const [tab, teller] of this.#tellers) {
      const told = teller.until - this.#aheadOf(tab)
      if (teller.isHere && told > now - PATIENCE) until = Math.min(until, told)
    }
    this.#completeTo(Math.max(this.#until, until))
  }

  #meet(peers: readonly PeerTab[], now: Millis): void {
    const nodesOf = (some: readonly PeerTab[]): ReadonlySet<NodeId> =>
      new Set(some.flatMap(({ hello }) => hello.hosted.map(({ node }) => node)))
    for (const { tab } of peers) if (!this.#metAt.has(tab)) this.#metAt.set(tab, now)
    const before = this.#present
    const there = nodesOf(peers)
    const awaited = nodesOf(peers.filter(({ tab }) => now < this.#metAt.get(tab)! + PAST))
    // From now on, their silence means something.
    if ([...before.there].some((node) => !there.has(node)) || [...before.awaited].some((node) => !awaited.has(node))) this.#isAnew = true
    this.#present = { there, awaited }
  }

  /** The first report gives only a rough estimate of a clock. Once it is better, the film begins again. */
  #setClocks(): void {
    for (const [tab, { ahead }] of this.#tellers) {
      const before = this.#ahead.get(tab)
      if (!Number.isFinite(ahead) || Math.abs(ahead - (before ?? Infinity)) <= WRONG) continue
      this.#ahead.set(tab, ahead)
      if (before !== undefined) this.#isAnew = true
    }
  }

  #aheadOf(tab: TabId): Millis {
    return this.#ahead.get(tab) ?? 0
  }

  #timed({ tab, told }: Heard): Event {
    return tab === null ? told : shifted(told, -this.#aheadOf(tab))
  }

  /** What a person does to the tabs. Everything up to then counts as complete. */
  do(deeds: readonly UserAction[], at: Millis): void {
    this.#setClocks()
    this.#fresh.push(...deeds.map((deed): Heard => ({ tab: null, told: { is: 'deed', at, deed } })))
    this.#completeTo(at)
  }

  /** A tab is not connected. What it does now becomes known later, from its logbook. */
  miss(tab: TabId): void {
    const teller = this.#tellers.get(tab)
    if (teller !== undefined) teller.isHere = false
  }

  /**
   * The tab has not been connected since `missedAt`. Called again with `isFinal` once those who received its last messages have reported
   * them.
   */
  lose(tab: TabId, missedAt: Millis, isFinal: boolean): void {
    const teller = this.#tellers.get(tab)
    // It never reported, and is now known only from what others heard.
    if (teller === undefined) this.#isAnew = true
    if (teller === undefined || teller.isHere) return
    this.#setClocks()
    this.#forget(tab)
    const since = teller.until - this.#aheadOf(tab)
    const recent = [...this.#live.slice(-RECENT), ...this.#fresh].map((heard) => this.#timed(heard))
    const heard = [...teller.nodes].map((node): Heard => ({ tab: null, told: lostIn(recent, node, since, missedAt + ON_THE_WAY) }))
    this.#fresh.push(...heard)
    if (!isFinal) this.#assumed.set(tab, heard)
  }

  /** Removes what was assumed of a tab. */
  #forget(tab: TabId): void {
    const assumed = this.#assumed.get(tab)
    if (assumed === undefined) return
    this.#assumed.delete(tab)
    this.#live = this.#live.filter((heard) => !assumed.includes(heard))
    this.#fresh = this.#fresh.filter((heard) => !assumed.includes(heard))
    this.#isAnew = true
  }

  #completeTo(until: Millis): void {
    this.#until = until
    const fresh = this.#fresh.map((heard) => ({ heard, event: this.#timed(heard) }))
    const told = fresh.filter(({ event }) => event.at <= until).toSorted((a, b) => a.event.at - b.event.at)
    this.#fresh = fresh.filter(({ event }) => event.at > until).map(({ heard }) => heard)
    const { ends } = this.#film
    // The film only grows at its end. An earlier event requires a new film.
    if (told.some(({ event }) => event.at < ends - SKEW)) this.#isAnew = true
    this.#live = [...this.#live, ...told.map(({ heard }) => heard)]
    if (this.#live.length > MANY) {
      this.#thinOut(until)
      this.#isAnew = true
    }
    const events = told.map(({ event }) => event)
    if (this.#isAnew || events.some((event) => 'node' in event && !this.#crew.has(event.node)) || this.#isRenamed) this.#begin()
    else this.#grow(inOrder(events).map((event) => (event.at < ends ? { ...event, at: ends } : event)))
  }

  #thinOut(now: Millis): void {
    const timed = new Map(this.#live.map((heard) => [this.#timed(heard), heard]))
    const events = [...timed.keys()].toSorted((a, b) => a.at - b.at)
    this.#live = thinned(events, now).map((event) => timed.get(event)!)
  }

  get #isRenamed(): boolean {
    return [...this.#crew.values()].some(({ node, name }) => this.#sailor(node).name !== name)
  }

  /** A node is new, or something earlier became known. */
  #begin(): void {
    this.#isAnew = false
    const told = this.#pasts.map(({ tab, events }) => ({ tab, events, ahead: this.#aheadOf(tab) }))
    const live = this.#live.map((heard) => this.#timed(heard)).toSorted((a, b) => a.at - b.at)
    const past = electionsOf(told, live, this.#present)
    const known = new Set(past.map((event) => ('node' in event ? event.node : null)))
    // A node that has been gone since an earlier election must not appear again because nobody hears it.
    const { there } = this.#present
    const away = unseenIn(live, new Set([...nodesIn(live), ...there]), { later: there, awaited: there }).filter(
      (event) => event.is !== 'turn' || there.has(event.node) || !known.has(event.node),
    )
    const events = inOrder([...past, ...away, ...live].toSorted((a, b) => a.at - b.at))
    for (const event of events) if ('node' in event) this.#crew.set(event.node, this.#sailor(event.node))
    // Sorted, so that the tabs have the same places in every panel.
    const crew = [...this.#crew.values()].toSorted(
      (one, other) => IN_ORDER.compare(one.name, other.name) || (one.node < other.node ? -1 : 1),
    )
    this.#film = new RecordingTimeline({ crew, from: openingOf(events), events: [] })
    this.#grow(events)
  }

  #grow(events: readonly Event[]): void {
    for (const event of events) {
      const isWholeAgain = event.is === 'turn' && isWhole(event.now)
      const known = isWholeAgain ? this.#film.pictureAt(event.at).nodes.find(({ id }) => id === event.node) : undefined
      const news = newsIn(event, known)
      if (news !== null) this.#film.add([news])
    }
  }
}

/** The end of a node whose tab was lost. Another tab of the same browser may host it by now, and has reported it. */
function lostIn(events: readonly Event[], node: NodeId, since: Millis, until: Millis): Event {
  const hostedAgain = events.reduce(
    (first, event) => (isTurnOf(node, event) && event.at > since ? Math.min(first, event.at) : first),
    Infinity,
  )
  const end = endOf(
    node,
    since,
    events.filter(({ at }) => at < hostedAgain && at <= until),
  )
  return { ...end, at: Math.min(end.at, hostedAgain) }
}

function isTurnOf(node: NodeId, event: Event): boolean {
  return event.is === 'turn' && event.node === node
}

function openingOf(events: readonly Event[]): ClusterFrame {
  const begins = events[0]?.at ?? 0
  const first = new Map<NodeId, Event>()
  for (const event of events) {
    if (event.at > begins + OPENING) break
    if (event.is === 'turn' && isWhole(event.now) && !first.has(event.node)) first.set(event.node, event)
  }
  const there = [...first.entries()].toSorted(([one], [other]) => (one < other ? -1 : 1)).map(([, event]) => event)
  return { ...there.reduce(pictureAfter, blankPicture(begins)), at: begins }
}

// Times without events consist of heartbeats and their answers. Of older ones, only those close to another event are kept.

/** All events of this time are kept. */
const NOW: Millis = 10_000
const CLOSE: Millis = 300

/** `events` are in the order of time. */
export function thinned(events: readonly Event[], now: Millis): readonly Event[] {
  const matters = events.filter((event) => !isCalm(event)).map(({ at }) => at)
  let next = 0
  return events.filter(({ at }) => {
    while (next < matters.length && matters[next]! < at - CLOSE) next++
    return at > now - NOW || (next < matters.length && matters[next]! <= at + CLOSE)
  })
}

function isCalm(event: Event): boolean {
  if (event.is !== 'turn' || Object.keys(event.now).some((part) => part !== 'deadline')) return false
  return [...event.heard, ...event.said].every(
    ({ type, entries }) => type === 'AppendEntriesReply' || (type === 'AppendEntries' && entries === 0),
  )
}
