/** The progress of a scenario within one recording. */
import type { Millis } from '../../../shared/raft/types.ts'
import { RecordingTimeline } from '../playback/timeline.ts'
import { ENGLISH, type NarrationTexts } from '../playback/narration-en.ts'
import { namesOf, type NodeNames } from '../playback/node-names.ts'
import { frameAfter } from '../playback/apply-event.ts'
import type { Inspected, Question, StepButton, Scenario, ScenarioContext, ScenarioStep } from './scenario-steps.ts'
import { hasUserActed } from './script.ts'
import type { UserAction, Event, ClusterFrame, Recording } from '../../../shared/trace/types.ts'

/** A scenario step that has been reached, and when. */
export interface ReachedStep {
  readonly since: Millis
  /** The index of this step in the scenario, from 0. */
  readonly nth: number
  readonly text: string
  readonly offers: readonly StepButton[]
  /** Null once the user has done something that no step offered, because the answer marked right may then be wrong. */
  readonly question: Question | null
  /** The previous step's question, if this step shows its outcome. */
  readonly outcomeOf: Question | null
  readonly inspect: Inspected | null
  /** This is the scenario's last step. */
  readonly isLast: boolean
}

/** Advances through a scenario's steps as events arrive. When a step's condition holds, the next step begins. */
export class ScenarioProgress {
  readonly #steps: readonly ScenarioStep[]
  readonly #name: NodeNames
  readonly #texts: NarrationTexts
  readonly #began: ClusterFrame
  readonly #stages: ReachedStep[] = []
  readonly #events: Event[] = []
  #actions: readonly UserAction[] = []
  #frame: ClusterFrame

  constructor(steps: readonly ScenarioStep[], name: NodeNames, began: ClusterFrame, texts: NarrationTexts = ENGLISH) {
    this.#steps = steps
    this.#texts = texts
    this.#name = name
    this.#began = began
    this.#frame = began
    this.#enter(0)
    this.#advance()
  }

  /** The steps reached so far. The first begins immediately, and several may have the same time. */
  get stages(): readonly ReachedStep[] {
    return this.#stages
  }

  /** Takes the next event. Events must arrive in time order. */
  handleEvent(event: Event): void {
    this.#events.push(event)
    this.#frame = frameAfter(this.#frame, event)
    if (event.is === 'deed') this.#actions = [...this.#actions, event.deed]
    this.#advance()
  }

  #advance(): void {
    const last = this.#stages.at(-1)!.nth
    let nth = last
    while (this.#steps[nth]?.until?.(this.#context()) === true) nth++
    if (nth > last) this.#enter(nth)
  }

  #enter(nth: number): void {
    const step = this.#steps[nth]
    const context = this.#context()
    const [text, offers] = [step?.text(context) ?? '', step?.offers?.(context) ?? []]
    const isAsOffered = !hasUserActed({ actions: this.#actions.filter((action) => !this.#wasOffered(action)) })
    const question = isAsOffered ? (step?.question?.(context) ?? null) : null
    const outcomeOf = isAsOffered ? (this.#stages.at(-1)?.question ?? null) : null
    const inspect = step?.inspect?.(context) ?? null
    this.#stages.push({
      since: this.#frame.at,
      nth,
      text,
      offers,
      question,
      outcomeOf,
      inspect,
      isLast: step?.until === undefined,
    })
  }

  #wasOffered(action: UserAction): boolean {
    const offered = this.#stages.flatMap(({ offers }) => offers.flatMap(({ actions }) => actions))
    return offered.some((one) => JSON.stringify(one) === JSON.stringify(action))
  }

  #context(): ScenarioContext {
    return {
      now: this.#frame,
      began: this.#began,
      actions: this.#actions,
      events: this.#events,
      name: this.#name,
      texts: this.#texts,
    }
  }
}

/** The steps that a scenario starting at `began` reaches in this recording. */
export function stagesOf({ steps }: Scenario, recording: Recording, began: Millis): readonly ReachedStep[] {
  const timeline = new RecordingTimeline(recording)
  const progress = new ScenarioProgress(steps, namesOf(recording.crew), timeline.frameAt(began))
  for (const event of timeline.events) if (event.at > began) progress.handleEvent(event)
  return progress.stages
}
