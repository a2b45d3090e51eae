/** The progress of a scenario within one recording. */
import type { Millis } from '../../../shared/raft/types.ts'
import { RecordingTimeline } from '../playback/timeline.ts'
import { ENGLISH, type NarrationTexts } from '../playback/narration-en.ts'
import { namesOf, type NodeNames } from '../playback/node-names.ts'
import { frameAfter } from '../playback/apply-event.ts'
import type { Inspected, Question, StepButton, Scenario, ScenarioContext, ScenarioStep } from './scenario-steps.ts'
import { isScripted } from './script.ts'
import type { UserAction, Event, ClusterFrame, Recording } from '../../../shared/trace/types.ts'

/** A scenario step that has been reached, and when. */
export interface ReachedStep {
  /**
   * `scripted`: the step's own text. The others replace it for the rest of the run, after something that no step asked
   * for: `changed` before the last step, and `free` at it.
   */
  readonly kind: 'scripted' | 'changed' | 'free'
  readonly since: Millis
  /** The index of this step in the scenario, from 0. */
  readonly nth: number
  readonly text: string
  readonly offers: readonly StepButton[]
  /** When the user did each offered action, or one that the step accepts in its place. Grows as events arrive. */
  readonly doneAt: Map<UserAction, Millis>
  readonly question: Question | null
  /** The previous step's question, if this step shows its outcome. */
  readonly outcomeOf: Question | null
  readonly inspect: Inspected | null
  /** This is the scenario's last step. */
  readonly isLast: boolean
}

/** Advances through a scenario's steps as events arrive. When a step's condition holds, the next step begins. An action that the current step does not ask for ends the scenario, because the texts may then be false. */
export class ScenarioProgress {
  readonly #steps: readonly ScenarioStep[]
  readonly #name: NodeNames
  readonly #texts: NarrationTexts
  readonly #began: ClusterFrame
  readonly #stages: ReachedStep[] = []
  readonly #events: Event[] = []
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
    // A recording without a scenario has no steps to interrupt.
    if (this.#steps.length === 0 || this.#current.kind !== 'scripted') return
    this.#events.push(event)
    this.#frame = frameAfter(this.#frame, event)
    if (event.is === 'deed' && !isScripted(event.deed)) {
      const offered = this.#offeredFor(event.deed)
      if (offered === undefined) return this.#interrupt()
      this.#current.doneAt.set(offered, event.at)
    }
    this.#advance()
  }

  get #current(): ReachedStep {
    return this.#stages.at(-1)!
  }

  /** The action that the current step still waits for, and that `action` stands for. */
  #offeredFor(action: UserAction): UserAction | undefined {
    const { nth, offers, doneAt } = this.#current
    const accepts = this.#steps[nth]?.accepts
    return offers
      .flatMap(({ actions }) => actions)
      .filter((offered) => !doneAt.has(offered))
      .find((offered) => isSameAction(action, offered) || accepts?.(action, offered, this.#context()) === true)
  }

  #advance(): void {
    let { nth } = this.#current
    while (this.#steps[nth]?.until?.(this.#context()) === true) nth++
    if (this.#steps[nth]?.assumes?.(this.#context()) === false) this.#interrupt()
    else if (nth > this.#current.nth) this.#enter(nth)
  }

  #enter(nth: number): void {
    const step = this.#steps[nth]
    const context = this.#context()
    this.#stages.push({
      kind: 'scripted',
      since: this.#frame.at,
      nth,
      text: step?.text(context) ?? '',
      offers: step?.offers?.(context) ?? [],
      doneAt: new Map(),
      question: step?.question?.(context) ?? null,
      outcomeOf: this.#stages.at(-1)?.question ?? null,
      inspect: step?.inspect?.(context) ?? null,
      isLast: step?.until === undefined,
    })
  }

  #interrupt(): void {
    const kind = this.#current.isLast ? 'free' : 'changed'
    this.#stages.push({
      ...this.#current,
      kind,
      since: this.#frame.at,
      text: this.#texts.interrupted[kind],
      offers: [],
      question: null,
      outcomeOf: null,
      inspect: null,
    })
  }

  #context(): ScenarioContext {
    return {
      now: this.#frame,
      began: this.#began,
      events: this.#events,
      name: this.#name,
      texts: this.#texts,
    }
  }
}

function isSameAction(one: UserAction, other: UserAction): boolean {
  if (one.do === 'add' && other.do === 'add') return one.node === other.node
  return JSON.stringify(one) === JSON.stringify(other)
}

/** The steps that a scenario starting at `began` reaches in this recording. */
export function stagesOf({ steps }: Scenario, recording: Recording, began: Millis): readonly ReachedStep[] {
  const timeline = new RecordingTimeline(recording)
  const progress = new ScenarioProgress(steps, namesOf(recording.crew), timeline.frameAt(began))
  for (const event of timeline.events) if (event.at > began) progress.handleEvent(event)
  return progress.stages
}
