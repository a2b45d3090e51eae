/** One run of a scenario: its current step, the actions that the step asks for, and what Next does. */
import { SvelteMap } from 'svelte/reactivity'
import type { Millis } from '../../../shared/raft/types.ts'
import type { ReachedStep } from './scenario-progress.ts'
import type { Question, StepButton, Scenario } from './scenario-steps.ts'
import type { ClusterFrame, UserAction } from '../../../shared/trace/types.ts'
import { Playhead } from '../playhead.svelte.ts'
import { freshItem } from '../tools.ts'
import { PracticeSource } from './source.svelte.ts'

/** Limit on the presses of Next that lead to a step, in case the run never reaches it. */
const PRESSES_MAX = 200

/** How the user's prediction turned out. */
export interface Verdict {
  readonly isRight: boolean
  /** The answer that came true. */
  readonly answer: string
}

export class Run {
  readonly source: PracticeSource
  readonly playhead: Playhead
  readonly #jumps: () => boolean
  /** Playback was running when the user acted, so it resumes afterwards. */
  #wasPlaying = false
  /**
   * The last user actions and their time. A phone takes a moment to fall asleep, and the action is recorded only then.
   */
  #last = $state.raw<{ readonly at: Millis; readonly actions: readonly UserAction[] } | null>(null)

  /** The index of the answer that the user chose, by the text of its question. */
  readonly #predictions = new SvelteMap<string, number>()
  /** The step that the run is skipping to, and how often Next may still be pressed for it. */
  #goal: { readonly nth: number; presses: number } | null
  #isReady = $state(false)

  /** `jumps`: whether Next jumps to the next sentence without animation. `from`: the index of the step to open at. */
  constructor(scenario: Scenario, rules: 'paper' | 'ours', jumps: () => boolean, from = 0) {
    this.#jumps = () => this.#goal !== null || jumps()
    this.#goal = { nth: from, presses: PRESSES_MAX }
    const onreplaced = (after: 'beginning' | 'actions'): void => {
      if (after === 'beginning') return this.playhead.first()
      // Other steps may begin at this very time. Their texts are from before the actions.
      this.playhead.go(this.playhead.at)
      if (this.#wasPlaying) this.playhead.play()
      else this.playhead.next(this.#jumps())
    }
    this.source = new PracticeSource(scenario, rules, onreplaced, () => this.#skipToGoal())
    this.playhead = new Playhead(this.source)
  }

  /** False until the run has reached the step to open at. */
  get isReady(): boolean {
    return this.#isReady
  }

  /** The scenario's current step. */
  readonly chapter = $derived.by((): ReachedStep => this.source.chapterAt(this.playhead.stop))

  /** The step's buttons, each with the actions that the user has not done yet. */
  readonly offers = $derived.by((): readonly (StepButton & { readonly done: boolean })[] => {
    const [{ offers, doneAt }, { at, frame }] = [this.chapter, this.playhead]
    return offers.map((offer) => {
      const actions = offer.actions
        .filter((action) => (doneAt.get(action) ?? Infinity) > at)
        .map((action) => withUnusedText(action, frame))
      return { label: offer.label, actions, done: actions.length === 0 || this.#isPending(actions) }
    })
  })

  /**
   * The actions that the current step waits for. Empty if they were done, possibly after the playhead, or if another
   * event comes first.
   */
  get due(): readonly UserAction[] {
    const { newest, stops, sentences } = this.source
    const hasOnlyHeartbeats = stops
      .slice(this.playhead.stop + 1)
      .every(({ sentence }) => sentences[sentence]?.kind === 'heartbeat')
    return hasOnlyHeartbeats && this.chapter === newest ? (this.offers.find(({ done }) => !done)?.actions ?? []) : []
  }

  /** Performs the actions that the step waits for, or else plays to the next sentence. */
  next(): void {
    const { due } = this
    if (due.length > 0) this.do(due)
    else this.playhead.next(this.#jumps())
  }

  /**
   * The current step's question. Unanswered, it is shown only where the step begins: later sentences may reveal the
   * outcome.
   */
  get question(): Question | null {
    const isAtStart = this.playhead.stop === 0 || this.source.chapterAt(this.playhead.stop - 1) !== this.chapter
    return isAtStart || this.prediction !== null ? this.chapter.question : null
  }

  /** The index of the answer that the user chose for the current step's question. */
  get prediction(): number | null {
    const { question } = this.chapter
    return question === null ? null : (this.#predictions.get(question.text) ?? null)
  }

  /** Null unless the current step shows the outcome of a question that the user answered. */
  get verdict(): Verdict | null {
    const question = this.chapter.outcomeOf
    if (question === null || !this.#predictions.has(question.text)) return null
    return {
      isRight: this.#predictions.get(question.text) === question.right,
      answer: question.answers[question.right]!,
    }
  }

  /** Records an answer to the current step's question, and goes on to its outcome. */
  predict(answer: number): void {
    const { question, nth } = this.chapter
    if (question === null) return
    this.#predictions.set(question.text, answer)
    if (this.#jumps()) {
      this.#goal = { nth: nth + 1, presses: PRESSES_MAX }
      return this.#skipToGoal()
    }
    const isWaiting = this.chapter === this.source.newest
    const actions = isWaiting ? this.offers.flatMap((offer) => (offer.done ? [] : offer.actions)) : []
    this.playhead.play()
    if (actions.length > 0) this.do(actions)
  }

  /**
   * Presses Next until the goal is reached. It waits for the Worker after each request, so the run does not depend on
   * timing.
   */
  #skipToGoal(): void {
    while (this.#goal !== null && !this.source.isBusy) {
      this.playhead.pause()
      if (this.chapter.nth >= this.#goal.nth || this.chapter.kind !== 'scripted' || this.#goal.presses-- === 0) {
        this.#goal = null
        this.#isReady = true
        return
      }
      this.next()
      // Next animates only if no later stop is known yet.
      if (this.playhead.runs !== 'no') this.source.want(this.source.until)
    }
  }

  do(actions: readonly UserAction[]): void {
    this.#wasPlaying = this.playhead.isPlaying
    this.playhead.pause()
    this.playhead.forget()
    this.#last = { at: this.playhead.at, actions }
    this.source.do(this.playhead.at, actions)
  }

  #isPending(actions: readonly UserAction[]): boolean {
    const last = this.#last
    if (last === null || last.at < this.chapter.since || last.at >= this.playhead.at) return false
    return JSON.stringify(last.actions) === JSON.stringify(actions)
  }

  close(): void {
    this.playhead.pause()
    this.source.close()
  }
}

/** The user may have added an item with the offered text, and the guide could not tell the two apart. */
function withUnusedText(action: UserAction, frame: ClusterFrame): UserAction {
  const isUsed = action.do === 'add' && frame.edits.some(({ text }) => text === action.text)
  return isUsed ? { ...action, text: freshItem(frame, 0) } : action
}
