/** Practice as a source: the recording from the Worker, with the texts of a scenario. Nothing is stored or sent. */
import type { Millis } from '../../../shared/raft/types.ts'
import { RecordingTimeline, blankPicture } from '../playback/timeline.ts'
import type { Stage } from './scenario-progress.ts'
import type { Scenario } from './scenario-steps.ts'
import type { Sentence } from '../playback/narrator.ts'
import type { UserAction } from '../../../shared/trace/types.ts'
import type { Answered, WorkerRequest } from './worker.ts'
import type { Source, FilmStop } from '../source.ts'
import { Story } from '../story.ts'

/** The film is at least this much ahead of the moment shown, and grows by this much at a time. */
const AHEAD_MS: Millis = 300
const MORE_MS: Millis = 600

export class PracticeSource implements Source {
  readonly #scenario: Scenario
  readonly #worker = new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' })
  readonly #onfilm: (after: 'beginning' | 'deeds') => void
  #film = $state.raw(new RecordingTimeline({ crew: [], from: blankPicture(0), events: [] }))
  #story = $state.raw(new Story(this.#film, null))
  #until = $state<Millis>(0)
  #isReady = $state(false)
  #asked: Millis = 0
  /** New beginnings and deeds that the Worker has not confirmed yet. Until then its events are outdated. */
  #changes = 0
  /** The deeds among them. Others at the same moment are added to them. */
  #doing: Extract<WorkerRequest, { is: 'deeds' }> | null = null

  /** `onfilm` is called when there is another film. After deeds it is the same up to their moment. */
  constructor(scenario: Scenario, rules: 'paper' | 'ours', onfilm: (after: 'beginning' | 'deeds') => void) {
    this.#scenario = scenario
    this.#onfilm = onfilm
    this.#worker.addEventListener('message', ({ data }: MessageEvent<Answered>) => this.#hear(data))
    this.#change({ is: 'begin', scenario: scenario.id, rules })
  }

  get film(): RecordingTimeline {
    return this.#film
  }

  get until(): Millis {
    return this.#until
  }

  /** False until there is something to show. */
  get isReady(): boolean {
    return this.#isReady
  }

  readonly #read = $derived.by(() => this.#story.until(this.#until))

  get told(): readonly Sentence[] {
    return this.#read.told
  }

  get stops(): readonly FilmStop[] {
    return this.#read.stops
  }

  /** The text of the scenario at a stop. */
  chapterAt(stop: number): Stage {
    return this.#story.chapters[this.stops[stop]?.chapter ?? 0]!
  }

  /** The last text that is known to be reached. */
  get newest(): Stage {
    return this.#story.chapters.at(-1)!
  }

  want(at: Millis): void {
    if (this.#changes > 0 || at + AHEAD_MS <= this.#asked) return
    this.#asked = at + MORE_MS
    this.#ask({ is: 'more', until: this.#asked })
  }

  /** Drops everything after `at` and continues with these deeds. A button that is pressed twice does them once. */
  do(at: Millis, deeds: readonly UserAction[]): void {
    const before = this.#doing?.at === at ? this.#doing.deeds : []
    if (JSON.stringify(before.slice(-deeds.length)) === JSON.stringify(deeds)) return
    this.#doing = { is: 'deeds', at, deeds: [...before, ...deeds] }
    this.#change(this.#doing)
  }

  close(): void {
    this.#worker.terminate()
  }

  #change(asked: Exclude<WorkerRequest, { is: 'more' }>): void {
    this.#changes++
    this.#ask(asked)
  }

  #ask(asked: WorkerRequest): void {
    this.#worker.postMessage(asked, [])
  }

  #hear({ begun, events, until, broken }: Answered): void {
    if (broken !== null) reportError(new Error(`Practice broke a rule: ${broken}`))
    if (begun !== null) this.#changes--
    if (this.#changes > 0) return
    this.#doing = null
    if (begun !== null) {
      this.#film = new RecordingTimeline({ ...begun, events })
      this.#story = new Story(this.#film, this.#scenario)
      this.#asked = until
    } else this.#film.add(events)
    this.#story.read()
    this.#until = until
    if (begun !== null) this.#onfilm(this.#isReady ? 'deeds' : 'beginning')
    this.#isReady = true
  }
}
