/** One run of a scenario: what its current text asks for, and how one goes on. */
import type { Millis } from '../../../shared/raft/types.ts'
import type { RecordingTimeline } from '../playback/timeline.ts'
import type { Stage } from './scenario-progress.ts'
import type { LessonButton, Scenario } from './scenario-steps.ts'
import type { UserAction } from '../../../shared/trace/types.ts'
import { Playhead } from '../playhead.svelte.ts'
import { PracticeSource } from './source.svelte.ts'

export class Run {
  readonly source: PracticeSource
  readonly playhead: Playhead
  readonly #leaps: () => boolean
  /** It was playing when something was done, and goes on so. */
  #played = false
  /** What was done last, and when. A phone takes a moment to fall asleep, and the film has the deed only then. */
  #last = $state.raw<{ readonly at: Millis; readonly deeds: readonly UserAction[] } | null>(null)

  /** `leaps`: whether Next jumps to the next sentence, without motion. */
  constructor(scenario: Scenario, rules: 'paper' | 'ours', leaps: () => boolean) {
    this.#leaps = leaps
    this.source = new PracticeSource(scenario, rules, (after) => {
      if (after === 'beginning') this.playhead.first()
      else if (this.#played) this.playhead.play()
      else this.playhead.next(this.#leaps())
    })
    this.playhead = new Playhead(this.source)
  }

  /** The current text of the scenario. */
  readonly chapter = $derived.by((): Stage => this.source.chapterAt(this.playhead.stop))

  readonly offers = $derived.by((): readonly (LessonButton & { readonly done: boolean })[] =>
    this.chapter.offers.map((offer) => ({
      ...offer,
      done: this.#isUnderWay(offer) || wasDone(this.source.film, offer.deeds, this.chapter.since, this.playhead.at),
    })),
  )

  /** What the text waits for. Empty if it was done, perhaps later than the moment that is shown, or if something else happens first. */
  get due(): readonly UserAction[] {
    const { newest, stops, told } = this.source
    const isCalm = stops.slice(this.playhead.stop + 1).every(({ sentence }) => told[sentence]?.kind === 'heartbeat')
    return isCalm && this.chapter === newest ? (this.offers.find(({ done }) => !done)?.deeds ?? []) : []
  }

  /** Does what the text waits for. Otherwise plays to the next sentence. */
  next(): void {
    const { due } = this
    if (due.length > 0) this.do(due)
    else this.playhead.next(this.#leaps())
  }

  do(deeds: readonly UserAction[]): void {
    this.#played = this.playhead.isPlaying
    this.playhead.pause()
    this.playhead.forget()
    this.#last = { at: this.playhead.at, deeds }
    this.source.do(this.playhead.at, deeds)
  }

  #isUnderWay({ deeds }: LessonButton): boolean {
    const last = this.#last
    if (last === null || last.at < this.chapter.since || last.at >= this.playhead.at) return false
    return JSON.stringify(last.deeds) === JSON.stringify(deeds)
  }

  close(): void {
    this.playhead.pause()
    this.source.close()
  }
}

/** True if exactly this was done between two moments. */
function wasDone(film: RecordingTimeline, deeds: readonly UserAction[], from: Millis, to: Millis): boolean {
  const done = film.events.flatMap((event) =>
    event.is === 'deed' && event.at >= from && event.at <= to ? [JSON.stringify(event.deed)] : [],
  )
  return deeds.every((deed) => done.includes(JSON.stringify(deed)))
}
