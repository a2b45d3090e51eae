/** The progress of a scenario within one recording. */
import type { Millis } from '../../../shared/raft/types.ts'
import { RecordingTimeline } from '../playback/timeline.ts'
import { ENGLISH, type Says } from '../playback/narration-en.ts'
import { namesOf, type NodeNames } from '../playback/node-names.ts'
import { pictureAfter } from '../playback/apply-event.ts'
import type { LessonButton, Scenario, Scene, ScenarioStep } from './scenario-steps.ts'
import type { UserAction, Event, ClusterFrame, Recording } from '../../../shared/trace/types.ts'

/** A text that has been reached, and its moment. */
export interface Stage {
  readonly since: Millis
  /** The index of this step in the scenario, from 0. */
  readonly nth: number
  readonly text: string
  readonly offers: readonly LessonButton[]
  /** No text follows. */
  readonly isLast: boolean
}

/** Follows the events. When the condition of a text holds, the next text begins. */
export class Lesson {
  readonly #steps: readonly ScenarioStep[]
  readonly #name: NodeNames
  readonly #says: Says
  readonly #began: ClusterFrame
  readonly #stages: Stage[] = []
  #deeds: readonly UserAction[] = []
  #picture: ClusterFrame

  constructor(steps: readonly ScenarioStep[], name: NodeNames, began: ClusterFrame, says: Says = ENGLISH) {
    this.#steps = steps
    this.#says = says
    this.#name = name
    this.#began = began
    this.#picture = began
    this.#enter(0)
    this.#turnPages()
  }

  /** The first one begins at once. Several may have the same moment. */
  get stages(): readonly Stage[] {
    return this.#stages
  }

  /** In the order of time. */
  hear(event: Event): void {
    this.#picture = pictureAfter(this.#picture, event)
    if (event.is === 'deed') this.#deeds = [...this.#deeds, event.deed]
    this.#turnPages()
  }

  #turnPages(): void {
    const last = this.#stages.at(-1)!.nth
    let nth = last
    while (this.#steps[nth]?.until?.(this.#scene()) === true) nth++
    if (nth > last) this.#enter(nth)
  }

  #enter(nth: number): void {
    const step = this.#steps[nth]
    const scene = this.#scene()
    const [text, offers] = [step?.text(scene) ?? '', step?.offers?.(scene) ?? []]
    this.#stages.push({ since: this.#picture.at, nth, text, offers, isLast: step?.until === undefined })
  }

  #scene(): Scene {
    return { now: this.#picture, began: this.#began, deeds: this.#deeds, name: this.#name, says: this.#says }
  }
}

/** The texts reached in this recording by a scenario that began at `began`. */
export function stagesOf({ steps }: Scenario, recording: Recording, began: Millis): readonly Stage[] {
  const film = new RecordingTimeline(recording)
  const lesson = new Lesson(steps, namesOf(recording.crew), film.pictureAt(began))
  for (const event of film.events) if (event.at > began) lesson.hear(event)
  return lesson.stages
}
