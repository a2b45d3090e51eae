/** A visualizer `Source` for the tabs of an open list: live events and past elections. */
import type { Clock } from '../../../shared/host/ports.ts'
import type { Host } from '../../../shared/host/host.ts'
import type { Millis } from '../../../shared/raft/types.ts'
import type { RecordingTimeline } from '../playback/timeline.ts'
import type { Sentence } from '../playback/narrator.ts'
import type { UserAction } from '../../../shared/trace/types.ts'
import { TraceCollector, type WatchedRoom } from './collector.ts'
import type { Source, PlaybackStop } from '../source.ts'
import { RecordingTranscript } from '../transcript.ts'

export class LiveSource implements Source {
  readonly #collector: TraceCollector
  #timeline = $state.raw<RecordingTimeline>()!
  #story = $state.raw<RecordingTranscript>()!
  #until = $state<Millis>(0)
  #isConstructed = false

  /**
   * `changed` is called when the timeline has grown. `isRebuilt`: an earlier part changed too, so the timeline is a new
   * object.
   */
  constructor(host: Host, clock: Clock, room: WatchedRoom, changed: (isRebuilt: boolean) => void) {
    this.#collector = new TraceCollector(host, clock, room, ({ timeline, until }) => {
      const isRebuilt = this.#timeline !== timeline
      if (isRebuilt) {
        this.#timeline = timeline
        this.#story = new RecordingTranscript(timeline, null)
      }
      this.#story.read()
      this.#until = until
      if (this.#isConstructed) changed(isRebuilt)
    })
    this.#isConstructed = true
  }

  get timeline(): RecordingTimeline {
    return this.#timeline
  }

  get until(): Millis {
    return this.#until
  }

  readonly #read = $derived.by(() => this.#story.until(this.#until))

  get sentences(): readonly Sentence[] {
    return this.#read.sentences
  }

  /** A quiet period is one stop, however many heartbeats it has, so that Back reaches the event before it. */
  readonly stops = $derived.by((): readonly PlaybackStop[] =>
    this.#read.stops.filter(({ sentence }, nth, all) => nth === 0 || sentence !== all[nth - 1]!.sentence),
  )

  /** No-op: a live timeline grows without being asked. */
  want(): void {}

  /** Applies user actions at the current time. */
  do(actions: readonly UserAction[]): void {
    this.#collector.do(actions)
  }

  close(): void {
    this.#collector.close()
  }
}
