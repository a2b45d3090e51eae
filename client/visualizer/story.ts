/** A recording as text: a sentence for each important event, and the texts of a scenario when their conditions hold. */
import type { Millis } from '../../shared/raft/types.ts'
import type { RecordingTimeline } from './playback/timeline.ts'
import { namesOf, type NodeNames } from './playback/node-names.ts'
import { Lesson, type Stage } from './practice/scenario-progress.ts'
import type { Scenario } from './practice/scenario-steps.ts'
import { Narrator, type Sentence } from './playback/narrator.ts'
import type { ClusterFrame } from '../../shared/trace/types.ts'
import type { FilmStop } from './source.ts'
import { openingWords, SAYS } from './messages-text.ts'

/** A text of the scenario that would appear this shortly before a sentence appears together with it. */
const TOGETHER_MS: Millis = 40

/** Continues as the film grows. If the past changes, a new film needs a new story. */
export class Story {
  readonly #film: RecordingTimeline
  readonly #began: ClusterFrame
  readonly #name: NodeNames
  readonly #teller: Narrator
  readonly #lesson: Lesson
  /** How many of the film's events were read. */
  #read: number

  /** Without a scenario, there are only sentences. */
  constructor(film: RecordingTimeline, scenario: Scenario | null) {
    this.#film = film
    this.#began = film.pictureAt(film.begins)
    this.#read = film.count - film.events.length
    this.#name = namesOf(film.crew, SAYS)
    this.#teller = new Narrator(film.crew, this.#began, SAYS)
    this.#lesson = new Lesson(scenario?.steps ?? [], this.#name, this.#began, SAYS)
  }

  get chapters(): readonly Stage[] {
    return this.#lesson.stages
  }

  /** Reads all new events of the film. The last sentence may still change. */
  read(): void {
    for (const event of this.#film.since(this.#read)) {
      this.#teller.hear(event)
      this.#lesson.hear(event)
    }
    this.#read = this.#film.count
  }

  /** The sentences up to that time, and all moments with something new to read. */
  until(until: Millis): { readonly told: readonly Sentence[]; readonly stops: readonly FilmStop[] } {
    const told: Sentence[] = []
    const stops: FilmStop[] = []
    const sentences = [openingOf(this.#began, this.#name), ...this.#teller.sentences]
    const chapters = this.chapters.slice(1).map(({ since }, nth) => ({ at: meeting(since, sentences), chapter: nth + 1 }))
    let chapter = 0
    const turnPagesBefore = (end: Millis): void => {
      for (let next = chapters[0]; next !== undefined && next.at < end; next = chapters[0]) {
        chapters.shift()
        chapter = next.chapter
        stops.push({ at: next.at, sentence: told.length - 1, chapter, halts: next.at > this.#film.begins })
      }
    }
    for (const sentence of sentences) {
      turnPagesBefore(sentence.at)
      // Repeated rounds of heartbeats are mentioned once.
      if (sentence.kind !== 'heartbeat' || told.at(-1)?.text !== sentence.text) told.push(sentence)
      const isNew = stops.length > 0 && chapters[0]?.at === sentence.at
      if (isNew) chapter = chapters.shift()!.chapter
      stops.push({ at: sentence.at, sentence: told.length - 1, chapter, halts: isNew })
    }
    turnPagesBefore(Infinity)
    // Later events decide which sentences are merged, so they are read first and removed here.
    return { told: told.filter(({ at }) => at <= until), stops: stops.filter(({ at }) => at <= until) }
  }
}

/** The moment at which a text appears that is due at `at`. */
function meeting(at: Millis, told: readonly Sentence[]): Millis {
  return told.find((sentence) => sentence.at >= at && sentence.at <= at + TOGETHER_MS)?.at ?? at
}

/** The state at the beginning of the film. */
function openingOf(picture: ClusterFrame, name: NodeNames): Sentence {
  return { at: picture.at, text: openingWords(picture, name), nodes: [], kind: 'leader' }
}
