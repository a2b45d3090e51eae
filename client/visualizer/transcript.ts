/** Turns a recording into a transcript: a sentence per notable event, merged with the steps of a scenario. */
import type { Millis } from '../../shared/raft/types.ts'
import type { RecordingTimeline } from './playback/timeline.ts'
import { namesOf, type NodeNames } from './playback/node-names.ts'
import { ScenarioProgress, type ReachedStep } from './practice/scenario-progress.ts'
import type { Scenario } from './practice/scenario-steps.ts'
import { Narrator, type Sentence } from './playback/narrator.ts'
import type { ClusterFrame } from '../../shared/trace/types.ts'
import type { PlaybackStop } from './source.ts'
import { describeOpening, NARRATION } from './descriptions.ts'

/** A scenario step that begins at most this long before a sentence is shown together with it. */
const TOGETHER_MS: Millis = 40

/** Follows a growing timeline. A replaced timeline needs a new instance. */
export class RecordingTranscript {
  readonly #timeline: RecordingTimeline
  readonly #began: ClusterFrame
  readonly #name: NodeNames
  readonly #narrator: Narrator
  readonly #progress: ScenarioProgress
  /** How many of the timeline's events have been processed. */
  #read: number

  /** With a null `scenario`, there are sentences but no steps. */
  constructor(timeline: RecordingTimeline, scenario: Scenario | null) {
    this.#timeline = timeline
    this.#began = timeline.frameAt(timeline.begins)
    this.#read = timeline.count - timeline.events.length
    this.#name = namesOf(timeline.participants, NARRATION)
    this.#narrator = new Narrator(timeline.participants, this.#began, NARRATION)
    this.#progress = new ScenarioProgress(scenario?.steps ?? [], this.#name, this.#began, NARRATION)
  }

  get chapters(): readonly ReachedStep[] {
    return this.#progress.stages
  }

  /** Processes the timeline's new events. The last sentence may still change. */
  read(): void {
    for (const event of this.#timeline.since(this.#read)) {
      this.#narrator.handleEvent(event)
      this.#progress.handleEvent(event)
    }
    this.#read = this.#timeline.count
  }

  /** The sentences and playback stops up to that time. */
  until(until: Millis): { readonly sentences: readonly Sentence[]; readonly stops: readonly PlaybackStop[] } {
    const transcript: Sentence[] = []
    const stops: PlaybackStop[] = []
    const sentences = [openingOf(this.#began, this.#name), ...this.#narrator.sentences]
    const chapters = displayTimes(this.chapters.slice(1), sentences)
      .map((at, nth) => ({ at, chapter: nth + 1 }))
      .filter(({ at, chapter }) => !isOutdated(this.chapters[chapter]!, at, this.chapters.at(-1)!))
    let chapter = 0
    const addStepsBefore = (end: Millis): void => {
      for (let next = chapters[0]; next !== undefined && next.at < end; next = chapters[0]) {
        chapters.shift()
        chapter = next.chapter
        stops.push({ at: next.at, sentence: transcript.length - 1, chapter, halts: next.at > this.#timeline.begins })
      }
    }
    for (const sentence of sentences) {
      addStepsBefore(sentence.at)
      // Repeated rounds of heartbeats are mentioned once.
      if (sentence.kind !== 'heartbeat' || transcript.at(-1)?.text !== sentence.text) transcript.push(sentence)
      const isNew = stops.length > 0 && chapters[0]?.at === sentence.at
      if (isNew) chapter = chapters.shift()!.chapter
      stops.push({ at: sentence.at, sentence: transcript.length - 1, chapter, halts: isNew })
    }
    addStepsBefore(Infinity)
    // Later events affect which sentences are merged, so they are processed first and filtered out here.
    return { sentences: transcript.filter(({ at }) => at <= until), stops: stops.filter(({ at }) => at <= until) }
  }
}

/**
 * When to show each step. A question must precede its outcome, an inspected message must be in flight, and an
 * interruption must replace a text that may be false, so those are never delayed.
 */
function displayTimes(steps: readonly ReachedStep[], transcript: readonly Sentence[]): readonly Millis[] {
  const times = steps.map(({ kind, since, question, inspect }) =>
    kind === 'scripted' && question === null && inspect === null ? snapToSentence(since, transcript) : since,
  )
  return times.map((_, nth) => Math.min(...times.slice(nth)))
}

/** True if the run is interrupted by the time `at` at which the step would be shown. */
function isOutdated(step: ReachedStep, at: Millis, newest: ReachedStep): boolean {
  return step !== newest && newest.kind !== 'scripted' && at >= newest.since
}

/** When to show a step that begins at `at`: together with a sentence that closely follows, if there is one. */
function snapToSentence(at: Millis, transcript: readonly Sentence[]): Millis {
  return transcript.find((sentence) => sentence.at >= at && sentence.at <= at + TOGETHER_MS)?.at ?? at
}

/** The sentence that describes the first frame. */
function openingOf(frame: ClusterFrame, name: NodeNames): Sentence {
  return { at: frame.at, text: describeOpening(frame, name), nodes: [], kind: 'leader' }
}
