/** Streams the events of this tab's nodes to all tabs with an open cluster panel. Raft does not depend on this. */
import { LIMITS } from '../limits.ts'
import { decodeSeen, decodeWatch, encodeSeen, type SeenEvents } from '../wire/trace-frames.ts'
import type { CommandLabeler } from '../trace/node-view.ts'
import type { Event } from '../trace/types.ts'
import { Recorder } from './trace-recorder.ts'
import type { HostContext } from './host-context.ts'
import { ElectionHistory } from './election-history.ts'
import type { Millis, TabId } from './ports.ts'
import type { IdleTracker } from './idle-tracker.ts'
import type { Transition } from './transition.ts'

/** Events are flushed at this interval, or less often while the tab is idle. */
const FLUSH_INTERVAL: Millis = 250
/** A subscription expires after this many flushes. An open panel renews it sooner. */
const FLUSHES_MAX = 20
const WATCHERS_MAX = 16
/** Buffer limit: more events than one flush could send. */
const BUFFER_MAX = 1_000

export type WatchedHost = HostContext & {
  readonly idle: Pick<IdleTracker, 'ticks'>
  readonly reports: { schedule(): void }
}

type Panel = (tab: TabId, seen: SeenEvents) => void
type EventBatch = Omit<SeenEvents, 'cluster'>

interface Watcher {
  readonly looking: number
  /** Flushes since the subscription was last renewed. */
  flushes: number
  /** Frames of earlier elections, sent with new events when the frame size limit allows. */
  past: readonly Uint8Array[]
}

export class TracePublisher {
  readonly #host: WatchedHost
  readonly #electionHistory: ElectionHistory
  readonly #recorder: Recorder
  readonly #watchers = new Map<TabId, Watcher>()
  /** Events since the last flush. Null if the buffer overflowed. */
  #buffer: Event[] | null = []
  #endTicks: (() => void) | null = null
  /** This tab's own panel, which receives the events of every tab, including this one. */
  #ownPanel: Panel | null = null

  constructor(host: WatchedHost, label: CommandLabeler) {
    this.#host = host
    this.#electionHistory = new ElectionHistory(label, () => host.options.clock.now())
    this.#recorder = new Recorder(label)
  }

  /** Called within a node's step, so it must not throw: that would stop the node. */
  handleTransition(transition: Transition): void {
    try {
      this.#record(transition)
    } catch {
      this.#host.frames.count('not seen')
    }
  }

  #record(transition: Transition): void {
    this.#electionHistory.handleTransition(transition)
    if (this.#watchers.size === 0 && this.#ownPanel === null) return
    const events = this.#recorder.handleTransition(transition, this.#host.options.clock.now())
    if (this.#buffer !== null && this.#buffer.length < BUFFER_MAX) this.#buffer.push(...events)
    else this.#buffer = null
  }

  /**
   * Subscribes this tab's panel to local and remote events, and returns a function that unsubscribes. This tab's state
   * is delivered synchronously.
   */
  open(panel: Panel): () => void {
    const { cluster, options } = this.#host
    this.#flush()
    this.#ownPanel = panel
    if (cluster !== null) for (const batch of this.#pastElections()) panel(options.tab, { cluster, ...batch })
    this.#restartStream()
    this.#flush()
    return () => {
      this.#ownPanel = null
    }
  }

  receive(tab: TabId, kind: 'watch' | 'seen', bytes: Uint8Array): void {
    const decoded = kind === 'watch' ? decodeWatch(bytes) : decodeSeen(bytes)
    if (!decoded.ok || decoded.value.cluster !== this.#host.cluster) return this.#host.frames.count(kind)
    if ('looking' in decoded.value) this.#subscribe(tab, decoded.value.looking)
    else this.#ownPanel?.(tab, decoded.value)
  }

  /** True if that tab has its cluster panel open. */
  isWatchedBy(tab: TabId): boolean {
    return this.#watchers.has(tab)
  }

  #subscribe(tab: TabId, subscriptionId: number): void {
    const watcher = this.#watchers.get(tab)
    if (watcher?.looking === subscriptionId) {
      watcher.flushes = 0
      return
    }
    if (watcher === undefined && this.#watchers.size >= WATCHERS_MAX) return
    this.#flush()
    this.#watchers.set(tab, {
      looking: subscriptionId,
      flushes: 0,
      past: this.#pastElections().flatMap((batch) => this.#frames(batch)),
    })
    this.#host.reports.schedule()
    this.#restartStream()
  }

  #pastElections(): readonly EventBatch[] {
    return this.#electionHistory.elections.map((events) => ({ of: 'past', until: events.at(-1)!.at, events }))
  }

  /** A new subscriber first gets the full state, then the changes. */
  #restartStream(): void {
    this.#buffer = this.#fullState()
    this.#startFlushing()
  }

  #fullState(): Event[] {
    const { hosted, options } = this.#host
    return [...this.#recorder.recordState(hosted, options.clock.now())]
  }

  #startFlushing(): void {
    this.#endTicks ??= this.#host.idle.ticks.every(FLUSH_INTERVAL, () => {
      for (const [tab, watcher] of this.#watchers) if (watcher.flushes++ > FLUSHES_MAX) this.#watchers.delete(tab)
      this.#flush()
      if (this.#watchers.size > 0 || this.#ownPanel !== null) return
      this.#endTicks?.()
      this.#endTicks = null
    })
  }

  #flush(): void {
    const { cluster, options, frames } = this.#host
    if (cluster === null || (this.#watchers.size === 0 && this.#ownPanel === null)) return
    let batch = this.#take(options.clock.now())
    let encoded = this.#watchers.size === 0 ? [] : this.#frames(batch)
    if (encoded.length > 1) {
      batch = { ...batch, of: 'merged', events: this.#fullState() }
      encoded = this.#frames(batch)
    }
    this.#ownPanel?.(options.tab, { cluster, ...batch })
    for (const [tab, watcher] of this.#watchers) {
      for (const frame of encoded) frames.send(tab, frame)
      const [next, ...later] = watcher.past
      if (next === undefined || next.length + lengthOf(encoded) > LIMITS.frameBytes) continue
      watcher.past = later
      frames.send(tab, next)
    }
  }

  #take(until: Millis): EventBatch {
    const buffered = this.#buffer
    this.#buffer = []
    return buffered === null
      ? { of: 'merged', until, events: this.#fullState() }
      : { of: 'now', until, events: buffered }
  }

  /** Halves the events recursively until each part fits in a frame. */
  #frames(batch: EventBatch): readonly Uint8Array[] {
    const { events } = batch
    const frame = encodeSeen({ cluster: this.#host.cluster!, ...batch })
    if (frame.length <= LIMITS.frameBytes || events.length < 2) return [frame]
    const half = events.length >> 1
    return [events.slice(0, half), events.slice(half)].flatMap((part) => this.#frames({ ...batch, events: part }))
  }
}

const lengthOf = (frames: readonly Uint8Array[]): number => frames.reduce((sum, { length }) => sum + length, 0)
