/** Sends what happens to the nodes of this tab to all tabs with an open cluster panel. No node depends on it. */
import { LIMITS } from '../limits.ts'
import { decodeSeen, decodeWatch, encodeSeen, type SeenEvents } from '../wire/trace-frames.ts'
import type { Event } from '../trace/types.ts'
import { Recorder } from './trace-recorder.ts'
import type { HostContext } from './host-context.ts'
import { ElectionHistory } from './election-history.ts'
import type { Millis, TabId } from './ports.ts'
import type { IdleTracker } from './idle-tracker.ts'
import type { Transition } from './transition.ts'

/** Panels are told this often, and rarely while the tab rests. */
const PAUSE: Millis = 250
/** An open panel asks again before it was told so often. One that does not is forgotten. */
const FORGOTTEN = 20
const WATCHERS_MAX = 16
/** More events than a panel could be sent in one pause. */
const NEWS_MAX = 1_000

type WatchedHost = HostContext & { readonly resting: Pick<IdleTracker, 'ticks'>; readonly reports: { soon(): void } }

type Panel = (tab: TabId, seen: SeenEvents) => void
type EventsToTell = Omit<SeenEvents, 'cluster'>

interface Watcher {
  readonly looking: number
  /** How often it was told something since it last asked. */
  told: number
  /** Earlier elections, sent beside new events as far as there is room. */
  past: readonly Uint8Array[]
}

export class TracePublisher {
  readonly #host: WatchedHost
  readonly #logbook: ElectionHistory
  readonly #recorder: Recorder
  readonly #watchers = new Map<TabId, Watcher>()
  /** Null if there were more events than could be sent. */
  #news: Event[] | null = []
  #endTicks: (() => void) | null = null
  /** The panel of this tab. It is told about every tab, including this one. */
  #ownPanel: Panel | null = null

  constructor(host: WatchedHost) {
    const words = (bytes: Uint8Array): string => host.options.words?.(bytes) ?? ''
    this.#host = host
    this.#logbook = new ElectionHistory(words, () => host.options.clock.now())
    this.#recorder = new Recorder(words)
  }

  /** Called within a node's turn. An error here must not stop the node. */
  hear(transition: Transition): void {
    try {
      this.#note(transition)
    } catch {
      this.#host.traffic.count('not seen')
    }
  }

  #note(transition: Transition): void {
    this.#logbook.hear(transition)
    if (this.#watchers.size === 0 && this.#ownPanel === null) return
    const events = this.#recorder.hear(transition, this.#host.options.clock.now())
    if (this.#news !== null && this.#news.length < NEWS_MAX) this.#news.push(...events)
    else this.#news = null
  }

  /** Tells this tab's panel what happens here and in other tabs, until it is closed. The state of this tab comes within this call. */
  open(panel: Panel): () => void {
    const { cluster, options } = this.#host
    this.#tell()
    this.#ownPanel = panel
    if (cluster !== null) for (const seen of this.#past()) panel(options.tab, { cluster, ...seen })
    this.#begin()
    this.#tell()
    return () => {
      this.#ownPanel = null
    }
  }

  receive(tab: TabId, kind: 'watch' | 'seen', bytes: Uint8Array): void {
    const read = kind === 'watch' ? decodeWatch(bytes) : decodeSeen(bytes)
    if (!read.ok || read.value.cluster !== this.#host.cluster) return this.#host.traffic.count(kind)
    if ('looking' in read.value) this.#watchedBy(tab, read.value.looking)
    else this.#ownPanel?.(tab, read.value)
  }

  /** True if that tab has its cluster panel open. */
  isWatchedBy(tab: TabId): boolean {
    return this.#watchers.has(tab)
  }

  #watchedBy(tab: TabId, looking: number): void {
    const known = this.#watchers.get(tab)
    if (known?.looking === looking) {
      known.told = 0
      return
    }
    if (known === undefined && this.#watchers.size >= WATCHERS_MAX) return
    this.#tell()
    this.#watchers.set(tab, { looking, told: 0, past: this.#past().flatMap((seen) => this.#frames(seen)) })
    this.#host.reports.soon()
    this.#begin()
  }

  #past(): readonly EventsToTell[] {
    return this.#logbook.elections.map((events) => ({ of: 'past', until: events.at(-1)!.at, events }))
  }

  /** A new observer first gets the whole state, then the changes. */
  #begin(): void {
    this.#news = this.#portraits()
    this.#tellOften()
  }

  #portraits(): Event[] {
    const { hosted, options } = this.#host
    return [...this.#recorder.draw(hosted, options.clock.now())]
  }

  #tellOften(): void {
    this.#endTicks ??= this.#host.resting.ticks.every(PAUSE, () => {
      for (const [tab, watcher] of this.#watchers) if (watcher.told++ > FORGOTTEN) this.#watchers.delete(tab)
      this.#tell()
      if (this.#watchers.size > 0 || this.#ownPanel !== null) return
      this.#endTicks?.()
      this.#endTicks = null
    })
  }

  #tell(): void {
    const { cluster, options, traffic } = this.#host
    if (cluster === null || (this.#watchers.size === 0 && this.#ownPanel === null)) return
    let seen = this.#take(options.clock.now())
    let frames = this.#watchers.size === 0 ? [] : this.#frames(seen)
    if (frames.length > 1) {
      seen = { ...seen, of: 'merged', events: this.#portraits() }
      frames = this.#frames(seen)
    }
    this.#ownPanel?.(options.tab, { cluster, ...seen })
    for (const [tab, watcher] of this.#watchers) {
      for (const frame of frames) traffic.send(tab, frame)
      const [next, ...later] = watcher.past
      if (next === undefined || next.length + lengthOf(frames) > LIMITS.frameBytes) continue
      watcher.past = later
      traffic.send(tab, next)
    }
  }

  #take(until: Millis): EventsToTell {
    const news = this.#news
    this.#news = []
    return news === null ? { of: 'merged', until, events: this.#portraits() } : { of: 'now', until, events: news }
  }

  /** Divides events in halves until each part fits a frame. */
  #frames(seen: EventsToTell): readonly Uint8Array[] {
    const { events } = seen
    const frame = encodeSeen({ cluster: this.#host.cluster!, ...seen })
    if (frame.length <= LIMITS.frameBytes || events.length < 2) return [frame]
    const half = events.length >> 1
    return [events.slice(0, half), events.slice(half)].flatMap((some) => this.#frames({ ...seen, events: some }))
  }
}

const lengthOf = (frames: readonly Uint8Array[]): number => frames.reduce((sum, { length }) => sum + length, 0)
