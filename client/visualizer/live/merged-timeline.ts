/**
 * Merges all tabs' trace reports, live events and past elections, into one timeline. Converts each tab's times to the
 * local clock.
 */
import { shifted } from '../../../shared/host/trace-recorder.ts'
import type { TabId } from '../../../shared/host/ports.ts'
import type { PeerTab } from '../../../shared/host/routes.ts'
import type { Millis, NodeId } from '../../../shared/raft/types.ts'
import { nameOf } from '../../../shared/trace/message-summary.ts'
import { RecordingTimeline, blankFrame, type Period } from '../playback/timeline.ts'
import { frameAfter } from '../playback/apply-event.ts'
import type { UserAction, Event, ClusterFrame, Participant } from '../../../shared/trace/types.ts'
import type { SeenEvents } from '../../../shared/wire/trace-frames.ts'
import { electionsOf, type Present, type TabEvents } from './past-elections.ts'
import { inCausalOrder } from './causal-order.ts'
import { GaplessPeriods } from './gapless-periods.ts'
import { MissingNodes } from './missing-nodes.ts'
import { isFullNodeView, unlessRedundant, mergeLogResets } from './node-views.ts'
import { endOf, nodesIn, inferSilentNodes } from './silent-nodes.ts'

/** The timeline stops waiting for a tab that has been silent for this long. */
const REPORT_TIMEOUT_MS: Millis = 1_500
/** How many recent events are searched for a lost tab's last messages. */
const RECENT_EVENTS = 2_000
/** Above this many events, old heartbeats are dropped. */
const EVENTS_MAX = 12_000
/**
 * Clock offsets are accurate to a few milliseconds. An event that is late by less than this is appended at the
 * timeline's end.
 */
const SKEW_MS: Millis = 5
/** If a clock offset is wrong by more than this, it is corrected and the tab's events are retimed. */
const OFFSET_ERROR_MS: Millis = 10
/** Upper bound on the relative drift between two computers' clocks. */
const DRIFT = 0.000_1

/** How long a lost tab's messages may still be in flight. Later messages come from another tab that hosts its node. */
const IN_FLIGHT_MS: Millis = 50

/**
 * Tabs start reporting at different times. A node first reported within this window counts as present from the start.
 */
const OPENING_MS: Millis = 1_000
/**
 * Time that a tab needs to report its last ten elections, at four per second. Until then, a missing report does not
 * mean that its node was absent.
 */
const HISTORY_WAIT_MS: Millis = 3_000

/** Numeric collation: "Ana 2" sorts before "Ana 10". */
const NAME_ORDER = new Intl.Collator('en', { numeric: true })

/** An event, and the tab whose clock timed it. `tab` is null for the local clock. */
interface ReportedEvent {
  readonly tab: TabId | null
  readonly reported: Event
}

interface Reporter {
  /**
   * How far the tab's clock is ahead of the local one, estimated from its fastest report. It is too low by the latency,
   * so events are drawn when this tab could first know of them.
   */
  ahead: Millis
  until: Millis
  /**
   * The periods, on the tab's own clock, for which its reports are complete. The last one is extended while the tab is
   * connected.
   */
  readonly live: { readonly from: Millis; to: Millis }[]
  readonly gapless: GaplessPeriods
  isHere: boolean
  /** The nodes that the tab has reported, and not stopped since. */
  readonly nodes: Set<NodeId>
}

