/**
 * A visualizer `Source` for practice: the Worker's recording plus a scenario's texts. Nothing is stored or sent over
 * the network.
 */
import type { Millis } from '../../../shared/raft/types.ts'
import { RecordingTimeline, blankFrame } from '../playback/timeline.ts'
import type { ReachedStep } from './scenario-progress.ts'
import type { Scenario } from './scenario-steps.ts'
import type { Sentence } from '../playback/narrator.ts'
import type { UserAction } from '../../../shared/trace/types.ts'
import type { WorkerResponse, WorkerRequest } from './worker.ts'
import type { Source, PlaybackStop } from '../source.ts'
import { RecordingTranscript } from '../transcript.ts'

/** The timeline stays at least `AHEAD_MS` ahead of the playhead, and grows by `MORE_MS` at a time. */
const AHEAD_MS: Millis = 300
const MORE_MS: Millis = 600

export class PracticeSource implements Source {
  readonly #scenario: Scenario
  readonly #worker = new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' })
  readonly #onreplaced: (after: 'beginning' | 'actions') => void
  readonly #onidle: () => void
  #timeline = $state.raw(new RecordingTimeline({ crew: [], from: blankFrame(0), events: [] }))
  #story = $state.raw(new RecordingTranscript(this.#timeline, null))
  #until = $state<Millis>(0)
  #isReady = $state(false)
  #requestedUntil: Millis = 0
  /** Number of `begin` and action requests that the Worker has not answered yet. Until then its events are stale. */
  #pendingChanges = 0
  #pendingRequests = 0
  /** The pending action request. Further actions at the same time are appended to it. */
  #pendingActions: Extract<WorkerRequest, { is: 'actions' }> | null = null

  /**
   * `onreplaced` is called when the timeline is replaced. After user actions, the new one is identical up to their
   * time. `onidle` is called when the Worker has answered every request.
   */
  constructor(
    scenario: Scenario,
    rules: 'paper' | 'ours',
    onreplaced: (after: 'beginning' | 'actions') => void,
    onidle: () => void,
  ) {
    this.#onidle = onidle
    this.#scenario = scenario
    this.#onreplaced = onreplaced
    this.#worker.addEventListener('message', ({ data }: MessageEvent<WorkerResponse>) => this.#handleResponse(data))
    this.#change({ is: 'begin', scenario: scenario.id, rules })
  }

  get timeline(): RecordingTimeline {
    return this.#timeline
  }

  get until(): Millis {
    return this.#until
  }

  /** False until there is something to show. */
  get isReady(): boolean {
    return this.#isReady
  }

  /** True while the Worker has a request to answer. */
  get isBusy(): boolean {
    return this.#pendingRequests > 0
  }

  readonly #read = $derived.by(() => this.#story.until(this.#until))

  get sentences(): readonly Sentence[] {
    return this.#read.sentences
  }

  get stops(): readonly PlaybackStop[] {
    return this.#read.stops
  }

  /** The scenario step that is current at a stop. */
  chapterAt(stop: number): ReachedStep {
    return this.#story.chapters[this.stops[stop]?.chapter ?? 0]!
  }

  /** The last scenario step that is known to be reached. */
  get newest(): ReachedStep {
    return this.#story.chapters.at(-1)!
  }

  want(at: Millis): void {
    if (this.#pendingChanges > 0 || at + AHEAD_MS <= this.#requestedUntil) return
    this.#requestedUntil = at + MORE_MS
    this.#post({ is: 'more', until: this.#requestedUntil })
  }

  /** Drops everything after `at` and continues with these actions. A double click applies them once. */
  do(at: Millis, actions: readonly UserAction[]): void {
    const before = this.#pendingActions?.at === at ? this.#pendingActions.actions : []
    if (JSON.stringify(before.slice(-actions.length)) === JSON.stringify(actions)) return
    this.#pendingActions = { is: 'actions', at, actions: [...before, ...actions] }
    this.#change(this.#pendingActions)
  }

  close(): void {
    this.#worker.terminate()
  }

  #change(request: Exclude<WorkerRequest, { is: 'more' }>): void {
    this.#pendingChanges++
    this.#post(request)
  }

  #post(request: WorkerRequest): void {
    this.#pendingRequests++
    this.#worker.postMessage(request, [])
  }

  #handleResponse({ begun, events, until, broken }: WorkerResponse): void {
    this.#pendingRequests--
    if (broken !== null) reportError(new Error(`Practice broke a rule: ${broken}`))
    if (begun !== null) this.#pendingChanges--
    if (this.#pendingChanges > 0) return
    this.#pendingActions = null
    if (begun !== null) {
      this.#timeline = new RecordingTimeline({ ...begun, events })
      this.#story = new RecordingTranscript(this.#timeline, this.#scenario)
      this.#requestedUntil = until
    } else this.#timeline.add(events)
    this.#story.read()
    this.#until = until
    if (begun !== null) this.#onreplaced(this.#isReady ? 'actions' : 'beginning')
    this.#isReady = true
    if (!this.isBusy) this.#onidle()
  }
}
