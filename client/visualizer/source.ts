/** Where a recording comes from: practice, the tabs of a list, or a file. Its fields are runes or do not change. */
import type { Millis } from '../../shared/raft/types.ts'
import type { RecordingTimeline } from './playback/timeline.ts'
import type { Sentence } from './playback/narrator.ts'

export interface Source {
  /** Grows in place. Replaced by another one if the past changes. */
  readonly film: RecordingTimeline
  /** The film is complete up to here. A rune, so that drawings follow it. */
  readonly until: Millis
  /** All moments with something new to read, in order. The first is the beginning of the film. */
  readonly stops: readonly FilmStop[]
  readonly told: readonly Sentence[]
  /** Nothing will be added. */
  readonly isWhole?: true
  /** The user is at `at` and will go on, so the film should be somewhat longer. */
  want(at: Millis): void
}

export interface FilmStop {
  readonly at: Millis
  /** The index in `told` of the sentence at this moment. */
  readonly sentence: number
  /** The index of the scenario's text at this moment. 0 without a scenario. */
  readonly chapter: number
  /** Playback stops here too, because there is more to read. */
  readonly halts: boolean
}