export class MergedTimeline {
  readonly #participantOf: (node: NodeId) => Participant
  readonly #isUnknown: (node: NodeId) => boolean
  /** The nodes that the current timeline shows as unknown. */
  #unknown: ReadonlySet<NodeId> = new Set()
  readonly #reporters = new Map<TabId, Reporter>()
  /** When each tab was first connected while the panel was open. */
  readonly #firstConnectedAt = new Map<TabId, Millis>()
  readonly #participants = new Map<NodeId, Participant>()
  readonly #pasts: Pick<TabEvents, 'tab' | 'events'>[] = []
  /** Provisional `gone` events for disconnected tabs, until they are final. */
  readonly #provisional = new Map<TabId, readonly ReportedEvent[]>()
  /** Events since the panel was opened: `#live` is the complete prefix, and `#fresh` may still have gaps. */
  #live: readonly ReportedEvent[] = []
  #fresh: ReportedEvent[] = []
  /** The clock offset of each tab that the current timeline uses. */
  readonly #ahead = new Map<TabId, Millis>()
  #timeline = new RecordingTimeline({ crew: [], from: blankFrame(0), events: [] })
  #needsRebuild = true
  /** The nodes of connected tabs. */
  #present: Present = { there: new Set(), awaited: new Set() }
  readonly #missing = new MissingNodes()
  /** The missing nodes whose end in the current timeline is inferred, because no report has it. */
  #inferredEnds: ReadonlySet<NodeId> = new Set()
  #until: Millis = 0

  /** `isUnknown`: the node may be running in a tab that was not connected yet, so its silence means nothing. */
  constructor(participantOf: (node: NodeId) => Participant, isUnknown: (node: NodeId) => boolean) {
    this.#isUnknown = isUnknown
    this.#participantOf = participantOf
  }

  /** The merged timeline. It is replaced by a new object whenever an earlier event becomes known. */
  get timeline(): RecordingTimeline {
    return this.#timeline
  }

  /** All connected tabs have reported up to this moment. */
  get until(): Millis {
    return this.#until
  }

  /** Takes a trace report from a tab. */
  handleReport(tab: TabId, { of, until, events: reported }: SeenEvents, now: Millis): void {
    const events = mergeLogResets(reported)
    // Until now, this tab's nodes were inferred from its peers' reports.
    if (!this.#reporters.has(tab)) this.#needsRebuild = true
    const reporter = this.#reporters.get(tab) ?? {
      ahead: -Infinity,
      until: 0,
      live: [],
      gapless: new GaplessPeriods(),
      isHere: false,
      nodes: new Set<NodeId>(),
    }
    this.#reporters.set(tab, reporter)
    if (of === 'past') {
      // A tab resends its past elections after a reconnect, so drop duplicates.
      const known = new Set(
        this.#pasts.flatMap((past) => (past.tab === tab ? past.events.map((event) => JSON.stringify(event)) : [])),
      )
      const isLive = ({ at }: Event): boolean => reporter.live.some(({ from, to }) => at >= from && at <= to)
      const unseen = events.filter((event) => !isLive(event) && !known.has(JSON.stringify(event)))
      if (unseen.length === 0) return
      this.#pasts.push({ tab, events: unseen })
      this.#needsRebuild = true
      return
    }
    // Reports were lost while the tab was disconnected, so ignore further ones until a full node view arrives.
    if (!reporter.isHere && !events.some((event) => event.is === 'turn' && isFullNodeView(event.now))) {
      // A node's end counts regardless: stopping a node restarts the watch, and no later view mentions that node.
      const ends = events.filter((event) => event.is === 'gone' && reporter.nodes.has(event.node))
      return this.#accept(tab, reporter, ends)
    }
    reporter.ahead = Math.max(reporter.ahead - DRIFT * (until - reporter.until), until - now)
    reporter.until = until
    const period = reporter.isHere ? reporter.live.at(-1) : undefined
    if (period === undefined) reporter.live.push({ from: events[0]?.at ?? until, to: until })
    else period.to = until
    reporter.gapless.add({ of, until, events })
    reporter.isHere = true
    this.#dropAssumed(tab)
    this.#accept(tab, reporter, events)
  }

