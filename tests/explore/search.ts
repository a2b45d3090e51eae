/** Visits every state of a small world, the nearest first, so that a violation is shown with a shortest way to it. */
import { configurationOf, isChangeInFlight } from '../../shared/raft/node.ts'
import { isQuorum } from '../../shared/raft/quorum.ts'
import { BrokenInvariant } from '../../shared/assert.ts'
import { hash } from './keys.ts'
import { Broken } from './invariants.ts'
import { Moves } from './moves.ts'
import type { Invariants } from './moves.ts'
import { canCommit, canCommitTogether } from './recovery.ts'
import { committedConfiguration } from './state.ts'
import type { State, Model } from './state.ts'
import { begin } from './counterexample.ts'
import { tell } from './describe.ts'

export interface Violation {
  readonly invariant: string
  /** A shortest way from the beginning of the world, as lines of a scene. */
  readonly schedule: readonly string[]
}

export interface Report {
  readonly name: string
  readonly states: number
  readonly transitions: number
  /** How many moves the farthest visited state is away from the beginning. */
  readonly depth: number
  /** False if the search was cut off at `statesMax`. All states up to `depth` - 1 moves were visited. */
  readonly isComplete: boolean
  readonly violation: Violation | null
  /** How many states showed each of the world's events. */
  readonly events: Readonly<Record<string, number>>
  /** How many states have a living majority that waits for a lost node, and the shortest way to one. */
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
  readonly #ahead: Moves
  readonly #statesMax: number
  readonly #first: State
  readonly #known = new Set<number>()
  /** For each visited state, its predecessor and the move from there. */
  readonly #parents: number[] = []
  readonly #ways: number[] = []
  readonly #events: Record<string, number> = {}
  /** The results of `canCommit`, for the nodes as they are and with all of them back. */
  readonly #progress = new Map<number, boolean>()
  #transitions = 0
  #waiting = 0
  #waitingSchedule: readonly string[] | null = null

  constructor(model: Model, { invariants = 'all', statesMax = model.statesMax }: Options) {
    this.#model = model
    this.#moves = new Moves(model, invariants)
    this.#ahead = new Moves(model, 'none')
    this.#statesMax = statesMax
    this.#first = begin(model, this.#moves)
    for (const event of Object.keys(model.events)) this.#events[event] = 0
  }

  run(): Report {
    let depth = 0
    let isComplete = true
    let level: { readonly number: number; readonly state: State }[] = [{ number: this.#visit(this.#first, -1, -1)!, state: this.#first }]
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
    for (const [way, move] of this.#moves.from(state).entries()) {
      this.#transitions++
      try {
        const after = this.#moves.after(state, move)
        const fresh = after === null ? null : this.#visit(after, number, way)
        if (fresh !== null) next.push({ number: fresh, state: after! })
      } catch (error) {
        if (!(error instanceof Broken || error instanceof BrokenInvariant)) throw error
        return { invariant: error.message, schedule: [...this.#schedule(number), tell(move)] }
      }
    }
    return null
  }

  /** The number of a new state. Null if it was visited before. */
  #visit(state: State, parent: number, way: number): number | null {
    const print = hash(this.#moves.keys.of(state))
    if (this.#known.has(print)) return null
    this.#known.add(print)
    this.#parents.push(parent)
    this.#ways.push(way)
    const number = this.#parents.length - 1
    for (const [event, holds] of Object.entries(this.#model.events)) if (holds(state)) this.#events[event]!++
    if (this.#model.asksProgress === true) this.#askProgress(state, number)
    return number
  }

  #askProgress(state: State, number: number): void {
    // States that differ only in what is under way or may still happen have the same answers.
    const key = this.#moves.keys.of({ ...state, flight: [], left: this.#first.left })
    if (!this.#asked(state, `together${key}`, canCommitTogether))
      throw new Broken('wedged for good: with everybody back, nobody can commit')
    const isLiving = (id: string): boolean => state.places.some((place) => place.id === id && place.core !== null)
    if (!isQuorum(committedConfiguration(state), isLiving) || this.#asked(state, `living${key}`, canCommit)) return
    this.#waiting++
    this.#waitingSchedule ??= this.#schedule(number)
    const isExcused = state.places.some(({ core }) => core !== null && isChangeInFlight(core) && !isQuorum(configurationOf(core), isLiving))
    if (!isExcused || this.#model.forbidsWaiting === true) throw new Broken('a living majority cannot go on')
  }

  /** Asks the question once for all states with this key. */
  #asked(state: State, key: string, question: (state: State, moves: Moves) => boolean): boolean {
    const print = hash(key)
    const known = this.#progress.get(print)
    if (known !== undefined) return known
    const answer = question(state, this.#ahead)
    this.#progress.set(print, answer)
    return answer
  }

  #schedule(number: number): readonly string[] {
    const ways: number[] = []
    for (let at = number; at > 0; at = this.#parents[at]!) ways.push(this.#ways[at]!)
    let state = this.#first
    return ways.toReversed().map((way) => {
      const move = this.#moves.from(state)[way]!
      state = this.#moves.after(state, move)!
      return tell(move)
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
