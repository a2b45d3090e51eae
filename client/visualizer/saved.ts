/** A visualizer `Source` for a saved recording, which does not grow. */
import type { Millis } from '../../shared/raft/types.ts'
import { RecordingTimeline } from './playback/timeline.ts'
import type { Sentence } from './playback/narrator.ts'
import type { Recording } from '../../shared/trace/types.ts'
import type { Source, PlaybackStop } from './source.ts'
import { RecordingTranscript } from './transcript.ts'

export class SavedSource implements Source {
  readonly timeline: RecordingTimeline
  readonly until: Millis
  readonly sentences: readonly Sentence[]
  readonly stops: readonly PlaybackStop[]
  readonly isWhole = true

  constructor(recording: Recording) {
    this.timeline = new RecordingTimeline(recording)
    this.until = this.timeline.ends
    const story = new RecordingTranscript(this.timeline, null)
    story.read()
    const { sentences, stops } = story.until(this.until)
    this.sentences = sentences
    this.stops = stops
  }

  want(): void {}
}