  #accept(tab: TabId, { nodes }: Reporter, events: readonly Event[]): void {
    for (const event of events) {
      if (event.is === 'gone') nodes.delete(event.node)
      if (event.is !== 'turn') continue
      nodes.add(event.node)
      this.#missing.markRunning(event.node)
    }
    this.#fresh.push(...events.map((event) => ({ tab, reported: event })))
  }

  /**
   * Advances the timeline as far as the connected tabs have reported. Call it periodically. `own`: the nodes that this
   * tab hosts.
   */
  tick(now: Millis, peers: readonly PeerTab[], own: readonly NodeId[]): void {
    this.#updatePresence(peers, now)
    this.#missing.update([...own, ...this.#present.there], now)
    this.#updateOffsets()
    let until = now
    for (const [tab, reporter] of this.#reporters) {
      const reported = reporter.until - this.#aheadOf(tab)
      if (reporter.isHere && reported > now - REPORT_TIMEOUT_MS) until = Math.min(until, reported)
    }
    this.#completeTo(Math.max(this.#until, until))
  }

  #updatePresence(peers: readonly PeerTab[], now: Millis): void {
    const nodesOf = (some: readonly PeerTab[]): ReadonlySet<NodeId> =>
      new Set(some.flatMap(({ hello }) => hello.hosted.map(({ node }) => node)))
    for (const { tab } of peers) if (!this.#firstConnectedAt.has(tab)) this.#firstConnectedAt.set(tab, now)
    const before = this.#present
    const there = nodesOf(peers)
    const awaited = nodesOf(peers.filter(({ tab }) => now < this.#firstConnectedAt.get(tab)! + HISTORY_WAIT_MS))
    // A node that left or is no longer awaited may now be inferred to be gone, so rebuild.
    if ([...before.there].some((node) => !there.has(node)) || [...before.awaited].some((node) => !awaited.has(node))) {
      this.#needsRebuild = true
    }
    if ([...this.#participants.keys()].some((node) => this.#isUnknown(node) !== this.#unknown.has(node))) {
      this.#needsRebuild = true
    }
    this.#present = { there, awaited }
  }

  /**
   * Updates the clock offsets. A first report gives only a rough estimate, so a large correction rebuilds the timeline.
   */
  #updateOffsets(): void {
    for (const [tab, { ahead }] of this.#reporters) {
      const before = this.#ahead.get(tab)
      if (!Number.isFinite(ahead) || Math.abs(ahead - (before ?? Infinity)) <= OFFSET_ERROR_MS) continue
      this.#ahead.set(tab, ahead)
      if (before !== undefined) this.#needsRebuild = true
    }
  }

  #aheadOf(tab: TabId): Millis {
    return this.#ahead.get(tab) ?? 0
  }

  #timed({ tab, reported }: ReportedEvent): Event {
    return tab === null ? reported : shifted(reported, -this.#aheadOf(tab))
  }

  /** Records user actions. The timeline counts as complete up to `at`. */
  do(actions: readonly UserAction[], at: Millis): void {
    this.#updateOffsets()
    this.#fresh.push(
      ...actions.map((action): ReportedEvent => ({ tab: null, reported: { is: 'deed', at, deed: action } })),
    )
    this.#completeTo(at)
  }

  /** Marks a tab as disconnected. Its events from now on arrive later, from its election history. */
  markDisconnected(tab: TabId): void {
    const reporter = this.#reporters.get(tab)
    if (reporter !== undefined) reporter.isHere = false
  }

  /**
   * Records that a tab has been disconnected since `missedAt`. Called again with `isFinal` once its peers have reported
   * its last messages.
   */
  markLost(tab: TabId, missedAt: Millis, isFinal: boolean): void {
    const reporter = this.#reporters.get(tab)
    // The tab never reported, so it is known only from the messages that its peers received.
    if (reporter === undefined) this.#needsRebuild = true
    if (reporter === undefined || reporter.isHere) return
    this.#updateOffsets()
    this.#dropAssumed(tab)
    const since = reporter.until - this.#aheadOf(tab)
    const recent = [...this.#live.slice(-RECENT_EVENTS), ...this.#fresh].map((heard) => this.#timed(heard))
    const heard = [...reporter.nodes].map((node): ReportedEvent => ({
      tab: null,
      reported: lostIn(recent, node, since, missedAt + IN_FLIGHT_MS),
    }))
    this.#fresh.push(...heard)
    if (!isFinal) this.#provisional.set(tab, heard)
  }

  /** Removes a tab's provisional `gone` events. */
  #dropAssumed(tab: TabId): void {
    const assumed = this.#provisional.get(tab)
    if (assumed === undefined) return
    this.#provisional.delete(tab)
    this.#live = this.#live.filter((heard) => !assumed.includes(heard))
    this.#fresh = this.#fresh.filter((heard) => !assumed.includes(heard))
    this.#needsRebuild = true
  }

  #completeTo(until: Millis): void {
    this.#until = until
    const fresh = this.#fresh.map((heard) => ({ heard, event: this.#timed(heard) }))
    const reported = fresh.filter(({ event }) => event.at <= until).toSorted((a, b) => a.event.at - b.event.at)
    this.#fresh = fresh.filter(({ event }) => event.at > until).map(({ heard }) => heard)
    const { ends } = this.#timeline
    // A timeline is append-only, so an earlier event requires a rebuild.
    if (reported.some(({ event }) => event.at < ends - SKEW_MS)) this.#needsRebuild = true
    this.#live = [...this.#live, ...reported.map(({ heard }) => heard)]
    if (this.#live.length > EVENTS_MAX) {
      this.#thinOut(until)
      this.#needsRebuild = true
    }
    const events = reported.map(({ event }) => event)
    if (
      this.#needsRebuild ||
      events.some((event) => 'node' in event && !this.#participants.has(event.node)) ||
      this.#outdatesInferredEnds(events) ||
      this.#isRenamed
    ) {
      this.#rebuild()
    } else this.#append(inCausalOrder(events).map((event) => (event.at < ends ? { ...event, at: ends } : event)))
    if (this.#missingButLive.length > 0) this.#rebuild()
  }

  /** True if a node whose end was inferred runs again, or if these events tell more about it. */
  #outdatesInferredEnds(events: readonly Event[]): boolean {
    return [...this.#inferredEnds].some(
      (node) => !this.#missing.has(node) || events.some((event) => 'node' in event && event.node === node),
    )
  }

  /** The nodes that the timeline's last frame shows as running, although no connected tab hosts them. */
  get #missingButLive(): readonly NodeId[] {
    const { nodes } = this.#timeline.frameAt(this.#timeline.ends)
    const live = nodes.filter(({ state }) => state !== 'gone' && state !== 'unknown')
    return live.map(({ id }) => id).filter((node) => this.#missing.has(node))
  }

  #thinOut(now: Millis): void {
    const timed = new Map(this.#live.map((heard) => [this.#timed(heard), heard]))
    const events = [...timed.keys()].toSorted((a, b) => a.at - b.at)
    const kept = new Set(thinned(events, now))
    const droppedReceipts = new Set(
      events.flatMap((event) => (event.is === 'turn' && !kept.has(event) ? event.heard.map(nameOf) : [])),
    )
    this.#live = [...kept].map((event) => withoutSends(timed.get(event)!, droppedReceipts))
  }

  get #isRenamed(): boolean {
    return [...this.#participants.values()].some(({ node, name }) => this.#participantOf(node).name !== name)
  }

  /** Rebuilds the timeline after a new node or an earlier event became known. */
  #rebuild(): void {
    this.#needsRebuild = false
    const reported = this.#pasts.map(({ tab, events }) => ({ tab, events, ahead: this.#aheadOf(tab) }))
    const live = this.#live.map((heard) => this.#timed(heard)).toSorted((a, b) => a.at - b.at)
    const past = electionsOf(reported, live, this.#present, this.#isUnknown)
    const known = new Set(past.map((event) => ('node' in event ? event.node : null)))
    // A node that has been gone since an earlier election must not reappear as an inferred silent node.
    const { there } = this.#present
    const evidence = { later: there, awaited: there, isUnknown: this.#isUnknown }
    const away = inferSilentNodes(live, new Set([...nodesIn(live), ...there]), evidence).filter(
      (event) => event.is !== 'turn' || there.has(event.node) || !known.has(event.node),
    )
    const events = inCausalOrder([...past, ...away, ...live].toSorted((a, b) => a.at - b.at))
    for (const event of events) if ('node' in event) this.#participants.set(event.node, this.#participantOf(event.node))
    this.#unknown = new Set([...this.#participants.keys()].filter(this.#isUnknown))
    // Sorted, so that the nodes have the same positions in every tab's panel.
    const participants = [...this.#participants.values()].toSorted(
      (one, other) => NAME_ORDER.compare(one.name, other.name) || (one.node < other.node ? -1 : 1),
    )
    this.#timeline = new RecordingTimeline(
      { crew: participants, from: openingOf(events), events: [] },
      (node, period) => this.#covers(node, period),
    )
    this.#append(events)
    this.#endMissingNodes(events)
  }

  /** V9: ends each missing node after its last sign of life in `events`, which must be sorted by time. */
  #endMissingNodes(events: readonly Event[]): void {
    this.#inferredEnds = new Set(this.#missingButLive)
    for (const node of this.#inferredEnds) {
      const lastStep = events.findLast((event) => isTurnOf(node, event))
      const { at } = endOf(node, lastStep?.at ?? this.#timeline.begins, events)
      this.#timeline.add([{ is: this.#isUnknown(node) ? 'unknown' : 'gone', at, node }])
    }
  }

  #covers(node: NodeId, { from, to }: Period): boolean {
    return [...this.#reporters].some(([tab, { gapless }]) =>
      gapless.covers(node, { from: from + this.#aheadOf(tab), to: to + this.#aheadOf(tab) }),
    )
  }

  #append(events: readonly Event[]): void {
    for (const event of events) {
      const isFullView = event.is === 'turn' && isFullNodeView(event.now)
      const known = isFullView ? this.#timeline.frameAt(event.at).nodes.find(({ id }) => id === event.node) : undefined
      const newEvent = unlessRedundant(event, known)
      if (newEvent !== null) this.#timeline.add([newEvent])
    }
  }
}

