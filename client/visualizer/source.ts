/** The origin of a recording: practice, a list's real tabs, or a file. Its fields are runes or constant. */
import type { Millis } from '../../shared/raft/types.ts'
import type { RecordingTimeline } from './playback/timeline.ts'
import type { Sentence } from './playback/narrator.ts'

export interface Source {
  /** Grows in place, and is replaced by a new object if the past changes. */
  readonly timeline: RecordingTimeline
  /** The time up to which the timeline is complete. A rune, so that views update with it. */
  readonly until: Millis
  /** All times with something new to read, in order. The first is the start of the timeline. */
  readonly stops: readonly PlaybackStop[]
  readonly sentences: readonly Sentence[]
  /** The recording is complete and will not grow. */
  readonly isWhole?: true
  /** Hints that playback is at `at` and will continue, so the source should extend the timeline. */
  want(at: Millis): void
}

export interface PlaybackStop {
  readonly at: Millis
  /** The index in `sentences` of the current sentence. */
  readonly sentence: number
  /** The index of the current scenario step. 0 without a scenario. */
  readonly chapter: number
  /** Continuous playback pauses here, because a new scenario step begins. */
  readonly halts: boolean
}
