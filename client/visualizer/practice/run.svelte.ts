/** One run of a scenario: its current step, the actions that the step asks for, and what Next does. */
import type { Millis } from '../../../shared/raft/types.ts'
import type { RecordingTimeline } from '../playback/timeline.ts'
import type { ReachedStep } from './scenario-progress.ts'
import type { StepButton, Scenario } from './scenario-steps.ts'
import type { UserAction } from '../../../shared/trace/types.ts'
import { Playhead } from '../playhead.svelte.ts'
import { PracticeSource } from './source.svelte.ts'

export class Run {
  readonly source: PracticeSource
  readonly playhead: Playhead
  readonly #jumps: () => boolean
  /** Playback was running when the user acted, so it resumes afterwards. */
  #wasPlaying = false
  /** The last user actions and their time. A phone takes a moment to fall asleep, and the action is recorded only then. */
  #last = $state.raw<{ readonly at: Millis; readonly deeds: readonly UserAction[] } | null>(null)

  /** `jumps`: whether Next jumps to the next sentence without animation. */
  constructor(scenario: Scenario, rules: 'paper' | 'ours', jumps: () => boolean) {
    this.#jumps = jumps
    this.source = new PracticeSource(scenario, rules, (after) => {
      if (after === 'beginning') this.playhead.first()
      else if (this.#wasPlaying) this.playhead.play()
      else this.playhead.next(this.#jumps())
    })
    this.playhead = new Playhead(this.source)
  }

  /** The scenario's current step. */
  readonly chapter = $derived.by((): ReachedStep => this.source.chapterAt(this.playhead.stop))

  readonly offers = $derived.by((): readonly (StepButton & { readonly done: boolean })[] =>
    this.chapter.offers.map((offer) => ({
      ...offer,
      done: this.#isPending(offer) || wasDone(this.source.timeline, offer.deeds, this.chapter.since, this.playhead.at),
    })),
  )

  /** The actions that the current step waits for. Empty if they were done, possibly after the playhead, or if another event comes first. */
  get due(): readonly UserAction[] {
    const { newest, stops, told } = this.source
    const hasOnlyHeartbeats = stops.slice(this.playhead.stop + 1).every(({ sentence }) => told[sentence]?.kind === 'heartbeat')
    return hasOnlyHeartbeats && this.chapter === newest ? (this.offers.find(({ done }) => !done)?.deeds ?? []) : []
  }

  /** Performs the actions that the step waits for, or else plays to the next sentence. */
  next(): void {
    const { due } = this
    if (due.length > 0) this.do(due)
    else this.playhead.next(this.#jumps())
  }

  do(actions: readonly UserAction[]): void {
    this.#wasPlaying = this.playhead.isPlaying
    this.playhead.pause()
    this.playhead.forget()
    this.#last = { at: this.playhead.at, deeds: actions }
    this.source.do(this.playhead.at, actions)
  }

  #isPending({ deeds: actions }: StepButton): boolean {
    const last = this.#last
    if (last === null || last.at < this.chapter.since || last.at >= this.playhead.at) return false
    return JSON.stringify(last.deeds) === JSON.stringify(actions)
  }

  close(): void {
    this.playhead.pause()
    this.source.close()
  }
}

/** True if all of these actions were recorded between `from` and `to`. */
function wasDone(timeline: RecordingTimeline, actions: readonly UserAction[], from: Millis, to: Millis): boolean {
  const done = timeline.events.flatMap((event) =>
    event.is === 'deed' && event.at >= from && event.at <= to ? [JSON.stringify(event.deed)] : [],
  )
  return actions.every((action) => done.includes(JSON.stringify(action)))
}
