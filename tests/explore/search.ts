/** The model checker's breadth-first search, which reports a violation with a shortest counterexample. */
import { configurationOf, isChangeInFlight } from '../../shared/raft/node.ts'
import { isQuorum } from '../../shared/raft/quorum.ts'
import { BrokenInvariant } from '../../shared/assert.ts'
import { hash } from './keys.ts'
import { InvariantViolation } from './invariants.ts'
import { Moves } from './moves.ts'
import type { Invariants } from './moves.ts'
import { canCommit, canCommitTogether } from './liveness.ts'
import { committedConfiguration } from './state.ts'
import type { State, Model } from './state.ts'
import { initialState } from './initial-state.ts'
import { describeMove } from './describe.ts'

export interface Violation {
  readonly invariant: string
  /** A shortest counterexample from the initial state, as lines of the scripted-cluster DSL. */
  readonly schedule: readonly string[]
}

export interface Report {
  readonly name: string
  readonly states: number
  readonly transitions: number
  /** The distance of the farthest visited state from the initial state, in moves. */
  readonly depth: number
  /** False if the search was cut off at `statesMax`. All states up to `depth` - 1 moves were visited. */
  readonly isComplete: boolean
  readonly violation: Violation | null
  /** For each of the model's events, the number of states in which it holds. */
  readonly events: Readonly<Record<string, number>>
  /** The number of states in which a running majority waits for a stopped node, and a shortest path to one. */
  readonly waiting: number
  readonly waitingSchedule: readonly string[] | null
}

export interface Options {
  readonly invariants?: Invariants
  readonly statesMax?: number
}

export function explore(model: Model, options: Options = {}): Report {
  return new Search(model, options).run()
}

class Search {
  readonly #model: Model
  readonly #moves: Moves
  readonly #lookahead: Moves
  readonly #statesMax: number
  readonly #first: State
  readonly #known = new Set<number>()
  /** For each visited state, its predecessor and the index of the move from there. */
  readonly #parents: number[] = []
  readonly #moveIndexes: number[] = []
  readonly #events: Record<string, number> = {}
  /** Cached results of `canCommit` and `canCommitTogether`, by state hash. */
  readonly #progress = new Map<number, boolean>()
  #transitions = 0
  #waiting = 0
  #waitingSchedule: readonly string[] | null = null

  constructor(model: Model, { invariants = 'all', statesMax = model.statesMax }: Options) {
    this.#model = model
    this.#moves = new Moves(model, invariants)
    this.#lookahead = new Moves(model, 'none')
    this.#statesMax = statesMax
    this.#first = initialState(model, this.#moves)
    for (const event of Object.keys(model.events)) this.#events[event] = 0
  }

  run(): Report {
    let depth = 0
    let isComplete = true
    let level: { readonly number: number; readonly state: State }[] = [
      { number: this.#visit(this.#first, -1, -1)!, state: this.#first },
    ]
    for (;;) {
      const next: typeof level = []
      for (const { number, state } of level) {
        if (this.#parents.length >= this.#statesMax) {
          isComplete = false
          break
        }
        const violation = this.#expand(number, state, next)
        if (violation !== null) return this.#report(depth + 1, false, violation)
      }
      if (next.length === 0 || !isComplete) return this.#report(isComplete ? depth : depth + 1, isComplete, null)
      level = next
      depth++
    }
  }

  #expand(number: number, state: State, next: { number: number; state: State }[]): Violation | null {
    for (const [moveIndex, move] of this.#moves.from(state).entries()) {
      this.#transitions++
      try {
        const after = this.#moves.after(state, move)
        const fresh = after === null ? null : this.#visit(after, number, moveIndex)
        if (fresh !== null) next.push({ number: fresh, state: after! })
      } catch (error) {
        if (!(error instanceof InvariantViolation || error instanceof BrokenInvariant)) throw error
        return { invariant: error.message, schedule: [...this.#schedule(number), describeMove(move)] }
      }
    }
    return null
  }

  /** Registers a new state and returns its number. Null if it was visited before. */
  #visit(state: State, parent: number, moveIndex: number): number | null {
    const fingerprint = hash(this.#moves.keys.of(state))
    if (this.#known.has(fingerprint)) return null
    this.#known.add(fingerprint)
    this.#parents.push(parent)
    this.#moveIndexes.push(moveIndex)
    const number = this.#parents.length - 1
    for (const [event, holds] of Object.entries(this.#model.events)) if (holds(state)) this.#events[event]!++
    if (this.#model.asksProgress === true) this.#checkProgress(state, number)
    return number
  }

  #checkProgress(state: State, number: number): void {
    // States that differ only in messages in flight or remaining bounds have the same result.
    const key = this.#moves.keys.of({ ...state, flight: [], left: this.#first.left })
    if (!this.#memoized(state, `together${key}`, canCommitTogether)) {
      throw new InvariantViolation('wedged for good: with everybody back, nobody can commit')
    }
    const isRunning = (id: string): boolean => state.places.some((place) => place.id === id && place.core !== null)
    if (!isQuorum(committedConfiguration(state), isRunning) || this.#memoized(state, `living${key}`, canCommit)) return
    this.#waiting++
    this.#waitingSchedule ??= this.#schedule(number)
    const isExcused = state.places.some(
      ({ core }) => core !== null && isChangeInFlight(core) && !isQuorum(configurationOf(core), isRunning),
    )
    if (!isExcused || this.#model.forbidsWaiting === true) {
      throw new InvariantViolation('a living majority cannot go on')
    }
  }

  /** Evaluates `question` once per key. */
  #memoized(state: State, key: string, question: (state: State, moves: Moves) => boolean): boolean {
    const fingerprint = hash(key)
    const known = this.#progress.get(fingerprint)
    if (known !== undefined) return known
    const answer = question(state, this.#lookahead)
    this.#progress.set(fingerprint, answer)
    return answer
  }

  #schedule(number: number): readonly string[] {
    const moveIndexes: number[] = []
    for (let at = number; at > 0; at = this.#parents[at]!) moveIndexes.push(this.#moveIndexes[at]!)
    let state = this.#first
    return moveIndexes.toReversed().map((moveIndex) => {
      const move = this.#moves.from(state)[moveIndex]!
      state = this.#moves.after(state, move)!
      return describeMove(move)
    })
  }

  #report(depth: number, isComplete: boolean, violation: Violation | null): Report {
    return {
      name: this.#model.name,
      states: this.#parents.length,
      transitions: this.#transitions,
      depth,
      isComplete,
      violation,
      events: this.#events,
      waiting: this.#waiting,
      waitingSchedule: this.#waitingSchedule,
    }
  }
}