/**
 * The `gone` event for a node whose tab was lost. It precedes any report from another tab of the same browser that has
 * adopted the node.
 */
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
    if (event.at > begins + OPENING_MS) break
    if (event.is === 'turn' && isFullNodeView(event.now) && !first.has(event.node)) first.set(event.node, event)
  }
  const there = [...first.entries()].toSorted(([one], [other]) => (one < other ? -1 : 1)).map(([, event]) => event)
  return { ...there.reduce(frameAfter, blankFrame(begins)), at: begins }
}

// Thinning. Quiet periods consist of heartbeats and their replies. Old heartbeats are dropped unless they are close to
// another event.

/** Events newer than this are never dropped. */
const KEEP_ALL_MS: Millis = 10_000
const NEAR_MS: Millis = 300

/** Drops old heartbeats. `events` must be sorted by time. */
export function thinned(events: readonly Event[], now: Millis): readonly Event[] {
  const notableTimes = events.filter((event) => !isHeartbeat(event)).map(({ at }) => at)
  let next = 0
  return events.filter(({ at }) => {
    while (next < notableTimes.length && notableTimes[next]! < at - NEAR_MS) next++
    return at > now - KEEP_ALL_MS || (next < notableTimes.length && notableTimes[next]! <= at + NEAR_MS)
  })
}

/** Removes the sends of these messages from a step. A heartbeat that outlasted its receipt would look lost. */
function withoutSends(event: ReportedEvent, names: ReadonlySet<string>): ReportedEvent {
  const { tab, reported } = event
  if (reported.is !== 'turn') return event
  return { tab, reported: { ...reported, said: reported.said.filter((message) => !names.has(nameOf(message))) } }
}

function isHeartbeat(event: Event): boolean {
  if (event.is !== 'turn' || Object.keys(event.now).some((part) => part !== 'deadline')) return false
  return [...event.heard, ...event.said].every(
    ({ type, entries }) => type === 'AppendEntriesReply' || (type === 'AppendEntries' && entries === 0),
  )
}
